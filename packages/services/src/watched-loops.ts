import { addCodeToLoops, parseScript } from '@netsplit/harness/host';
import { added } from './added-code.ts';
import { LOOP_WATCH } from './world/loop-watch.ts';

/** Lets each loop of a script call the loop watch. No line moves. */
export function withWatchedLoops(script: string): string {
  return addCodeToLoops(parseScript(script), ({ start }) => ({
    whole: [added(`{${LOOP_WATCH}.begun?.add(${start});`), added('}')],
    body: [added(`{if(--${LOOP_WATCH}.left<0)${LOOP_WATCH}.look(${start});`), added('}')],
  }));
}
