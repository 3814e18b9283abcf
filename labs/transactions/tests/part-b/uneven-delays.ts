// Part B. The participants vote at different times, so their timeouts begin at different times.

import { labTest } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { participantsOf } from '../../given.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  validity,
} from '../commit-rules.ts';
import { crashPoints, type Run, spread } from '../run.ts';
import { expectNobodyUncertain } from './uncertain.ts';

/** The turn of a third participant could repair what two overlapping turns have done. */
const nodes = nodesOf({ 'coordinator-3pc': 1, 'participant-3pc': 2 });
const NAMES = Object.keys(nodes);
const FAST_MS = 0.5;
const SLOW_MS = 9.5;

function slowLinks(slow: string): Fault[] {
  return NAMES.filter((node) => node !== slow).flatMap((node): Fault[] => [
    { kind: 'link', atMs: 0, from: node, to: slow, delayMs: SLOW_MS },
    { kind: 'link', atMs: 0, from: slow, to: node, delayMs: SLOW_MS },
  ]);
}

export const unevenDelays = labTest<Transactions>({
  id: 'B13',
  title: 'with three phases, the survivors agree also if one of them has slower links',
  reading,
  guide: 'First make B4 and B12 pass.',
  run: async (subject) => {
    for (const slow of participantsOf(NAMES)) {
      const advice = `Messages from and to ${slow} take ${SLOW_MS} ms, and all others ${FAST_MS} ms. If B4 and B12 pass, check whether two participants took the place of the coordinator at once. Their timeouts may begin up to 10 ms apart, and each message of a turn may take 10 ms.`;
      const runWith = async (...crashes: readonly Fault[]): Promise<Run> => {
        const cluster = subject.cluster({
          nodes,
          network: { delayMs: FAST_MS },
          invariants: [validity, agreement(advice)],
          faults: [...slowLinks(slow), ...crashes],
        });
        begin(cluster);
        await settle(cluster);
        expectNobodyUncertain(
          cluster,
          `Messages from and to ${slow} take ${SLOW_MS} ms, and all others ${FAST_MS} ms. The first reply to an announcement does not show that the others have it. Before a commit, wait for the replies of all, or for more than 10 ms.`,
        );
        return cluster;
      };
      for (const crash of spread(crashPoints(await runWith(), ['c1']), 20)) await runWith(crash);
    }
  },
});
