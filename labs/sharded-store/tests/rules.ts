// Rules that hold after every event, checked on the outputs of shard masters and servers.

import { invariant, type OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../contract.ts';
import { type Configuration, groupOf, NO_GROUPS, SHARDS } from '../given.ts';

/** Masters that restart read the log from its beginning, so they output all configurations again. */
export const mastersAgree = invariant<ShardedStore>(
  'all shard masters have the same configurations, in the same order, and each gives every shard to one of its groups',
  (report) => {
    const first = new Map<number, { readonly node: NodeId; readonly text: string }>();
    const latest = new Map<NodeId, number>();
    return (act) => {
      if (act.kind === 'started') latest.delete(act.node);
      if (act.kind !== 'output' || act.output !== 'configuration') return;
      const { node, data } = act;
      const due = (latest.get(node) ?? 0) + 1;
      if (data.number !== due)
        report(`${node} has configuration ${data.number}, and ${due} is its next one`);
      latest.set(node, data.number);
      const text = toldConfiguration(data);
      const known = first.get(data.number);
      if (known === undefined) first.set(data.number, { node, text });
      else if (known.text !== text) {
        report(
          `in configuration ${data.number}, ${node} has ${text}, and ${known.node} has ${known.text}`,
        );
      }
      if (data.shards.length !== SHARDS)
        report(`configuration ${data.number} has ${data.shards.length} shards, not ${SHARDS}`);
      const stranger = data.shards.find((group) => group === null || !data.groups.includes(group));
      if (stranger !== undefined)
        report(
          `configuration ${data.number} gives shard ${data.shards.indexOf(stranger)} to ${JSON.stringify(stranger)}, which is not among its groups (${data.groups.join(', ') || 'none'})`,
          act,
          'Every shard needs a group that has joined, and has not left since. A move to another group changes nothing, and neither does a leave of all groups.',
        );
    };
  },
  {
    advice:
      'Let only onEntry change what a master knows, by nothing but the entry and what earlier entries made: then all masters make the same configurations, whichever was asked.',
  },
);

export const oneGroupServes = invariant<ShardedStore>(
  'a shard is served by one group at a time',
  (report) => {
    /** Shard → the group that serves it, since which configuration. */
    const served = new Map<number, { readonly group: string; readonly number: number }>();
    /** Shard → the last configuration in which a group gave it up. A server that lags or restarts repeats older outputs. */
    const stopped = new Map<number, number>();
    /** Shard → the last `stops` of its group that names the configuration in which it began to serve. */
    const misnumbered = new Map<number, string>();
    /** Shard → the last `stops` of a group while another one still served the shard. */
    const premature = new Map<number, OutputAct<ShardedStore, 'stops'>>();
    return (act) => {
      if (act.kind !== 'output') return;
      if (act.output === 'stops') {
        const { shard, number } = act.data;
        const now = served.get(shard);
        if (now !== undefined && now.group !== groupOf(act.node) && now.number < number)
          premature.set(shard, act);
        if (now?.group === groupOf(act.node) && now.number === number) {
          misnumbered.set(
            shard,
            `: the 'stops' of ${act.node} at #${act.event} names configuration ${number}, and not the one that takes the shard away`,
          );
        }
        if (now?.group === groupOf(act.node) && now.number < number) {
          served.delete(shard);
          stopped.set(shard, number);
        }
      }
      if (act.output !== 'serves') return;
      const { shard, number } = act.data;
      if (number < (stopped.get(shard) ?? 0)) return;
      const group = groupOf(act.node);
      const now = served.get(shard);
      if (now === undefined || now.group === group) {
        if (number > (now?.number ?? 0)) served.set(shard, { group, number });
      } else if (number > now.number) {
        const early = premature.get(shard);
        report(
          `${group} serves shard ${shard} from configuration ${number} on, and ${now.group} has not stopped${misnumbered.get(shard) ?? ''}`,
          act,
          early?.data.number === number && !misnumbered.has(shard)
            ? `At #${early.event}, ${early.node} output 'stops' for this shard, which its group had not got from ${now.group} yet. A group takes no configuration before it has all shards of the last one.`
            : undefined,
        );
      }
    };
  },
  {
    advice:
      'Let a group say that it stops when the configuration comes out of its log, and give the data away only after that. The next group serves the shard when the data come out of its own log.',
  },
);

/** A server that lags or restarts repeats older outputs. They fit their own configurations, so this rule asks nothing of their order. */
export const outputsFitConfigurations = invariant<ShardedStore>(
  'each output of a server fits the configuration that it names',
  (report) => {
    const shardsIn = new Map([[0, NO_GROUPS.shards]]);
    /** Server → its output with the highest number since its start. */
    const furthest = new Map<NodeId, OutputAct<ShardedStore, 'serves' | 'stops'>>();
    return (act) => {
      if (act.kind === 'started') furthest.delete(act.node);
      if (act.kind !== 'output') return;
      if (act.output === 'configuration') {
        shardsIn.set(act.data.number, act.data.shards);
        return;
      }
      const { node, output, data } = act;
      const { shard, number } = data;
      const ahead = furthest.get(node);
      if (number > (ahead?.data.number ?? 0)) furthest.set(node, act);
      const shards = shardsIn.get(number);
      if (shards === undefined) return;
      const group = groupOf(node);
      const isOwner = shards[shard] === group;
      const wasOwner = shardsIn.get(number - 1)?.[shard] === group;
      if (output === 'serves' ? isOwner : wasOwner && !isOwner) return;
      const [misfit, duty] =
        output === 'serves'
          ? [
              `does not give that shard to ${group}`,
              'Serve a shard only if the present configuration gives it to your group. The output has the number of that configuration.',
            ]
          : [
              `does not take that shard from ${group}`,
              'Give a shard away only if your group has it in the present configuration, and another group has it in the next one. The output has the number of the next one.',
            ];
      const sentence = `${node} outputs '${output}' for shard ${shard} with number ${number}, but configuration ${number} ${misfit}`;
      if (ahead === undefined || ahead.data.number <= number)
        report(sentence, act, `${duty} Take the configurations one by one, and skip none.`);
      else
        report(
          `${sentence}. ${node} had come to configuration ${ahead.data.number} at #${ahead.event}`,
          act,
          `If ${node} has gone back to configuration ${number}: an old entry may come out of the log again, so check in onEntry that a configuration is the next one. ${duty}`,
        );
    };
  },
  {
    advice:
      "The outputs 'serves' and 'stops' have the number of the configuration that moves the shard.",
  },
);

/** The shards of each group: `g1: 0 1 2, g2: 3 4`. */
export function toldConfiguration({
  groups,
  shards,
}: Pick<Configuration, 'groups' | 'shards'>): string {
  return groups
    .toSorted()
    .map((group) => {
      const own = shards.flatMap((owner, shard) => (owner === group ? [shard] : []));
      return `${group}: ${own.length === 0 ? 'nothing' : own.join(' ')}`;
    })
    .join(', ');
}

/** The rules of every cluster with groups. */
export const invariants = [mastersAgree, outputsFitConfigurations, oneGroupServes];
