import type { NodeId } from '@netsplit/simulator';

/** A word of plain English before another word. It is no key such as `x` or `a ← 3`, and no name from code such as `commitIndex`. */
const PLAIN_WORD = /^(?:a|[a-z]{2,})(?=,? [\w"'#])/;

/** A sentence as it follows a full stop: with a capital, unless it begins with a name. */
export function capitalized(sentence: string, nodes: readonly NodeId[]): string {
  const [word] = PLAIN_WORD.exec(sentence) ?? [];
  if (word === undefined || nodes.includes(word)) return sentence;
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
