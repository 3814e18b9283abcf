// Messages that double at each hop fill the memory within a few hundred events, long before a limit of events ends the run.

import { inspect } from 'node:util';
import type { SentAct } from '../contract/act.ts';

/** In characters, about as JSON. The grader's limit for a whole run is about a hundred such messages. */
const HUGE = 2_000_000;
/** A message that grows passes through the sizes between this one and `HUGE`. A snapshot that is huge by design does not. */
const NEARLY_HUGE = HUGE / 30;
/** The report names the first message above this size: its handler still shows how the growth began. */
const LARGE = 2000;
/** Large and small messages take turns, and there may be one for each node. */
const RECENT_MESSAGES = 32;
/** So many entries of a list are compared. */
const SAMPLE = 1000;

const ADVICE =
  'A message has grown with each hop or each repetition. Look for code that passes on all it got and not only the new part, or that adds to a list what the list has already';

/** Describes the growth of a run's messages, if one of the latest is huge. */
export function hugeMessageIn(
  sent: readonly SentAct[],
): { readonly sentence: string; readonly advice: string } | undefined {
  const huge = sent.slice(-RECENT_MESSAGES).findLast(({ message }) => exceeds(message, HUGE));
  if (huge === undefined) return undefined;
  const hasGrown = sent.some(
    ({ message }) => exceeds(message, NEARLY_HUGE) && !exceeds(message, HUGE),
  );
  if (!hasGrown) return undefined;
  const first = sent.find(({ message }) => exceeds(message, LARGE)) ?? huge;
  const sentences = [
    `${huge.node} sent ${huge.to} a message of more than ${HUGE / 1e6} MB at #${huge.event}, and the run was stopped`,
    ...longestField(huge.message),
    ...(first.event < huge.event
      ? [`The first message of more than ${LARGE / 1000} kB left ${first.node} at #${first.event}`]
      : []),
  ];
  return { sentence: sentences.join('. '), advice: ADVICE };
}

/** Stops at the limit, so a huge value costs no more than one of that size. */
function exceeds(whole: unknown, limit: number): boolean {
  let left = limit;
  const spend = (value: unknown): boolean => {
    left -= typeof value === 'string' ? value.length + 3 : 3;
    if (left < 0) return true;
    if (typeof value !== 'object' || value === null) return false;
    for (const part of partsOf(value)) if (spend(part)) return true;
    return false;
  };
  return spend(whole);
}

function partsOf(value: object): Iterable<unknown> {
  return Symbol.iterator in value ? (value as Iterable<unknown>) : Object.entries(value);
}

/** A sentence on the list or text that makes the message huge, if that is one of its fields. */
function longestField(message: unknown): string[] {
  if (typeof message !== 'object' || message === null || Array.isArray(message)) return [];
  const [name, value] = Object.entries(message).find(([, one]) => exceeds(one, HUGE / 2)) ?? [];
  if (typeof value === 'string') return [`Its field ${name} has ${counted(value)} characters`];
  if (!Array.isArray(value) || value.length <= SAMPLE) return [];
  const sample = value.slice(0, SAMPLE);
  const entries = `Its field ${name} has ${counted(value)} entries`;
  if (exceeds(sample, HUGE)) return [entries];
  const { size } = new Set(sample.map((entry) => inspect(entry, { depth: null })));
  return [
    size < SAMPLE / 2
      ? `${entries}, and the first ${counted(sample)} are copies of only ${size}`
      : entries,
  ];
}

function counted({ length }: { readonly length: number }): string {
  return length.toLocaleString('en-US');
}
