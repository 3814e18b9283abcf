// Part B. At the first decision of three-phase commit, the node that decides crashes, or all nodes but one do.

import { labTest } from '@netsplit/harness';
import type { FaultOf } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { participantsOf } from '../../given.ts';
import { THREE_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  validity,
} from '../commit-rules.ts';
import { afterEachSend, crashAfter, crashPoints, spread } from '../run.ts';

type Crash = FaultOf<'crash'>;

const MOST_EFFECTS = 8;

const guide =
  'A node may decide only when each running participant, left alone, would decide the same. This also holds for a coordinator that misses an acknowledgement, and for a new one that has collected the states.';
const invariants = [validity, agreement(guide)];

export const lastSurvivor = labTest<Transactions>({
  id: 'B9',
  title: 'with three phases, the survivors agree with the first decision, even a single one',
  reading,
  guide,
  run: async (subject) => {
    const runWith = async (...faults: readonly Crash[]) => {
      const cluster = subject.cluster({ nodes: THREE_PHASE, invariants, faults });
      begin(cluster);
      await settle(cluster);
      return cluster;
    };
    const calm = await runWith();
    const votedAtMs = calm.outputs('prepared').at(-1)?.atMs ?? 0;
    const [announcement] = calm.sent(({ node, atMs }) => node === 'c1' && atMs > votedAtMs);
    const during = crashPoints(calm, ['c1']).filter(({ atMs }) => atMs === announcement?.atMs);
    for (const first of [
      ...spread(during, 6),
      ...afterEachSend(calm, ['p2'], 2).map((atMs): Crash => ({ kind: 'crash', node: 'p2', atMs })),
    ]) {
      const { acts, nodes } = await runWith(first);
      const decision = acts.find(
        (act) => act.kind === 'responded' || (act.kind === 'output' && act.output === 'decided'),
      );
      if (decision === undefined || decision.node === first.node) continue;
      const { node, atMs, event } = decision;
      const effects = acts.filter((act) => act.event === event).indexOf(decision);
      // The node may tell its decision before it shows it, and reach only some participants.
      for (let afterEffects = 1; afterEffects < Math.min(effects, MOST_EFFECTS); afterEffects++)
        await runWith(first, crashAfter(afterEffects, decision));
      const others = nodes.filter((other) => other !== node && other !== first.node);
      for (const survivor of participantsOf(others)) {
        const rest = others
          .filter((other) => other !== survivor)
          .map((other): Crash => ({ kind: 'crash', node: other, atMs: atMs + 0.5 }));
        // Its first message after the decision may still leave.
        for (const afterEffects of [effects, effects + 1])
          await runWith(first, crashAfter(afterEffects, decision), ...rest);
      }
    }
  },
});
