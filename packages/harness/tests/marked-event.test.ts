// A test may mark an event long before its end. The report and the trace must both keep to it.
import { Node, readTrace } from '@netsplit/simulator';
import { expect, test } from 'vitest';
import {
  type Cluster,
  explained,
  type Explainer,
  labTest,
  replay,
  reportFailure,
  subjectOf,
} from '../src/index.ts';

class Ticking extends Node<never> {
  override onStart(): void {
    this.setTimer('tick', 10);
  }

  override onTimer(): void {
    this.setTimer('tick', 10);
  }

  override onRequest(_id: string, request: unknown): void {
    if (request === 'fields') for (const name of 'abcdefghij') Object.assign(this, { [name]: 1 });
    if (request === 'timers') for (let at = 1; at <= 200; at++) this.setTimer(`t${at}`, 500);
  }
}

async function reportOf(
  play: (cluster: Cluster) => Promise<void>,
  explain: Explainer = () => undefined,
) {
  const scene = labTest({
    id: 'A1',
    title: 'the scene ends well',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'ticking', n2: 'ticking' } });
      await cluster.runFor(205);
      await play(cluster);
    },
  });
  const [failing = scene] = explained([scene], explain);
  const subject = subjectOf({ ticking: Ticking });
  const failure = await failing.run(subject, { seed: 1, runs: 1 }).catch((thrown) => thrown);
  let text = '';
  const report = await reportFailure(failing, subject, failure, {
    seed: 1,
    onTrace: (trace) => (text = trace),
  });
  return { ...report, recorded: readTrace(text).trace?.violations[0] };
}

test('the trace opens at the event that an explainer has found', async () => {
  const { violation, recorded } = await reportOf(
    (cluster) => cluster.runUntil(() => false, { withinMs: 100, what: 'it ends' }),
    ({ acts }) => ({ at: acts.find(({ event }) => event === 2), advice: 'Begin.' }),
  );
  expect([violation.event, recorded?.n]).toEqual([2, 2]);
});

test('the report ends at the marked request, also if its sentence names another node', async () => {
  const { events } = await reportOf(async (cluster) => {
    const asked = cluster.request('n2', 'write');
    await cluster.runFor(100);
    cluster.expect(false, 'n1 is out of reach, and a write was not answered', asked);
  });
  expect(events.at(-1)?.sentence).toMatch(/^n2 was asked write/);
});

test('the script tells that a cut healed after the marked event', async () => {
  const { script } = await reportOf(async (cluster) => {
    cluster.partition(['n1'], ['n2']);
    const asked = cluster.request('n2', 'write');
    await cluster.runFor(50);
    cluster.heal();
    await cluster.runFor(50);
    cluster.expect(false, 'n2 has not answered', asked);
  });
  expect(script?.at(-1)).toBe('at 255 ms all reach each other again');
});

test('the report lists a named event, and its timer if the advice is about setTimer', async () => {
  const { text } = await reportOf(async (cluster) => {
    cluster.expect(
      false,
      'n2 has done the same since #4',
      cluster.eventCount,
      'Call setTimer once.',
    );
  });
  expect(text).toMatch(/#4 +10 ms +n2's timer tick fired; set its timer tick for 10 ms\n/);
});

test('a failure before the first event can be replayed', async () => {
  const early = labTest({
    id: 'A1',
    title: 'the scene begins well',
    reading: { work: '', section: '' },
    run: async (subject) =>
      subject.cluster({ nodes: { n1: 'ticking' } }).expect(false, 'too early'),
  });
  const subject = subjectOf({ ticking: Ticking });
  const failure = await early.run(subject, { seed: 1, runs: 1 }).catch((thrown) => thrown);
  let text = '';
  await reportFailure(early, subject, failure, { seed: 1, onTrace: (trace) => (text = trace) });
  expect(await replay(text, subject, { tests: [early] })).toMatchObject({
    kind: 'same',
    violation: { sentence: 'too early' },
  });
});

test.each([
  [{ kind: 'crash', afterEffects: 0, forMs: 1 }, false],
  [{ kind: 'pause', forMs: 5 }, false],
  [{ kind: 'pause' }, true],
  [{ kind: 'crash', afterWrite: 'vote' }, true],
] as const)('a report lists a resume only if it ends a fault: %j', async (fault, isListed) => {
  const { text } = await reportOf(async (cluster) => {
    cluster.inject({ ...fault, node: 'n1', atMs: cluster.nowMs });
    await cluster.runFor(30);
    cluster.resume('n1');
    await cluster.runFor(1);
    const asked = cluster.request('n1', 'write');
    await cluster.runFor(1);
    cluster.expect(false, 'n1 has not answered', asked);
  });
  for (const words of ['n1 resumes', "n1's faults ended"])
    expect(text.includes(words), text).toBe(isListed);
});

test('an event with many timers names six of them', async () => {
  const { text } = await reportOf(async (cluster) => {
    const asked = cluster.request('n2', 'timers');
    await cluster.runFor(1);
    cluster.expect(false, 'n2 has too many timers', asked);
  });
  expect(text).toContain('set its timer t6 for 500 ms; changed 200 timers in all');
});

test('the marked event shows eight of ten changes', async () => {
  const { events } = await reportOf(async (cluster) => {
    const asked = cluster.request('n2', 'fields');
    await cluster.runFor(1);
    cluster.expect(false, 'n2 has not answered', asked);
  });
  expect(events.at(-1)?.sentence).toContain(', 2 more');
});
