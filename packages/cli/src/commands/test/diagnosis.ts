import type { Lab } from '@netsplit/course';
import type { CommonFailure, Mutant, Suspect, TestResult } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { citationFrom } from '../../workspace/lab-code.ts';
import { wrap } from '../../terminal/wrap.ts';

/** The classic mistakes that a failing submission looks like. */
export interface ToldDiagnosis {
  /** From 0 to 1; docs/decisions/0012 defines it. */
  readonly likeness: number;
  readonly suspects: readonly (Suspect & Pick<Mutant, 'mistake' | 'reading'>)[];
  /** The way in which most tests fail, if no mistake can be named. */
  readonly common?: CommonFailure;
}

/** A grader sets this variable to `off`, so that an exam gives nothing away. */
const SWITCH = 'NETSPLIT_DIAGNOSIS';

export function isDiagnosisOn({ env }: Pick<Context, 'env'>): boolean {
  return env[SWITCH] !== 'off';
}

/** Diagnoses the results of a lab's tests. Undefined if no mistake is similar enough. */
export async function diagnosisOf(
  lab: Lab,
  results: readonly TestResult[],
): Promise<ToldDiagnosis | undefined> {
  if (results.every(({ status }) => status === 'passed')) return undefined;
  const { diagnose, tableOfPresentMutants, readMutant, symptomOf } =
    await import('@netsplit/harness');
  const found = diagnose(results.map(symptomOf), await tableOfPresentMutants(lab.dir));
  if (found === undefined) return undefined;
  const suspects = await Promise.all(
    found.suspects.map(async (suspect) => {
      const { mistake, reading } = await readMutant(lab.dir, suspect.mutant);
      return { ...suspect, mistake, reading };
    }),
  );
  const { likeness, common } = found;
  return { likeness, suspects, ...(common && { common }) };
}

/** Names the mistake, or says what the failures have in common. */
export function sayDiagnosis(
  { suspects, common }: ToldDiagnosis,
  { terminal, desk }: Pick<Context, 'terminal' | 'desk'>,
): void {
  const { bold, yellow, dim } = terminal.colours;
  const cite = citationFrom(desk.catalogue());
  const [first] = suspects;
  if (first === undefined) {
    if (common === undefined) return;
    terminal.say();
    terminal.say(yellow(wrap(commonSentence(common), terminal.columns, '')));
    return;
  }
  const which =
    suspects.length === 1
      ? 'a classic mistake'
      : `one of ${suspects.length} classic mistakes that fail alike`;
  terminal.say();
  terminal.say(yellow(bold(`This looks like ${which}`)) + ` ${dim(`(${evidence(first)})`)}`);
  for (const { mistake, reading } of suspects) {
    terminal.say(wrap(`· ${mistake}`, terminal.columns, '  '));
    terminal.say(dim(wrap(`read ${cite(reading)}`, terminal.columns, '    ')));
  }
}

function commonSentence({ kind, rule, tests, of, parts }: CommonFailure): string {
  const where =
    parts === undefined ? '' : ` of ${parts.length === 1 ? 'part' : 'parts'} ${parts.join(', ')}`;
  const most =
    tests.length === of ? `All ${of} failing tests` : `${tests.length} of ${of} failing tests`;
  return kind === 'stalled'
    ? `${most}${where} wait for something that never comes.`
    : `${most}${where} break the same rule: ${rule ?? ''}.`;
}

/** Gives no percentage, which readers take for the chance that the name is right. */
function evidence({ alike, otherwise, apart }: Suspect): string {
  const all = alike.length + otherwise.length + apart.length;
  return `${alike.length} of ${all} tests fail the same way with it`;
}
