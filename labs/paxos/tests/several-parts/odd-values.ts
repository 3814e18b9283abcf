// Parts A and B: every text is a value, also the empty one.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS } from '../../given.ts';
import {
  appliersOf,
  doneWith,
  except,
  expectResult,
  get,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { ALONE_MS, lawsWith, runAtMost } from '../steering.ts';
import {
  chosenFor,
  cutOff,
  lose,
  propose,
  restart as restartInSynod,
  synod,
  type SynodCluster,
} from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const EMPTY_IS_A_VALUE =
  'The empty text is a value, and JavaScript takes it for false. Compare with null or undefined, and write ?? instead of ||.';

export const emptyValue: LabTest = labTest<Synod>({
  id: 'A26',
  title: 'the empty text stays chosen, like any value',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide: EMPTY_IS_A_VALUE,
  run: async (subject) => {
    const invariants = synodLaws.map((law) => ({
      ...law,
      advice: `First make A9 pass. ${EMPTY_IS_A_VALUE} In general: ${law.advice ?? ''}`,
    }));
    const cluster = synod(subject, { invariants });
    cutOff(cluster, 'p2');
    await chosenFor(cluster, propose(cluster, 'p1', ''));
    await chosenFor(cluster, propose(cluster, 'p1', 'red'));
    await cluster.runFor(HEARTBEAT_MS);
    await restartInSynod(cluster, ...cluster.nodesOf('acceptor'));
    cluster.heal();
    await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    await promiseAfterTheEmptyText(synod(subject, { invariants }));
  },
});

/** Only a3 has accepted 'blue'. Its promise reaches p2 after those of a majority, and before their acceptances. */
async function promiseAfterTheEmptyText(cluster: SynodCluster): Promise<void> {
  for (const to of ['a1', 'a2']) lose(cluster, 'Accept', { from: 'p1', to });
  propose(cluster, 'p1', 'blue');
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.crash('p1');
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'a3', to: 'p2', delayMs: 8 });
  await chosenFor(cluster, propose(cluster, 'p2', ''));
}

const ANY_TEXT = `Keys and values may hold any characters, so save the store as a list of pairs. ${EMPTY_IS_A_VALUE}`;

const PAIRS = [
  ['x', ''],
  ['constructor', '0'],
  ['a=b, c:d/e@1', ' "f=g", h:i;|\n'],
] as const;

export const oddTexts: LabTest = labTest<ReplicatedLog>({
  id: 'B47',
  title: 'the store keeps any text, also the empty one, and also after a restart',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: ANY_TEXT,
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: lawsWith(ANY_TEXT) });
    await expectResult(cluster, 'c1', put('x', 'a'), 'a');
    for (const [key, value] of PAIRS) await expectResult(cluster, 'c1', put(key, value), value);
    // The first answer is lost, so the empty result has to come from the memory of a replica.
    for (const replica of except(cluster)) cluster.cutOneWay(replica, 'c1');
    const asked = cluster.request('c1', get('x'));
    await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, get('x')).size > 1);
    await cluster.runFor(HEARTBEAT_MS);
    cluster.heal();
    await doneWith(cluster, asked);
    // After two seconds the slots are deleted, and only the saved store has the values.
    await cluster.runFor(2000);
    await restart(cluster, ...except(cluster));
    for (const [key, value] of PAIRS) await expectResult(cluster, 'c1', get(key), value);
  },
});
