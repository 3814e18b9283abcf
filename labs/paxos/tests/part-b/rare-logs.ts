// Part B: searches that begin at a rare state of the logs, and allow the steps of clients too.

import { type Allows, type LabTest, stagedSearch } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  A,
  answersOf,
  anything,
  apply,
  around,
  ask,
  B,
  C,
  chooseTheSecond,
  D,
  FIVE,
  inTime,
  isTooEarly,
  leaveAHole,
  propose,
  requests,
  save,
  SEARCHED,
  thirdBallot,
  THREE,
  twoBallots,
  VALUES,
} from './log-stages.ts';

const threeBallots = stagedSearch<ReplicatedLog>({
  id: 'B39',
  title: 'in every short run after three ballots for one slot, only the votes of one ballot choose',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    'First make B26 pass. r3 accepted (a) in the first ballot and (b) in the second. Its first answer may still arrive, and any answer may arrive twice.',
  violates: 'all replicas apply the same sequence of commands',
  explore: { ...SEARCHED, nodes: FIVE, requests: requests(1) },
  stages: (stages) => {
    twoBallots(stages);
    thirdBallot(stages);
    const side = ['r1', 'r4', 'r5', 'c1'];
    const links = around('r1', side, ['r3']);
    const allows: Allows = (step, state) =>
      step.kind === 'timer' ? side.includes(step.node) : links(step, state);
    if (stages.explore(3000, allows, isTooEarly)) chooseTheSecond(stages);
    else apply(stages, 'r1', A, around('r1', ['r4', 'r5']));
  },
  inTime,
});

const afterAHole = stagedSearch<ReplicatedLog>({
  id: 'B40',
  title:
    'in every short run after a hole in the log, two clients with two commands each see one store',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B5 and B28 pass. r1 proposed (a) and then (b), and r2 got the request for (b) first. Apply no slot before all earlier ones, and leave (b) in its slot. Apply a command only when a majority has accepted it.',
  violates: 'all replicas apply the same sequence of commands',
  explore: { ...SEARCHED, nodes: THREE, requests: requests(2) },
  stages: (stages) => {
    leaveAHole(stages);
    stages.explore(4000, anything);
    propose(stages, 'c2', 'r3', ['r2']);
    stages.explore(2000, (step, state) => step.kind !== 'timer' && anything(step, state));
    for (const count of [1, 2]) {
      for (const client of ['c2', 'c1']) {
        const value = VALUES[client]?.[count - 1] ?? '';
        ask(stages, client, 'r3', count);
        save(stages, 'r3', value, around('r3', [], [client]));
        apply(stages, 'r3', value, around('r3', ['r2']));
        stages.reach(
          `${client} is answered for ${value}`,
          around('r3', [client]),
          (state) => answersOf(state, client).length >= count,
        );
      }
    }
    // r1 fills its hole from the log of r3.
    for (const value of [B, A, D, C]) apply(stages, 'r1', value, around('r3', ['r1']));
  },
  inTime,
});

export const rareLogs: readonly LabTest[] = [threeBallots, afterAHole];
