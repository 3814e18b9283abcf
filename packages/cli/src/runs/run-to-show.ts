import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { TraceSource } from '@netsplit/viewer';
import type { Context } from '../command.ts';
import { codeSource, loadCode } from '../workspace/code-under-test.ts';
import { ensureOwnCode } from '../workspace/own-code.ts';
import { latestFailure } from './latest-failure.ts';
import { prepareFailure } from './opened-failure.ts';
import { lacksReference, recordedRun } from './recorded-scenario.ts';
import { recordScenario, scenarioOf } from './scenario-run.ts';
import { isSavedSession, sessionTrace } from './session-trace.ts';
import { InputError } from '../errors.ts';

export interface RunChoice {
  /** A scenario of the lab instead of its latest failure. */
  readonly scenario?: string;
  /** Runs the scenario with the lab's solution instead of the student's code. */
  readonly solution?: boolean;
  /** Runs it with a program in another language, which may take `patience` milliseconds for an answer. */
  readonly bin?: string;
  readonly patience?: number;
  /** Default: the own seed of the scenario or saved session. */
  readonly seed?: number;
}

/** Finds the trace file or the lab that the user named. @throws {InputError} for a missing trace */
export function traceOrLab(
  name: string | undefined,
  { desk }: Pick<Context, 'desk'>,
): { readonly file: string } | Lab {
  if (name !== undefined && existsSync(name) && statSync(name).isFile()) return { file: name };
  if (name !== undefined && /[./\\]/.test(name) && desk.labNamed(name) === undefined) {
    throw new InputError(
      `There is no trace ${name}.`,
      'A failing test prints the path of its trace.',
    );
  }
  return desk.lab(name);
}

/**
 * Finds or records the run to show: the named trace or saved session, else the lab's latest failure, else a scenario
 * of the lab.
 *
 * @throws {InputError}
 */
export async function runToShow(
  name: string | undefined,
  options: RunChoice,
  { terminal, desk }: Context,
): Promise<{ readonly source: TraceSource; readonly title: string }> {
  const lab = traceOrLab(name, { desk });
  if ('file' in lab && isSavedSession(lab.file)) {
    const { text, title, misfit } = await sessionTrace(
      lab.file,
      { source: codeSource(options, desk.cwd), seed: options.seed },
      desk,
    );
    if (misfit !== undefined) terminal.aside(`The run ends early, because ${misfit}.`);
    return { source: { text }, title };
  }
  if ('file' in lab) return { source: lab, title: desk.shown(resolve(lab.file)) };
  const latest = options.scenario === undefined ? latestFailure(lab, desk) : undefined;
  if (latest !== undefined && options.solution !== true && options.seed === undefined) {
    await prepareFailure(lab, latest, { desk, terminal });
    return { source: { file: latest }, title: desk.shown(latest) };
  }
  const source = codeSource(options, desk.cwd);
  if (source === 'src') ensureOwnCode(lab);
  const scenario = await scenarioOf(lab, options.scenario);
  if (latest === undefined && options.scenario === undefined) {
    terminal.say(`${lab.manifest.title} has no failure to show: this is its first scenario.`);
  }
  if (source === 'solution' && lacksReference(lab)) {
    const { trace } = await recordedRun(lab, scenario.id, { seed: options.seed });
    return { source: { text: trace }, title: scenario.title };
  }
  const code = await loadCode(lab.dir, source);
  const { trace } = await recordScenario(scenario, code.subject, { seed: options.seed }).finally(
    () => code.close(),
  );
  return { source: { text: trace }, title: scenario.title };
}
