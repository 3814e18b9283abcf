// Part B: the two failures of B18, while each message may be late or repeated, also one of the view service.

import { type Allows, stagedSearch } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, VIEW_SERVICE } from '../../given.ts';
import {
  answerOf,
  asOneServer,
  failOverInTime,
  outputsIn,
  SERVERS,
  twoClients,
} from '../several-parts/every-run.ts';

type State = Parameters<Allows>[1];

/** The primary and backup of each view. A run with another view ends there. */
const VIEWS = ['s1', 's1 s2', 's1', 's1 s2', 's2'];

/** The number of views so far, or -1 after an unplanned one. */
function viewsIn(state: State): number {
  const views = outputsIn(state, VIEW_SERVICE, 'view');
  const isPlanned = views.every(
    ({ primary, backup }, at) => (backup === null ? primary : `${primary} ${backup}`) === VIEWS[at],
  );
  return isPlanned ? views.length : -1;
}

/** Allows all steps of these nodes and the view service, and jumps of the clocks. c2 never reaches s1. */
function among(...nodes: readonly NodeId[]): Allows {
  const side = [VIEW_SERVICE, ...nodes];
  return (step, state) => {
    if ('node' in step && !side.includes(step.node)) return false;
    if (step.kind === 'deliver') {
      if (!side.includes(step.from) || !side.includes(step.to)) return false;
      if (step.from === 'c2' && step.to === 's1') return false;
    }
    return viewsIn(state) !== -1;
  };
}

function isAnswered(client: NodeId): (state: State) => boolean {
  return ({ histories }) => histories[client]?.at(-1)?.kind === 'end';
}

/** Adds to a lost write what the search saw of the copies. The events of a report may differ from those of the search. */
function withCopyMissed(state: State): boolean | string {
  const wrong = asOneServer.holds(state);
  const isLost = answerOf(state, 'c1') === 'a' && answerOf(state, 'c2') === 'b';
  if (typeof wrong !== 'string' || !isLost || viewsIn(state) !== VIEWS.length) return wrong;
  const [, first, , second, last] = outputsIn(state, VIEW_SERVICE, 'view');
  const hasCopy = outputsIn(state, 's2', 'copied').some(({ view }) => view === second?.number);
  const copy = hasCopy
    ? `after it had output 'copied' in view ${second?.number}: the state that it took may be that of view ${first?.number}`
    : `without having output 'copied' in view ${second?.number}: ${VIEW_SERVICE} may have counted the report of view ${first?.number}, s1 may have counted the confirmation of that view, or s2 may have confirmed the new state without taking it`;
  return `${wrong}. s2 became primary in view ${last?.number} ${copy}`;
}

export const lateViews = stagedSearch<PrimaryBackup>({
  id: 'B26',
  title:
    'in every short run after a write without a backup, late pings and views do not lose that write',
  reading: { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' },
  guide:
    'First make B18 to B21 pass. s2 is the backup in two views, and s1 performs a write between them. No message of the first of these views may count in the second.',
  violates: 'a backup takes over with every write that was answered',
  explore: {
    nodes: { ...SERVERS, c1: 'client', c2: 'client' },
    requests: twoClients,
    ticks: 3,
    tickMs: 2 * DEAD_AFTER_MS,
    draws: [0.5],
    states: 20_000,
    outputs: ['view', 'copied'],
    properties: [{ ...asOneServer, holds: withCopyMissed }],
  },
  stages: (stages) => {
    const reachView = (count: number, allows: Allows): void =>
      stages.reach(
        `view ${count} of the run has the servers ${VIEWS[count - 1]}`,
        allows,
        (state) => viewsIn(state) === count,
      );
    const [servers, all] = [among('s1', 's2'), among('s1', 's2', 'c2')];
    reachView(1, among('s1'));
    reachView(2, servers);
    stages.reach(
      's2 copies the state',
      servers,
      (state) => viewsIn(state) === 2 && outputsIn(state, 's2', 'copied').length > 0,
    );
    stages.settle(servers);
    reachView(3, among('s1'));
    stages.reach('c1 is answered', among('s1', 'c1'), isAnswered('c1'));
    stages.explore(10_000, all);
    reachView(4, servers);
    // The shortest way to the takeover leaves out the copy of the state, if any order of messages allows that.
    reachView(5, servers);
    stages.explore(5000, all);
    stages.reach('c2 is answered', among('s2', 'c2'), isAnswered('c2'));
  },
  inTime: failOverInTime,
});
