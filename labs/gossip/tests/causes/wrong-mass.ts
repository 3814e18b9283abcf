// Part D: says why the mass that a node shows differs from its messages. For runs with one epoch.

import type { Explainer } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { newTransfers } from '../aggregators.ts';
import { isClose } from '../mass-rules.ts';

/** The failure names the first transfer that came to a node, and that node shows the same weight as before. */
export const unshownTransfer: Explainer<Aggregation> = (cluster, { kind, event, sentence }) => {
  const arrivals = cluster.delivered(({ message }) => message.kind === 'transfer');
  const came = arrivals.find((act) => act.event === event);
  if (kind !== 'invariant' || came === undefined || !sentence.includes('By its messages'))
    return undefined;
  if (came !== arrivals.find(({ node }) => node === came.node)) return undefined;
  const own = cluster.outputs('holds').filter(({ node }) => node === came.node);
  const before = own.findLast((act) => act.event < came.event);
  const after = own.findLast((act) => act.event === came.event);
  if (before === undefined || (after ?? before).data.weight !== before.data.weight)
    return undefined;
  return {
    sentence: `${came.node} got its first transfer at #${came.event}, and ${after === undefined ? 'output nothing then' : 'output the weight that it had before'}`,
    advice:
      "When a transfer comes, first add its sum and its weight to yours. Then call output('holds', …) with the result. If you check for copies, try that check with a sender of which you have no number yet.",
  };
};

/** A node got a transfer, and shows its weight plus half of what it had. Its last round made no transfer. */
export const halvedInVain: Explainer<Aggregation> = (cluster, { kind, event }) => {
  const [came] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || came?.message.kind !== 'transfer') return undefined;
  const { node, message } = came;
  const own = cluster.outputs('holds').filter((act) => act.node === node);
  const before = own.findLast((act) => act.event < came.event);
  const after = own.findLast((act) => act.event === came.event);
  const round = cluster.acts.findLast(
    (act) => act.kind === 'timer' && act.node === node && act.event < came.event,
  );
  if (before === undefined || after === undefined || round === undefined) return undefined;
  const isHalved = isClose(after.data.weight, before.data.weight / 2 + message.weight);
  if (!isHalved || round.event <= before.event) return undefined;
  if (newTransfers(cluster).some((act) => act.event === round.event)) return undefined;
  return {
    sentence: `Half of the weight that it had at #${before.event} is missing, and its timer at #${round.event} made no new transfer`,
    advice:
      'First look for a partner that owes no receipt. Halve only if you find one, and send it the other halves. A retry takes no mass.',
  };
};

/** A node sent half of its weight, and a whole number or a short fraction near half of its sum. */
export const roundedHalf: Explainer<Aggregation> = (cluster, { kind, event }) => {
  const gave = newTransfers(cluster).find((act) => act.event === event);
  if (kind !== 'invariant' || gave?.message.kind !== 'transfer') return undefined;
  const had = cluster
    .outputs('holds')
    .findLast((act) => act.node === gave.node && act.event < gave.event)?.data;
  const { sum, weight } = gave.message;
  if (had === undefined || !isClose(weight, had.weight / 2)) return undefined;
  if (isClose(sum, had.sum / 2) || !(Math.abs(sum - had.sum / 2) < 1)) return undefined;
  // Code that sends all of a small sum, or none of it, does not round.
  if (sum === had.sum || sum === 0) return undefined;
  return {
    sentence: `It rounded half of the sum, which is ${had.sum / 2}`,
    advice:
      'Do not round a sum or a weight: divide both by 2. Only the measurement is a whole number.',
  };
};

/** A node sent the right halves, and its last output is still the one from before. */
export const unshownHalving: Explainer<Aggregation> = (cluster, { kind, event, sentence }) => {
  const gave = newTransfers(cluster).find((act) => act.event === event);
  if (kind !== 'invariant' || gave === undefined || !sentence.includes('By its messages'))
    return undefined;
  if (cluster.outputs('holds').some((act) => act.event === event)) return undefined;
  return {
    sentence: `${gave.node} sent a transfer at #${gave.event}, and output nothing then`,
    advice:
      "Call output('holds', …) after each change of your mass, also when you give half of it away. The tests see only that output, not your fields.",
  };
};
