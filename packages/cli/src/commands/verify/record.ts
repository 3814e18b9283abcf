import type { Lab } from '@netsplit/course';
import { InputError } from '../../errors.ts';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { prepare, type RecordData } from '../../threads/record-mutant.ts';
import { shareOut } from '../../threads/share-out.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { missedTests } from './missed-tests.ts';

const THREAD_MODULE = new URL('../../threads/record-mutant.ts', import.meta.url);

/** With so many, another thread pays even for one job: a watched thread needs no time-out around each run. */
const MANY_MUTANTS = 20;

/** Updates each lab's `mutants/failures.json`, from which hunts and diagnoses are made. */
export async function recordAll(
  labs: readonly Lab[],
  { jobs, again }: { readonly jobs: number; readonly again: readonly string[] },
  terminal: Terminal,
): Promise<ExitCode> {
  const { listMutants, recordFailures, surveyMutants } = await import('@netsplit/harness');
  const done: { lab: string; recorded: readonly string[]; uncaught: readonly Uncaught[] }[] = [];
  for (const lab of labs) {
    terminal.progress(`${lab.name}: looking for changes`);
    const tests = await loadTests(lab);
    const unknown = again.find((id) => !tests.some((test) => test.id === id));
    if (unknown !== undefined) throw new InputError(`${lab.name} has no test "${unknown}".`);
    const recorded = await recordFailures({
      labDir: lab.dir,
      tests,
      again,
      onMutant: (name, index, count) =>
        terminal.progress(`${lab.name}: ${index + 1} of ${count}, ${name}`),
      share: async function* (due) {
        const data: RecordData = { labDir: lab.dir, due };
        const runPiece = await prepare(data);
        yield* shareOut({
          pieces: due.length,
          threads: jobs,
          onlyWatches: due.length >= MANY_MUTANTS,
          task: { module: THREAD_MODULE, data },
          runPiece,
        });
      },
    });
    terminal.clearStatus();
    const uncaught = await uncaughtMutants(lab);
    done.push({ lab: lab.name, recorded, uncaught });
    const { bold, dim, yellow } = terminal.colours;
    const mutants = (await listMutants(lab.dir)).filter((name) => recorded.includes(name));
    const run = mutants.length > MOST_NAMED ? `${mutants.length} mutants` : recorded.join(', ');
    const what = run === '' ? 'nothing has changed' : `tests ran on ${run}`;
    terminal.say(`${bold(lab.name)} ${what} ${dim('(mutants/failures.json)')}`);
    for (const name of (await surveyMutants(lab.dir)).unloadable)
      terminal.say(yellow(`  ! ${name} cannot be loaded, so it is not recorded: verify says why`));
    for (const one of uncaught) terminal.say(yellow(`  ! ${sentenceOf(one)}`));
  }
  terminal.answer({ labs: done });
  return ExitCode.ok;
}

const MOST_NAMED = 4;

interface Uncaught {
  readonly mutant: string;
  readonly test: string;
  /** Present if the test itself has thrown. */
  readonly error?: string | undefined;
}

function sentenceOf({ mutant, test, error }: Uncaught): string {
  return error === undefined
    ? `${test} does not catch ${mutant}, although its caught-by line says so`
    : `${test} cannot judge ${mutant}: ${error}`;
}

async function uncaughtMutants({ dir }: Lab): Promise<readonly Uncaught[]> {
  const { listMutants, readFailureTable, readMutant } = await import('@netsplit/harness');
  const table = await readFailureTable(dir);
  const uncaught: Uncaught[] = [];
  for (const mutant of await listMutants(dir)) {
    for (const test of missedTests(table, await readMutant(dir, mutant)))
      uncaught.push({ mutant, test, error: table.mutants[mutant]?.fails[test] });
  }
  return uncaught;
}
