import type { Lab } from '@netsplit/course';
import type { Desk } from '../workspace/desk.ts';
import type { Terminal } from '../terminal/terminal.ts';

/**
 * The trace of a broken property, with the commands that open it; or the reason why it could not be saved.
 */
export interface KeptTrace {
  readonly traceFile?: string;
  readonly view?: string;
  readonly replay?: string;
  readonly traceProblem?: string;
}

/** @param lab the lab that the run comes from, if any */
export async function keepTrace(
  path: string,
  text: string,
  desk: Desk,
  lab?: Lab,
): Promise<KeptTrace> {
  const { saveTrace } = await import('@netsplit/harness');
  const traceProblem = saveTrace(path, text);
  if (traceProblem !== undefined) return { traceProblem };
  const traceFile = desk.shown(path);
  const typed = desk.pathWord(path);
  const word = lab && desk.wordFor(lab);
  const option = word === lab?.name ? '' : ` --lab ${word}`;
  return {
    traceFile,
    view: `npx netsplit view ${typed}`,
    replay: `npx netsplit replay ${typed}${option}`,
  };
}

export function sayTraces(traces: ReadonlyMap<string, KeptTrace>, terminal: Terminal): void {
  const { cyan, yellow } = terminal.colours;
  for (const [property, { view, replay, traceProblem }] of traces) {
    terminal.say();
    if (traces.size > 1) terminal.say(`"${property}"`);
    if (traceProblem !== undefined) terminal.say(yellow(`Not kept: ${traceProblem}`));
    if (view !== undefined) terminal.say(`See it         ${cyan(view)}`);
    if (replay !== undefined) terminal.say(`Play it again  ${cyan(replay)}`);
  }
}
