import type { Act } from '../contract/act.ts';
import type { Operation } from '../contract/operation.ts';

/** A match needs more than a node's name, which is in half of all acts. */
const FEWEST_FACTS = 2;

/** The acts that are visible outside: answers and outputs. */
type Shown = Extract<Act, { readonly kind: 'responded' | 'output' }>;

/**
 * Finds the act that a test's sentence is about, if the test does not pass it: the answer or output that has most words and numbers
 * of the sentence, and concerns the first node or request in it. Of several such acts, the latest.
 *
 * @param read the acts that the test has just looked at. The last of them stands in if no act fits the sentence
 *
 * @example
 * // For `c2 was answered page 1, and on page 1 is the line of c1`: the answer to c2
 */
export function actDescribedBy(
  sentence: string,
  acts: readonly Act[],
  operations: readonly Operation[],
  read: readonly Act[] = [],
): Act | undefined {
  const words = wordsOf(sentence);
  const names = new Set([...acts.map(({ node }) => node), ...operations.map(({ id }) => id)]);
  const subject = [...words].find((word) => names.has(word));
  const requests = new Map(operations.map(({ id, request }) => [id, request]));
  const isAboutAnswers = /\banswer/.test(sentence);
  let best: Act | undefined;
  let most = FEWEST_FACTS;
  for (const act of acts) {
    if (!isShown(act)) continue;
    const facts = new Set(factsOf(act, requests));
    if (subject !== undefined && !facts.has(subject)) continue;
    const found = [...facts].filter((fact) => words.has(fact)).length;
    const isAnswer = isAboutAnswers && act.kind === 'responded';
    // Of two acts with the same facts, the sentence means that of the node that it names.
    const weight = found + (isAnswer ? 1 : 0) + (act.node === subject ? 0.5 : 0);
    if (weight < most) continue;
    best = act;
    most = weight;
  }
  if (best !== undefined) return best;
  if (subject === undefined) return read.at(-1);
  const ofSubject = read.findLast(
    (act) => isShown(act) && factsOf(act, requests).includes(subject),
  );
  return ofSubject ?? lastOf(subject, acts);
}

/** The act behind the evidence that a test has passed. */
export function actOf(evidence: Act | Operation, acts: readonly Act[]): Act | undefined {
  if (!('invokedAtMs' in evidence)) return evidence;
  return acts.findLast((act) => 'id' in act && act.id === evidence.id);
}

/** The last act of a node, without later requests; of a node that has never done anything, the request that it ignored. */
function lastOf(node: string | undefined, acts: readonly Act[]): Act | undefined {
  const own = acts.filter((act) => act.node === node);
  const last = own.findLast(({ kind }) => kind !== 'requested');
  return last === undefined || last.kind === 'started' ? (own.at(-1) ?? last) : last;
}

/** Quoted text, or a word. An apostrophe inside a word, as in `c1's`, opens no quotation. */
const WORDS = /(?<!\w)['"]([^'"]*)['"](?!\w)|([\w$]+(?:[.-][\w$]+)*)/g;

/** The words, numbers and quoted texts of a sentence, in order. */
function wordsOf(sentence: string): ReadonlySet<string> {
  return new Set([...sentence.matchAll(WORDS)].map(([, quoted, word]) => quoted ?? word ?? ''));
}

function isShown(act: Act): act is Shown {
  return act.kind === 'responded' || act.kind === 'output';
}

function factsOf(act: Shown, requests: ReadonlyMap<string, unknown>): readonly string[] {
  return act.kind === 'output'
    ? [act.node, act.output, ...valuesIn(act.data)]
    : [act.node, act.id, ...valuesIn(act.response), ...valuesIn(requests.get(act.id))];
}

function valuesIn(value: unknown): readonly string[] {
  if (typeof value === 'string' || typeof value === 'number') return [String(value)];
  if (typeof value !== 'object' || value === null) return [];
  return Object.values(value).flatMap(valuesIn);
}
