// The rules and scenes of parts A and B.

import {
  type Act,
  type Cluster,
  invariant,
  type Invariant,
  type LabTest,
  labTest,
  lies,
  onlyOwnersSign,
  requests,
  type Scene,
  scene,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Generals } from '../contract.ts';
import { COMMANDER, oralDepth, type Order, ROUND_MS, signedDepth } from '../given.ts';
import type { Cause } from './causes/cause.ts';
import { oralCause } from './causes/oral-cause.ts';
import { signedCause } from './causes/signed-cause.ts';
import { cutOffs, fromLies, isTraitor, mixed, numbered } from './traitors.ts';

type Role = 'general-oral' | 'general-signed';

export const ORDERS = ['attack', 'retreat'] as const;

/** A general whose links fail cannot be told from a traitor, and counts as one (section 6). */
function isLoyal(cluster: Cluster<Generals>, general: NodeId): boolean {
  const hasBadLinks = cluster.faults.some((fault) =>
    fault.kind === 'partition'
      ? fault.groups.toSorted((one, other) => one.length - other.length)[0]?.includes(general)
      : fault.kind === 'hold' && fault.nodes?.includes(general),
  );
  return !hasBadLinks && !isTraitor(cluster, general);
}

const isOral = (cluster: Cluster<Generals>): boolean => cluster.nodesOf('general-oral').length > 0;

function lastRoundOf(cluster: Cluster<Generals>): number {
  return (isOral(cluster) ? oralDepth : signedDepth)(cluster.nodes.length) + 1;
}

/** Adds the cause to the sentence about a wrong decision, and moves the report to the message behind it. */
function traced(cluster: Cluster<Generals>, sentence: string, decision: Act<Generals>): Cause {
  const loyal = cluster.nodes.filter((node) => node !== COMMANDER && isLoyal(cluster, node));
  const decisions = cluster.outputs('obeys').filter(({ node }) => loyal.includes(node));
  const round = lastRoundOf(cluster);
  const early = decisions.find(({ atMs }) => atMs < round * ROUND_MS);
  if (early)
    return [
      `${sentence}. ${early.node} decided before the end of round ${round}`,
      early,
      `Decide only after round m + 1. With ${cluster.nodes.length} generals, m is ${round - 1}, so that round ends at ${round * ROUND_MS} ms. Until then, a lieutenant must still pass orders on.`,
    ];
  const decided = new Map(decisions.map(({ node, data }) => [node, data.order]));
  const cause = (isOral(cluster) ? oralCause : signedCause)({ cluster, loyal, decided });
  return cause
    ? [`${sentence}. ${cause[0]}`, cause[1] ?? decision, cause[2]]
    : [sentence, decision];
}

/** The conditions IC1 and IC2. Many mistakes break them, so each test brings the advice that fits its attack. */
export function armyRules(advice: string): readonly Invariant<Generals>[] {
  const followsCommander = invariant<Generals>(
    'IC2: if the commander is loyal, every loyal lieutenant obeys its order',
    (report, cluster) => {
      let given: Order | undefined;
      return (act) => {
        if (act.kind === 'requested' && act.request.kind === 'command') given = act.request.order;
        if (act.kind !== 'output' || act.output !== 'obeys' || given === undefined) return;
        if (act.node === COMMANDER) return;
        if (act.data.order === given || !isLoyal(cluster, COMMANDER) || !isLoyal(cluster, act.node))
          return;
        const sentence = `${act.node} obeys ${act.data.order}, but the loyal commander ordered ${given}`;
        report(...traced(cluster, sentence, act));
      };
    },
    { isTimed: true, advice },
  );
  const agreement = invariant<Generals>(
    'IC1: all loyal lieutenants obey the same order',
    (report, cluster) => {
      const decided = new Map<NodeId, Order>();
      return (act) => {
        if (act.kind !== 'output' || act.output !== 'obeys') return;
        const { node, data } = act;
        if (node === COMMANDER || !isLoyal(cluster, node)) return;
        if (decided.has(node))
          report(
            `${node} decided twice, first in #${cluster.outputs('obeys').find((one) => one.node === node)?.event}`,
            act,
            'Output one decision, after round m + 1. Later messages and timers must not lead to another one.',
          );
        if (!ORDERS.includes(data.order)) report(`${node} obeys ${data.order}, which is no order`);
        const other = [...decided].find(([, order]) => order !== data.order);
        if (other) {
          const sentence = `${node} obeys ${data.order}, but ${other[0]} obeys ${other[1]}`;
          report(...traced(cluster, sentence, act));
        }
        decided.set(node, data.order);
      };
    },
    { isTimed: true, advice },
  );
  return [followsCommander, agreement, onlyOwnersSign()];
}

/** Runs to the end of round m + 2, by which every loyal lieutenant must have decided. */
export async function expectDecisions(cluster: Cluster<Generals>): Promise<void> {
  const endMs = (lastRoundOf(cluster) + 1) * ROUND_MS;
  await cluster.runFor(Math.max(0, endMs - cluster.nowMs));
  for (const general of cluster.nodes) {
    if (general === COMMANDER || !isLoyal(cluster, general)) continue;
    cluster.expect(
      cluster.outputs('obeys').some(({ node, atMs }) => node === general && atMs < endMs),
      `${general} has not decided before ${endMs} ms, the end of round m + 2 with m = ${lastRoundOf(cluster) - 1}`,
      cluster.acts.findLast(({ node }) => node === general),
      "Count the rounds with a timer. After round m + 1, call this.output('obeys', { order }), even if messages are missing. setTimer takes a delay from now, and replaces a running timer of the same name.",
    );
  }
}

const DELAY_MS = 10;
const SLOW_DELAY_MS = 40;

const TOO_LATE =
  'Ignore a message that comes after its round. The others may decide before you have passed it on.';

/** A message of a traitor. It arrives `DELAY_MS` after `atMs`. */
export type Move = readonly [atMs: number, from: NodeId, to: NodeId, message: Generals['message']];

export interface Battle {
  readonly generals: number;
  /** The order of a loyal commander. */
  readonly order?: Order;
  readonly traitors?: readonly NodeId[];
  readonly moves?: readonly Move[];
  /** On this link a message takes almost half a round, so a traitor can answer it before it arrives. After `forMs`, messages overtake it. */
  readonly slowLink?: { readonly from: NodeId; readonly to: NodeId; readonly forMs?: number };
  /** Replaces the test's guide as the advice for this battle. */
  readonly advice?: string;
}

/** Plays one battle to its end. */
export async function fight(
  subject: Subject<Generals>,
  role: Role,
  { generals, order, traitors, moves = [], slowLink }: Battle,
  invariants: readonly Invariant<Generals>[],
): Promise<Cluster<Generals>> {
  const nodes = numbered('g', generals, role, traitors);
  const cluster = subject.cluster({ nodes, network: { delayMs: DELAY_MS }, invariants });
  if (slowLink) cluster.inject({ kind: 'link', atMs: 0, ...slowLink, delayMs: SLOW_DELAY_MS });
  if (order !== undefined) cluster.request(COMMANDER, { kind: 'command', order });
  for (const [atMs, from, to, message] of moves) {
    cluster.request(from, { kind: 'send', to: [to], message }, { atMs });
  }
  await expectDecisions(cluster);
  return cluster;
}

/** An example test that plays battles under IC1 and IC2. */
export function battleTest(
  role: Role,
  spec: {
    readonly id: string;
    readonly title: string;
    readonly reading: LabTest['reading'];
    readonly guide: string;
    readonly battles: readonly Battle[];
    /** Other moves for the army of the last battle. A move at `atMs` arrives just before the lieutenants decide, too late to be passed on. */
    readonly lastMoment?: (atMs: number) => readonly Move[];
    readonly check?: (cluster: Cluster<Generals>) => void;
  },
): LabTest {
  const { id, title, reading, guide } = spec;
  return labTest<Generals>({
    id,
    title,
    guide,
    reading,
    run: async (subject) => {
      for (const battle of spec.battles) {
        const cluster = await fight(subject, role, battle, armyRules(battle.advice ?? guide));
        spec.check?.(cluster);
        if (spec.lastMoment === undefined || battle !== spec.battles.at(-1)) continue;
        // The code chooses its own time in round m + 2.
        const decidedAtMs = cluster.outputs('obeys').at(-1)?.atMs ?? 0;
        const moves = spec.lastMoment(Math.max(0, decidedAtMs - 1.5 * DELAY_MS));
        await fight(subject, role, { ...battle, moves }, armyRules(TOO_LATE));
      }
    },
  });
}

export function expectAllObey(
  cluster: Cluster<Generals>,
  order: Order,
  reason: string,
  advice?: string,
): void {
  for (const act of cluster.outputs('obeys').filter(({ node }) => node !== COMMANDER)) {
    if (act.data.order === order) continue;
    const sentence = `${act.node} obeys ${act.data.order}, but ${reason}`;
    const [cause, at, ownAdvice] = traced(cluster, sentence, act);
    cluster.expect(false, cause, at, advice ?? ownAdvice);
  }
}

/** Random armies with as many traitors as the algorithm tolerates. They lie, are cut off, or have slow links. */
export function armies(role: Role, sizes: readonly number[]): Scene<Generals> {
  const most = role === 'general-oral' ? oralDepth : signedDepth;
  const treason = lies({ most, values: { order: [...ORDERS] }, forMs: [20, 400] });
  const sceneOf = (size: number) =>
    scene<Generals>({
      nodes: { [role]: size },
      network: { delayMs: [1, 40] },
      workload: requests({
        to: role,
        request: fc.constantFrom(...ORDERS).map((order) => ({ kind: 'command', order })),
      }),
      operations: [1, 1],
      withinMs: ROUND_MS,
      faults: [
        // The commander speaks at time 0, so a later lie would miss it.
        fromLies('lie', treason, (lie) => ({ ...lie, atMs: 0 })),
        cutOffs(treason),
        fromLies('hold', treason, ({ node, forMs }) => ({
          kind: 'hold',
          atMs: 0,
          nodes: [node],
          forMs,
        })),
      ],
    });
  return mixed(
    sizes.map((size) => [1, sceneOf(size)]),
    (drawn) => ({
      ...drawn,
      operations: drawn.operations.map((one) => ({ ...one, node: COMMANDER, atMs: 0 })),
    }),
  );
}
