import { invariant } from '@netsplit/harness';
import type { FromLog, ToLog } from '@netsplit/simulator/node';
import type { Transactions } from '../../contract.ts';

const WINDOW_MS = 100;

/** This many appends in a window are never a flood. */
const HARMLESS_APPENDS = 1000;

/** Beyond that, a run goes on until the log sends this many entries in a window. At that rate it would run out of memory. */
const MOST_ENTRIES = 50_000;

export const noFlood = invariant<Transactions>(
  'the servers do not flood their logs',
  (report) => {
    let window = { fromMs: 0, appends: 0, entries: 0 };
    return (act) => {
      if (act.kind !== 'sent') return;
      if (act.atMs > window.fromMs + WINDOW_MS)
        window = { fromMs: act.atMs, appends: 0, entries: 0 };
      if (act.node === 'l1') window.entries += (act.message as FromLog).entries.length;
      if ((act.message as ToLog | null)?.kind !== 'append-to-log') return;
      window.appends += 1;
      if (window.appends > HARMLESS_APPENDS && window.entries > MOST_ENTRIES)
        report(`the servers appended ${window.appends} entries within ${WINDOW_MS} ms`);
    };
  },
  {
    advice:
      'Look for a loop: an entry sends a message, which leads to the same entry again. Every server of the group joins in, so the copies multiply. Append a message only if it would change the state, and repeat messages only in onTick.',
  },
);
