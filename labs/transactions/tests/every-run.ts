// Pieces of the exhaustive tests. Time is not modelled: a timer may fire at any moment, and a message may stay under way for ever.

import type { IsolationLevel } from '@netsplit/checkers';
import {
  clusterExploration,
  type Exploration,
  type LabTest,
  type TestDescription,
} from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { PATIENCE_MS } from '../given.ts';
import type { Answer } from '../given.ts';
import { objection, type Observed } from './history.ts';
import { allAnswered, WITHIN_MS } from './run.ts';

type Space = Exploration<Transactions>;
export type State = Parameters<Space['properties'][number]['holds']>[0];

/** For code with more states, a test tries only the shorter runs, and says so. */
const MOST_STATES = 10_000;

export function eventsOf({ histories }: State) {
  return Object.entries(histories).flatMap(([node, events]) =>
    events.map((event) => ({ node, event })),
  );
}

/** The `kind` of each answer so far. */
export function answersOf(state: State): unknown[] {
  return Object.values(state.histories)
    .flat()
    .filter((event) => event.kind === 'end')
    .map(({ result }) => (result as Answer | null)?.kind);
}

interface EveryRun extends TestDescription {
  readonly violates: string;
  readonly space: Omit<Space, 'properties'> & Required<Pick<Space, 'requests'>>;
  /** The violation in this state, if there is one. */
  readonly wrong: (state: State) => string | undefined;
}

export function everyRun({ space, wrong, ...test }: EveryRun): LabTest {
  return clusterExploration<Transactions>({
    ...test,
    explore: {
      states: MOST_STATES,
      draws: [0.5],
      timers: 0,
      ...space,
      // All requests come first, in order, so they keep their names in a report. Their messages may still be as late as they like.
      allows: (step, state) => {
        const begun = Object.values(state.histories).reduce(
          (sum, events) => sum + events.filter(({ kind }) => kind === 'begin').length,
          0,
        );
        if (begun === space.requests.length) return space.allows?.(step, state) ?? true;
        return step.kind === 'start' || (step.kind === 'request' && step.id === `r${begun + 1}`);
      },
      properties: [
        { kind: 'always', name: test.violates, holds: (state) => wrong(state) ?? true },
        {
          kind: 'sometimes',
          name: 'a transaction commits',
          holds: (state) => answersOf(state).includes('committed'),
        },
      ],
    },
    inTime: async (subject) => {
      const cluster = subject.cluster({ nodes: space.nodes });
      for (const { node, request } of space.requests) {
        cluster.request(node, request);
        await cluster.runUntil(() => allAnswered(cluster), {
          withinMs: WITHIN_MS,
          what: 'the request is answered',
        });
      }
      cluster.expect(
        cluster.operations.some(({ response }) => response?.kind === 'committed'),
        'no transaction commits',
      );
    },
  });
}

/** Finds an anomaly in the answers of a state. Thousands of states have the same answers, so verdicts are kept. */
export function anomalyUnder(level: IsolationLevel): EveryRun['wrong'] {
  const verdicts = new Map<string, string | undefined>();
  return (state) => {
    const events = Object.values(state.histories).flat();
    const ended = events.filter((event) => event.kind === 'end');
    if (ended.length === 0) return undefined;
    const key = JSON.stringify(ended);
    if (verdicts.has(key)) return verdicts.get(key);
    const history = events.flatMap((event): Observed[] => {
      if (event.kind !== 'begin') return [];
      const request = event.operation as Transactions['request'];
      const answer = ended.find(({ id }) => id === event.id)?.result as Answer | undefined;
      return request.kind === 'transact'
        ? [{ id: event.id ?? '', steps: request.steps, answer }]
        : [];
    });
    // A grader tests many submissions in one process.
    if (verdicts.size > 100) verdicts.clear();
    verdicts.set(key, objection(history, level)?.sentence);
    return verdicts.get(key);
  };
}

/** For a search with a timeout: code may compare its clock with a deadline. One tick about doubles the states. */
export const A_DEADLINE_PASSES = { ticks: 1, tickMs: 3 * PATIENCE_MS, states: 25_000 } as const;
