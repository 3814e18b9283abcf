// A side failure comes after a clearer one, and its report takes long. It is never the failure that `test` prints in full, so it need not be
// shrunk or recorded: docs/decisions/0021.

import type { LabTest, TestResult } from '@netsplit/harness';
import { isScripted, lengthOf, READABLE, showsWrongResult, UNSHRUNK } from './story-length.ts';

type Test = Pick<LabTest, 'id' | 'part' | 'kind'>;

/** An example with more events takes long to record. */
export const QUICK_EVENTS = 1000;

/** The later tests that a result is clearer than. Each level includes those below it. */
const LEAD = { none: 0, laterParts: 1, laterExamples: 2, all: 3 } as const;

/** The lead of each test that has ended. Plain data: its copy in another thread shares the memory of `levels`. */
export interface Leads {
  /** In the order of the lab. */
  readonly tests: readonly Test[];
  readonly levels: Uint8Array;
}

export function emptyLeads(tests: readonly Test[]): Leads {
  return {
    tests: tests.map(({ id, part, kind }) => ({ id, part, kind })),
    levels: new Uint8Array(new SharedArrayBuffer(tests.length)),
  };
}

export function noteLead({ tests, levels }: Leads, result: TestResult): void {
  const place = tests.findIndex(({ id }) => id === result.id);
  Atomics.store(levels, place, leadOf(result));
}

/** Whether an earlier test is known to have a clearer failure than this test can have. */
export function comesAfterClearer({ tests, levels }: Leads, test: Test): boolean {
  const place = tests.findIndex(({ id }) => id === test.id);
  const inItsPart = test.kind === 'example' ? LEAD.laterExamples : LEAD.all;
  return tests
    .slice(0, place)
    .some(
      ({ part }, at) =>
        Atomics.load(levels, at) >= (part === test.part ? inItsPart : LEAD.laterParts),
    );
}

/** The side failures of a whole run. They do not depend on the order in which its tests ended. */
export function sideFailuresOf(results: readonly TestResult[]): ReadonlySet<TestResult> {
  const leads = emptyLeads(results);
  for (const result of results) noteLead(leads, result);
  return new Set(
    results.filter(
      (one) => one.status === 'failed' && isSlowToReport(one) && comesAfterClearer(leads, one),
    ),
  );
}

function leadOf(result: TestResult): number {
  if (!showsWrongResult(result)) return LEAD.none;
  if (!isScripted(result)) return lengthOf(result) <= UNSHRUNK ? LEAD.laterParts : LEAD.none;
  // A shrunk property of the same part may tell a long story in fewer events.
  return isSlowToReport(result) || lengthOf(result) > READABLE ? LEAD.laterExamples : LEAD.all;
}

function isSlowToReport({ kind, events }: TestResult): boolean {
  return kind !== 'example' || events > QUICK_EVENTS;
}
