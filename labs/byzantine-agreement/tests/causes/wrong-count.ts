// Finds the replica behind a wrong number of messages in C1. It never decides a verdict.

import type { Act } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';

type Sent = Extract<Act<Pbft>, { kind: 'sent' }>;

const REPLICAS = ['s1', 's2', 's3', 's4'];

/** The replicas that send each kind of message in view 0. */
const SENDERS = { 'pre-prepare': ['s1'], prepare: ['s2', 's3', 's4'], commit: REPLICAS } as const;

/** @param sent all messages of this kind between the four replicas, for one request */
export function wrongCount(
  kind: keyof typeof SENDERS,
  sent: readonly Sent[],
): readonly [sentence: string, at: Sent | undefined, advice: string] | undefined {
  const senders: readonly NodeId[] = SENDERS[kind];
  const relay = sent.find(({ node, message }) => message.signer !== node);
  if (relay !== undefined)
    return [
      `${relay.node} passed on the ${kind} of ${relay.message.signer}`,
      relay,
      'A replica multicasts only the messages that it has signed itself.',
    ];
  for (const sender of senders) {
    const own = sent.filter(({ node }) => node === sender);
    if (own.length === 0)
      return [
        `${sender} sent none`,
        sent.at(-1),
        'Each backup sends a prepare, and each replica a commit, the primary too. The primary keeps its own pre-prepare, and counts the prepares for it. The client’s answer does not show a replica that is left behind.',
      ];
    for (const receiver of REPLICAS.filter((one) => one !== sender)) {
      const [first, second] = own.filter(({ to }) => to === receiver);
      if (first === undefined)
        return [
          `${sender} sent none to ${receiver}`,
          own[0],
          'A multicast goes to all other replicas, the primary too.',
        ];
      if (second !== undefined)
        return [
          `${sender} sent one to ${receiver} at #${first.event}, and another at #${second.event}`,
          second,
          'Send each message once; only a timer may repeat it. A quorum stays complete when more votes come, so note for each number which steps you have taken.',
        ];
    }
  }
  return undefined;
}
