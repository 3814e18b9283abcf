// Finds the step at which the talk about the move of SHARD from g1 to g2 ends each time. For scenes whose network has healed.

import type { Act, DeliveredAct, Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG } from '../../given.ts';
import { KEY, SHARD } from '../one-shard.ts';
import type { Store } from '../store.ts';
import { fieldsIn, valuesIn } from './contents.ts';
import { alone, arrivals, group, isRecent, type Party, toldSince } from './traffic.ts';

type Arrival = DeliveredAct<ShardedStore>;

/** g2 keeps asking for the shard, and g1 does not send it. */
export const ignoredRequest: Explainer<ShardedStore> = (cluster, violation) => {
  const number = numberOfMove(cluster);
  if (violation.kind !== 'stalled' || number === undefined) return undefined;
  if (cluster.outputs('serves').some(({ data }) => data.shard === SHARD && data.number === number))
    return undefined;
  const [old, next] = [group(cluster, 'g1'), group(cluster, 'g2')];
  const hasData = ({ message }: Arrival): boolean =>
    valuesIn(message).includes(KEY) || fieldsIn(message).some(([name]) => name === KEY);
  if (arrivals(cluster, old, next).some(hasData)) return undefined;
  const at = firstIgnored(cluster, aboutMove(cluster, next, old, number));
  return (
    at && {
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. g2 still waits for shard ${SHARD}, which g1 stopped serving in configuration ${number}. ${toldIdle(at)}`,
      isWhole: true,
      at,
      advice: `Look at the conditions in the handler of #${at.event}. Hand out every copy that you keep, however old it is, and also while you wait for a shard. Keep it until the new group has it.`,
    }
  );
};

/** g1 keeps its copy, although the groups still talk about the move. */
export const ignoredConfirmation: Explainer<ShardedStore> = (cluster, violation) => {
  const number = numberOfMove(cluster);
  if (!violation.sentence.includes('still keeps') || number === undefined) return undefined;
  const [old, next] = [group(cluster, 'g1'), group(cluster, 'g2')];
  const answers = aboutMove(cluster, next, old, number);
  if (!isRecent(cluster, answers.at(-1))) {
    const questions = aboutMove(cluster, old, next, number);
    if (!isRecent(cluster, questions.at(-1))) return endedTalk(cluster, number);
    const at = firstIgnored(cluster, questions);
    return (
      at && {
        sentence: `The move to g2 was that of configuration ${number}. ${toldIdle(at)}`,
        at,
        advice: `Look at the conditions in the handler of #${at.event}. A group confirms a move each time it is asked: also if it is past that configuration, has passed the shard on, or has left.`,
      }
    );
  }
  const rule =
    'Delete the copy of that move, whoever has the shard now. Confirmations may come in any order.';
  const ignored = firstIgnored(cluster, answers);
  const keeper = old.nodes.find((node) => violation.sentence.includes(`${node} of g1 still`));
  const read = aboutMove(cluster, alone(LOG), alone(keeper ?? ''), number);
  const at = read.find((act) => isRecent(cluster, act));
  if (at !== undefined) {
    return {
      sentence: `g2 still sends messages about the move of configuration ${number}. At #${at.event}, an entry about that move came out of the log, and ${at.node} kept the data`,
      at,
      advice: `If that entry is the confirmation, look at the conditions in onEntry. ${rule}`,
    };
  }
  return (
    ignored && {
      sentence: `The move to g2 was that of configuration ${number}. ${toldIdle(ignored)}`,
      at: ignored,
      advice: `If that message is a refusal, see why ${ignored.from} sent it (#${ignored.sentBy}): a group confirms past moves too. If it is a confirmation, append it to the log. ${rule}`,
    }
  );
};

/** Neither group sends anything about the move any more. Silent if no message of the run names that move. */
function endedTalk(cluster: Store, number: number): Finding<ShardedStore> | undefined {
  const groups = ['g1', 'g2'].flatMap((name) => group(cluster, name).nodes);
  const at = cluster
    .sent(({ node, to }) => groups.includes(node) && groups.includes(to))
    .findLast(({ message }) => isAboutMove(message, number));
  if (at === undefined || isRecent(cluster, at)) return undefined;
  return {
    sentence: `The move to g2 was that of configuration ${number}. Neither group has sent the other anything about it${toldSince(cluster, at)}`,
    at,
    advice:
      'If a server still has the copy among those that wait for a confirmation, find the condition that ends these messages: repeat them until the confirmation has come out of the log, however many configurations follow. If not, find the other field that keeps the value.',
  };
}

/** The configuration in which g1 first gave the shard away after the scene had written to it. */
function numberOfMove(cluster: Store): number | undefined {
  const write = cluster.acts.find(({ kind, node }) => kind === 'responded' && node === 'c1');
  return cluster
    .outputs('stops')
    .find(
      ({ node, event, data }) =>
        event > (write?.event ?? Infinity) && groupOf(node) === 'g1' && data.shard === SHARD,
    )?.data.number;
}

/** The arrivals that name both the shard and the configuration. */
function aboutMove(cluster: Store, from: Party, to: Party, number: number): readonly Arrival[] {
  return arrivals(cluster, from, to).filter(({ message }) => isAboutMove(message, number));
}

function isAboutMove(message: unknown, number: number): boolean {
  return (
    valuesIn(message).includes(SHARD) && fieldsIn(message).some(([, value]) => value === number)
  );
}

/** The first arrival from which on none had a visible effect, if they still come. */
function firstIgnored(cluster: Store, heard: readonly Arrival[]): Arrival | undefined {
  const isEffect = ({ kind }: Act<ShardedStore>): boolean => kind === 'sent' || kind === 'output';
  const active = new Set(cluster.acts.filter(isEffect).map(({ event }) => event));
  // Before the last loss or restart, the receiver may have been right to wait.
  const calm = cluster.acts.findLast(({ kind }) => kind === 'dropped' || kind === 'started');
  const ignored = heard
    .slice(heard.findLastIndex(({ event }) => active.has(event)) + 1)
    .filter(({ event }) => event > (calm?.event ?? 0));
  const [first] = ignored;
  return isRecent(cluster, ignored.at(-1)) && !isRecent(cluster, first) ? first : undefined;
}

function toldIdle({ event, node, from }: Arrival): string {
  return `At #${event}, ${node} got a message of ${from} about that move, and neither replied nor appended an entry. Nor did ${groupOf(node)} on any later one`;
}
