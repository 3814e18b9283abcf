// `npm run bench:reports`: how often a report lists a mutant's first wrong step. That step is the first event in which the failing
// run differs from the reference's run of the same test.
//
//   npm run bench:reports                    every fifth mutant of all labs
//   npm run bench:reports -- raft --every 1  all mutants of one lab
//   npm run bench:reports -- --missed        also each step that a report lacks

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import {
  LabFailure,
  type LabTest,
  listMutants,
  loadSubject,
  readMutant,
  replay,
  reportFailure,
  type Subject,
} from '@netsplit/harness';
import { nameOf, readTrace, sentence, type TraceEvent } from '@netsplit/simulator';
import { table } from './table.ts';

const LABS = join(import.meta.dirname, '../../labs');
const SEED = 1;

interface Judged {
  readonly isListed: boolean;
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

/** Undefined if the mutant passes with this seed, or if no recorded event differs. */
async function judge(
  test: LabTest,
  mutant: Subject,
  reference: Subject,
): Promise<Judged | undefined> {
  const failure = await test.run(mutant, { seed: SEED, runs: 1 }).catch((error: unknown) => error);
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
  return {
    isListed: listed.map(kindOf).includes(kindOf(step)),
    lines: events.length,
    step: `#${step.n} ${sentence(step, trace)}`,
  };
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { every: { type: 'string', default: '5' }, missed: { type: 'boolean' } },
});

async function judgeLab(lab: string): Promise<readonly Judged[]> {
  const labDir = join(LABS, lab);
  const { tests } = (await import(pathToFileURL(join(labDir, 'tests/index.ts')).href)) as {
    readonly tests: readonly LabTest[];
  };
  const checks = new Map();
  const reference = await loadSubject({ labDir, source: 'solution', checks });
  const mutants = (await listMutants(labDir)).filter((_, at) => at % Number(values.every) === 0);
  const all: Judged[] = [];
  for (const mutant of mutants) {
    const { caughtBy } = await readMutant(labDir, mutant);
    const test = tests.find(({ id, kind }) => kind === 'example' && caughtBy.includes(id));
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
  return [name, all.length, all.filter(({ isListed }) => isListed).length, lines.toFixed(1)];
}

const course = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'lab.json')));
const byLab = new Map<string, readonly Judged[]>();
for (const lab of positionals.length > 0 ? positionals : course)
  byLab.set(lab, await judgeLab(lab));
console.log(
  table(
    ['lab', 'reports', 'list the step', 'events a report'],
    [...[...byLab].map(([lab, all]) => rowOf(lab, all)), rowOf('all', [...byLab.values()].flat())],
  ),
);
