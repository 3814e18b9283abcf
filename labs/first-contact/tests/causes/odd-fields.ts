// Part B. Explains a failure by a slip of JavaScript that throws no error, and leaves a trace in the fields of the server.

import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';

/** The fields may be hostile, and the search in a text takes the square of its length. */
const LONGEST_TEMPLATE = 100;

interface Slip {
  /** Continues a sentence whose subject is the server. */
  readonly fact: string;
  readonly advice: string;
}

/**
 * Finds NaN, a key that occurs twice, or a template in plain quotes, and returns advice on it.
 * Call it while the test runs: an explainer comes too late to read the fields of a node in the grader's jail.
 */
export function adviceOnOddField(cluster: Exchange): string | undefined {
  for (const [name, value] of Object.entries(cluster.inspect(SERVER) ?? {})) {
    const slip = slipIn(value);
    if (slip === undefined) continue;
    return `At the end of the run, ${SERVER} ${slip.fact} in its field '${name}'. Mend that first. ${slip.advice}`;
  }
  return undefined;
}

function slipIn(value: unknown): Slip | undefined {
  if (typeof value !== 'object' || value === null) return notANumber(value) ?? plainQuotes(value);
  const parts =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return repeatedKey(value) ?? parts.map(slipIn).find((slip) => slip !== undefined);
}

function notANumber(value: unknown): Slip | undefined {
  if (!Number.isNaN(value)) return undefined;
  return {
    fact: 'holds NaN',
    advice:
      'Find the event that stored NaN: with it, <, > and === are always false. Math.max and + give NaN if a value is undefined. Give a new client a first value (`get(from) ?? 0`), and check that each message has the field that you read, a retry too.',
  };
}

function plainQuotes(value: unknown): Slip | undefined {
  if (typeof value !== 'string' || value.length > LONGEST_TEMPLATE) return undefined;
  if (!/\$\{.+\}/.test(value)) return undefined;
  return {
    fact: `holds the text '${value}'`,
    advice: `JavaScript fills in the values only between backticks. Write \`${value}\`.`,
  };
}

function repeatedKey(value: object): Slip | undefined {
  // The code under test has classes of its own, so instanceof does not know its Map and Set.
  if (!('keys' in value) || typeof value.keys !== 'function') return undefined;
  const keys = [...(value as ReadonlySet<unknown>).keys()]
    .filter((key) => typeof key === 'object')
    .map((key) => JSON.stringify(key))
    .toSorted();
  const repeated = keys.find((key, index) => key === keys[index + 1]);
  if (repeated === undefined) return undefined;
  return {
    fact: `has the key ${repeated} more than once`,
    advice:
      "A Map or a Set never finds a new list or object, even if a key has the same content. Use a text as the key (from + ':' + number), or one Map for each client.",
  };
}
