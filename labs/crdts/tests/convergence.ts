// The property on random clusters and the exhaustive test that each part has.

import {
  clockFaults,
  clusterExploration,
  clusterProperty,
  crashes,
  type Exploration,
  type Invariant,
  type LabTest,
  linkFaults,
  oneWayCuts,
  partitions,
  type Range,
  requests,
  scene,
  type TestDescription,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type fc from 'fast-check';
import type { Crdts } from '../contract.ts';
import { SETTLE_MS } from '../given.ts';
import {
  ask,
  named,
  type Objection,
  replicas,
  type Replicas,
  type Request,
  settle,
} from './replicas.ts';

interface Convergence extends TestDescription {
  readonly nodes: Readonly<Record<string, number | Range>>;
  /** The role that gets the updates. */
  readonly to: string;
  readonly request: fc.Arbitrary<Request>;
  readonly invariants: readonly Invariant<Crdts>[];
  readonly judge: (cluster: Replicas) => Objection | undefined;
}

export function convergence({ nodes, to, request, judge, ...description }: Convergence): LabTest {
  const forMs: Range = [100, 600];
  return clusterProperty<Crdts>({
    ...description,
    violates:
      'when the faults are over, all replicas reach the same value, and it contains each answered update once',
    scene: scene<Crdts>({
      nodes,
      network: { delayMs: [1, 150], lossProbability: [0, 0.2], duplicateProbability: [0, 0.3] },
      workload: requests<Crdts>({ to, request }),
      operations: [2, 12],
      withinMs: 800,
      faults: [
        partitions({ forMs }),
        oneWayCuts({ forMs }),
        linkFaults({ lossProbability: [0.3, 1], forMs }),
        linkFaults({ delayMs: [100, 500], forMs }),
        crashes({ forMs: [1, 200], afterEffects: 4 }),
        clockFaults({ jumpMs: [-500, 500] }),
      ],
    }),
    maxEvents: 100_000,
    liveness: {
      goal: ({ operations }) =>
        operations.every(({ answered, abandoned }) => answered || abandoned),
      withinMs: SETTLE_MS,
      what: 'every update is answered, unless its replica crashed',
      cause: ({ operations }) => {
        const open = operations.find(({ answered, abandoned }) => !answered && !abandoned);
        return (
          open && {
            sentence: `${open.node} has not answered ${open.id}`,
            at: open,
            advice:
              'Call this.respond on every path through onRequest, also for an update that changes nothing.',
          }
        );
      },
    },
    // The network itself stays slow and lossy after the healing.
    check: (cluster) => settle(cluster, judge, 5 * SETTLE_MS),
    needs: [
      {
        // A cut need not drop a message: right code may make its first round after the last cut has healed.
        mark: 'a link was cut',
        when: ({ acts }) =>
          acts.some(
            (act) => act.kind === 'fault-began' && ['partition', 'cut'].includes(act.fault.kind),
          ),
      },
    ],
  });
}

/** The outputs of each node so far. */
type Seen<Data> = readonly { readonly node: NodeId; readonly data: Data | null }[];

interface EveryRun<Data> extends TestDescription {
  readonly violates: string;
  readonly roles: Readonly<Record<string, number>>;
  readonly updates: readonly (readonly [NodeId, Request])[];
  readonly timers: number;
  /** Default 1. */
  readonly duplicates?: number;
  /** Returns a sentence if the outputs break the rule. */
  readonly objection: (outputs: Seen<Data>) => string | undefined;
  readonly goal: string;
  readonly isGoal: (node: NodeId, data: Data | null) => boolean;
}

/** Code with more states than this is tried on the shorter runs only. */
const MOST_STATES = 20_000;

/** Tries every order of the updates, the messages, a few timers and copies of messages, and one restart. */
export function everyRun<Data = { readonly value: unknown }>({
  roles,
  updates,
  timers,
  duplicates = 1,
  objection,
  goal,
  isGoal,
  ...description
}: EveryRun<Data>): LabTest {
  type State = Parameters<Exploration['properties'][number]['holds']>[0];
  const outputsOf = ({ histories }: State): Seen<Data> =>
    Object.entries(histories).flatMap(([node, events]) =>
      events
        .filter((event) => event.kind === 'output')
        .map(({ data }) => ({ node, data: data as Data })),
    );
  return clusterExploration<Crdts>({
    ...description,
    explore: {
      nodes: named(roles),
      requests: updates.map(([node, request]) => ({ node, request })),
      faults: { duplicates, crashes: 1, restarts: 'at once' },
      timers,
      draws: [0.5],
      states: MOST_STATES,
      outputs: ['shows', 'lists'],
      properties: [
        {
          kind: 'always',
          name: description.violates,
          holds: (state) => objection(outputsOf(state)) ?? true,
        },
        {
          kind: 'sometimes',
          name: goal,
          holds: (state) => outputsOf(state).some(({ node, data }) => isGoal(node, data)),
        },
      ],
    },
    inTime: async (subject) => {
      const cluster = replicas(subject, roles, []);
      for (const [node, request] of updates) await ask(cluster, node, request);
      await cluster.runUntil(
        () => cluster.outputs().some(({ node, data }) => isGoal(node, data as Data)),
        { withinMs: SETTLE_MS, what: goal },
      );
    },
  });
}
