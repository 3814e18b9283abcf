// Helpers for the tests of part C: groups of nodes that broadcast, and their runs in the format of the checkers.

import {
  checkAgreement,
  checkNoCreation,
  checkNoDuplication,
  checkValidity,
  type BroadcastEvent,
  type BroadcastRun,
} from '@netsplit/checkers';
import { invariant } from '@netsplit/harness';
import type { Act, Cluster, ClusterSpec, Operation, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../contract.ts';

export type Group = Cluster<TreeBroadcast>;
export type GroupAct = Act<TreeBroadcast>;

/** The number of nodes in the tests of budgets, as in the public challenge. */
export const NODES = 25;
export const LINK_MS = 100;

/** Role → its class. */
export const CLASSES = { broadcaster: 'Broadcaster', thrifty: 'ThriftyBroadcaster' } as const;
export type Role = keyof typeof CLASSES;

/** A cluster of nodes `b1`, `b2` and so on. By default a message takes 100 ms. */
export function nodes(
  subject: Subject<TreeBroadcast>,
  count: number,
  {
    role = 'broadcaster',
    ...spec
  }: { role?: string } & Omit<ClusterSpec<TreeBroadcast>, 'nodes'> = {},
): Group {
  return subject.cluster({
    nodes: Object.fromEntries(names(count).map((name) => [name, role])),
    network: { delayMs: LINK_MS },
    ...spec,
  });
}

export function names(count: number): NodeId[] {
  return Array.from({ length: count }, (_, index) => `b${index + 1}`);
}

export function broadcast(
  cluster: Group,
  node: NodeId,
  text: string,
  options: { atMs?: number } = {},
): Operation<TreeBroadcast> {
  return cluster.request(node, { kind: 'broadcast', text }, options);
}

/** The deliveries so far. */
interface Deliveries {
  /** How many acts were read. Goals are checked after every event, so each act should be read only once. */
  looked: number;
  total: number;
  /** Text → the nodes that have delivered it. */
  readonly byText: Map<string, NodeId[]>;
}

const deliveriesOf = new WeakMap<Group, Deliveries>();

function deliveries(cluster: Group): Deliveries {
  const seen = deliveriesOf.get(cluster) ?? { looked: 0, total: 0, byText: new Map() };
  deliveriesOf.set(cluster, seen);
  for (; seen.looked < cluster.acts.length; seen.looked++) {
    const act = cluster.acts[seen.looked];
    if (act?.kind !== 'output') continue;
    const { text } = act.data;
    const by = seen.byText.get(text) ?? [];
    by.push(act.node);
    seen.byText.set(text, by);
    seen.total += 1;
  }
  return seen;
}

/** The nodes that have delivered a text. */
export function reached(cluster: Group, text: string): readonly NodeId[] {
  return deliveries(cluster).byText.get(text) ?? [];
}

/** How many deliveries there have been in all. */
export function delivered(cluster: Group): number {
  return deliveries(cluster).total;
}

/**
 * Records a run in the crash-stop model: each life of a node is a process of its own, which ends with a crash.
 *
 * If a text is broadcast several times, the log has only the first broadcast, and a node may deliver the text as often as it
 * was broadcast. After crashes it would be impossible to tell which of the broadcasts was lost.
 */
export class BroadcastLog {
  readonly events: BroadcastEvent[] = [];
  readonly acts: GroupAct[] = [];
  #looked = 0;
  readonly #lives = new Map<NodeId, number>();
  readonly #broadcasts = new Map<string, number>();
  readonly #deliveries = new Map<string, number>();

  /** Adds the acts since the last call. */
  follow(cluster: Group): void {
    for (; this.#looked < cluster.acts.length; this.#looked++) {
      const act = cluster.acts[this.#looked];
      if (act !== undefined) this.add(act);
    }
  }

  run(cluster: Group): BroadcastRun {
    const processes = cluster.nodes.flatMap((node) =>
      Array.from({ length: this.#lives.get(node) ?? 1 }, (_, life) => nameOfLife(node, life + 1)),
    );
    return { processes, events: this.events };
  }

  add(act: GroupAct): void {
    if (act.kind === 'started') this.#lives.set(act.node, act.incarnation + 1);
    const process = nameOfLife(act.node, this.#lives.get(act.node) ?? 1);
    if (act.kind === 'crashed') this.#push({ kind: 'crash', process }, act);
    if (act.kind === 'requested' && act.request.kind === 'broadcast') {
      const message = nameOf(act.request.text);
      const isFirst = count(this.#broadcasts, message) === 1;
      if (isFirst) this.#push({ kind: 'broadcast', process, message }, act);
    }
    if (act.kind === 'output') {
      const message = nameOf(act.data.text);
      const times = count(this.#deliveries, `${process} ${message}`);
      if (times > 1 && times <= (this.#broadcasts.get(message) ?? 0)) return;
      this.#push({ kind: 'deliver', process, message }, act);
    }
  }

  /** How often a node has delivered a text in its present life, and how often that text was broadcast. */
  timesOf(node: NodeId, text: string): { deliveries: number; broadcasts: number } {
    const process = nameOfLife(node, this.#lives.get(node) ?? 1);
    return {
      deliveries: this.#deliveries.get(`${process} ${nameOf(text)}`) ?? 0,
      broadcasts: this.#broadcasts.get(nameOf(text)) ?? 0,
    };
  }

  #push(event: BroadcastEvent, act: GroupAct): void {
    this.events.push(event);
    this.acts.push(act);
  }
}

function count(counts: Map<string, number>, key: string): number {
  const counted = (counts.get(key) ?? 0) + 1;
  counts.set(key, counted);
  return counted;
}

function nameOfLife(node: NodeId, life: number): string {
  return life === 1 ? node : `${node} in its life ${life}`;
}

function nameOf(text: string): string {
  return `"${text}"`;
}

export const SOME_ARE_KNOWN =
  'One message may bring new texts and known ones. Ask keep(texts, text) for each: some and find stop at the first new text. Deliver only the new ones, and pass only these on.';

const SOURCE_AND_NUMBER =
  'Two broadcasts of one text are told apart by source and number, and a node that comes back must not use the numbers of its earlier life.';

export const deliversOnceWhatWasBroadcast = invariant<TreeBroadcast>(
  'a node delivers each text once, and only what was broadcast',
  (report, cluster) => {
    const log = new BroadcastLog();
    return (act) => {
      log.add(act);
      if (act.kind !== 'output') return;
      const run = log.run(cluster);
      const creation = checkNoCreation(run);
      if (creation.verdict === 'violated') return report(creation.why);
      const duplication = checkNoDuplication(run);
      if (duplication.verdict !== 'violated') return;
      // The checker sees only one broadcast of a text, so it says "twice" for any delivery too many.
      const { deliveries, broadcasts } = log.timesOf(act.node, act.data.text);
      const inThisEvent = cluster.outputs('delivered').filter(({ event }) => event === act.event);
      report(
        broadcasts === 1
          ? duplication.why
          : `${act.node} delivered "${act.data.text}" ${deliveries} times, and it was broadcast ${broadcasts} times`,
        undefined,
        inThisEvent.length > 1 ? `${SOME_ARE_KNOWN} ${SOURCE_AND_NUMBER}` : undefined,
      );
    };
  },
  {
    advice: `Ask keep(texts, text) before you deliver: it says whether the text is new. ${SOURCE_AND_NUMBER}`,
  },
);

export const readsTellWhatWasDelivered = invariant<TreeBroadcast>(
  'a read tells what was delivered here, in its order',
  (report) => {
    const delivered = new Map<NodeId, string[]>();
    return (act) => {
      if (act.kind === 'crashed') delivered.delete(act.node);
      if (act.kind === 'output') {
        delivered.set(act.node, [...(delivered.get(act.node) ?? []), act.data.text]);
      }
      if (act.kind !== 'responded' || act.response.kind !== 'texts') return;
      const told = act.response.texts;
      const expected = delivered.get(act.node) ?? [];
      if (told.length === expected.length && told.every((text, at) => text === expected[at]))
        return;
      report(
        `${act.node} was read: it answered [${told.join(', ')}] and had delivered [${expected.join(', ')}]`,
      );
    };
  },
  {
    advice:
      'Answer a read with what you have delivered, in that order. Output delivered for each text that you keep: the same words may be broadcast twice.',
  },
);

/**
 * If a node that stayed up has broadcast or delivered a text, every node that is up must deliver the text. Returns the first
 * delivery that is missing, or undefined if there is none.
 */
export function whatIsLost(cluster: Group): Loss | undefined {
  const seen = losses.get(cluster) ?? { log: new BroadcastLog(), judged: '', lost: undefined };
  losses.set(cluster, seen);
  const { log } = seen;
  log.follow(cluster);
  const run = log.run(cluster);
  // Goals are checked after every event, and few events add to the log. So keep the last result until the log grows.
  const judged = `${run.events.length} ${run.processes.length}`;
  if (judged === seen.judged) return seen.lost;
  seen.judged = judged;
  seen.lost = undefined;
  for (const check of [checkValidity, checkAgreement]) {
    const verdict = check(run);
    if (verdict.verdict === 'violated') {
      seen.lost ??= { why: verdict.why, at: log.acts[verdict.evidence[0] ?? 0] };
    }
  }
  return seen.lost;
}

interface Loss {
  readonly why: string;
  readonly at: GroupAct | undefined;
}

const losses = new WeakMap<Group, { log: BroadcastLog; judged: string; lost: Loss | undefined }>();

export function expectNothingLost(cluster: Group): void {
  const lost = whatIsLost(cluster);
  cluster.expect(lost === undefined, lost?.why ?? '', lost?.at);
}
