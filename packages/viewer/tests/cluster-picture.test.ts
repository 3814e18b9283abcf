import { describe, expect, it } from 'vitest';
import { clusterAt } from '../src/model/picture/cluster.ts';
import { groupWords } from '../src/model/picture/groups.ts';
import { logColumns } from '../src/model/picture/log-columns.ts';
import { logOf } from '../src/model/picture/log.ts';
import { roleOf } from '../src/model/picture/role.ts';
import { rowWords } from '../src/model/row-words.ts';
import { shorten } from '../src/model/shorten.ts';
import { modelOf, TraceLines } from './trace-lines.ts';

describe('a node’s role', () => {
  it.each([
    [{ state: { role: { kind: 'leader' }, currentTerm: 3 } }, 'leader', true, 3],
    [{ status: 'CANDIDATE', term: 2 }, 'candidate', false, 2],
    [{ role: { kind: 'candidate', isPreVote: true }, term: 1 }, 'pre-vote', false, 1],
    [{ role: { kind: 'candidate', isPreVote: false }, term: 2 }, 'candidate', false, 2],
    [{ role: 'preCandidate', term: 1 }, 'pre-vote', false, 1],
    [{ isLeader: true, view: 1 }, 'leader', true, 1],
    [{ isLeader: false, leader: 's1', log: ['leader'] }, undefined, false, undefined],
    [{ beliefs: { m2: 'suspect', 'm3#2': { state: 'dead' } } }, undefined, false, undefined],
    [{ outcomes: { t1: 'committed' } }, undefined, false, undefined],
    [
      { seen: { s2: { role: 'leader', term: 1 } }, role: 'follower', term: 2 },
      'follower',
      false,
      2,
    ],
    [{ snapshot: { term: 1 }, currentTerm: 4 }, undefined, false, 4],
  ])('is found whatever its field is called: %j', (state, word, isLeading, term) => {
    expect(roleOf(state)).toMatchObject({ word, isLeading, term });
  });
});

describe('a node’s log', () => {
  it('is the list of entries that have a term, with the index of each', () => {
    const journal = [
      { term: 1, command: 'a' },
      { term: 2, command: 'b' },
    ];
    const log = logOf({ state: { journal, commitIndex: 1 }, votes: [] });
    expect(log?.committed).toBe(1);
    expect(log?.entries.map(({ index, term }) => [index, term])).toEqual([
      [1, 1],
      [2, 2],
    ]);
  });

  it('may begin after a snapshot, or with an entry of term 0 that does not count', () => {
    const after = logOf({ log: { snapshotIndex: 7, entries: [{ term: 4 }] } });
    expect(after?.entries).toMatchObject([{ index: 8, term: 4 }]);
    const padded = logOf({ log: [{ term: 0 }, { term: 1 }] });
    expect(padded?.entries).toMatchObject([{ index: 1, term: 1 }]);
  });

  it.each<Parameters<typeof logOf>[0]>([
    { log: [{ index: 8, term: 4 }] },
    {
      snapshotIndex: 7,
      log: [
        { index: 7, term: 3 },
        { index: 8, term: 4 },
      ],
    },
    { snapshot: { index: 7, term: 3 }, log: [{ term: 4 }] },
    { log: [{ term: 4 }], snapshot: { lastIndex: 7 } },
  ])('keeps the indexes of its entries after a snapshot: %j', (state) => {
    expect(logOf(state)?.entries.at(-1)).toMatchObject({ index: 8, term: 4 });
  });

  it('tells entries that change nothing from commands', () => {
    const log = logOf({
      log: [
        { term: 1, kind: 'no-op' },
        { term: 1, kind: 'command', command: { kind: 'put', key: 'x', value: 'no-op' } },
        { term: 2, command: null },
        { term: 2, command: 'noop' },
        { term: 2, command: 'add' },
      ],
    });
    expect(log?.entries.map(({ isNoOp }) => isNoOp)).toEqual([true, false, true, true, false]);
  });

  it.each<Parameters<typeof logOf>[0]>([
    { promises: [{ ballot: 7, accepted: null }] },
    { votes: [{ term: 2, from: 's2' }] },
    { log: [{ kind: 'prepare', view: 0, sequence: 1, digest: 'd' }] },
  ])('is no list of messages: %j', (state) => {
    expect(logOf(state)).toBeUndefined();
  });

  it('is the list of that name, if another list has terms too', () => {
    const waiting = [{ term: 3, index: 9 }];
    expect(logOf({ waiting, log: [{ term: 1 }] })?.entries).toMatchObject([{ index: 1, term: 1 }]);
    expect(logOf({ log: [], waiting })?.entries).toEqual([]);
    expect(logOf({ backlog: [], history: [{ term: 1 }] })?.entries).toHaveLength(1);
  });

  it('stays in view beside a log that is far ahead, and so does a log that is all in a snapshot', () => {
    const logs = [
      { snapshotIndex: 0, log: [{ term: 1 }] },
      { snapshotIndex: 90, log: [{ term: 2 }] },
      { snapshotIndex: 40, log: [] },
    ].flatMap((state) => logOf(state) ?? []);
    expect(logColumns(logs).indexes).toEqual([1, 40, 90, 91]);
    const long = [50, 80].flatMap(
      (length) => logOf({ log: Array.from({ length }, () => ({ term: 1 })) }) ?? [],
    );
    expect(logColumns(long).indexes.join()).toBe('44,45,46,47,48,49,50,74,75,76,77,78,79,80');
  });

  it('is missing where no list has terms', () => {
    expect(logOf({ entriesSeen: 3, heard: ['a', 'b'] })).toBeUndefined();
  });
});

describe('an entry that is overwritten', () => {
  const a = { term: 1, command: 'a' };
  const log = (...entries: readonly object[]): object => ({ state: [[['log'], entries]] });
  const idle = { node: 's2', kind: 'timer', timer: 'tick', effects: [] };
  const timer = { ...idle, node: 's1' };
  const lines = new TraceLines(['s1', 's2'])
    .event({ node: 's1', kind: 'start', incarnation: 0, effects: [], ...log(a) })
    .event({ ...timer, ...log({ term: 2, command: 'b' }) });
  for (let step = 0; step < 50; step++) lines.event(idle);
  lines
    .event({ ...timer, ...log() })
    .event(idle)
    .event({ ...timer, ...log({ term: 2, command: 'b' }) });
  const model = modelOf(lines.text);
  const lostAt = (position: number) =>
    clusterAt(model, model.layout('even'), position).nodes[0]?.lost.map(
      ({ index, term, lostAt }) => [index, term, lostAt],
    );

  it('is shown as lost for a while, whichever way a reader steps', () => {
    expect(lostAt(0)).toEqual([]);
    for (const position of [1, 2, 20, 2, 1]) expect(lostAt(position)).toEqual([[1, 1, 2]]);
    expect(lostAt(51)).toEqual([]);
    expect(lostAt(0)).toEqual([]);
  });

  it('is no longer lost when the node has it again', () => {
    expect(lostAt(53)).toEqual([[1, 2, 53]]);
    expect(lostAt(54)).toEqual([]);
  });
});

it('shows an entry as lost if a restart does not bring it back', () => {
  const start = { node: 's1', kind: 'start', effects: [] };
  const [a, b] = [{ term: 1 }, { term: 2 }];
  const lines = new TraceLines(['s1'])
    .event({ ...start, incarnation: 0, state: [[['log'], [a, b]]] })
    .event({ node: 's1', kind: 'timer', timer: 'tick', effects: [], crashedAfter: 0 })
    .event({ ...start, incarnation: 1, state: [[['log'], [a]]] });
  const model = modelOf(lines.text);
  expect(clusterAt(model, model.layout('even'), 2).nodes[0]?.lost).toMatchObject([
    { index: 2, lostAt: 3 },
  ]);
});

it('names the groups of a cut network', () => {
  expect(groupWords([['s1', 's2', 's3']])).toBeUndefined();
  expect(groupWords([['s1'], ['s2', 's3']])).toBe('s1 alone');
  expect(groupWords([['s1'], ['s2']])).toBe('s1 | s2');
  expect(groupWords([['s1', 's4'], ['s2', 's3'], ['s5']])).toBe('s1 s4 | s2 s3 | s5');
});

describe('a run with a cut', () => {
  const faults = [
    { kind: 'partition', atMs: 2, groups: [['n1'], ['n2', 'n3']] },
    { kind: 'rule', atMs: 2, message: 'Beat', verdict: 'drop' },
    { kind: 'heal', atMs: 6 },
  ];
  const fault = (index: number, t: number): object => ({
    kind: 'fault',
    fault: index,
    phase: 'begin',
    t,
  });
  const send = { do: 'send', to: 'n3', message: { kind: 'Beat' }, i: 0 };
  const model = modelOf(
    new TraceLines(['n1', 'n2', 'n3'], { faults })
      .event({ node: 'n2', kind: 'start', incarnation: 0, effects: [] })
      .event({ node: '', effects: [], ...fault(0, 2000) })
      .event({ node: '', effects: [], ...fault(1, 2000) })
      .event({ node: 'n2', kind: 'timer', timer: 'beat', effects: [send] })
      .event({ node: 'n3', kind: 'message', from: 'n2', cause: [4, 0], message: {}, effects: [] })
      .event({ node: '', effects: [], ...fault(2, 6000) }).text,
  );
  const at = (position: number) => clusterAt(model, model.layout('even'), position);

  it('has one line for its faults, which begins anew only when time has passed', () => {
    expect(model.faultLine).toHaveLength(1);
    expect(model.faultLine[0]).toMatchObject({ from: 1, to: 5 });
    expect(model.faultLine[0]?.label).toMatch(/^n1 alone · /);
  });

  it('names the direction of a one-way cut', () => {
    const lines = new TraceLines(['n1', 'n2'], {
      faults: [{ kind: 'cut', atMs: 2, links: [['n1', 'n2']] }],
    });
    const { faultLine } = modelOf(lines.event({ node: '', effects: [], ...fault(0, 2000) }).text);
    expect(faultLine[0]?.label).toBe('cut from n1 to n2');
  });

  const during = (planned: object) => {
    const lines = new TraceLines(['n1', 'n2'], { faults: [{ atMs: 2, ...planned }] });
    const run = modelOf(lines.event({ node: '', effects: [], ...fault(0, 2000) }).text);
    return clusterAt(run, run.layout('even'), 0);
  };

  it('draws the direction that a one-way cut leaves open', () => {
    expect(during({ kind: 'cut', links: [['n1', 'n2']] })).toMatchObject({
      links: [],
      oneWayLinks: [[1, 0]],
    });
  });

  it('marks a paused node', () => {
    expect(during({ kind: 'pause', node: 'n2' }).nodes).toMatchObject([
      { isPaused: false },
      { isPaused: true },
    ]);
  });

  it('shows who can talk, and the message that was sent and received', () => {
    expect(at(0)).toMatchObject({
      cut: undefined,
      links: [
        [0, 1],
        [0, 2],
        [1, 2],
      ],
    });
    expect(at(3)).toMatchObject({ cut: 'n1 alone', links: [[1, 2]] });
    expect(at(3).messages).toMatchObject([{ from: 1, to: 2, fate: 'sent' }]);
    expect(at(4).messages).toMatchObject([{ from: 1, to: 2, fate: 'received', progress: 1 }]);
    expect(at(5)).toMatchObject({ cut: undefined, messages: [] });
  });
});

it('has a row of few words for each event, and marks new roles and outputs', () => {
  const change = (role: string, term: number): object => ({
    state: [
      [['role'], { kind: role }],
      [['term'], term],
    ],
  });
  const { trace } = modelOf(
    new TraceLines(['s1', 's2'])
      .event({ node: 's1', kind: 'start', incarnation: 0, effects: [], ...change('follower', 0) })
      .event({
        node: 's1',
        kind: 'timer',
        timer: 'election',
        effects: [],
        ...change('follower', 1),
      })
      .event({ node: 's1', kind: 'timer', timer: 'election', effects: [], ...change('leader', 2) })
      .event({
        node: 's1',
        kind: 'timer',
        timer: 'apply',
        effects: [{ do: 'output', kind: 'applied', data: { index: 1 } }],
      }).text,
  );
  expect(trace.events.map((event) => rowWords(event, trace))).toEqual([
    { text: 's1 started', isNews: false },
    { text: 's1 timer election', isNews: false },
    { text: 's1 becomes leader of term 2', isNews: true },
    { text: 's1 applied index 1', isNews: true },
  ]);
});

it('shows a node as down after a crash, and not before its first start', () => {
  const model = modelOf(
    new TraceLines(['s1', 's2'], { faults: [{ kind: 'crash', atMs: 2, node: 's2' }] })
      .event({ node: 's1', kind: 'start', incarnation: 0, effects: [], state: [[['term'], 1]] })
      .event({ node: 's2', kind: 'start', incarnation: 0, effects: [], state: [[['term'], 1]] })
      .event({ node: 's2', kind: 'fault', fault: 0, phase: 'begin', t: 2000, effects: [] }).text,
  );
  const isDown = (position: number) =>
    clusterAt(model, model.layout('even'), position).nodes.map((node) => node.isDown);
  expect([isDown(0), isDown(1), isDown(2)]).toEqual([
    [false, false],
    [false, false],
    [false, true],
  ]);
});

it('marks a cut in a label with one ellipsis', () => {
  expect(shorten('propose(command put(…))', 22)).toBe('propose(command put(…');
  expect(shorten('propose', 7)).toBe('propose');
});
