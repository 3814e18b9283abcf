// Saves a model's run that breaks a property as a trace, and replays it.

import { basename, join } from 'node:path';
import {
  type ModelOrigin,
  type Property,
  type Run,
  runAgain,
  type SearchResult,
  traceOfRun,
} from '@netsplit/explorer';
import { compareTraces, readTrace, type Trace } from '@netsplit/simulator';
import type { Desk } from '../../workspace/desk.ts';
import { ExitCode } from '../../exit-code.ts';
import { type KeptTrace, keepTrace } from '../../runs/kept-trace.ts';
import { explained, loadModel, type ModelFile } from './model-file.ts';
import type { Terminal } from '../../terminal/terminal.ts';

/**
 * Writes a trace of each run that breaks a property of a model. Returns the traces by the property's name.
 */
export async function keepModelTraces(
  { model, name, path }: ModelFile,
  { properties }: SearchResult<unknown, unknown>,
  desk: Desk,
): Promise<ReadonlyMap<string, KeptTrace>> {
  const folder = join(desk.home.dir, '.netsplit', 'explorations');
  const kept = new Map<string, KeptTrace>();
  for (const property of properties) {
    const { verdict, run } = property;
    if (verdict !== 'violated' || run === undefined) continue;
    const number = kept.size === 0 ? '' : `-${kept.size + 1}`;
    const file = join(folder, `${basename(path).replace(/\.\w+$/, '')}${number}.trace.ndjson`);
    const { kind, name: propertyName, why } = property;
    const broken = {
      property: { kind, name: propertyName, ...(why === undefined ? {} : { why }) },
      run,
    };
    kept.set(property.name, await keepTrace(file, traceOfRun(model, broken, name), desk));
  }
  return kept;
}

/** Reads the origin from the trace of a model's run; undefined for any other trace. */
export function modelOrigin({ header }: Trace): ModelOrigin | undefined {
  const origin = header.origin as Partial<ModelOrigin> | undefined;
  return origin?.kind === 'model' ? (origin as ModelOrigin) : undefined;
}

/** Replays a recorded run of a model on the present version of its file. */
export async function replayModel(
  recorded: Trace,
  origin: ModelOrigin,
  { desk, terminal }: { readonly desk: Desk; readonly terminal: Terminal },
): Promise<ExitCode> {
  const { bold, green, yellow } = terminal.colours;
  const { model, name, path } = await loadModel(origin.file, desk);
  const { why, violation, isMended = false } = again();
  const steps = `${origin.actions.length} step${origin.actions.length === 1 ? '' : 's'}`;
  if (why === undefined)
    terminal.say(green(bold(`The same as recorded: ${steps} of ${model.name}.`)));
  else terminal.say(yellow(bold(`${model.name} no longer runs as recorded: ${why}.`)));
  if (violation !== undefined) terminal.say(`It fails again: ${violation}`);
  else {
    const { name: property } = origin.property;
    terminal.say(
      isMended
        ? `These steps no longer violate "${property}". Other runs may.`
        : `This replay does not show whether "${property}" is still violated.`,
    );
    terminal.say(`Search again: npx netsplit explore ${desk.pathWord(path)}`);
  }
  terminal.answer({ model: model.name, file: name, same: why === undefined, why, violation });
  return why === undefined ? ExitCode.ok : ExitCode.failures;

  function again(): { why?: string; violation?: string; isMended?: boolean } {
    try {
      const { run, why: ended } = runAgain(model, origin);
      if (ended !== undefined) return { why: ended };
      const { loopsTo, property } = origin;
      const recordedRun = loopsTo === undefined ? run : { ...run, loopsTo };
      const { trace: now } = readTrace(
        traceOfRun(model, { property, run: recordedRun }, origin.file),
      );
      const difference =
        now && compareTraces(recorded, now, { names: ['the recording', 'the model now'] });
      return { why: difference?.sentence, ...verdictOn(model.properties, origin, recordedRun) };
    } catch (error) {
      throw explained(error, name, path);
    }
  }
}

/** Checks the property of a counterexample on the states of its run. Gives no verdict if one run cannot decide it. */
function verdictOn(
  properties: readonly Property<unknown>[],
  { property: { name, kind } }: ModelOrigin,
  { steps }: Run<unknown, unknown>,
): { readonly violation?: string; readonly isMended?: boolean } {
  const current = properties.find((one) => one.kind === kind && one.name === name);
  if (current === undefined) return {};
  const results = steps.map(({ state }) => current.holds(state));
  // Changed steps may no longer end, or go round, where the recording does.
  if (kind !== 'always') return { isMended: results.includes(true) };
  const broken = results.find((result) => result !== true);
  if (broken === undefined) return { isMended: true };
  return { violation: broken === false ? `"${name}" does not hold` : broken };
}
