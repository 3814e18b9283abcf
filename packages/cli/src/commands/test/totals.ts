import type { TestResult } from '@netsplit/harness';
import { withCommas } from '../../terminal/with-commas.ts';

/** How much the tests of a run have tried, all together. */
export interface Totals {
  readonly clusters: number;
  readonly events: number;
  /** Planned faults, not counting those that only end another. */
  readonly faults: number;
  /** States of explored clusters. */
  readonly states: number;
}

export function totalsOf(results: readonly TestResult[]): Totals {
  const sum = (of: (result: TestResult) => number): number =>
    results.reduce((total, result) => total + of(result), 0);
  return {
    clusters: sum(({ clusters }) => clusters),
    events: sum(({ events }) => events),
    faults: sum(({ faults }) => faults),
    states: sum(({ explored }) => explored?.states ?? 0),
  };
}

/** `1,702 clusters ran, with 2,104,311 events and 4,873 faults; 124,000 states were explored`; empty when no cluster ran. */
export function totalsText({ clusters, events, faults, states }: Totals): string {
  const count = (value: number, one: string, many: string): string =>
    `${withCommas(value)} ${value === 1 ? one : many}`;
  const explored = states === 0 ? '' : `; ${count(states, 'state', 'states')} explored`;
  return clusters === 0
    ? ''
    : `${count(clusters, 'cluster', 'clusters')} ran, with ${count(events, 'event', 'events')} and ${count(faults, 'fault', 'faults')}${explored}`;
}
