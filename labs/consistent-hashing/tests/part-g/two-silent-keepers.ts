// Two of three keepers are silent. One stand-in answers, and the request needs a third member.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { COPIES, FIVE, others } from '../five.ts';
import { EVENTUALLY_MS, get, keepersOf, put, storeOf } from '../store.ts';

const WALK = keepersOf(FIVE, FIVE.length, 'k1');
const [ASKED = '', SECOND = '', THIRD = '', NEXT = '', LAST = ''] = WALK;

/** Fails the test unless the requests are answered when a third member comes within reach, whichever it is. */
export async function completeAQuorumLate(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const keeper of [SECOND, THIRD]) {
    await reachAThirdMember(
      subject,
      keeper,
      'Go on asking each silent keeper, also if a stand-in has answered for it. Count the different members that have answered.',
    );
  }
  await reachAThirdMember(
    subject,
    LAST,
    'One stand-in may not be enough. While the quorum is incomplete, go on asking the members of the walk that have not answered.',
  );
}

async function reachAThirdMember(
  subject: Subject<ConsistentHashing>,
  third: NodeId,
  advice: string,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([ASKED, NEXT], others(ASKED, NEXT));
  const requests = [
    put(store, ASKED, 'k1', 'one', { w: COPIES, sloppy: true }),
    get(store, ASKED, 'k1', COPIES, true),
  ];
  await store.runFor(500);
  store.heal();
  store.partition([ASKED, NEXT, third], others(ASKED, NEXT, third));
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `${ASKED} is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence: `The walk is ${WALK.join(', ')}. For half a second ${ASKED} reached only the stand-in ${NEXT}. Since then it reaches ${third} as well, so three members can answer`,
        at: request,
        advice,
      }),
    });
  }
}
