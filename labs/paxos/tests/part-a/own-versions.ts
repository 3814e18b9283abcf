// Part A: code that keeps the versions of a value itself, in place of `save` and `load`. Programs in other languages have to.

import {
  explainedTest,
  type Explainer,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { contradictedAnswer } from '../causes/broken-promises.ts';
import { chosenFor, cutOff, lose, propose, restart, synod, type SynodCluster } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';
import { chosenAfterAClimb } from './silent-refusals.ts';

const MOST_EFFECTS = 3;
const DRAWS = 6;
/** With up to so many promises before it, a vote is the tenth version in one of the scenes. */
const MOST_PROMISES = 10;
const PROMISES_WITHIN_MS = 20_000;

const UNLESS_GIVEN =
  'First make A9 and A17 pass. If you do not use save and load of given/memory.ts:';

const OLD_ONE_STAYS = `${UNLESS_GIVEN} in this scene a crash damages or loses the newest version. Delete the old version only after the sync of the new one, and take the newest version that can be read.`;

const BY_NUMBER = `${UNLESS_GIVEN} a crash may bring back a version whose deletion was not synced. Take the newest one, and compare versions as numbers: as texts, '10' comes before '9'.`;

const newestVersion = labTest<Synod>({
  id: 'A34',
  title: 'after a crash an acceptor goes on from the newest whole version of its memory',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: OLD_ONE_STAYS,
  run: async (subject) => {
    for (let afterEffects = 1; afterEffects <= MOST_EFFECTS; afterEffects++) {
      for (let draw = 1; draw <= DRAWS; draw++) {
        await loseTheNewest(subject, { afterEffects, draw, disk: 'torn' });
        await loseTheNewest(subject, { afterEffects, draw, disk: 'reordered' });
      }
    }
    for (let promises = 0; promises <= MOST_PROMISES; promises++) {
      await voteAfterPromises(subject, promises);
    }
  },
});

/** The scenes also fail an acceptor that uses `save`, and leaves out one call of it. */
const unsavedAnswer: Explainer<Synod> = (cluster, violation, test) => {
  const found = contradictedAnswer(cluster, violation, test);
  return found && { ...found, advice: `${found.advice} ${violation.advice ?? ''}` };
};

export const ownVersions: LabTest = explainedTest(newestVersion, unsavedAnswer);

function synodWith(subject: Subject<Synod>, advice: string): SynodCluster {
  return synod(subject, { proposers: 3, invariants: synodLaws.map((law) => ({ ...law, advice })) });
}

/** a1 and a2 have chosen red. Only the disk of a2 can tell p3 of it. */
async function askWithoutA1(cluster: SynodCluster): Promise<void> {
  await restart(cluster, 'a2');
  cluster.heal();
  cutOff(cluster, 'a1', 'p1', 'p2');
  await chosenAfterAClimb(cluster, propose(cluster, 'p3', 'green'));
}

async function loseTheNewest(
  subject: Subject<Synod>,
  crash: { afterEffects: number; draw: number; disk: 'torn' | 'reordered' },
): Promise<void> {
  const cluster = synodWith(subject, OLD_ONE_STAYS);
  cutOff(cluster, 'a3', 'p2', 'p3');
  await chosenFor(cluster, propose(cluster, 'p1', 'red'));
  cluster.heal();
  cutOff(cluster, 'a2', 'p2');
  cluster.inject({ kind: 'crash', atMs: cluster.nowMs, node: 'a2', ignoreTimers: true, ...crash });
  propose(cluster, 'p2', 'blue');
  await cluster.runFor(ROUND_TRIP_MS);
  // If the handler had fewer effects, the planned crash must not strike later.
  cluster.resume('a2');
  await askWithoutA1(cluster);
}

async function voteAfterPromises(subject: Subject<Synod>, promises: number): Promise<void> {
  const cluster = synodWith(subject, BY_NUMBER);
  cutOff(cluster, 'a3', 'p2', 'p3');
  lose(cluster, 'Promised', { from: 'a1' });
  const asked = propose(cluster, 'p1', 'red');
  const promised = (): number =>
    cluster.sent(({ node, message }) => node === 'a2' && message.kind === 'Promised').length;
  while (promised() < promises && cluster.nowMs < PROMISES_WITHIN_MS) {
    await cluster.runFor(ROUND_TRIP_MS);
  }
  cluster.heal();
  cutOff(cluster, 'a3', 'p2', 'p3');
  // A proposer may wait longer after each ballot that fails.
  await chosenFor(cluster, asked, undefined, 2 * PROMISES_WITHIN_MS);
  await askWithoutA1(cluster);
}
