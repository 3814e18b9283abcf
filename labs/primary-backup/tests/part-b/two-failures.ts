// An exhaustive test of part B: the backup is taken for dead and returns, and then the primary is taken for dead.

import { clusterExploration, type Exploration } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, VIEW_SERVICE } from '../../given.ts';
import {
  asOneServer,
  bothAreAnswered,
  failOverInTime,
  isSetUp,
  outputsIn,
  SERVERS,
  twoClients,
} from '../several-parts/every-run.ts';

/** The primary and backup of each view. A run with another view ends there. */
const VIEWS = ['s1', 's1 s2', 's1', 's1 s2', 's2'];

const allows: NonNullable<Exploration<PrimaryBackup>['allows']> = (step, state) => {
  const views = outputsIn(state, VIEW_SERVICE, 'view');
  const latest = views.at(-1);
  if (
    latest !== undefined &&
    `${latest.primary} ${latest.backup ?? ''}`.trim() !== VIEWS[views.length - 1]
  )
    return false;
  const isTimerOf = (server: string): boolean =>
    step.kind === 'timer' && [server, VIEW_SERVICE].includes(step.node);
  if ((state.histories['c1'] ?? []).length === 0) {
    if (state.messages.length > 0 || outputsIn(state, 's2', 'copied').length === 0)
      return isSetUp(step, state);
    return views.length === 2
      ? step.kind === 'tick' || isTimerOf('s1')
      : step.kind === 'request' && step.node === 'c1';
  }
  // Messages from and to the view service arrive at once. All others may take any time.
  const urgent = state.messages.find(
    ({ from, to }) => from === VIEW_SERVICE || to === VIEW_SERVICE,
  );
  if (urgent !== undefined)
    return step.kind === 'deliver' && step.from === urgent.from && step.to === urgent.to;
  if (step.kind === 'deliver') return true;
  if (views.length === VIEWS.length) return step.kind === 'request';
  return (
    isTimerOf('s2') ||
    (views.length === VIEWS.length - 1 && (step.kind === 'tick' || isTimerOf('s1')))
  );
};

export const twoFailures = clusterExploration<PrimaryBackup>({
  id: 'B18',
  title:
    'in every run in which a backup is dropped, returns and takes over, clients see one server',
  reading: { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' },
  guide:
    'First make B15, B16 and B19 pass. s1 may have performed the first write alone. When did s2 get it, and when did the view service learn of that? The report of a copy counts only for its own view.',
  violates: 'a backup takes over with every write that was answered',
  explore: {
    nodes: { ...SERVERS, c1: 'client', c2: 'client' },
    requests: twoClients,
    timers: 5,
    ticks: 2,
    tickMs: 2 * DEAD_AFTER_MS,
    draws: [0.5],
    states: 10_000,
    outputs: ['view', 'copied'],
    // A message that changes nothing has to arrive, too: some steps wait until it has.
    countsNoOps: true,
    allows,
    properties: [asOneServer, bothAreAnswered],
  },
  inTime: failOverInTime,
});
