import { LabFailure, type LabTest, labTest, type Subject } from '@netsplit/harness';
import { type Fault, readSession, readTrace } from '@netsplit/simulator';
import { describe, expect, it } from 'vitest';
import { isAnswerFor } from '../src/live/answer.ts';
import { LiveHost } from '../src/live/host.ts';
import type { Opening } from '../src/live/lab.ts';
import type { ForkView, LiveChoice, PageWord, ServerWord } from '../src/live/protocol.ts';
import { seedWords } from '../src/model/run-name.ts';
import { careful, endless, forgetful, lazy, liveLab, throwing } from './live-lab.ts';

const SCENARIO: Opening = { kind: 'scenario', id: 'one-add' };
const BY_HAND: Opening = {
  kind: 'cluster',
  spec: { nodes: { c1: 'client', c2: 'client', s1: 'server' }, seed: 3 },
};

/** A session, and all that it said. */
class Desk {
  readonly lab;
  readonly host: LiveHost;
  readonly told: ServerWord[] = [];

  private constructor(subject: Subject, tests: readonly LabTest[]) {
    const lab = liveLab(subject);
    this.lab = { ...lab, tests: [...lab.tests, ...tests] };
    this.host = new LiveHost(this.lab, (word) => this.told.push(word));
  }

  static async open(
    opening: Opening,
    subject: Subject = forgetful,
    ...tests: LabTest[]
  ): Promise<Desk> {
    const desk = new Desk(subject, tests);
    await desk.host.open(opening);
    return desk;
  }

  /** Says something, and gives what was answered to it alone. */
  async say(word: PageWord): Promise<readonly ServerWord[]> {
    const answers: ServerWord[] = [];
    await this.host.hear(word, (answer) => answers.push(answer));
    return answers;
  }

  choose(fork: string, n: number, choice: LiveChoice): Promise<readonly ServerWord[]> {
    return this.say({ say: 'choose', fork, n, choice });
  }

  get forks(): readonly ForkView[] {
    return this.host.branches.map((branch) => branch.view());
  }

  fork(id: string): ForkView {
    const found = this.forks.find((one) => one.id === id);
    if (found === undefined) throw new Error(`no fork ${id}`);
    return found;
  }

  async pending(fork: string, n: number) {
    const [word] = await this.say({ say: 'pending', fork, n });
    if (word?.say !== 'pending') throw new Error(JSON.stringify(word));
    return word;
  }

  /** The first pending event of a kind. */
  async event(fork: string, n: number, kind: string): Promise<[number, number]> {
    const found = (await this.pending(fork, n)).events.find((one) => one.kind === kind);
    if (found === undefined) throw new Error(`no ${kind} is pending after #${n}`);
    return [...found.event];
  }

  last(say: ServerWord['say']): ServerWord | undefined {
    return this.told.findLast((word) => word.say === say);
  }
}

/** Waits until the session has loaded changed code. */
const settled = (desk: Desk): Promise<unknown> => desk.say({ say: 'hello' });

describe('the run of a scenario', () => {
  it('is there as it was, with its story, and is never changed', async () => {
    const desk = await Desk.open(SCENARIO);
    expect(desk.fork('a')).toMatchObject({
      isFixed: true,
      label: 'One addition',
      story: [
        { say: 'A client adds once.' },
        { say: 'The server adds.', n: 4 },
        { say: 'The client knows.', n: 5 },
      ],
    });
    const [go] = await desk.choose('a', 5, { do: 'run', forMs: 10 });
    expect(go).toEqual({ say: 'go', fork: 'b', n: 5 });
    expect(desk.forks).toHaveLength(2);
  });

  it('says what could be chosen at any event of it', async () => {
    const desk = await Desk.open(SCENARIO);
    expect((await desk.pending('a', 2)).events).toMatchObject([{ kind: 'request', node: 'c1' }]);
    const after = await desk.pending('a', 3);
    expect(after.events).toMatchObject([
      { kind: 'message', from: 'c1', node: 's1', atMs: 5 },
      { kind: 'timer', node: 'c1', atMs: 50 },
    ]);
    expect(after.nodes).toEqual([
      { id: 'c1', role: 'client', isUp: true },
      { id: 's1', role: 'server', isUp: true },
    ]);
  });
});

describe('a game', () => {
  it('goes on where its scenario ends, and each fork has a score of its own', async () => {
    const desk = await Desk.open({ kind: 'scenario', id: 'held' });
    const { events: begun, isFixed, game } = desk.fork('a');
    expect(isFixed).toBe(false);
    expect(game).toMatchObject({ state: 'open', say: '1 of 3' });
    for (const score of [{ state: 'open' }, { state: 'won', say: '3 of 3' }]) {
      const { events } = desk.fork('a');
      await desk.choose('a', events, { do: 'take', event: await desk.event('a', events, 'timer') });
      expect(desk.fork('a').game).toMatchObject(score);
    }
    // From the beginning again: this time the request and its answer arrive.
    await desk.choose('a', begun, { do: 'run', forMs: 40 });
    expect(desk.fork('b').game).toMatchObject({ state: 'lost', say: 'c1 has its answer.' });
    expect(desk.fork('a').game?.state).toBe('won');
  });
});

describe('a scenario that steers', () => {
  it('leaves what comes next to whoever chooses: its own faults are not planned there', async () => {
    const desk = await Desk.open({ kind: 'scenario', id: 'steered' });
    const split = desk.fork('a').story[0]?.n ?? 0;
    const planned = async (n: number): Promise<string[]> =>
      (await desk.pending('a', n)).events
        .filter(({ kind }) => kind === 'other')
        .map(({ what }) => what);
    expect(await planned(split)).toEqual(['the split c1 | s1 ended']);
    expect(await planned(split - 1)).toEqual([]);
    await desk.choose('a', split - 1, { do: 'run', forMs: 50 });
    expect(desk.fork('b').label).toBe('go on for 50 ms');
    expect(desk.host.branches[1]?.text).not.toContain('"phase":"begin"');
  });
});

describe('a choice', () => {
  const now = { atMs: 0 };
  const faults: readonly (readonly [string, Fault])[] = [
    ['crash', { kind: 'crash', ...now, node: 's1' }],
    ['restart', { kind: 'restart', ...now, node: 's1' }],
    ['pause', { kind: 'pause', ...now, node: 's1' }],
    ['resume', { kind: 'resume', ...now, node: 's1' }],
    ['slow', { kind: 'slow', ...now, node: 's1', busyMs: 5 }],
    ['clock', { kind: 'clock', ...now, node: 's1', jumpMs: 5 }],
    ['disk-rot', { kind: 'disk-rot', ...now, node: 's1' }],
    ['disk-misdirect', { kind: 'disk-misdirect', ...now, node: 's1' }],
    ['disk-full', { kind: 'disk-full', ...now, node: 's1' }],
    ['disk-slow', { kind: 'disk-slow', ...now, node: 's1', syncMs: 5 }],
    ['partition', { kind: 'partition', ...now, groups: [['c1'], ['s1']] }],
    ['cut', { kind: 'cut', ...now, links: [['c1', 's1']] }],
    ['link', { kind: 'link', ...now, from: 'c1', to: 's1', lossProbability: 1 }],
    ['hold', { kind: 'hold', ...now, nodes: ['s1'] }],
    ['rule', { kind: 'rule', ...now, verdict: 'drop' }],
    ['heal', { kind: 'heal', ...now }],
  ];

  it.each(faults)('of a fault (%s) makes one more fork, and changes nothing', async (_, fault) => {
    const desk = await Desk.open(SCENARIO);
    const before = desk.fork('a');
    await desk.choose('a', 3, { do: 'fault', fault });
    expect(desk.forks).toHaveLength(2);
    expect(desk.fork('a')).toEqual(before);
    expect(desk.fork('b')).toMatchObject({ parent: 'a', after: 3, events: 4 });
    expect(desk.fork('b').fingerprint).not.toBe(before.fingerprint);
  });

  it.each(['drop', 'duplicate', 'delay'] as const)(
    'to %s a message makes one more fork, and changes nothing',
    async (what) => {
      const desk = await Desk.open(SCENARIO);
      const before = desk.fork('a');
      const event = await desk.event('a', 3, 'message');
      await desk.choose(
        'a',
        3,
        what === 'delay' ? { do: what, event, byMs: 9 } : { do: what, event },
      );
      expect(desk.forks).toHaveLength(2);
      expect(desk.fork('a')).toEqual(before);
    },
  );

  it('goes on at the end of a fork of one’s own, and makes a fork before it', async () => {
    const desk = await Desk.open(BY_HAND);
    await desk.choose('a', 3, { do: 'request', node: 'c1', request: { kind: 'add' } });
    await desk.choose('a', 3, { do: 'take', event: await desk.event('a', 3, 'request') });
    await desk.choose('a', 4, { do: 'run', forMs: 1000, events: 1 });
    expect(desk.forks).toMatchObject([{ id: 'a', events: 5 }]);
    await desk.choose('a', 4, { do: 'take', event: await desk.event('a', 4, 'timer') });
    expect(desk.fork('b')).toMatchObject({ parent: 'a', after: 4, label: 'c1 r1 fires' });
    await desk.choose('b', 5, { do: 'run', forMs: 100, seed: 'other' });
    expect(desk.forks).toHaveLength(2);
    expect(desk.fork('a').events).toBe(5);
  });

  it('is recorded, and its trace comes in pieces', async () => {
    const desk = await Desk.open(BY_HAND);
    const [, first] = desk.host.words(true);
    await desk.choose('a', 3, { do: 'request', node: 'c1', request: { kind: 'add' } });
    await desk.choose('a', 3, { do: 'run', forMs: 20 });
    const pieces = [first, ...desk.told].filter((word) => word?.say === 'trace');
    const text = pieces.reduce((whole, { from, text: more }) => whole.slice(0, from) + more, '');
    expect(readTrace(text).trace?.events).toHaveLength(desk.fork('a').events);
  });

  it('that makes no sense is told to who made it, and nothing has happened', async () => {
    const desk = await Desk.open(BY_HAND);
    const { fingerprint } = desk.fork('a');
    const answers = [
      await desk.choose('a', 3, { do: 'take', event: [77, 1] }),
      await desk.choose('z', 3, { do: 'fork' }),
      await desk.choose('a', 3, { do: 'fault', fault: { kind: 'crash', atMs: 0, node: 's9' } }),
    ].flat();
    expect(answers.map((word) => (word.say === 'told' ? word.text : word.say))).toEqual([
      expect.stringContaining('no such event is pending'),
      expect.stringContaining('no fork z'),
      expect.stringContaining('s9'),
    ]);
    expect(desk.fork('a').fingerprint).toBe(fingerprint);
    expect(desk.forks).toHaveLength(1);
  });
});

describe('the run of a failed test', () => {
  const FAILED = { kind: 'test', id: 'A2', seed: 1, cluster: 0 } as const;
  const about = { id: 'A2', title: 'it adds', reading: { work: 'a-paper', section: '1' } };
  const nodes = { c1: 'client', s1: 'server' };
  const doubled = labTest({
    ...about,
    run: async (code) => {
      const cluster = code.cluster({ nodes, network: { delayMs: 5, duplicateProbability: 1 } });
      cluster.request('c1', { kind: 'add' });
      await cluster.runFor(5);
      cluster.expect(cluster.outputs().length === 1, 's1 did not add exactly once');
      await cluster.runFor(100);
    },
  });

  it('is marked only with the violation of its report', async () => {
    const desk = await Desk.open(FAILED, forgetful, doubled);
    const { trace } = readTrace(desk.host.branches[0]?.text ?? '');
    expect(trace?.violations).toMatchObject([{ message: 's1 did not add exactly once' }]);
    expect(desk.fork('a').laws[0]?.status).toBe('broken');
  });

  it('has the seed that repeats the test, not that of its cluster', async () => {
    const desk = await Desk.open({ ...FAILED, id: 'A1', seed: 7 });
    const { trace } = readTrace(desk.host.branches[0]?.text ?? '');
    expect(trace?.header.seed).not.toBe('7');
    expect(trace && seedWords(trace.header)).toBe('seed 7');
  });

  it('has the events of the report if the code has thrown', async () => {
    const desk = await Desk.open(FAILED, throwing, doubled);
    const { trace } = readTrace(desk.host.branches[0]?.text ?? '');
    expect(trace?.violations).toMatchObject([
      { n: 4, message: expect.stringContaining('no total'), reported: [{ n: 3 }, { n: 4 }] },
    ]);
  });

  it('warns when it is saved as a session that would pass', async () => {
    const save = { say: 'save', fork: 'a', name: 'x' } as const;
    expect(await (await Desk.open(FAILED, lazy, doubled)).say(save)).toMatchObject([
      { tone: 'problem', text: expect.stringContaining('will not catch this failure') },
    ]);
    expect(await (await Desk.open(FAILED, forgetful, doubled)).say(save)).toMatchObject([
      { tone: 'word' },
    ]);
  });

  it('says when it is saved why the broken rule is not checked', async () => {
    const lab = { ...liveLab(forgetful), laterParts: ['A'] };
    const failure: unknown = await lab.tests[0]
      ?.run(forgetful, { seed: 1, runs: 100 })
      .catch((error: unknown) => error);
    const scene = failure instanceof LabFailure ? failure.counterexample?.scene : undefined;
    const host = new LiveHost(lab, () => undefined);
    await host.open({ ...FAILED, id: 'A1', case: scene });
    const answers: ServerWord[] = [];
    await host.hear({ say: 'save', fork: 'a', name: 'x' }, (word) => answers.push(word));
    expect(answers).toMatchObject([
      {
        tone: 'problem',
        text: expect.stringMatching(/"a request is added once" is not checked, because .* part A/),
      },
    ]);
  });

  it('says whether its test still fails after a change of the code', async () => {
    const twice = labTest({
      ...about,
      run: async (code) => {
        const cluster = code.cluster({ nodes, network: { delayMs: 5, duplicateProbability: 1 } });
        cluster.request('c1', { kind: 'add' });
        await cluster.runFor(20);
        cluster.expect(cluster.outputs().length === 1, 's1 did not add exactly once');
        const second = code.cluster({ nodes });
        second.request('c1', { kind: 'add' });
        await second.runFor(1);
        second.expect(second.sent().length > 0, 'c1 sent nothing');
      },
    });
    const desk = await Desk.open(FAILED, forgetful, twice);
    expect(desk.fork('a').outcome).toBeUndefined();
    desk.lab.change(lazy);
    await settled(desk);
    expect(desk.fork('a').outcome).toMatch(/^A2 fails now, but not in this run: c1 sent nothing/);
    desk.lab.change(careful);
    await settled(desk);
    expect(desk.fork('a').outcome).toMatch(/^This run of A2 passes/);
  });

  it('has the same link in every session, so that the link opens once and at its event', async () => {
    const desk = await Desk.open({ ...FAILED, case: 1 }, forgetful, doubled);
    await desk.choose('a', 2, { do: 'fork' });
    const other = await Desk.open(SCENARIO, forgetful, doubled);
    for (let visit = 0; visit < 2; visit++) await other.say({ say: 'hello', link: desk.host.link });
    expect(other.forks).toHaveLength(2);
    expect(other.host.link).toBe(desk.host.link);
  });

  it('has a link to the same forks after the mistake is mended', async () => {
    const desk = await Desk.open(FAILED, forgetful, doubled);
    const { events } = desk.fork('a');
    await desk.choose('a', events, { do: 'fault', fault: { kind: 'crash', atMs: 0, node: 'c1' } });
    await desk.choose('b', events + 1, { do: 'fault', fault: { kind: 'heal', atMs: 0 } });
    desk.lab.change(careful);
    await settled(desk);
    const other = await Desk.open(SCENARIO, careful, doubled);
    await other.say({ say: 'hello', link: desk.host.link });
    expect(other.forks).toEqual(desk.forks);
    expect(other.host.link).toBe(desk.host.link);
  });

  it('says so if the test does not reach its cluster on new code', async () => {
    const second = labTest({
      ...about,
      run: async (code) => {
        for (const seed of [1, 2]) {
          const cluster = code.cluster({ nodes, seed });
          cluster.request('c1', { kind: 'add' });
          await cluster.runFor(1);
          cluster.expect(cluster.sent().length > 0, 'c1 sent nothing');
        }
      },
    });
    const desk = await Desk.open({ ...FAILED, cluster: 1 }, careful, second);
    const before = desk.forks;
    desk.lab.change(lazy);
    await settled(desk);
    expect(desk.last('told')).toMatchObject({ tone: 'problem' });
    expect(desk.fork('a').misfit).toContain('A2 ends before');
    desk.lab.change(careful);
    await settled(desk);
    expect(desk.forks).toEqual(before);
  });

  it('is marked at the cause of a stall, with the findings of its report', async () => {
    const stalls = labTest({
      id: 'A2',
      title: 'a server answers a request',
      reading: { work: 'a-paper', section: '1' },
      guide: 'Answer it.',
      run: async (code) => {
        const cluster = code.cluster({ nodes: { c1: 'client', s1: 'server' } });
        const asked = cluster.request('s1', { kind: 'add' });
        cluster.inject({ kind: 'heal', atMs: 50 });
        await cluster.runUntil(() => asked.answered, { withinMs: 100, what: 's1 answers' });
      },
    });
    const host = new LiveHost({ ...liveLab(careful), tests: [stalls] }, () => undefined);
    await host.open({ kind: 'test', id: 'A2', seed: 1, cluster: 0 });
    const text = host.words(true).find((word) => word.say === 'trace');
    const { trace } = readTrace(text?.text ?? '');
    expect(trace?.violations).toMatchObject([
      { n: 3, conclusion: expect.stringMatching(/^s1 did nothing with r1/), advice: 'Answer it.' },
    ]);
  });
});

describe('the laws of the lab', () => {
  it('are held against every event, with a reason', async () => {
    const desk = await Desk.open(SCENARIO);
    const event = await desk.event('a', 3, 'message');
    await desk.choose('a', 3, { do: 'duplicate', event });
    expect(desk.fork('b').laws).toMatchObject([{ status: 'holds', tests: ['A1'] }]);
    await desk.choose('b', 4, { do: 'take', event: await desk.event('b', 4, 'message') });
    expect(desk.fork('b').laws).toMatchObject([
      { status: 'broken', why: 's1 added r1 twice', n: 5 },
    ]);
    const [, , text] = desk.host.words(true);
    const { trace } = readTrace(text?.say === 'trace' ? text.text : '');
    expect(trace?.violations).toMatchObject([{ n: 5, rule: 'a request is added once' }]);
  });

  it('can be asked whether they break from here: the run is opened as a fork', async () => {
    const desk = await Desk.open(SCENARIO);
    await desk.say({ say: 'ask', fork: 'a', n: 3 });
    expect(desk.last('answer')).toMatchObject({ verdict: 'breaks', fork: 'b' });
    expect(desk.fork('b')).toMatchObject({ parent: 'a', after: 3, events: 5 });
    expect(desk.fork('b').laws[0]?.status).toBe('broken');
    const right = await Desk.open(SCENARIO, careful);
    await right.say({ say: 'ask', fork: 'a', n: 3 });
    const answer = right.last('answer');
    expect(answer).toMatchObject({ verdict: 'holds' });
    expect(answer?.say === 'answer' && answer.text).toMatch(
      /^Not within 8 steps after #3: .*states/,
    );
    expect(right.forks).toHaveLength(1);
  });

  it('have an answer that is true only of the forks and the code that were searched', async () => {
    const desk = await Desk.open(SCENARIO);
    await desk.say({ say: 'ask', fork: 'a', n: 3 });
    await desk.choose('a', 2, { do: 'fork' });
    const answer = desk.last('answer');
    const answered = (): string[] =>
      desk.forks
        .map(({ id }) => id)
        .filter((id) => answer?.say === 'answer' && isAnswerFor(answer, id, desk.host.link));
    expect(answered()).toEqual(['a', 'b']);
    desk.lab.change(careful);
    await settled(desk);
    expect(answered()).toEqual([]);
    expect(desk.fork('b').label).toBe('tries to break: a request is added once');
  });

  it('can be asked no more once it is broken', async () => {
    const desk = await Desk.open(SCENARIO);
    await desk.say({ say: 'ask', fork: 'a', n: 3 });
    const [word] = await desk.say({ say: 'ask', fork: 'b', n: 5 });
    expect(word).toMatchObject({ say: 'told', tone: 'problem' });
  });
});

describe('a link', () => {
  async function busyDesk(): Promise<Desk> {
    const desk = await Desk.open(SCENARIO);
    await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
    await desk.choose('b', 4, { do: 'run', forMs: 70 });
    await desk.choose('b', 4, { do: 'fault', fault: { kind: 'crash', atMs: 0, node: 's1' } });
    await desk.choose('a', 4, { do: 'request', node: 'c1', request: { kind: 'add' } });
    await desk.choose('b', 5, { do: 'fork' });
    const groups = [['c1'], ['s1']];
    await desk.choose('a', 2, { do: 'fault', fault: { kind: 'partition', atMs: 0, groups } });
    return desk;
  }

  it('opens the same forks with the same hashes elsewhere', async () => {
    const desk = await busyDesk();
    const other = await Desk.open(BY_HAND);
    expect(await other.say({ say: 'hello', link: desk.host.link })).toEqual([]);
    expect(other.forks).toEqual(desk.forks);
    expect(other.host.link).toBe(desk.host.link);
    // Opened again, or by one that has gone on since, it changes nothing.
    await other.choose('a', 2, { do: 'fork' });
    await other.say({ say: 'hello', link: desk.host.link });
    expect(other.forks).toHaveLength(desk.forks.length + 1);
  });

  it('of a session that went another way stands beside it', async () => {
    const desk = await busyDesk();
    const other = await Desk.open(SCENARIO);
    await other.choose('a', 2, { do: 'fork' });
    await other.say({ say: 'hello', link: desk.host.link });
    expect(other.forks).toHaveLength(2 + desk.forks.length);
    expect(other.forks.slice(2).map(({ fingerprint }) => fingerprint)).toEqual(
      desk.forks.map(({ fingerprint }) => fingerprint),
    );
  });

  it('of other code opens once, with a warning', async () => {
    const desk = await busyDesk();
    const other = await Desk.open(SCENARIO);
    const link = desk.host.link.replace('aaaaaaaaaaaa', 'cccccccccccc');
    for (let visit = 0; visit < 2; visit++) {
      const words = JSON.stringify(await other.say({ say: 'hello', link }));
      expect(words).toContain('other code (cccccccccccc) than runs here (aaaaaaaaaaaa)');
      expect(other.host.link).toBe(desk.host.link);
    }
  });

  it('of other code is refused if a choice is impossible here', async () => {
    const desk = await Desk.open(SCENARIO);
    const link = '1!counter!cccccccccccc!Rsone-add:t999.0';
    const [word] = await desk.say({ say: 'hello', link });
    expect(word).toMatchObject({ tone: 'problem' });
    expect(JSON.stringify(word)).toMatch(/other code .* impossible here: .*999/);
    expect(desk.forks).toHaveLength(1);
  });

  it.each([
    'rubbish',
    '9!counter!aaaaaaaaaaaa',
    '1!counter!aaaaaaaaaaaa!F7*1*1:',
    '1!counter!aaaaaaaaaaaa!Rsone-add:t!F0*x*0:t1',
    '1!counter!aaaaaaaaaaaa!Rnothing:',
    '1!counter!aaaaaaaaaaaa!Rsone-a',
    '1!counter!aaaaaaaaaaaa!Rsone-add:!F0*3*1.xyz:',
  ])('that is damaged (%s) is refused in words', async (link) => {
    const desk = await Desk.open(SCENARIO);
    const before = desk.forks;
    const [word] = await desk.say({ say: 'hello', link });
    expect(desk.forks).toEqual(before);
    expect(word).toMatchObject({ say: 'told', tone: 'problem' });
    expect(word?.say === 'told' && word.text).not.toContain('went wrong in Netsplit');
  });

  it('has room for two hundred faults', async () => {
    const desk = await Desk.open(BY_HAND);
    await desk.choose('a', 3, { do: 'fork' });
    const branch = desk.host.branches[1];
    for (let fault = 0; fault < 200; fault++) {
      const kind = fault % 2 === 0 ? 'crash' : 'restart';
      branch?.choose({ do: 'fault', fault: { kind, atMs: 0, node: 's1' } });
    }
    expect(desk.host.link.length).toBeLessThan(1600);
  });
});

describe('code that changes', () => {
  it('has all choices made again on it', async () => {
    const desk = await Desk.open(SCENARIO);
    await desk.say({ say: 'ask', fork: 'a', n: 3 });
    expect(desk.fork('b').laws[0]?.status).toBe('broken');
    desk.lab.change(careful);
    await settled(desk);
    expect(desk.fork('b')).toMatchObject({ parent: 'a', after: 3, events: 5 });
    expect(desk.fork('b').misfit).toBeUndefined();
    expect(desk.fork('b').laws[0]?.status).toBe('holds');
    expect(desk.last('told')).toMatchObject({ tone: 'word' });
  });

  it('says where a choice fits no more', async () => {
    const desk = await Desk.open(SCENARIO, careful);
    await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
    desk.lab.change(lazy);
    await settled(desk);
    expect(desk.fork('b').misfit).toContain('was a message from c1 to s1');
    expect(desk.last('told')).toMatchObject({ tone: 'problem' });
  });

  it.each([
    ['a fork', SCENARIO],
    ['a run by hand', BY_HAND],
  ])('leaves the choices of %s that fit no more in the link', async (_, opening) => {
    const desk = await Desk.open(opening, careful);
    if (opening === BY_HAND) {
      await desk.choose('a', 3, { do: 'request', node: 'c1', request: { kind: 'add' } });
      await desk.choose('a', 3, { do: 'run', forMs: 0 });
    }
    const n = opening === BY_HAND ? 4 : 3;
    await desk.choose('a', n, { do: 'take', event: await desk.event('a', n, 'message') });
    const fingerprint = desk.forks.at(-1)?.fingerprint;
    desk.lab.change(lazy);
    await settled(desk);
    expect(desk.forks.at(-1)?.misfit).toBeDefined();
    const later = await Desk.open(SCENARIO, careful);
    await later.say({ say: 'hello', link: desk.host.link });
    expect(later.forks.at(-1)).toMatchObject({ fingerprint });
  });

  it('loses no choice by a save that they did not fit, or that hung', async () => {
    const desk = await Desk.open(SCENARIO, careful);
    await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
    await desk.choose('b', 4, { do: 'run', forMs: 60 });
    await desk.choose('a', 2, { do: 'run', forMs: 60 });
    const before = desk.forks;
    for (const other of [lazy, endless]) {
      desk.lab.change(other);
      await settled(desk);
      expect(desk.fork('b').misfit).toBeDefined();
    }
    expect(desk.fork('c').misfit).toContain('a handler in fork a did not return');
    desk.lab.change(careful);
    await settled(desk);
    expect(desk.forks).toEqual(before);
  });

  it('keeps the choices that do not fit, in a saved file and after another step', async () => {
    const desk = await Desk.open(SCENARIO, careful);
    await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
    const before = desk.fork('b');
    desk.lab.change(lazy);
    await desk.say({ say: 'save', fork: 'b', name: 'x' });
    expect.soft(readSession(desk.lab.saved.get('x') ?? '').choices.at(-1)?.do).toBe('drop');
    await desk.choose('b', 3, { do: 'run', forMs: 100, events: 1 });
    desk.lab.change(careful);
    await settled(desk);
    expect(desk.fork('b')).toEqual(before);
  });

  it('that does not load leaves all as it was', async () => {
    const desk = await Desk.open(SCENARIO);
    const before = desk.forks;
    desk.lab.change(new Error('src/index.ts:3: no such name'));
    await settled(desk);
    expect(desk.forks).toEqual(before);
    expect(desk.last('told')).toMatchObject({
      tone: 'problem',
      text: expect.stringContaining('src/index.ts:3') as unknown,
    });
  });
});

describe('a handler that never returns', () => {
  it('is stopped and told, and the session goes on from before it', async () => {
    const desk = await Desk.open(SCENARIO, endless);
    expect(desk.fork('a')).toMatchObject({ events: 4 });
    expect(desk.fork('a').end?.sentence).toContain('never returned from onMessage');
    expect((await desk.pending('a', 4)).events).toEqual([]);
    await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
    expect(desk.fork('b').end).toBeUndefined();
    await desk.say({ say: 'ask', fork: 'b', n: 4 });
    expect(desk.last('answer')).toMatchObject({ verdict: 'breaks' });
  });
});

it('a session is saved as a file that can be run again', async () => {
  const desk = await Desk.open(SCENARIO);
  await desk.choose('a', 3, { do: 'drop', event: await desk.event('a', 3, 'message') });
  expect(await desk.say({ say: 'save', fork: 'b', name: 'lost' })).toEqual([
    { say: 'told', tone: 'word', text: 'saved as lost' },
  ]);
  const saved = readSession(desk.lab.saved.get('lost') ?? '');
  expect(saved).toMatchObject({ lab: 'counter', title: 'lost', events: 4 });
});

it.each(['1!counter', '1!counter!aaaa'])('the cut link %s is called damaged', async (link) => {
  const desk = await Desk.open(SCENARIO);
  expect(JSON.stringify(await desk.say({ say: 'hello', link }))).toContain('link is damaged');
});

it('a fresh cluster has the nodes and the seed of the one that the session began with', async () => {
  const desk = await Desk.open(BY_HAND);
  await desk.say({ say: 'begin' });
  expect(desk.fork('b').fingerprint).toBe(desk.fork('a').fingerprint);
  expect((await desk.pending('b', 3)).nodes).toHaveLength(3);
});
