// `npm run bench:reports`: how often a report lists a mutant's first wrong step. That step is the first event in which the failing
// run differs from the reference's run of the same test.
//
//   npm run bench:reports                    every fifth mutant of all labs
//   npm run bench:reports -- raft --every 1  all mutants of one lab
//   npm run bench:reports -- --missed        also each step that a report lacks
//   npm run bench:reports -- --properties    the shrunk cases of properties, in place of examples

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import {
  LabFailure,
  type LabTest,
  listMutants,
  loadSubject,
  readFailureTable,
  readMutant,
  replay,
  reportFailure,
  type Subject,
} from '@netsplit/harness';
import {
  changeSentence,
  changesOf,
  nameOf,
  readTrace,
  sentence,
  type Trace,
  type TraceEvent,
} from '@netsplit/simulator';
import { table } from './table.ts';

const LABS = join(import.meta.dirname, '../../labs');
const SEED = 1;

interface Judged {
  readonly isListed: boolean;
  /** Whether the step's sentence shows a field that differs. Undefined if the report lacks that very event, or if no field differs. */
  readonly showsField: boolean | undefined;
  readonly lines: number;
  readonly step: string;
}

/** An event's effects and changes. A mutant may have more fields, so those of a first start do not count. */
function deedsOf(event: TraceEvent | undefined): string {
  const isFirst = event?.kind === 'start' && event.incarnation === 0;
  return JSON.stringify([event?.node, event?.effects, isFirst ? [] : event?.state]);
}

/** A node makes a mistake many times, and a report may list any of them: the same trigger, fields and kinds of effects. */
function kindOf(event: TraceEvent): string {
  return JSON.stringify([
    event.node,
    event.kind,
    event.kind === 'message' && nameOf(event.message),
    event.kind === 'request' && nameOf(event.request),
    event.kind === 'timer' && event.timer,
    ...new Set(event.state?.map(([[field]]) => field)),
    ...new Set(event.effects.map((effect) => effect.do)),
  ]);
}

function changesAt(n: number, trace: Trace | undefined): readonly string[] {
  const event = trace?.eventAt(n);
  return event && trace ? changesOf(event, trace).map(changeSentence) : [];
}

/** A missing change shows only in a sentence that has all the others. */
function showsField(
  told: string,
  own: readonly string[],
  right: readonly string[],
): boolean | undefined {
  const isTold = (change: string): boolean => told.includes(change);
  const wrong = own.filter((change) => !right.includes(change));
  if (wrong.length > 0) return wrong.some(isTold);
  return own.length < right.length ? own.every(isTold) : undefined;
}

/** Undefined if the mutant passes with this seed, or if no recorded event differs. */
async function judge(
  test: LabTest,
  mutant: Subject,
  reference: Subject,
): Promise<Judged | undefined> {
  const runs = test.kind === 'example' ? 1 : 100;
  const failure = await test.run(mutant, { seed: SEED, runs }).catch((error: unknown) => error);
  if (!(failure instanceof LabFailure) || failure.violation.kind === 'runaway') return undefined;
  let text = '';
  const onTrace = (recorded: string): void => void (text = recorded);
  const { events } = await reportFailure(test, mutant, failure, { seed: SEED, onTrace });
  const { trace } = readTrace(text);
  if (trace === undefined) return undefined;
  const right = readTrace((await replay(text, reference, { tests: [test] })).text).trace;
  const step = trace.events.find((event) => deedsOf(event) !== deedsOf(right?.eventAt(event.n)));
  if (step === undefined) return undefined;
  const listed = events.flatMap(({ n }) => trace.eventAt(n) ?? []);
  const told = events.find(({ n }) => n === step.n);
  return {
    showsField:
      told && showsField(told.sentence, changesAt(step.n, trace), changesAt(step.n, right)),
    isListed: listed.map(kindOf).includes(kindOf(step)),
    lines: events.length,
    step: `#${step.n} ${sentence(step, trace)}`,
  };
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    every: { type: 'string', default: '5' },
    missed: { type: 'boolean' },
    properties: { type: 'boolean' },
  },
});

async function judgeLab(lab: string): Promise<readonly Judged[]> {
  const labDir = join(LABS, lab);
  const { tests } = (await import(pathToFileURL(join(labDir, 'tests/index.ts')).href)) as {
    readonly tests: readonly LabTest[];
  };
  const checks = new Map();
  const reference = await loadSubject({ labDir, source: 'solution', checks });
  const mutants = (await listMutants(labDir)).filter((_, at) => at % Number(values.every) === 0);
  const recorded = await readFailureTable(labDir);
  const all: Judged[] = [];
  for (const mutant of mutants) {
    const { caughtBy } = await readMutant(labDir, mutant);
    const test = tests.find(({ id, kind }) =>
      values.properties === true
        ? kind === 'property' && recorded.mutants[mutant]?.fails[id] !== undefined
        : kind === 'example' && caughtBy.includes(id),
    );
    if (test === undefined) continue;
    const subject = await loadSubject({ labDir, source: { mutant }, checks });
    const judged = await judge(test, subject, reference);
    if (judged === undefined) continue;
    if (values.missed === true && !judged.isListed)
      console.log(`${lab} ${test.id} ${mutant}: ${judged.step}`);
    all.push(judged);
  }
  return all;
}

function rowOf(name: string, all: readonly Judged[]): readonly (string | number)[] {
  const lines = all.reduce((sum, one) => sum + one.lines, 0) / Math.max(1, all.length);
  const fields = all.flatMap((one) => one.showsField ?? []);
  const shown = `${fields.filter(Boolean).length} of ${fields.length}`;
  return [name, all.length, all.filter(({ isListed }) => isListed).length, shown, lines.toFixed(1)];
}

const course = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'lab.json')));
const byLab = new Map<string, readonly Judged[]>();
for (const lab of positionals.length > 0 ? positionals : course)
  byLab.set(lab, await judgeLab(lab));
console.log(
  table(
    ['lab', 'reports', 'list the step', 'show its wrong field', 'events a report'],
    [...[...byLab].map(([lab, all]) => rowOf(lab, all)), rowOf('all', [...byLab.values()].flat())],
  ),
);
