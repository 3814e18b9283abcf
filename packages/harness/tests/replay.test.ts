import { describe, expect, test } from 'vitest';
import { TraceText, TraceWriter } from '@netsplit/simulator';
import { LabFailure, NotReplayable, replay, scenario, subjectOf } from '../src/index.ts';
import { recordFailure } from '../src/report/recording/record.ts';
import { atMostOnce } from './at-most-once.ts';
import { Client, counter, ForgetfulServer, type Counter } from './counter.ts';

const labTest = atMostOnce();
const forgetful = subjectOf({ client: Client, server: ForgetfulServer }, { lab: 'counter' });

describe('a replay', () => {
  test('replays a failure event by event to the same violation', async () => {
    const { trace, failure } = await recordedFailure();
    const again = await replay(trace, forgetful, { tests: [labTest] });
    expect(again).toMatchObject({ kind: 'same', violation: failure.violation, text: trace });
  });

  test('names the first event that differs in changed code', async () => {
    const { trace } = await recordedFailure();
    const right = subjectOf(counter, { lab: 'counter' });
    const again = await replay(trace, right, { tests: [labTest] });
    // Both servers do the same until the request comes again: one adds, the other remembers.
    expect(again).toMatchObject({
      kind: 'different',
      event: 9,
      field: expect.stringMatching(/^effects/) as unknown,
      why: expect.stringMatching(
        /differs in effects.* in the recording, .* in the run now/,
      ) as unknown,
    });
  });

  test('compares a recording that was cut off as far as it goes', async () => {
    const { trace } = await recordedFailure();
    const cut = trace.slice(0, trace.indexOf('"n":7') + 20);
    const again = await replay(cut, forgetful, { tests: [labTest] });
    expect(again).toMatchObject({ kind: 'same', events: 6 });
  });

  test('replays a scenario with its seed, faults and length', async () => {
    const lostReply = scenario<Counter>({
      id: 'lost-reply',
      title: 'A reply is lost',
      story: [
        'Nothing yet.',
        { when: (act) => act.kind === 'dropped', say: 'The reply is lost.' },
        { when: (act) => act.kind === 'crashed', say: 'Never here.' },
      ],
      run: async (subject) => {
        const cluster = subject.cluster({
          nodes: { c1: 'client', s1: 'server' },
          faults: [{ kind: 'cut', atMs: 0, links: [['s1', 'c1']], forMs: 40 }],
        });
        cluster.request('c1', { kind: 'add' });
        await cluster.runFor(20);
      },
    });
    const text = new TraceText();
    const origin = { kind: 'scenario', scenario: 'lost-reply', seed: 5, forMs: 200 };
    const report = await lostReply.run(forgetful, {
      seed: 5,
      forMs: 200,
      recorder: () => new TraceWriter(text, { lab: 'counter', origin }),
    });
    expect(report.virtualMs).toBe(200);
    expect(report.story.map(({ event }) => event !== undefined)).toEqual([false, true, false]);
    const again = await replay(text.toString(), forgetful, { scenarios: [lostReply] });
    expect(again).toMatchObject({ kind: 'same', events: report.events });
  });

  describe('of a scenario that has changed', () => {
    const nodes = { c1: 'client', s1: 'server' };
    const about = { id: 'changed', title: 'A changed scenario', story: [] };
    const then = scenario<Counter>({
      ...about,
      run: async (subject) => {
        const cluster = subject.cluster({ nodes, seed: 7, network: { delayMs: 7 } });
        // The run ends before the inputs at 900 ms.
        cluster.request('c1', { kind: 'add' }, { atMs: 900 });
        cluster.inject({ kind: 'heal', atMs: 900 });
        cluster.request('c1', { kind: 'add' });
        cluster.inject({ kind: 'cut', atMs: 0, links: [['s1', 'c1']], forMs: 40 });
        await cluster.runFor(300);
        cluster.inject({ kind: 'heal', atMs: 900 });
        cluster.crash('c1');
        cluster.request('c1', { kind: 'add' });
        cluster.restart('c1');
        cluster.request('c1', { kind: 'add' }, { atMs: 310 });
        await cluster.runFor(50);
      },
    });
    const scenarios = [
      scenario<Counter>({ ...about, run: (subject) => subject.cluster({ nodes }).runFor(20) }),
    ];
    const recording = async (): Promise<string> => {
      const text = new TraceText();
      const origin = { kind: 'scenario', scenario: 'changed' };
      await then.run(forgetful, { recorder: () => new TraceWriter(text, { origin }) });
      return text.toString();
    };

    test('takes the requests and faults from the trace', async () => {
      expect(await replay(await recording(), forgetful, { scenarios })).toMatchObject({
        kind: 'same',
        changedOrigin: expect.stringContaining('another network') as unknown,
      });
    });

    test('names the event in which changed code differs', async () => {
      const right = subjectOf(counter, { lab: 'counter' });
      expect(await replay(await recording(), right, { scenarios })).toMatchObject({
        kind: 'different',
        field: expect.stringMatching(/^effects/) as unknown,
      });
    });

    test('makes no billion placeholders for a damaged number', async () => {
      const damaged = (await recording()).replace('"cause":[0,4]', '"cause":[0,4000000000]');
      expect(await replay(damaged, forgetful, { scenarios })).toMatchObject({ kind: 'different' });
    });
  });

  test('names the event of a scenario in which changed code no longer sends', async () => {
    const asked = scenario<Counter>({
      id: 'asked',
      title: 'A client asks',
      story: [],
      run: async (subject) => {
        const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' } });
        cluster.request('c1', { kind: 'add' });
        await cluster.runFor(50);
      },
    });
    const text = new TraceText();
    const origin = { kind: 'scenario', scenario: 'asked' };
    await asked.run(forgetful, { recorder: () => new TraceWriter(text, { origin }) });
    class SilentServer extends ForgetfulServer {
      override onMessage(): void {}
    }
    const silent = subjectOf({ client: Client, server: SilentServer });
    expect(await replay(text.toString(), silent, { scenarios: [asked] })).toMatchObject({
      kind: 'different',
      event: 4,
    });
  });

  test('gives the reason if a recording cannot be replayed', async () => {
    const { trace } = await recordedFailure();
    const refusal = (text: string, subject = forgetful): Promise<unknown> =>
      replay(text, subject, { tests: [] }).catch((thrown: unknown) => thrown);
    expect(await refusal(trace)).toEqual(new NotReplayable('there is no test B2 here'));
    expect(await refusal('once upon a time')).toBeInstanceOf(NotReplayable);
    expect(await refusal(trace, subjectOf(counter, { lab: 'raft' }))).toEqual(
      new NotReplayable('this was recorded in the lab counter, not in raft'),
    );
  });
});

async function recordedFailure(): Promise<{ trace: string; failure: LabFailure }> {
  const failure = await labTest
    .run(forgetful, { seed: 1, runs: 100 })
    .catch((thrown: unknown) => thrown);
  if (!(failure instanceof LabFailure)) throw failure;
  const recorded = await recordFailure(labTest, forgetful, failure, { seed: 1 });
  return { trace: recorded?.text ?? '', failure };
}
