import { idOf, type Mutation } from '@netsplit/harness/mutation';
import type { Terminal } from '../terminal/terminal.ts';
import type { Finding, Sweep } from './sweep.ts';

const HEADINGS = {
  open: 'All tests pass with each of these mistakes in the solution:',
  contradicted:
    'These changes are judged right, and fail a test. The verdict or the test is wrong:',
  testError: 'These mistakes make a test throw, so a student would read that the lab is broken:',
  caught: 'These mistakes are caught:',
} as const;

/**
 * Prints the findings that the lab's author has to act on.
 *
 * @param judged the ids of the mistakes that have a verdict
 * @param withCaught whether to print the caught mistakes, too
 */
export function sayFindings(
  lab: string,
  { findings }: Sweep,
  judged: ReadonlySet<string>,
  withCaught: boolean,
  terminal: Terminal,
): void {
  const { bold, dim, yellow } = terminal.colours;
  const headingOf = (mutation: Mutation, finding: Finding): string | undefined => {
    const isJudged = judged.has(idOf(mutation));
    if (finding.threw !== undefined) return HEADINGS.testError;
    if (finding.kind === 'survived') return isJudged ? undefined : HEADINGS.open;
    if (isJudged) return HEADINGS.contradicted;
    return withCaught ? HEADINGS.caught : undefined;
  };
  for (const heading of Object.values(HEADINGS)) {
    const group = [...findings].filter((entry) => headingOf(...entry) === heading);
    if (group.length === 0) continue;
    terminal.say(`${bold(lab)} ${heading}`);
    for (const [mutation, finding] of group) {
      const { file, line, kind, before, after } = mutation;
      terminal.say(
        `  ${yellow('•')} solution/${file}:${line} ${kind} ${dim(`(${idOf(mutation)})`)}`,
      );
      terminal.say(dim(`      - ${before}`));
      if (after !== '') terminal.say(dim(`      + ${after}`));
      terminal.say(dim(`      ${sentenceOf(finding)}`));
    }
    terminal.say();
  }
}

const MOST_NAMED = 4;

function sentenceOf(finding: Finding): string {
  if (finding.threw !== undefined) return `${finding.threw.test}: ${finding.threw.failure}`;
  if (finding.kind === 'caught') return `${finding.by.test}: ${finding.by.failure}`;
  const { differs } = finding;
  if (differs.length === 0) {
    return 'Every run is the same as the reference’s: the tests lack a case, or the program is equivalent.';
  }
  const others = differs.length - MOST_NAMED;
  const named = differs.slice(0, MOST_NAMED).join(', ');
  const tests = others > 0 ? `${named} and ${others} other tests` : named;
  return `Runs of ${tests} differ from the reference’s: the tests lack a rule, or this code is right, too.`;
}
