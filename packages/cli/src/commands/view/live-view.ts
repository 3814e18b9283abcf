import type { Lab } from '@netsplit/course';
import type { Origin } from '@netsplit/harness';
import type { LiveLab, Opening, ServeOptions, Viewer } from '@netsplit/viewer';
import type { Context } from '../../command.ts';
import { liveLab } from './live-lab.ts';
import { codeSource, PROGRAM } from '../../workspace/code-under-test.ts';
import { ensureOwnCode } from '../../workspace/own-code.ts';
import { lacksReference, noReference } from '../../runs/recorded-scenario.ts';
import { latestFailure } from '../../runs/latest-failure.ts';
import { prepareFailure } from '../../runs/opened-failure.ts';
import { type RunChoice, runToShow, traceOrLab } from '../../runs/run-to-show.ts';
import { scenarioOf } from '../../runs/scenario-run.ts';
import { InputError } from '../../errors.ts';

/** The options of `netsplit view`. */
export interface RunOptions extends RunChoice {
  /** Begin with a fresh cluster of this many nodes. */
  readonly nodes?: number;
  /** The file of a trace to show beside a recorded run. */
  readonly with?: string;
}

/** Serves the page for a trace, or for a session on a lab's code. */
export async function serveView(
  what: string | undefined,
  wanted: RunOptions,
  serving: ServeOptions,
  context: Context,
): Promise<{ readonly viewer: Viewer; readonly title: string }> {
  const { serveLive, serveViewer } = await import('@netsplit/viewer');
  if (wanted.with !== undefined) {
    const beside = traceOrLab(wanted.with, context);
    if (!('file' in beside)) {
      throw new InputError(`${wanted.with} is no trace.`, 'Name the file of a trace after --with.');
    }
    const { source, title } = await runToShow(what, wanted, context);
    return { viewer: await serveViewer({ trace: source, beside: [beside], ...serving }), title };
  }
  const lab = traceOrLab(what, context);
  if ('file' in lab) {
    const { source: trace, title } = await runToShow(what, wanted, context);
    return { viewer: await serveViewer({ trace, ...serving }), title };
  }
  const source = codeSource(wanted, context.desk.cwd);
  if (source === 'solution' && lacksReference(lab)) {
    if (wanted.nodes !== undefined) throw noReference(lab);
    const recorded = await runToShow(what, wanted, context);
    const viewer = await serveViewer({ trace: recorded.source, ...serving });
    return { viewer, title: recorded.title };
  }
  if (source === 'src') ensureOwnCode(lab);
  const live = await liveLab(lab, source, context.desk);
  const { scenario, nodes, seed, solution } = wanted;
  const isNewRun = (scenario ?? nodes ?? seed) !== undefined || solution === true;
  const latest = isNewRun ? undefined : latestFailure(lab, context.desk);
  if (latest !== undefined) {
    const viewer = await serveFailure(latest, lab, live, serving, context);
    return { viewer, title: context.desk.shown(latest) };
  }
  const { opening, title } = await openingOf(lab, live, wanted, context);
  return { viewer: await serveLive({ lab: live, opening, ...serving }), title };
}

/** Returns how a session begins: with the run in the options, else with the first scenario. */
async function openingOf(
  lab: Lab,
  live: LiveLab,
  { scenario, nodes, seed, solution }: RunOptions,
  { terminal }: Context,
): Promise<{ opening: Opening; title: string }> {
  const { freshCluster } = await import('@netsplit/viewer');
  if (nodes !== undefined || (seed !== undefined && scenario === undefined)) {
    const opening = await freshCluster(live, live.subject, { nodes, seed });
    return { opening, title: `${lab.manifest.title}, by hand` };
  }
  const { id, title } = await scenarioOf(lab, scenario);
  if (scenario === undefined && solution !== true) {
    terminal.say(`${lab.manifest.title} has no failure to show: this is its first scenario.`);
  }
  return { opening: { kind: 'scenario', id, ...(seed === undefined ? {} : { seed }) }, title };
}

/** Serves a failure as a live session if that can repeat its run, and else as it was recorded. */
async function serveFailure(
  file: string,
  lab: Lab,
  live: LiveLab,
  serving: ServeOptions,
  context: Context,
): Promise<Viewer> {
  const { NotRepeatable, serveLive, serveViewer } = await import('@netsplit/viewer');
  const opening = await failureOpening(file, live);
  let why = '';
  if (opening !== undefined) {
    try {
      const viewer = await serveLive({ lab: live, opening, ...serving });
      context.terminal.say('The latest failure, run again on your code as it is now.');
      return viewer;
    } catch (error) {
      if (!(error instanceof NotRepeatable)) throw error;
      why = ` You cannot act in it: ${error.message}.`;
    }
  }
  context.terminal.say(`The latest failure, as it was recorded.${why}`);
  await prepareFailure(lab, file, context);
  return serveViewer({ trace: { file }, ...serving });
}

/**
 * The cluster of the test that left a trace. Undefined if the trace does not come from a test of this lab, or if that ran with another
 * limit of events or on a program that is not loaded.
 */
async function failureOpening(
  file: string,
  { tests, subject }: LiveLab,
): Promise<Opening | undefined> {
  const { readTrace } = await import('@netsplit/simulator');
  const { traceLines } = await import('@netsplit/simulator/file');
  const [firstLine = ''] = traceLines(file);
  const header = readTrace(`${firstLine}\n`).trace?.header;
  if (header?.subject?.startsWith(PROGRAM) === true && subject.name === 'src') return undefined;
  const origin = header?.origin as Origin | undefined;
  if (origin?.kind !== 'test' || origin.maxEvents !== undefined) return undefined;
  const { test: id, seed, case: scene, cluster } = origin;
  if (!tests.some((test) => test.id === id)) return undefined;
  return { kind: 'test', id, seed, cluster, ...(scene === undefined ? {} : { case: scene }) };
}
