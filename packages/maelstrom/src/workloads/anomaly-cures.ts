import type { AnomalyName } from '@netsplit/checkers';
import { INDEFINITE_ERRORS } from './workload.ts';

const ONE_STATE =
  'A transaction has to read all its keys from one state, in which each other transaction is whole or absent.';
const CHECKED_READS =
  'A transaction may commit only if nothing that it has read has changed since. Check that in the same step as the commit.';

/** For each anomaly, the rule that a program has most likely broken. */
export const CURES: Readonly<Record<AnomalyName, string>> = {
  'unwritten-read':
    'A read sees only the writes that come before it, also within its own transaction.',
  'duplicate-elements': 'A transaction that is tried or sent again has to take effect once.',
  'incompatible-order':
    'An append was overwritten, or nodes put appends into different orders. A transaction that replaces a shared list needs a cas, and must not succeed if the cas fails.',
  internal: ONE_STATE,
  G0: 'All writes of a transaction have to take the same place in the order.',
  G1a: `A transaction that gets a definite error must leave no write behind. ${INDEFINITE_ERRORS}`,
  G1b: 'Other transactions may see only the last write of a transaction to each key. Apply and send its writes together, at its end.',
  G1c: 'Other transactions may see the writes of a transaction only after its end, and all nodes have to put transactions into the same order.',
  'G-single': ONE_STATE,
  'lost-update': CHECKED_READS,
  'long-fork': 'All nodes have to apply transactions in the same order.',
  'write-skew': CHECKED_READS,
  'G2-item': CHECKED_READS,
  realtime:
    'A transaction has to see all that were over before it began, even if it only reads. A cache or a copy may be behind.',
};
