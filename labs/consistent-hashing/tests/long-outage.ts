// An outage that outlasts the usual limits on tries and on time.

import { LONG_PAUSE, pauseAll, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { type Store, storeOf } from './store.ts';

/** A pause moves only the clocks. Code that counts its tries or ticks has to run, too. */
const RUNNING_MS = 31_000;
const RECOVERY_MS = 5000;

/** A store whose limit of events allows {@link waitForMinutes}. */
export function patientStoreOf(
  subject: Subject<ConsistentHashing>,
  sizes: { readonly nodes: number; readonly copies: number },
): Promise<Store> {
  return storeOf(subject, { ...sizes, maxEvents: LONG_PAUSE.maxEvents });
}

export async function waitForMinutes(store: Store): Promise<void> {
  await store.runFor(1000);
  await pauseAll(store);
  await store.runFor(RUNNING_MS);
}

/** Right code may have backed off far during the outage. If it is not done soon, a pause makes its timers due. */
export async function allowForBackoff(
  store: Store,
  isDone: () => boolean | Promise<boolean>,
): Promise<void> {
  const untilMs = store.nowMs + RECOVERY_MS;
  while (store.nowMs < untilMs) {
    await store.runFor(250);
    if (await isDone()) return;
  }
  await pauseAll(store);
}
