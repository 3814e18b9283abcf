import { setImmediate } from 'node:timers/promises';
import { createContext, Script } from 'node:vm';
import {
  type Bound,
  type Model,
  ModelSpace,
  OrderMatters,
  type Progress,
  Search,
  type SearchOptions,
  type SearchResult,
} from '@netsplit/explorer';
import { explained } from './model-file.ts';
import { formatDuration } from '../../terminal/duration.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { InputError } from '../../errors.ts';

const SLICE_MS = 50;
const STATUS_EVERY_MS = 200;
/** How long one slice may take. Only a model whose code does not return takes longer than `SLICE_MS`. */
const PATIENCE_MS = 30_000;

export const AGAIN_IN_ORDER =
  'The code depends on the order in a Map, a Set or an object, so the search starts again with --keep-order.';

export interface ExplorationOptions extends SearchOptions {
  /** The file as the user typed it, for error messages. */
  readonly name: string;
  readonly path: string;
  readonly keepsOrder?: boolean;
}

/** A search that runs in slices of time. */
export interface OngoingSearch<Result> {
  advance(forMs: number): boolean;
  stop(bound?: Bound): void;
  readonly progress: Progress;
  result(): Result;
}

/** Explores a model. @throws {InputError} for any error in the model's code */
export async function runExploration(
  model: Model<unknown, unknown>,
  { name, path, keepsOrder, ...options }: ExplorationOptions,
  terminal: Terminal,
): Promise<SearchResult<unknown, unknown>> {
  try {
    const search = new Search(new ModelSpace(model, { keepsOrder, checksOrder: true }), options);
    const guarded: OngoingSearch<SearchResult<unknown, unknown>> = {
      advance: (forMs) => patiently(() => search.advance(forMs), name),
      stop: (bound) => search.stop(bound),
      get progress() {
        return search.progress;
      },
      result: () => search.result(),
    };
    return await runSearch(guarded, terminal);
  } catch (error) {
    if (!(error instanceof OrderMatters)) throw explained(error, name, path);
    terminal.aside(AGAIN_IN_ORDER);
    return runExploration(model, { ...options, name, path, keepsOrder: true }, terminal);
  }
}

/** Runs a search to its end with a status line. Ctrl-C ends it early. */
export async function runSearch<Result>(
  search: OngoingSearch<Result>,
  terminal: Terminal,
): Promise<Result> {
  let isInterrupted = false;
  const interrupt = (): void => {
    isInterrupted = true;
  };
  process.once('SIGINT', interrupt);
  let shownAt = 0;
  try {
    while (search.advance(SLICE_MS)) {
      await setImmediate();
      if (isInterrupted) search.stop();
      const { progress } = search;
      if (progress.ms - shownAt < STATUS_EVERY_MS) continue;
      shownAt = progress.ms;
      terminal.status(statusLine(progress));
    }
    return search.result();
  } finally {
    process.off('SIGINT', interrupt);
    terminal.clearStatus();
  }
}

/** `1,234,567 states · 250,000 a second · depth 12 · 34,567 to go · 78 MB`. */
export function statusLine({ distinct, depth, queue, bytes, ms, phase }: Progress): string {
  const count = (value: number): string => Math.round(value).toLocaleString('en');
  return [
    `${count(distinct)} states`,
    `${count((distinct * 1000) / Math.max(ms, 1))} a second`,
    `depth ${count(depth)}`,
    phase === 'deciding' ? 'checking the "eventually" properties' : `${count(queue)} to go`,
    `${count(bytes / 1e6)} MB`,
    formatDuration(ms),
  ].join(' · ');
}

const call = new Script('pending.run()');
const pending: { run: () => boolean } = { run: () => false };
const context = createContext({ pending });

/** Runs a slice of the search, and ends it if the model's code does not return. */
function patiently(run: () => boolean, name: string): boolean {
  pending.run = run;
  try {
    return call.runInContext(context, { timeout: PATIENCE_MS }) as boolean;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw new InputError(
      `${name}: the model did not return for ${formatDuration(PATIENCE_MS)}.`,
      'Is there an endless loop in actions(), next() or a property?',
    );
  } finally {
    pending.run = () => false;
  }
}
