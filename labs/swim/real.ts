// Runs this lab's members as processes, for `netsplit run swim`. Restarts need part D.

import { checkStrongCompleteness, type MembershipRun } from '@netsplit/checkers';
import type { RealLab } from '@netsplit/harness';
import type { Swim } from './contract.ts';
import { PERIOD_MS, spreadRounds } from './given.ts';
import { detectorRun } from './tests/detector.ts';
import type { Group } from './tests/group.ts';
import { messagesAreSmall } from './tests/invariants.ts';

export const real: RealLab<Swim> = {
  defaultSize: 5,
  roles: (size) => ({ member: size }),
  watch(say, show) {
    const up = new Set<string>();
    /** A belief → the nodes that have had it. */
    const believers = new Map<string, Set<string>>();
    let latest = 'no news';
    return (act) => {
      if (act.kind === 'started') up.add(act.node);
      else if (act.kind === 'crashed') up.delete(act.node);
      else if (act.kind === 'output') {
        const { member, state, incarnation } = act.data;
        const belief = `${member} is ${state} (incarnation ${incarnation})`;
        const nodes = believers.get(belief) ?? new Set();
        if (nodes.size === 0) say(`${act.node} believes first: ${belief}`);
        believers.set(belief, nodes.add(act.node));
        if ([...up].every((node) => nodes.has(node))) say(`all believe: ${belief}`);
        latest = `${nodes.size} believe: ${belief}`;
      } else return;
      show(`${up.size} up; ${latest}`);
    };
  },
  invariants: [messagesAreSmall],
  checks: [{ rule: 'every running member detects every crashed one', check: checkDetection }],
};

function checkDetection(cluster: Group): string | undefined {
  const run = detectorRun(cluster);
  const result = checkStrongCompleteness(run);
  if (result.verdict === 'unknown') return result.why;
  if (result.verdict === 'holds') {
    if (result.asked === 0) return 'no member is down';
    return trustsNobody(run) ? 'the running members take each other for dead, too' : undefined;
  }
  const { acts, nodes, nowMs } = cluster;
  // The checker's sentence says "suspect" for SWIM's confirmation, and a member may well be at SWIM's suspicion.
  const [{ observer, subject } = { observer: '', subject: '' }] = result.pairs;
  const why = `${subject} is down, and ${observer} has not confirmed it as failed by ${(nowMs / 1000).toFixed(1)} s`;
  if (acts.some((act) => act.kind === 'fault-began' && act.fault.kind !== 'crash')) {
    return `${why}; other faults may have delayed it`;
  }
  // A member probes each other one within two rounds, and then the suspicion runs out. A busy machine gets five times as long.
  const boundMs = 5 * (2 * nodes.length + spreadRounds(nodes.length)) * PERIOD_MS;
  const crash = acts.findLast(({ kind }) => kind === 'crashed');
  cluster.expect(nowMs - (crash?.atMs ?? 0) < boundMs, why, crash);
  return `${why}; let the run go on for longer`;
}

/** A detector that confirms every member detects each crash, and proves nothing. */
function trustsNobody({ processes, events }: MembershipRun): boolean {
  const up = new Set(processes);
  const suspected = new Set<string>();
  for (const event of events) {
    if (event.kind === 'crash') up.delete(event.process);
    else if (event.kind === 'restart') up.add(event.process);
    else if (event.kind === 'suspect') suspected.add(`${event.observer} ${event.subject}`);
    else if (event.kind === 'trust') suspected.delete(`${event.observer} ${event.subject}`);
  }
  const pairs = [...up].flatMap((one) =>
    [...up].flatMap((other) => (one === other ? [] : `${one} ${other}`)),
  );
  return pairs.length > 0 && pairs.every((pair) => suspected.has(pair));
}
