// Steps that the tests of all parts share.

import { keyText } from '@netsplit/checkers';
import type { Cluster, Operation, StallCause } from '@netsplit/harness';
import type { FaultOf, NodeId } from '@netsplit/simulator';
import type { Transactions } from '../contract.ts';
import { endlessCalls } from './causes/row-traffic.ts';
import { stuckGroups } from './causes/stuck-groups.ts';

export type Run = Cluster<Transactions>;
export type Asked = Operation<Transactions>;

/** The bound on every wait after the faults have ended. */
export const WITHIN_MS = 10_000;
/** A long cut. It outlasts every limit on retries that code may derive from `WITHIN_MS`. */
export const CUT_MS = 12_000;

/** A request with its steps: `r1 (read x, append y)`. */
function named({ id, request }: Asked): string {
  if (request.kind !== 'transact') return id;
  return `${id} (${request.steps.map(({ kind, key }) => `${kind} ${keyText(key)}`).join(', ')})`;
}

/** Parts D and G have given nodes, whose messages can explain a stall. */
export function whyUnanswered(cluster: Run, awaited?: Asked): StallCause<Transactions> | undefined {
  return endlessCalls(cluster, awaited) ?? stuckGroups(cluster, awaited);
}

export async function answered(cluster: Run, ...asked: readonly Asked[]): Promise<void> {
  await cluster.runUntil(() => asked.every((one) => one.answered), {
    withinMs: WITHIN_MS,
    what: `${asked.map(named).join(', ')} ${asked.length === 1 ? 'is' : 'are'} answered`,
    cause: () =>
      whyUnanswered(
        cluster,
        asked.find((one) => !one.answered),
      ),
  });
}

export function allAnswered({ operations }: Run): boolean {
  return operations.every((one) => one.answered || one.abandoned || !one.wantsAnswer);
}

/** Waits for the answer, and expects it to be `outcome`. */
export async function ends(
  cluster: Run,
  asked: Asked,
  outcome: string,
  although: string,
  advice?: string,
): Promise<void> {
  await answered(cluster, asked);
  const kind = asked.response?.kind;
  cluster.expect(
    kind === outcome,
    `${asked.node} answered ${named(asked)} with '${kind}', although ${although}`,
    asked,
    advice,
  );
}

export function isolate(cluster: Run, ...side: readonly NodeId[]): void {
  cluster.partition(
    side,
    cluster.nodes.filter((node) => !side.includes(node)),
  );
}

/** At most `most` items, evenly spread. It bounds the cost of a test for code that sends many messages. */
export function spread<Item>(items: readonly Item[], most: number): Item[] {
  const share = Math.min(1, most / items.length);
  return items.filter((_, at) => Math.floor(at * share) !== Math.floor((at - 1) * share));
}

/** A crash after some acts of the handler that a node runs at a time. Timers make no acts, so they do not count. */
export function crashAfter(
  afterEffects: number,
  { node, atMs }: { readonly node: NodeId; readonly atMs: number },
): FaultOf<'crash'> {
  return { kind: 'crash', atMs, node, afterEffects, ignoreTimers: true };
}

/**
 * Crashes after each effect of each handler of a finished run. A new cluster with the same seed repeats that run up to the
 * crash, so a test reaches each step of a protocol without knowing its messages.
 */
export function crashPoints({ acts }: Run, nodes: readonly NodeId[]): FaultOf<'crash'>[] {
  const own = acts.filter(({ node }) => nodes.includes(node));
  return own
    .filter(({ kind }) => kind === 'delivered' || kind === 'timer' || kind === 'requested')
    .flatMap(({ event, node, atMs }) => {
      const effects = own.filter((act) => act.event === event).length - 1;
      const length = effects === 0 ? 0 : effects + 1;
      return Array.from({ length }, (_, done) => crashAfter(done, { node, atMs }));
    });
}

/** The times of a finished run at which these nodes have just sent something. */
export function afterEachSend(cluster: Run, nodes: readonly NodeId[], most: number): number[] {
  const times = cluster.sent(({ node }) => nodes.includes(node)).map(({ atMs }) => atMs + 0.5);
  return spread([...new Set(times)], most);
}
