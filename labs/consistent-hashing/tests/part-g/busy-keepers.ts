import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { type Asked, EVENTUALLY_MS, eventually, get, kept, put } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';

/** Less than a sensible wait between two comparisons. */
const ROUND_MS = 40;
const CUT_MS = 500;

/** n2 misses a write of k1. From then on, a client at each keeper reads and writes another key again and again. */
export async function compareWhileBusy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const isRepaired = async (): Promise<boolean> =>
    (await kept(store, 'n2', 'k1')).values.includes('one');
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', 'k1', 'one');
  let reads = [get(store, 'n1', 'k2'), get(store, 'n2', 'k3')];
  const serveARound = async (): Promise<void> => {
    reads = reads.map((read) => writeAndReadAgain(store, read));
    await store.runFor(ROUND_MS);
  };
  for (let ms = 0; ms < CUT_MS; ms += ROUND_MS) await serveARound();
  store.heal();
  for (let ms = 0; ms < EVENTUALLY_MS; ms += ROUND_MS) {
    await serveARound();
    if (await isRepaired()) return;
  }
  const lastLook = store.operations.at(-1);
  await eventually(
    store,
    async () =>
      (await isRepaired()) ? undefined : 'the keeper n2 missed a write of k1, and still lacks it',
    'Only a comparison can bring this key, so first make G4 pass.',
  );
  store.expect(
    false,
    `The keeper n2 missed a write of k1. Then clients kept reading and writing other keys. n2 got k1 only when they stopped, ${EVENTUALLY_MS / 1000} seconds later`,
    lastLook,
    'setTimer replaces a pending timer of the same name. If each request sets the timer of the comparison, it never fires at a busy member. Set it only when it is not pending.',
  );
}

/** Replaces what the read has found, and returns the next read. A read without an answer goes on waiting. */
function writeAndReadAgain(store: Store, read: Asked): Asked {
  const { node, request, response } = read;
  if (request.kind !== 'get' || response?.kind !== 'found') return read;
  put(store, node, request.key, 'two', { context: response.context });
  return get(store, node, request.key);
}
