// Several requests wait at one member. Each needs its own answers, and its own place on the walk.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { COPIES } from '../five.ts';
import { allIn, EVENTUALLY_MS, keepersOf, kept, namesUpTo, put, storeOf } from '../store.ts';

const WRITES = 8;

/** No keeper can be reached, so each write needs all three other members. Many questions to them are lost. */
export async function countStandInsForEachWrite(
  subject: Subject<ConsistentHashing>,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 2 * COPIES, copies: COPIES });
  const walk = keepersOf(store.nodes, store.nodes.length, 'k1');
  const standIns = walk.slice(COPIES);
  const [asked = '', ...far] = standIns;
  store.partition(walk.slice(0, COPIES), standIns);
  for (const to of far) {
    store.inject({
      kind: 'link',
      atMs: store.nowMs,
      from: asked,
      to,
      lossProbability: 0.6,
      forMs: 600,
    });
  }
  const values = Array.from({ length: WRITES }, (_, index) => `v${index + 1}`);
  const waiting = new Map(
    values.map((value) => [put(store, asked, 'k1', value, { w: COPIES, sloppy: true }), value]),
  );
  while (waiting.size > 0) {
    await store.runUntil(() => [...waiting.keys()].some(({ answered }) => answered), {
      withinMs: EVENTUALLY_MS,
      what: `${asked} answers ${WRITES} sloppy writes of k1 (w = ${COPIES})`,
      cause: () => ({
        sentence: `No keeper can be reached, but ${standIns.join(', ')} can stand in. Some messages to them were lost`,
        at: [...waiting.keys()][0],
        advice:
          'Keep each request apart, with its own answers. While it waits, go on asking the stand-ins that have not answered it.',
      }),
    });
    for (const [write, value] of [...waiting].filter(([{ answered }]) => answered)) {
      waiting.delete(write);
      for (const node of standIns) {
        store.expect(
          allIn(await kept(store, node, 'k1')).includes(value),
          `${asked} reaches only ${far.join(' and ')}, and got ${WRITES} writes of k1 at once. It was asked to ${deed(write)}, and said ${write.response?.kind}, but ${node} does not have "${value}"`,
          write,
          'The answer of a stand-in counts once, and only for the request that it answers. Keep the answers with each request, not by key or in one field. A stand-in keeps every write that it has confirmed.',
        );
      }
    }
  }
}

/** A strict write keeps waiting beside a sloppy one. If both share a count of tries, the sloppy one asks every second stand-in only. */
export async function walkOnBesideAnotherWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const walk = keepersOf(namesUpTo(4), 4, 'k1');
  const [asked = '', away = '', ...standIns] = walk;
  for (const reached of standIns) {
    const store = await storeOf(subject, { nodes: 4, copies: 2 });
    store.partition([asked, reached], [away, ...standIns.filter((node) => node !== reached)]);
    put(store, asked, 'k1', 'one', { w: 2 });
    const write = put(store, asked, 'k1', 'two', { w: 2, sloppy: true });
    await store.runUntil(() => write.answered, {
      withinMs: EVENTUALLY_MS,
      what: `${asked} is asked to ${deed(write)}, and answers`,
      cause: () => ({
        sentence: `The walk is ${walk.join(', ')}. ${asked} reaches only ${reached}, which can stand in for ${away}. A strict write waits at ${asked}, too`,
        at: write,
        advice:
          'Each request goes along the walk by itself. Keep its timer and its count of tries with the request: with one count for all, a request may ask the same silent stand-in each time.',
      }),
    });
  }
}
