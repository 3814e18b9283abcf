import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { EVENTUALLY_MS, get, keepersOf, put, storeOf } from '../store.ts';

/** At first a keeper reaches nobody. Then it reaches one of two stand-ins, which completes its quorum. */
export async function askSilentStandInsAgain(
  subject: Subject<ConsistentHashing>,
  kind: 'put' | 'get',
): Promise<void> {
  await reachOneStandIn(subject, kind, 'last');
  await reachOneStandIn(subject, kind, 'next');
}

async function reachOneStandIn(
  subject: Subject<ConsistentHashing>,
  kind: 'put' | 'get',
  which: 'next' | 'last',
): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, copies: 2 });
  const [asked = '', away = '', next = '', last = ''] = keepersOf(store.nodes, 4, 'k1');
  store.partition([asked], [away, next, last]);
  const request =
    kind === 'put'
      ? put(store, asked, 'k1', 'one', { w: 2, sloppy: true })
      : get(store, asked, 'k1', 2, true);
  await store.runFor(500);
  store.heal();
  const [reached, silent] = which === 'last' ? [last, next] : [next, last];
  store.partition([asked, reached], [away, silent]);
  await store.runUntil(() => request.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${asked} is asked to ${deed(request)}, and answers`,
    cause: () => ({
      sentence: `The walk is ${asked}, ${away}, ${next}, ${last}. ${asked} was cut off for half a second. Since then it reaches ${reached}, which can stand in for ${away}`,
      at: request,
      advice:
        'If a stand-in is silent, ask the next member of the walk, for a get as for a put. After the last member, ask the silent ones again: a message may have been lost. A stand-in answers a read also if it has nothing of the key.',
    }),
  });
}
