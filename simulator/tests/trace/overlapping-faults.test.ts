import { expect, test } from 'vitest';
import { sentence, type Fault } from '../../src/index.ts';
import { TraceLines } from './lines.ts';
import { recordedRun } from './recorded-run.ts';

const node = 'n1';
const link = { kind: 'link', from: 'n1', to: 'n2', delayMs: 9 } as const;

test.each<[string, Fault[], string[]]>([
  [
    'two crashes',
    [
      { kind: 'crash', node, atMs: 10, forMs: 20 },
      { kind: 'crash', node, atMs: 20, forMs: 50 },
    ],
    [
      'n1 crashed',
      'a crash found n1 down already',
      'n1 stays down after a later crash',
      'n1 comes back',
    ],
  ],
  [
    'a crash and two restarts',
    [
      { kind: 'crash', node, atMs: 10, forMs: 50 },
      { kind: 'restart', node, atMs: 20 },
      { kind: 'restart', node, atMs: 30 },
    ],
    ['n1 crashed', 'n1 restarts', 'n1 is up and needs no restart', 'n1 is up and needs no restart'],
  ],
  [
    'a crash that spares a node',
    [
      { kind: 'crash', node, atMs: 10, forMs: 50 },
      { kind: 'crash', node, atMs: 20, afterEffects: 1 },
    ],
    ['n1 crashed', 'a crash found n1 down already', 'n1 comes back'],
  ],
  [
    'a crash inside a start',
    [
      { kind: 'crash', node, atMs: 10, forMs: 50 },
      { kind: 'crash', node, atMs: 20, afterEffects: 0, evenIfDown: true, forMs: 5 },
    ],
    ['n1 crashed', 'n1 will crash in the middle of a handler', 'n1 comes back', 'n1 comes back'],
  ],
  [
    'two pauses',
    [
      { kind: 'pause', node, atMs: 10, forMs: 20 },
      { kind: 'pause', node, atMs: 20, forMs: 50 },
    ],
    ['n1 paused', 'n1 paused', 'one pause of n1 ended, and another lasts', 'n1 resumed'],
  ],
  [
    'a jump and a freeze',
    [
      { kind: 'clock', node, atMs: 10, jumpMs: 5 },
      { kind: 'clock', node, atMs: 20, frozen: true, forMs: 50 },
    ],
    ["n1's clock runs normally again"],
  ],
  [
    'link faults around a heal',
    [
      { ...link, atMs: 1 },
      { kind: 'heal', atMs: 2 },
      { ...link, atMs: 10, forMs: 20 },
      { ...link, atMs: 20, forMs: 50 },
    ],
    [
      'one fault of the link from n1 to n2 ended, and another lasts',
      'the link from n1 to n2 is normal again',
    ],
  ],
])('a trace tells the real effect of %s', (_, faults, last) => {
  const trace = recordedRun({ faults });
  const events = trace.events.filter(({ kind }) => kind === 'fault').slice(-last.length);
  expect(events.map((event) => sentence(event, trace))).toEqual(last);
});

test('a restart counts if a real process was still dying', () => {
  const faults: Fault[] = [
    { kind: 'restart', node, atMs: 1 },
    { kind: 'crash', node, atMs: 2 },
  ];
  const trace = new TraceLines([node], { faults })
    .event({ node, kind: 'start', incarnation: 0 })
    .event({ node, kind: 'fault', fault: 0, phase: 'begin' })
    .event({ node, kind: 'fault', fault: 1, phase: 'begin' })
    .event({ node, kind: 'start', incarnation: 1 })
    .end()
    .read();
  expect(trace.events.map((event) => sentence(event, trace))).toContain('n1 restarts');
});
