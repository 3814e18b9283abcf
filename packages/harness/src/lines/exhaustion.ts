// Code that reports its statements needs more stack and more time than the plain code.

import type { EventLines } from './line-log.ts';

/** Whether the words of an error say that code ran out of stack or time. */
export function isExhaustion(error = ''): boolean {
  return /Maximum call stack size|did not return/.test(error);
}

/** Marks the events or calls from the one in which the followed code gave out. */
export function abandonedFrom(first: number, all: readonly EventLines[]): readonly EventLines[] {
  return all.map((ran) => (ran.n < first ? ran : { ...ran, isAbandoned: true }));
}
