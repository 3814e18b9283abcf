// Scenes of A11 and D14: a ping or a ping-req has a lower number than the one before it from the same node.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import type { MemberId } from '../../given.ts';
import { amongPuppets, deliver, numberOf, sentSince } from '../puppets.ts';

/** m2 sends number 2, and then `sender` sends number 1. */
export async function answerALowerNumber(
  subject: Subject<Swim>,
  kind: 'ping' | 'ping-req',
  sender: MemberId,
): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const ask = async (from: MemberId, number: number) => {
    const words = kind === 'ping' ? { kind } : { kind, target: 'm3' };
    const asked = await deliver(cluster, { ...words, from, number, updates: [] });
    await cluster.runFor(100);
    const isAcked = sentSince(cluster, asked, 'ack').some(
      (act) => act.to === 'm2' && numberOf(act) === number,
    );
    return { asked, isAcked };
  };
  const first = await ask('m2', 2);
  // A1 and A3 report a member that answers none.
  if (!first.isAcked) return;
  const { asked, isAcked } = await ask(sender, 1);
  cluster.expect(
    isAcked,
    `m1 answered a ${kind} of m2 with number 2 (#${first.asked.event}). Then it got one of ${sender} with number 1, and sent no ack with that number`,
    asked,
    `Answer every ${kind}, whatever its number: its sender may be waiting. ${sender === 'm2' ? "A member's ping for another may overtake its own probe." : 'A node that restarts counts anew.'}`,
  );
}
