// A slip in a test of one's own must not let wrong code pass.
import assert from 'node:assert';
import { Node } from '@netsplit/simulator';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  type Cluster,
  clusterExploration,
  clusterProperty,
  crashes,
  invariant,
  linkFaults,
  pauses,
  requests,
  runTests,
  scene,
  subjectOf,
  swarm,
} from '../src/index.ts';

class Store extends Node<never, unknown, string> {
  override onRequest(id: string): void {
    this.respond(id, 'stale');
  }
}

const to = (role: string) => requests({ to: role, request: fc.constant('read') });
const sceneWith = (more: object = {}) =>
  scene({ nodes: { store: 1 }, workload: to('store'), operations: [1, 1], faults: [], ...more });
const property = (more: object) =>
  clusterProperty({ title: 'reads', violates: 'reads are fresh', scene: sceneWith(), ...more });
const checking = (check: (cluster: Cluster) => unknown) => ({ check });
const watching = (watch: (report: (why: string) => void) => unknown) => ({
  invariants: [invariant('reads are fresh', watch as never)],
});

async function failureOf(more: object, runs = 2): Promise<string | undefined> {
  const subject = subjectOf({ store: Store });
  const [result] = await runTests({ tests: [property(more)], subject, runs });
  return result?.failure?.text.replaceAll(/\s+/g, ' ');
}

test.each<[string, () => unknown]>([
  ['no option "checks"', () => property({ checks: () => {} })],
  ['"disk"', () => swarm({ also: ['disk' as never] })],
  ['linkFaults() needs options', () => linkFaults(undefined as never)],
  ['swarm() by itself', () => sceneWith({ faults: [swarm()] })],
  ['[0.3, 0.3]', () => sceneWith({ network: { lossProbability: 0.3 } })],
  ['the same names', () => sceneWith({ nodes: { store: 1, s: 1 } })],
])('a description is refused: %s', (words, describe) => {
  expect(describe).toThrow(words);
});

test.each<[string, object]>([
  ['check returned false', checking(() => false)],
  ['a stale read', checking(() => 'a stale read')],
  ['not-linearizable', checking(() => ({ verdict: 'not-linearizable' }))],
  ['What led there', checking(() => assert.fail('a stale read'))],
  ['got a function', checking((cluster) => cluster.expect((() => false) as never, 'stale'))],
  ['got a promise', checking((cluster) => cluster.expect(Promise.resolve() as never, 'stale'))],
  ['the condition first', checking((cluster) => cluster.expect('stale' as never, false as never))],
  ['returned a promise', watching(() => async () => assert.fail('stale'))],
  ['returned a promise', { liveness: { goal: async () => false, withinMs: 1, what: 'an end' } }],
  ['true or false', { liveness: { goal: () => 'not yet', withinMs: 1, what: 'an end' } }],
  ['returned a promise', { needs: [{ mark: 'a crash', when: async () => false }] }],
  ['an empty list', checking((cluster) => cluster.expect([] as never, 'stale'))],
  ['an empty list', { liveness: { goal: () => [], withinMs: 1, what: 'an end' } }],
  ['an empty list', { needs: [{ mark: 'a crash', when: () => [] }] }],
  ['returned Error: stale', checking(() => new Error('stale'))],
])('the test fails: %s', async (words, more) => {
  const text = await failureOf(more);
  expect(text).toContain(words);
  expect(text).not.toContain('please report it');
});

test.each<[string, () => unknown]>([
  ['no option "faults"', () => property({ faults: [] })],
  ['no option "requests"', () => sceneWith({ requests: to('store') })],
  ['no option "loss"', () => sceneWith({ network: { loss: [0, 1] } })],
  ['no option "duplicate"', () => linkFaults({ duplicate: [1, 1] } as never)],
  ['no option "insideHandlers"', () => crashes({ insideHandlers: true } as never)],
  ['the role "s1"', () => sceneWith({ workload: to('s1') })],
  ['the role "stores"', () => sceneWith({ faults: [pauses({ roles: ['stores'] })] })],
  ['no role "stores"', () => failureOf(checking((cluster) => cluster.nodesOf('stores')))],
  ['findings that fail no run', () => failureOf(checking(() => ['a stale read']))],
  ['is ignored', () => failureOf(watching(() => () => false))],
])('a possible slip gets one warning: %s', async (words, slip) => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await slip();
  expect(warn.mock.calls).toEqual([[expect.stringContaining(words)]]);
});

test('an invariant that reports may return false by the way', async () => {
  const short = watching((report) => (act: unknown) => act === null && report('no act'));
  expect(await failureOf(short)).toBeUndefined();
});

test('a single case need not meet a need', async () => {
  expect(await failureOf({ needs: [{ mark: 'a crash', when: () => false }] }, 1)).toBeUndefined();
});

test('no runs are no pass', async () => {
  await expect(failureOf({}, Number.NaN)).rejects.toThrow('runs is NaN');
});

test('a goal beyond the limit on messages fails an exhaustive test', async () => {
  class Talker extends Node<number, unknown> {
    override onRequest(): void {
      this.broadcast(1);
    }
  }
  const search = clusterExploration({
    id: 'A1',
    title: 'answers',
    reading: { work: '', section: '' },
    violates: 'an answer comes',
    explore: {
      nodes: { a: 'talker', b: 'talker' },
      requests: [{ node: 'a', request: 1 }],
      messages: 0,
      properties: [{ kind: 'sometimes', name: 'an answer comes', holds: () => false }],
    },
  });
  const [result] = await runTests({ tests: [search], subject: subjectOf({ talker: Talker }) });
  expect(result?.failure?.text).toContain('an answer comes');
});
