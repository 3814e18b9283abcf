// Students put their state into classes of their own. Every kind of test has to judge such code.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf, testsOf } from './edited-reference.ts';

const WITH_A_CLASS: readonly Edit[] = [
  [
    'acceptor.ts',
    'export class Acceptor extends Node<SynodMessage> {\n  memory: Memory = { promised: 0, accepted: null };',
    `class Saved {
      memory: Memory = { promised: 0, accepted: null };
      constructor(private node: Acceptor, private disk = node.disk) {}
      keep(memory: Memory) { this.memory = memory; save(this.disk, 'acceptor', this.node.memory); }
    }
    export class Acceptor extends Node<SynodMessage> {
      saved = new Saved(this);
      get memory() { return this.saved.memory; }
      set memory(memory) { this.saved.memory = memory; }`,
  ],
  ['acceptor.ts', "save(this.disk, 'acceptor', memory);", 'this.saved.keep(memory);'],
];

const partA = (await testsOf('paxos')).filter(({ id }) => id.startsWith('A'));
const ONE_OF_EACH_KIND = [
  ...new Map(partA.toReversed().map(({ kind, id }) => [kind, id])).values(),
];
const SEARCHES = partA.flatMap(({ id, exploration }) => (exploration ? id : []));

test('an acceptor passes whose helper object keeps its votes, its disk and the node', async () => {
  expect(ONE_OF_EACH_KIND).toHaveLength(3);
  expect(
    sentencesOf(await failuresWith('paxos', WITH_A_CLASS, ONE_OF_EACH_KIND.join(' '))),
  ).toEqual([]);
}, 60_000);

test('a search finds a mistake in such an acceptor, and a real run repeats it', async () => {
  const forgets: Edit = ['acceptor.ts', 'accepted: { ballot, value }', 'accepted'];
  const [sentence] = sentencesOf(
    await failuresWith('paxos', [...WITH_A_CLASS, forgets], SEARCHES[0] ?? ''),
  );
  expect(sentence).toContain("p1 answers 'red', and p2 answers 'blue'");
  expect(sentence).not.toContain('another way');
}, 60_000);
