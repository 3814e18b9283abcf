import { describe, expect, test } from 'vitest';
import { listMutants, readMutant } from '@netsplit/harness';
import { isTried } from '../course/some-labs.ts';
import { compareHosts, labDirOf, testsOf } from './compare.ts';

const LABS = [
  'first-contact',
  'lamport-clocks',
  'gossip',
  'swim',
  'consistent-hashing',
  'primary-backup',
  'raft',
  'paxos',
  'sharded-store',
  'crdts',
  'byzantine-agreement',
  'transactions',
];
/** A few cases of each property: `npm run equality` goes through all of them. */
const RUNS = 2;

/** These labs fail in different places: a node, a function, a disk, a node that the lab plays, a signature. */
const FAILING = [
  'first-contact',
  'consistent-hashing',
  'raft',
  'sharded-store',
  'byzantine-agreement',
];

describe('code comes to the same here and in the jail', () => {
  test.each([
    ...LABS.filter(isTried).map((lab) => [lab, 'solution'] as const),
    ...FAILING.map((lab) => [lab, 'starter'] as const),
  ])('%s: the %s, with a test of each part', async (lab, source) => {
    const all = await testsOf(lab);
    const parts = [...new Set(all.map(({ part }) => part))];
    const tests = parts.flatMap((part) => all.find((one) => one.part === part) ?? []);
    const { direct, alone, together } = await compareHosts(lab, source, tests, RUNS);
    expect(direct).toHaveLength(parts.length);
    expect(alone).toEqual(direct);
    expect(together).toEqual(direct);
  });

  // All mutants take minutes: `npm run equality -- --named --runs 2`.
  test.each(FAILING.filter((lab) => lab === FAILING[0] || isTried(lab)))(
    '%s: a mutant, with the tests that name it',
    async (lab) => {
      const all = await testsOf(lab);
      const [mutant = ''] = await listMutants(labDirOf(lab));
      const { caughtBy } = await readMutant(labDirOf(lab), mutant);
      const tests = all.filter(({ id }) => caughtBy.includes(id));
      const { direct, alone, together } = await compareHosts(lab, { mutant }, tests, RUNS);
      expect(alone, mutant).toEqual(direct);
      expect(together, mutant).toEqual(direct);
    },
  );
});
