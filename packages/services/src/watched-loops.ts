import { addCodeToLoops, parseScript } from '@netsplit/harness/host';
import { LOOP_WATCH } from './world/loop-watch.ts';

const added = (code: string): string => `/*<*/${code}/*>*/`;
const ADDED = /\/\*<\*\/.*?(?:\/\*>\*\/|$)/g;

/** Lets each loop of a script call the loop watch. No line moves. */
export function withWatchedLoops(script: string): string {
  return addCodeToLoops(parseScript(script), ({ start }) => ({
    whole: [added(`{${LOOP_WATCH}.begun?.add(${start});`), added('}')],
    body: [added(`{if(--${LOOP_WATCH}.left<0)${LOOP_WATCH}.look(${start});`), added('}')],
  }));
}

/** The column that a place in a line had before the watch was added. Both count from 0. */
export function unwatchedColumn(line: string, column: number): number {
  return line.slice(0, column).replaceAll(ADDED, '').length;
}
