import type { Fault } from '@netsplit/simulator';
import { describe, expect, it } from 'vitest';
import { toSend } from '../src/model/cursor.ts';
import { faultBehind } from '../src/model/fault-evidence.ts';
import { clusterAt } from '../src/model/picture/cluster.ts';
import type { RunModel } from '../src/model/run-model.ts';
import { timersToFire } from '../src/model/timers-to-fire.ts';
import { whyChain } from '../src/model/why.ts';
import { gossip, modelOf, TraceLines } from './trace-lines.ts';

const send = { do: 'send', to: 'n2', message: 'hello', i: 0 };
const start = { kind: 'start', incarnation: 0 };
const arrival = { node: 'n2', kind: 'message', from: 'n1' };
const link = { atMs: 0, from: 'n1', to: 'n2' };

/** n1 starts and sends to n2, which starts. */
function sending(...faults: Fault[]): TraceLines {
  return new TraceLines(['n1', 'n2'], { faults })
    .event({ node: 'n1', ...start, effects: [send] })
    .event({ node: 'n2', ...start });
}

const runWith = (...faults: Fault[]): RunModel => modelOf(gossip(120, { network: {}, faults }));
const pictureAt = (model: RunModel, at: number) => clusterAt(model, model.layout('even'), at);

describe('the fault behind an event', () => {
  it.each<[string, Fault, string[]]>([
    ['message', { kind: 'link', ...link, lossProbability: 0.3 }, []],
    ['message', { kind: 'rule', ...link, verdict: 'deliver' }, []],
    ['message', { kind: 'link', ...link, duplicateProbability: 1 }, ['it duplicated the message']],
    ['message', { kind: 'rule', ...link, verdict: 'duplicate' }, ['it duplicated the message']],
    ['message', { kind: 'link', ...link, corruptProbability: 1 }, ['it corrupted the message']],
    ['message', { kind: 'link', ...link, delayMs: 20 }, ['it set the delay of the message']],
    [
      'message',
      { kind: 'hold', atMs: 0, nodes: ['n1'], forMs: 40 },
      ['it held the message up on its way'],
    ],
    ['drop', { kind: 'crash', atMs: 1, node: 'n2' }, ['n2 was down']],
    [
      'timer',
      { kind: 'rule', ...link, verdict: 'drop' },
      ['what others sent to n2 was lost meanwhile'],
    ],
    [
      'timer',
      { kind: 'link', ...link, lossProbability: 1 },
      ['what others sent to n2 was lost meanwhile'],
    ],
  ])('says what happened to a %s under %j', (kind, fault, expected) => {
    const model = runWith(fault);
    const said = model.trace.events.flatMap((event, at) =>
      event.kind === kind && event.node === 'n2' ? (faultBehind(model, at)?.how ?? []) : [],
    );
    expect([...new Set(said)]).toEqual(expected);
  });
});

it.each([
  [1, 2],
  [2, 1],
])('a cut at %i ms explains its drops, though the receiver crashed at %i ms', (cutMs, crashMs) => {
  const model = runWith(
    { kind: 'cut', atMs: cutMs, links: [['n1', 'n2']] },
    { kind: 'crash', atMs: crashMs, node: 'n2' },
  );
  const said = model.trace.events.flatMap((event, at) =>
    event.kind === 'drop' ? `${event.why}: ${faultBehind(model, at)?.how}` : [],
  );
  expect(new Set(said)).toEqual(new Set(['cut: the link was cut', 'down: n2 was down']));
});

it('the causes of a corrupted message begin with the corruption', () => {
  const model = runWith(
    { kind: 'link', ...link, corruptProbability: 1 },
    { kind: 'link', atMs: 0, from: 'n2', to: 'n1', duplicateProbability: 1 },
    { kind: 'link', atMs: 0, from: 'n3', to: 'n1', duplicateProbability: 1 },
  );
  const said = model.trace.events.flatMap((event, at) =>
    event.kind === 'message' && event.from === 'n1' && event.node === 'n2'
      ? [whyChain(model, at, undefined)[1]?.words.replace(/^#\d+: /, '')]
      : [],
  );
  expect([...new Set(said)]).toEqual(['it corrupted the message']);
});

it('a copy that was made by hand comes from the sender of the message', () => {
  const model = modelOf(
    sending()
      .event({ ...arrival, cause: [1, 0], again: true, effects: [{ ...send, to: 'n1', i: 1 }] })
      .event({ ...arrival, cause: [3, 0], again: true })
      .event({ ...arrival, cause: [4, 0] })
      .event({ node: 'n1', kind: 'message', from: 'n2', cause: [3, 1] }).text,
  );
  expect([...model.flights.sent]).toEqual([0, 0, 0, 2]);
  expect([...model.flights.ended]).toEqual([2, 3, 4, 5]);
  expect([...model.flights.to]).toEqual([1, 1, 1, 0]);
  expect(toSend(model, 4)).toBe(0);
});

it('a message stays in the picture as long as it is under way', () => {
  const lines = sending();
  for (let count = 0; count < 9; count++) lines.event({ node: 'n2', kind: 'timer', timer: 't' });
  expect(pictureAt(modelOf(lines.text), 10).messages).toMatchObject([{ fate: 'flying' }]);
});

it('a crowded picture has the message of the present event', () => {
  const effects = Array.from({ length: 99 }, (_, i) => ({ ...send, i }));
  const lines = sending()
    .event({ node: 'n1', kind: 'timer', timer: 't', effects })
    .event({ ...arrival, cause: [3, 98] });
  expect(pictureAt(modelOf(lines.text), 3).messages.map(({ fate }) => fate)).toContain('received');
});

it('the picture names a one-way cut as the bar does', () => {
  const model = runWith({
    kind: 'cut',
    atMs: 0,
    links: [
      ['n1', 'n2'],
      ['n1', 'n3'],
      ['n1', 'n4'],
    ],
  });
  expect(pictureAt(model, 50).cut).toBe('cut from n1 to n2 n3 n4');
});

it('a partition that drops a message has a bar, although no time passes in it', () => {
  const fault = { node: '', kind: 'fault', phase: 'begin', t: 3000 };
  const lines = sending(
    { kind: 'partition', atMs: 3, groups: [['n1'], ['n2']] },
    { kind: 'heal', atMs: 3 },
  )
    .event({ ...fault, fault: 0 })
    .event({ ...arrival, kind: 'drop', why: 'cut', cause: [1, 0], t: 3000 })
    .event({ ...fault, fault: 1 });
  expect(modelOf(lines.text).faultLine).toEqual([{ label: 'n1 | n2', from: 2, to: 4 }]);
});

it('a node that a disk error stops is drawn as down until it starts', () => {
  const lines = sending()
    .event({ ...arrival, cause: [1, 0], stopped: 'the disk is full' })
    .event({ node: 'n2', ...start, incarnation: 1 });
  expect(modelOf(lines.text).faults).toMatchObject([
    { fault: { kind: 'crash' }, lanes: [1], from: 2, to: 3 },
  ]);
});

it.each([{ jumpMs: -20 }, { frozen: true, forMs: 20 }] as const)(
  'a timer has no wrong time after a fault of its clock: %j',
  (how) => {
    const model = runWith({ kind: 'clock', atMs: 2, node: 'n1', ...how });
    const at = model.trace.events.findIndex(({ kind }) => kind === 'fault');
    expect(timersToFire(model, at - 1, 'n1')[0]).toMatch(/^round in \d+ ms/);
    expect(timersToFire(model, at, 'n1')).toEqual([
      'round (the clock has changed since it was set)',
    ]);
    expect(timersToFire(model, model.count - 1, 'n1')[0]).toMatch(/^round in /);
  },
);

it('says that a timer is overdue if the run has let its time pass', () => {
  const timer = { do: 'timer', name: 'retry', dueMs: 2 };
  const model = modelOf(
    new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'start', incarnation: 0, effects: [timer] })
      .event({ node: 'n1', kind: 'sync' })
      .event({ node: 'n1', kind: 'sync' }).text,
  );
  expect([0, 1, 2].flatMap((at) => timersToFire(model, at, 'n1'))).toEqual([
    'retry in 1 ms',
    'retry in 0 ms',
    'retry is 1 ms overdue',
  ]);
});
