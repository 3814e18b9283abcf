import { clusterSearch } from '@netsplit/explorer';
import { type LabTest, runTests, type Subject, type TestRun } from '@netsplit/harness';
import { type SentResult, toSent } from '../../threads/sent-result.ts';
import { comesAfterClearer, type Leads, noteLead, QUICK_EVENTS } from './side-failures.ts';

/** Saves work on the tests that come after a clearer failure. Plain data. */
export interface Haste {
  readonly leads: Leads;
  /** From this time of `Date.now()` on, such tests are stopped or left out. */
  readonly deadlineMs: number;
}

/** Runs a test of a session, in any thread. Undefined if the test is left out. */
export async function runOneTest(
  test: LabTest,
  how: Omit<TestRun, 'tests'>,
  haste: Haste | undefined,
): Promise<SentResult | undefined> {
  const isBehind = haste !== undefined && comesAfterClearer(haste.leads, test);
  // A search leaves no trace when it is stopped, so it also heeds a failure that is found while it runs.
  const mayStop = isBehind || (haste !== undefined && test.kind === 'exhaustive');
  const isLate = (): boolean =>
    mayStop && Date.now() > haste.deadlineMs && comesAfterClearer(haste.leads, test);
  if (isLate()) return undefined;
  const subject = mayStop ? withStoppedSearches(isLate, how.subject) : how.subject;
  const hasty = isBehind && {
    briefAboveEvents: QUICK_EVENTS,
    subject: stoppedAt(haste.deadlineMs, subject),
  };
  const [result] = await runTests({ ...how, subject, ...hasty, tests: [test] });
  // The deadline itself may have failed the test.
  if (isLate()) return undefined;
  if (result === undefined) throw new Error(`${test.id} was not run`);
  if (haste !== undefined) noteLead(haste.leads, result);
  return toSent(result);
}

/** A run ends this long after the deadline, so that it is late by any clock. */
const GRACE_MS = 1000;

/** The subject with clusters that fail after a deadline. A run that records a failure is not stopped. */
function stoppedAt(deadlineMs: number, subject: Subject): Subject {
  if (deadlineMs === Infinity) return subject;
  return {
    ...subject,
    cluster: (spec, place) => {
      if (place?.recorder !== undefined) return subject.cluster(spec, place);
      const leftMs = deadlineMs + GRACE_MS - Date.now();
      if (leftMs <= 0) throw new Error('the deadline has passed');
      return subject.cluster({ ...spec, wallMs: Math.min(leftMs, spec.wallMs ?? leftMs) }, place);
    },
  };
}

/** The subject with searches that throw when they are late. A subject advances a search in short slices. */
function withStoppedSearches(isLate: () => boolean, subject: Subject): Subject {
  return {
    ...subject,
    search: (cluster, options, start = clusterSearch) =>
      subject.search(cluster, options, (...given) => {
        const search = start(...given);
        const slice = search.advance.bind(search);
        const advance = (forMs?: number): boolean => {
          if (isLate()) throw new Error('the deadline has passed');
          return slice(forMs);
        };
        return Object.assign(search, { advance });
      }),
  };
}
