import { hostNode, Node, readTrace, Simulation, TraceText, TraceWriter } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import type { Hosting } from '../src/contract/hosting.ts';
import { HABITS } from '../src/habit/habits.ts';
import { withIntervention } from '../src/repair/intervention.ts';
import { type Cluster, labTest, tryHabits } from '../src/index.ts';

class Greeter extends Node<unknown, unknown, unknown, { greeted: object; woke: object }> {
  override onRequest(): void {
    this.setTimer('later', 5);
    this.setTimer('later', 10);
    this.broadcast({ kind: 'hello', round: 1 });
    this.disk.write('greeted', true);
    this.output('greeted', {});
  }

  override onTimer(): void {
    this.output('woke', {});
  }
}

const code: Hosting = {
  name: 'greeter',
  codeHash: '',
  contract: { lab: 'greeting', roles: { greeter: 'Greeter' } },
  factory: () => (context) => hostNode(Greeter, context),
  call: () => undefined,
  guard: (run) => run(),
  explain: (thrown) => ({ message: String(thrown) }),
};

type Check = (run: Cluster) => boolean;

async function habitsRefusedBy(holds: Check) {
  const scene = labTest({
    id: 'A1',
    title: 'n1 greets',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'greeter', n2: 'greeter', n3: 'greeter' } });
      cluster.request('n1', 'greet');
      await cluster.runFor(250);
      cluster.expect(holds(cluster), 'n1 greeted wrongly');
    },
  });
  return (await tryHabits(code, scene, { seed: 1, runs: 1 }))?.habits;
}

const kinds = (run: Cluster) => run.acts.map(({ kind }) => kind);

test.each<[string, Check]>([
  ['opposite order', (run) => run.sent()[0]?.to === 'n2'],
  ['fields', (run) => Object.keys(run.sent()[0]?.message ?? {})[0] === 'kind'],
  ['sends and responds', (run) => kinds(run).indexOf('sent') < kinds(run).indexOf('output')],
  ['note', (run) => !kinds(run).includes('noted')],
  ['counts its starts', (run) => kinds(run).filter((kind) => kind === 'wrote').length === 1],
])('a test that depends on one habit is named with it: %s', async (words, holds) => {
  expect(await habitsRefusedBy(holds)).toEqual([expect.stringContaining(words)]);
});

test('the habits lose no message and no timer, and add none that the node sees', async () => {
  const isWhole: Check = (run) => run.delivered().length === 2 && run.outputs('woke').length === 1;
  expect(await habitsRefusedBy(isWhole)).toBeUndefined();
});

test('no habit is blamed if the unchanged code fails', async () => {
  expect(await habitsRefusedBy(() => false)).toEqual([]);
});

test.each([
  ['syncs after', 'timer timer send write sync output output'],
  ['cancels a timer', 'timer cancel timer send write output output'],
  ['sets its timers', 'send write output timer timer output'],
  ['has a repeated timer', 'timer timer timer send write output output timer'],
])('code that %s … has the effects: %s', (words, expected) => {
  const habit = HABITS.find(({ does }) => does.startsWith(words));
  const changed = withIntervention(code, ({ context }) => habit?.apply(context) ?? {});
  const text = new TraceText();
  const nodes = ['n1', 'n2'].map((id) => ({ id, create: changed.factory('greeter') }));
  const simulation = new Simulation({ seed: 1, nodes, record: new TraceWriter(text) });
  simulation.request('n1', 'greet');
  simulation.runFor(150);
  simulation.close();
  const events = readTrace(text.toString()).trace?.events.filter(({ node }) => node === 'n1');
  expect(events?.flatMap(({ effects }) => effects.map((one) => one.do)).join(' ')).toBe(expected);
});
