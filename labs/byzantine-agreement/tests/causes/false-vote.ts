import type { Explainer } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { groupOf } from '../../given.ts';

/** Words in the failure's sentence, and the check that the replica lacks. */
const CHECKS = [
  ['has another digest', 'Compare the digest of each vote with that of the pre-prepare.'],
  [
    'is not signed by a replica',
    'verify() accepts the signature of a client, too. Check that the signer of a vote is a replica, whoever has sent it.',
  ],
  [
    'that is the primary',
    'Ignore a prepare that the primary has signed. Its pre-prepare is its vote already.',
  ],
] as const;

/** A replica acted without a quorum. The examples show it at most one false vote, so that vote names the missing check. */
export const falseVote: Explainer<Pbft> = (cluster, { sentence, event }) => {
  const kind = ['prepare', 'commit'].find((one) => sentence.includes(`it has matching ${one}s`));
  if (kind === undefined) return undefined;
  // The rule has advice of its own for these flaws, and for a message from a timer.
  if (/another view|invalid signature/.test(sentence)) return undefined;
  const last = cluster.delivered().find((act) => act.event === event);
  if (last === undefined) return undefined;

  const advice = CHECKS.find(([flaw]) => sentence.includes(flaw))?.[1];
  if (advice !== undefined) return { advice };

  // With a second pre-prepare, votes for another number are in order.
  if (cluster.sent().some(({ message }) => message.kind === 'pre-prepare' && message.sequence > 1))
    return undefined;
  const votes = cluster
    .delivered(({ node, message }) => node === last.node && message.kind === kind)
    .filter((act) => act.event <= last.event);
  const stray = votes.find(({ message }) => 'sequence' in message && message.sequence !== 1);
  if (stray !== undefined)
    return {
      sentence: `The ${kind} of #${stray.event} is for another number`,
      advice:
        'Keep the votes of each sequence number apart. A faulty primary may give one request, and so one digest, two numbers.',
    };
  const copy = votes.find(
    ({ message }, at) => votes.findIndex((one) => one.message.signer === message.signer) < at,
  );
  if (copy !== undefined)
    return {
      sentence: `${copy.message.signer} has voted twice, the second time at #${copy.event}`,
      advice: 'Count different signers, not messages.',
    };
  const { f } = groupOf(cluster.nodes);
  const quorum =
    kind === 'prepare'
      ? `2f = ${2 * f} prepares. The pre-prepare is not one of them`
      : `2f + 1 = ${2 * f + 1} commits`;
  return {
    sentence: `It has got no false ${kind}`,
    advice: `Check the size of your quorum: f is ${f}, so it takes ${quorum}. Count your own vote once, and keep commits apart from prepares.`,
  };
};
