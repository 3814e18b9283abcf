import type { TestKind } from '../testing/test-description.ts';
import { UNMET_WORDS } from '../contract/unmet-words.ts';
import { brokenRule, type Violation } from '../contract/violation.ts';

/**
 * Describes how a test failed. The words are the same whenever the test fails for the same reason, because names, numbers and
 * texts of the single run are replaced.
 *
 * For a property this is the broken rule only, because the sentence depends on the random case. An example always plays the same
 * scene, so its sentence helps to tell mistakes apart.
 *
 * @example
 * mannerOf({ kind: 'expectation', sentence: 'c1 sent 12 messages for 10 requests' }, 'example');
 * // 'expectation: @ sent # messages for # requests'
 */
export function mannerOf(violation: Violation, kind: TestKind): string {
  const rule = brokenRule(violation);
  if (kind === 'property') return rule;
  const words = violation.kind === 'stalled' ? violation.goal : asRecorded(violation.sentence);
  return `${rule}: ${blanked(words)}`;
}

function asRecorded(sentence: string): string {
  const form = Object.values(UNMET_WORDS).find(({ said }) => sentence.startsWith(said));
  return form === undefined ? sentence : form.recorded + sentence.slice(form.said.length);
}

function blanked(sentence: string): string {
  return sentence
    .replace(/'[^']*'|"[^"]*"/g, '"')
    .replace(/\{[^{}]*\}|\[[^[\]]*\]/g, '{}')
    // Names of nodes, clients and requests: one to three letters and a number.
    .replace(/\b[A-Za-z]{1,3}\d+(-\d+)?\b/g, '@')
    .replace(/-?\d+(\.\d+)?/g, '#')
    .replace(/\(#, @\)/g, '@')
    // Lists of any length.
    .replace(/([@#"])(,? (and |then )?\1)+/g, '$1');
}
