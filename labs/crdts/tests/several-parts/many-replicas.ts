// Parts A and B: more replicas than the three of a random history.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { at, History } from '../history.ts';
import { expectWritersApart } from '../part-a/similar-writes.ts';
import { CONVERGENCE, SETS } from '../readings.ts';
import { ask, expectSettled, replicas } from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import {
  add,
  ADD_WINS_SET,
  assign,
  count,
  G_COUNTER,
  MV_REGISTER,
  PN_COUNTER,
  remove,
  TOMBSTONE_SET,
} from '../specifications.ts';
import {
  expectCrowdToCount,
  expectCrowdToKeepItsDots,
  expectWriteToReplaceCrowd,
} from './crowds.ts';

/** The names have equal beginnings and equal ends. */
const NAMES = ['r1', 'r2', 'r3', 'r11', 'r12', 's1'];
const ALL = `the replicas ${NAMES.join(', ')}`;

export const manyWriters = labTest<Crdts>({
  id: 'A21',
  title: 'counters and registers tell six replicas with similar names apart',
  reading: CONVERGENCE,
  guide:
    'First make A1, A2 and A5 pass. Keep an entry for each replica, under its whole name. There may be any number of replicas.',
  run: async (subject) => {
    for (const type of [G_COUNTER, PN_COUNTER, MV_REGISTER]) {
      const steps = NAMES.map((name) => at(name, type === MV_REGISTER ? assign(name) : count(1)));
      const history = new History(subject.functions(), type, steps);
      history.expectRight(
        history.merge(...history.versions),
        `in ${type.name}, ${ALL} each make one update. The merge of their states`,
      );
    }
    expectWritersApart(subject.functions(), NAMES);
    expectCrowdToCount(subject.functions());
    expectWriteToReplaceCrowd(subject.functions());
  },
});

export const manyCounters = labTest<Crdts>({
  id: 'A22',
  title: 'the counts of eight replicas reach all of them',
  reading: CONVERGENCE,
  guide:
    'First make A8 and A21 pass. Send the state to every peer in every round, even to one with the same value: its state may differ. If all replicas choose the same few peers, the others hear nothing.',
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 8 }, [updatesAreLocal]);
    for (const node of cluster.nodes) await ask(cluster, node, count(1));
    await expectSettled(cluster, 8, 'each of the eight replicas counted 1');
  },
});

export const manyAdders = labTest<Crdts>({
  id: 'B16',
  title: 'each of six concurrent adds keeps its element in the set',
  reading: SETS,
  guide:
    'First make B1 and B3 pass. A merge keeps all concurrent dots or tags of an element: a remove may have seen all but one of them. A context keeps its entry for each replica, however many there are.',
  run: async (subject) => {
    for (const type of [TOMBSTONE_SET, ADD_WINS_SET]) {
      const steps = [add('milk'), remove('milk')].flatMap((update) =>
        NAMES.map((name) => at(name, update)),
      );
      const history = new History(subject.functions(), type, steps);
      const added = history.merge(...history.versions.slice(0, -NAMES.length));
      const removed = history.versions.slice(-NAMES.length);
      for (const [place, name] of NAMES.entries()) {
        history.expectRight(
          history.merge(added, ...removed.toSpliced(place, 1)),
          `in ${type.name}, ${ALL} each add milk, and another replica merges their states. All but ${name} remove their own add. Merged with these removes, its state`,
        );
      }
    }
    expectCrowdToKeepItsDots(subject.functions());
  },
});
