// Part A: tells apart the mistakes by which a counter ends an interest too late or too soon.

import type { Explainer, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Gossip } from '../../contract.ts';
import { cycleAt, type Rumour } from '../../given.ts';
import { isRumour, type Sites } from '../sites.ts';

/** An interest with feedback and a counter, up to the event that broke the rule. */
interface Miscounted {
  /** The last contact. */
  readonly last: { readonly node: NodeId; readonly message: Rumour };
  /** The event of the first of the last k contacts. */
  readonly since: number;
  readonly until: number;
}

const TOO_LATE = /^(\S+) spread "(.*)" once more after .*\(feedback and counter.*was of no use/;
const TOO_SOON = /^(\S+) lost interest in "(.*)" after .*\(feedback and counter/;

function miscounted(
  cluster: Sites,
  { sentence, event = 0 }: Violation,
  pattern: RegExp,
): Miscounted | undefined {
  const [, node, rumour] = pattern.exec(sentence) ?? [];
  const contacts = cluster
    .sent(isRumour)
    .filter((act) => act.node === node && act.message.rumour === rumour && act.event < event);
  const last = contacts.at(-1);
  if (last?.message.kind !== 'rumour') return undefined;
  const [first = last] = contacts.slice(-last.message.manner.k);
  return { last: { node: last.node, message: last.message }, since: first.event, until: event };
}

/** A late answer is a likelier cause than those below. */
function hasLateAnswer(cluster: Sites): boolean {
  return cluster.delivered(({ message, atMs }) => message.cycle < cycleAt(atMs)).length > 0;
}

/** For runs with one rumour: the first interest that had to end did not, and the site had no earlier contact to confuse. */
export const firstCounterRunsOver: Explainer<Gossip> = (cluster, violation) => {
  const found = miscounted(cluster, violation, TOO_LATE);
  if (found === undefined || cluster.outputs('tired').length > 0) return undefined;
  if (hasLateAnswer(cluster)) return undefined;
  const { last, since } = found;
  if (cluster.sent(isRumour).some((act) => act.node === last.node && act.event < since))
    return undefined;
  return {
    sentence: 'No site has lost interest yet',
    advice:
      'When a cycle begins, first add 1 to the counter if the last contact counts: its answer was knew: true, or none came. Then lose interest as soon as it has reached k: counter >= k. With counter > k, a site makes one contact too many.',
  };
};

/** For runs with one rumour: other interests ended in time, and this site heard its rumour again while it counted. */
export const heardWhileCounting: Explainer<Gossip> = (cluster, violation) => {
  const found = miscounted(cluster, violation, TOO_LATE);
  if (found === undefined || cluster.outputs('tired').length === 0) return undefined;
  if (hasLateAnswer(cluster)) return undefined;
  const { last, since, until } = found;
  const heard = cluster
    .delivered((act) => act.node === last.node && act.message.kind === 'rumour')
    .findLast(({ event }) => since < event && event < until);
  if (heard === undefined) return undefined;
  return {
    sentence: `While it counted, ${last.node} also heard the rumour again (#${heard.event})`,
    advice: `Check that event first: a known rumour must not set the counter back. ${violation.advice ?? ''}`,
  };
};

/** For runs with one rumour at each site: a late answer followed the useful one. */
export const lateAfterUseful: Explainer<Gossip> = (cluster, violation) => {
  const found = miscounted(cluster, violation, TOO_SOON);
  if (found === undefined) return undefined;
  const { node, message } = found.last;
  const answers = cluster.delivered((act) => act.node === node && act.message.kind === 'feedback');
  const useful = answers.find(
    (act) => act.message.cycle === message.cycle && cycleAt(act.atMs) === message.cycle,
  );
  if (useful?.message.kind !== 'feedback' || useful.message.knew) return undefined;
  const late = answers.find(({ event }) => useful.event < event && event < found.until);
  if (late === undefined) return undefined;
  return {
    sentence: `Then ${node} got the late answer to its contact of cycle ${late.message.cycle} (#${late.event})`,
    advice:
      'Ignore an answer that does not carry the present cycle, whatever it says. It must neither count nor replace the answer to the present contact.',
  };
};

/** An interest ended too soon at a site that spread another rumour in the same cycle. */
export const mixedRumours: Explainer<Gossip> = (cluster, violation) => {
  const found = miscounted(cluster, violation, TOO_SOON);
  if (found === undefined) return undefined;
  const { node, message } = found.last;
  const answers = cluster.delivered(
    (act) =>
      act.node === node && act.message.kind === 'feedback' && act.message.cycle === message.cycle,
  );
  const own = answers.find((act) => act.message.rumour === message.rumour);
  const other = answers.findLast((act) => act.message.rumour !== message.rumour);
  if (own?.message.kind !== 'feedback' || other === undefined) return undefined;
  const useless = cluster.delivered(
    (act) =>
      act.node === node &&
      act.message.kind === 'feedback' &&
      act.message.rumour === message.rumour &&
      act.message.knew,
  );
  // A counter that is never set back explains that with one rumour alone.
  if (own.message.knew && useless.length >= message.manner.k) return undefined;
  return own.message.knew
    ? {
        sentence: `In that cycle ${node} also spread "${other.message.rumour}"`,
        advice: `Keep a counter with each rumour: one counter for all of them reaches k too soon. Store each answer with the rumour that it names. ${violation.advice ?? ''}`,
      }
    : {
        sentence: `In that cycle ${node} also got an answer about "${other.message.rumour}" (#${other.event})`,
        advice:
          'Look up the contact that an answer belongs to by message.rumour, and store the answer with that rumour. The cycle and the sender do not tell: several contacts may share both. A useful contact sets the counter of its own rumour back to 0.',
      };
};
