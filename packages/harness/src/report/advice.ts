import { NO_LAB, type Subject } from '../subject/subject.ts';
import type { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { TestKind } from '../testing/test-description.ts';
import type { Story } from './story/story.ts';

/** The most specific advice for a failure: that of the violation, of a `guide` function, of the events, or of the test. */
export function adviceFor(
  failure: LabFailure,
  { guide, kind }: Pick<LabTest, 'guide' | 'kind'>,
  subject: Subject,
  story: Story,
): string | undefined {
  const { violation } = failure;
  if (violation.advice !== undefined) return violation.advice;
  if (violation.kind === 'code' && violation.cure === undefined) {
    return errorAdvice(story.advice ?? numberAdvice(violation.sentence), kind, guide);
  }
  if (typeof guide === 'function') return adviceByKind(failure, kind, subject);
  if (violation.kind === 'stalled') return stallAdvice(story, guide);
  if (violation.kind === 'expectation' && violation.isNeverMet === true)
    return guide === undefined ? NEVER_MET : `${NEVER_MET} ${GENERAL}${guide}`;
  return story.advice ?? adviceByKind(failure, kind, subject);
}

const GENERAL = 'General advice for this test: ';
const NEVER_MET =
  'Find the code that should make this happen: it may be missing, or a condition may skip it.';
const ERROR_FIRST =
  'Mend this error first: it stopped the test before the test could judge the rest.';

/** An example's guide says what the code has to do. Other guides say why a rule breaks, and an error has broken none. */
function errorAdvice(advice: string | undefined, kind: TestKind, guide: LabTest['guide']): string {
  if (advice !== undefined) return `${ERROR_FIRST} ${advice}`;
  if (kind !== 'example' || typeof guide !== 'string') return ERROR_FIRST;
  return `${ERROR_FIRST} ${GENERAL}${guide}`;
}

/** Names the usual sources of a number that the simulator refuses. */
function numberAdvice(sentence: string): string | undefined {
  if (sentence.includes(' is NaN: '))
    return 'NaN comes from arithmetic with undefined, such as a missing entry plus 1, or from 0 / 0. Math.min and Math.max give it for a list without the dots: write Math.min(...list).';
  if (/ is -?Infinity: /.test(sentence))
    return 'An infinite number comes from Math.min or Math.max of an empty list, from a division by 0, or from a number that is multiplied again and again. To say that there is no number, use null.';
  return undefined;
}

/** A test's guide is about its subject. A run may stall for any other reason, even before the test gets to its subject. */
function stallAdvice({ advice, needsGuide }: Story, guide?: string): string | undefined {
  if (guide === undefined) return advice;
  const general = `${GENERAL}${guide}`;
  if (needsGuide !== true) return advice ?? general;
  // Only the guide can say what the missing code has to do.
  return advice === undefined ? guide : `${advice} ${general}`;
}

const UNMET_ADVICE = 'The code does not yet get as far as this test needs';

const RUNAWAY_ADVICE = {
  events:
    'Look for a node that replies to every reply, retries without ever getting an answer, or sets a timer that fires at once. If the code is right and needs more events, raise --max-events',
  'virtual time':
    'Look for the event that the test waits for, and for the node that should cause it',
  'wall time':
    'Look for handlers that get slower during the run, such as a search through a list that only grows',
} as const;

const AUTHOR_ADVICE =
  'This code is a solution of the lab itself. Mend the test at the first line of the stack, or the solution if it breaks the contract';

function isLabsOwn({ name }: Subject): boolean {
  return name === 'solution' || name === 'another-solution';
}

function adviceByKind(
  { violation, test }: LabFailure,
  kind: TestKind,
  subject: Subject,
): string | undefined {
  const guide = typeof test.guide === 'function' ? test.guide(violation) : test.guide;
  switch (violation.kind) {
    case 'code':
      // The guide to a function describes its algorithm, and so the end of its loop.
      return violation.isHang === true && violation.node === undefined && guide !== undefined
        ? `${violation.cure}. ${GENERAL}${guide}`
        : violation.cure;
    case 'runaway':
      return RUNAWAY_ADVICE[violation.limit];
    case 'vacuous':
      return [UNMET_ADVICE, guide ?? []].flat().join(`. ${GENERAL}`);
    case 'nondeterminism':
      return subject.options === undefined
        ? 'Look for state outside the simulation: Math.random, Date, or a variable outside the class. Use this.random and this.now() instead'
        : 'Look for state outside the simulation: random numbers, the time, the order of a hash map, or a variable outside the node. Take random numbers and the time from the node instead';
    case 'test-error':
      if (subject.lab === NO_LAB)
        return 'The test stopped before it could judge the run. Unless a node gave it a wrong value, the mistake is in the test';
      if (isLabsOwn(subject)) return AUTHOR_ADVICE;
      return 'Compare your messages, responses and outputs with the types of the contract: a field may be missing or misspelled. If they fit, the mistake is in the test: please report it';
    case 'invariant':
      // An example checks rules that it is not about. Only a function can have advice for each of them.
      return kind === 'example' && typeof test.guide !== 'function' ? undefined : guide;
    default:
      return guide;
  }
}
