import type { Lab } from '@netsplit/course';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { type DiagnosisRate, rateOfDiagnoses } from './diagnosis-rate.ts';

/** Prints, for each lab, how often a diagnosis of code with a known mistake is right. */
export async function verifyDiagnoses(
  labs: readonly Lab[],
  { seeds, mistakes }: { readonly seeds: number; readonly mistakes: number },
  terminal: Terminal,
): Promise<ExitCode> {
  const rates: DiagnosisRate[] = [];
  for (const lab of labs) {
    const tests = await loadTests(lab);
    const onStep = (what: string): void => terminal.status(`${lab.name}: ${what}`);
    const rate = await rateOfDiagnoses(lab, tests, { seeds, made: mistakes, onStep });
    terminal.clearStatus();
    rates.push(rate);
    await sayRate(rate, terminal);
  }
  terminal.answer({ labs: rates });
  const [named, right] = [countOf(rates, 'named'), countOf(rates, 'right')];
  return right >= named * LEAST_RATE ? ExitCode.ok : ExitCode.failures;
}

/** At least this share of the diagnoses that name a mistake must be right. */
const LEAST_RATE = 0.9;

function countOf(rates: readonly DiagnosisRate[], field: 'named' | 'right'): number {
  return rates.flatMap(({ rows }) => rows).reduce((sum, row) => sum + row[field], 0);
}

/** Prints how many diagnoses were right, by kind of mistake. */
async function sayRate({ lab, rows, misnamed }: DiagnosisRate, terminal: Terminal): Promise<void> {
  const { FEWEST_ALIKE } = await import('@netsplit/harness');
  const { bold, dim } = terminal.colours;
  const line = (what: string, ...cells: readonly (string | number)[]): string =>
    `  ${what.padEnd(30)}${cells.map((cell) => String(cell).padStart(11)).join('')}`;
  terminal.say(bold(lab));
  terminal.say(dim(line('handed in', 'failing', 'named', 'rightly', 'in common', 'silent')));
  for (const { what, submissions, named, right, common, silent } of rows) {
    terminal.say(line(what, submissions, named, right, common, silent));
  }
  if (rows.every(({ named }) => named === 0))
    terminal.say(
      dim(
        `  A mistake is named only if ${FEWEST_ALIKE} tests fail alike, so a lab with few tests gets no names.`,
      ),
    );
  for (const { mistake, said } of misnamed) {
    terminal.say(dim(`      ${mistake}: taken for ${said.join(', ')}`));
  }
}
