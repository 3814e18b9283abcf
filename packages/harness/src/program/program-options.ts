import { parseArgs } from 'node:util';
import { type FaultSetName, faultSets } from '../property/arbitrary/fault-set.ts';

/** Options from the command line of a test program. */
export interface ProgramOptions {
  readonly seed?: number;
  readonly repeat?: number;
  readonly runs?: number;
  readonly jobs?: number;
  readonly maxEvents?: number;
  readonly faults?: FaultSetName;
  /** A test, by its id. */
  readonly test?: string;
  /** A trace whose case is run again. */
  readonly replay?: string;
}

export const HELP = `Options:
  --seed <n>         draw other cases (default 1)
  --repeat <n>       search this many seeds, on all processors
  --runs <n>         cases, and storms, that a property draws with each seed (default 100)
  --jobs <n>         search in this many threads (default: one a processor)
  --faults <set>     the set of faults: ${Object.keys(faultSets).join(', ')}
  --max-events <n>   end a run that has more events
  --test <id>        run only this test
  --replay <trace>   run the case of this trace again
`;

/** The options are invalid. The message says why. */
export class ProgramOptionError extends Error {
  override readonly name = 'ProgramOptionError';
}

/** Reads the options of a test program. @throws {ProgramOptionError} */
export function programOptions(args: readonly string[]): ProgramOptions | 'help' {
  const text = { type: 'string' } as const;
  let values;
  try {
    ({ values } = parseArgs({
      args: [...args],
      options: {
        seed: text,
        repeat: text,
        runs: text,
        jobs: text,
        faults: text,
        'max-events': text,
        test: text,
        replay: text,
        help: { type: 'boolean', short: 'h' },
      },
    }));
  } catch (error) {
    throw new ProgramOptionError((error as Error).message, { cause: error });
  }
  if (values.help === true) return 'help';
  const { faults, test, replay } = values;
  if (faults !== undefined && !Object.hasOwn(faultSets, faults)) {
    const names = Object.keys(faultSets).join(', ');
    throw new ProgramOptionError(`there is no fault set "${faults}": there are ${names}`);
  }
  return {
    ...(values.seed !== undefined && { seed: wholeNumber('--seed', values.seed, 0) }),
    ...(values.repeat !== undefined && { repeat: wholeNumber('--repeat', values.repeat, 1) }),
    ...(values.runs !== undefined && { runs: wholeNumber('--runs', values.runs, 1) }),
    ...(values.jobs !== undefined && { jobs: wholeNumber('--jobs', values.jobs, 1) }),
    ...(values['max-events'] !== undefined && {
      maxEvents: wholeNumber('--max-events', values['max-events'], 1),
    }),
    ...(faults !== undefined && { faults: faults as FaultSetName }),
    ...(test !== undefined && { test }),
    ...(replay !== undefined && { replay }),
  };
}

function wholeNumber(name: string, text: string, least: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(number) && number >= least) return number;
  throw new ProgramOptionError(`${name} takes a whole number from ${least} on, not "${text}"`);
}
