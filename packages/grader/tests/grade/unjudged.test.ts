import { join } from 'node:path';
import { clusterExploration } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { gradeSubmission } from '../../src/index.ts';
import { labDirOf } from '../jail/two-hosts.ts';

const searchFor = (id: string, isMet: boolean, { hasScene = true } = {}) =>
  clusterExploration({
    id,
    title: 'a search',
    reading: { work: 'saltzer-1984', section: '1' },
    guide: '',
    violates: 'nothing',
    explore: {
      nodes: { s1: 'server' },
      properties: [{ kind: 'sometimes', name: 'a secret goal', holds: () => isMet }],
    },
    ...(hasScene && { inTime: async () => {} }),
  });

test('a verdict says that a search passed without judging the code', async () => {
  const labDir = labDirOf('first-contact');
  const { verdicts } = await gradeSubmission({
    submission: join(labDir, 'solution'),
    lab: 'first-contact',
    labDir,
    tests: [searchFor('A1', true), searchFor('A2', false)],
    seeds: [1],
    host: 'direct',
  });
  expect(verdicts.map(({ status, message }) => [status, message])).toEqual([
    ['passed', 'Passed.'],
    ['passed', expect.stringMatching(/^Passed, but this search could not judge the code/)],
  ]);
  expect(JSON.stringify(verdicts)).not.toContain('secret');
});

test('a verdict blames no rule if a search fails because no run met its goal', async () => {
  const labDir = labDirOf('first-contact');
  const { verdicts } = await gradeSubmission({
    submission: join(labDir, 'solution'),
    lab: 'first-contact',
    labDir,
    tests: [searchFor('A1', false, { hasScene: false })],
    seeds: [1],
    host: 'direct',
  });
  expect(verdicts).toMatchObject([
    { status: 'failed', message: 'No run of the search reached the goal of this test.' },
  ]);
});
