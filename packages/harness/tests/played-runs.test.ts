// The explorer and the simulator run nodes with separate code. A counterexample must take the same course in both.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Node, type NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { clusterExploration, type Exploration, runTests, subjectOf } from '../src/index.ts';

const STEPS = ['write', 'sync', 'read', 'send', 'set', 'cancel', 'draw', 'clock'] as const;
type Steps = readonly (typeof STEPS)[number][];
type Program = Readonly<Record<'start' | 'request' | 'message' | 'timer', Steps>>;

/** Writes all that it sees into a text without digits, which the report compares with that of the search. */
function nodeOf(program: Program) {
  return class extends Node<string, string> {
    seen = '';

    override onStart(): void {
      // So each restart shows what the disk has kept.
      this.take('s', ['read', 'write', ...program.start]);
    }
    override onRequest(): void {
      this.take('r', program.request);
    }
    override onMessage(_from: NodeId, message: string): void {
      this.take(`m${message}`, program.message);
    }
    override onTimer(): void {
      this.take('t', program.timer);
    }

    take(event: string, steps: Steps): void {
      this.seen += event;
      const letter = (number: number): string => String.fromCodePoint(65 + (number % 26));
      for (const step of steps) {
        if (step === 'write') this.disk.write('key', letter(this.seen.length));
        else if (step === 'sync') this.disk.sync();
        else if (step === 'read') this.seen += String(this.disk.read('key') ?? '-');
        else if (step === 'send') this.broadcast(letter(this.seen.length));
        else if (step === 'set') this.setTimer('timer', 5);
        else if (step === 'cancel') this.cancelTimer('timer');
        else if (step === 'draw') this.seen += letter(this.random.integer(0, 1));
        else this.seen += letter(this.now());
      }
    }
  };
}

const steps = fc.array(fc.constantFrom(...STEPS), { minLength: 1, maxLength: 4 });
const programs = fc.record({ start: steps, request: steps, message: steps, timer: steps });
const few = fc.nat(2);
const settings = fc.record({
  network: fc.constantFrom('multiset', 'fifo', 'set'),
  ticks: fc.nat(1),
  timers: few,
  faults: fc.record(
    {
      drops: few,
      duplicates: few,
      crashes: fc.integer({ min: 1, max: 3 }),
      insideHandlers: fc.boolean(),
      disk: fc.constantFrom('synced', 'kept', 'wiped'),
      restarts: fc.constant('at once'),
      partitions: fc.constant([[['n1'], ['n2']]]),
    },
    { requiredKeys: ['crashes', 'insideHandlers'], noNullPrototype: true },
  ),
});

test('a counterexample ends in the same state in the search, in the simulator and from its recorded steps', async () => {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-played-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  let played = 0;
  const property = fc.asyncProperty(
    programs,
    settings,
    fc.integer({ min: 2, max: 400 }),
    async (program, more, rank) => {
      const seen = new Map<string, number>();
      const explore: Exploration = {
        nodes: { n1: 'node', n2: 'node' },
        requests: [{ node: 'n1', request: 'go' }],
        draws: [0, 0.5],
        tickMs: 1,
        states: 3000,
        ...more,
        properties: [
          {
            kind: 'always',
            name: 'the nodes avoid one of their states',
            holds: ({ nodes }) => {
              const key = JSON.stringify(Object.values(nodes).map(({ fields }) => fields));
              return seen.getOrInsert(key, seen.size) !== rank;
            },
          },
        ],
      };
      const reading = { work: '', section: '' };
      const tests = [clusterExploration({ id: 'A1', title: 'it', reading, violates: '', explore })];
      const subject = subjectOf({ node: nodeOf(program) });
      const [result] = await runTests({ tests, subject, twice: false, traceDir });
      if (result?.failure === undefined) return;
      played += 1;
      expect(result.failure.violation.sentence, result.failure.text).toBe(
        '“the nodes avoid one of their states” does not hold',
      );
      // The trace has the steps, and they alone lead to that state again.
      const trace = readFileSync(result.failure.traceFile ?? '', 'utf8');
      const { origin } = JSON.parse(trace.slice(0, trace.indexOf('\n')));
      expect(origin.case).toBeDefined();
      const again = tests[0]?.run(subject, { seed: 1, runs: 1, states: 1, case: origin.case });
      await expect(again).rejects.toThrow(result.failure.violation.sentence);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 120 });
  expect(played).toBeGreaterThan(40);
});
