import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectKept, stored, storeOf } from '../store.ts';
import { handOverTwoValues } from './concurrent-values.ts';
import { leaveWhileWritesArrive } from './busy-leaver.ts';
import { loseAKeeperThatConfirmed, writeAfterAConfirmation } from './outdated-confirmations.ts';
import { expectHandoverEnds } from './open-leave.ts';
import { leaveALargeRing, leaveASmallRing } from './plain-leaves.ts';
import { handOverAReplacedValue, replaceACopyByAHandover } from './replaced-value.ts';

export const keepersChangeDuringAHandover = labTest<ConsistentHashing>({
  id: 'F8',
  title:
    'a handover ends when the keeper that it waits for leaves, and counts no outdated confirmation',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'First make F1 and F2 pass. A former keeper sends a key to its present keepers until each has confirmed it, and then deletes it. A node answers its leave when it has no key left.',
  run: async (subject) => {
    await leaveALargeRing(subject);
    await leaveASmallRing(subject);
    const store = await storeOf(subject, { nodes: 3, copies: 3 });
    await stored(store, 'n1', 'k1', 'one', { w: 3 });
    // n1 confirms the handover of n3, and n2 never gets it.
    store.cutOneWay('n3', 'n2');
    const leave = store.request('n3', { kind: 'leave' });
    await store.runFor(1000);
    store.request('n2', { kind: 'leave' });
    await store.runFor(1000);
    store.heal();
    await expectHandoverEnds(store, leave, {
      key: 'k1',
      value: 'one',
      keepers: ['n1'],
      story:
        'It had to hand k1 to n1 and n2, and could reach only n1. Then n2 left, so n1 is the only keeper',
      advice:
        'When the members change, a key may have other keepers. Begin its handover anew in onMembers: if all keepers that are left have confirmed already, no further answer comes to end it.',
    });
    await expectKept(store, ['n1'], 3, new Map([['k1', ['one']]]));
    await loseAKeeperThatConfirmed(subject);
    await writeAfterAConfirmation(subject);
    await leaveWhileWritesArrive(subject);
    await handOverTwoValues(subject);
    await replaceACopyByAHandover(subject);
    await handOverAReplacedValue(subject);
  },
});
