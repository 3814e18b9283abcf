// Tells fields that grow without a limit from a history of a fixed length, and from a table that is cleared up now and then.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact, Request } from '../contract.ts';
import { SERVER } from '../given.ts';
import { whoIgnores } from './causes/fruitless-retries.ts';
import { timerIsGone } from './causes/idle-timers.ts';
import { nextTimerIsTooLong } from './causes/long-timer.ts';
import { EVENTUALLY_MS, exchange, MANY_EVENTS, type Exchange } from './exchange.ts';
import { largestGrowth, sizeOf } from './memory.ts';

/** The requests of a round. Most right code needs two rounds. */
const REQUESTS = 300;
/** A leak grows in each round. A history of a thousand requests is full before the last one. */
const ROUNDS = 6;
/** In characters a round: a dozen numbers. */
const LEAST_GROWTH = 40;
/** Requests are made in bursts, so that they overtake each other. */
const AT_ONCE = 3;
const BURSTS_PER_LOOK = 5;
/** More answers than right code keeps in this run. */
const MANY_ANSWERS = 100;

/** A node may leak on only one path: after a retry, a second reply, an early request or an old copy. */
const NETWORK = {
  delayMs: { kind: 'uniform', minMs: 1, maxMs: 30 },
  lossProbability: 0.2,
  duplicateProbability: 0.3,
} as const;

/** The requests of a part. Their texts have one length, so a full history has one size. */
const REQUESTS_OF = {
  A: (text) => [{ kind: 'echo', text }],
  B: (text) => [
    { kind: 'print', line: text },
    { kind: 'echo', text },
  ],
  C: () => [
    { kind: 'add', counter: 'apples', amount: 1 },
    { kind: 'read', counter: 'apples' },
  ],
} satisfies Record<string, (text: string) => Request[]>;
type Part = keyof typeof REQUESTS_OF;

const SHOWS_STALLS: Readonly<Record<Part, string>> = { A: 'A6', B: 'B8', C: 'C6' };

const ADVICE: Readonly<Record<NodeId, string>> = {
  c1: 'When the client responds, let it delete the request from all its fields. It needs no list of answered numbers: a reply whose number is not open is a second reply.',
  [SERVER]:
    'When the server forgets an answer, let it delete the request from all its fields. It needs no list of old numbers: one number for each client tells the old from the new. A request that has waited is deleted in its turn, under its own number.',
};

type Fields = ReturnType<Exchange['inspect']>;

/** The fields of a node when they were smallest, in the first round and in the last. */
interface Leak {
  readonly cluster: Exchange;
  readonly node: NodeId;
  readonly first: Fields;
  readonly last: Fields;
}

/** Fails a node that keeps something of answered requests for ever, even if it is only a number. */
export async function expectNoLeak(
  subject: Subject<FirstContact>,
  part: Part,
  ...nodes: NodeId[]
): Promise<void> {
  const leak = await findLeak(subject, part, nodes);
  if (leak === undefined) return;
  const { cluster, node, first, last } = leak;
  cluster.expect(
    false,
    `the fields of ${node} grew in each of ${ROUNDS} rounds of ${REQUESTS} requests, though c1 has had each answer. Between a look in the first round and one in the last, ${largestGrowth(first, last)}`,
    cluster.delivered((act) => act.node === node).at(-1),
    (node === SERVER ? adviceOnKeptAnswers(cluster) : undefined) ?? ADVICE[node],
  );
}

/** Advice for a server that counts what it keeps: its leak is the answers themselves. */
function adviceOnKeptAnswers(cluster: Exchange): string | undefined {
  const told = cluster.outputs('remembers').at(-1)?.data?.answers ?? 0;
  if (!(told > MANY_ANSWERS)) return undefined;
  return `${SERVER} says that it keeps ${told} answers. A confirmation may be lost, or may cover several answers. So let it say below which number all is answered, and let the server delete all those answers, not only the last.`;
}

/** A short run shows a leak more clearly than a long one. But only this long one can tell it from a history. */
export async function isLeaking(
  subject: Subject<FirstContact>,
  part: Part,
  node: NodeId,
): Promise<boolean> {
  // If the long run fails in another way, the finding of the short one stands.
  return findLeak(subject, part, [node]).then(
    (leak) => leak !== undefined,
    () => true,
  );
}

async function findLeak(
  subject: Subject<FirstContact>,
  part: Part,
  nodes: readonly NodeId[],
): Promise<Leak | undefined> {
  const cluster = exchange(subject, { network: NETWORK, maxEvents: MANY_EVENTS });
  const firsts = await smallestInRound(cluster, part, nodes);
  let lasts = firsts;
  for (let round = 2; round <= ROUNDS && lasts.size > 0; round++) {
    const before = lasts;
    const now = await smallestInRound(cluster, part, [...before.keys()]);
    const hasGrown = ([node, fields]: [NodeId, Fields]): boolean =>
      weightOf(fields) - weightOf(before.get(node)) >= LEAST_GROWTH;
    lasts = new Map([...now].filter(hasGrown));
  }
  const [node] = lasts.keys();
  if (node === undefined) return undefined;
  return { cluster, node, first: firsts.get(node), last: lasts.get(node) };
}

/** The smallest fields do not depend on when a node last cleared up, or on which confirmations were lost. */
async function smallestInRound(
  cluster: Exchange,
  part: Part,
  nodes: readonly NodeId[],
): Promise<Map<NodeId, Fields>> {
  const smallest = new Map<NodeId, Fields>();
  for (let burst = 1; burst <= REQUESTS / AT_ONCE; burst++) {
    await askAtOnce(cluster, part);
    if (burst % BURSTS_PER_LOOK !== 0) continue;
    for (const node of nodes) {
      const fields = cluster.inspect(node);
      if (!smallest.has(node) || weightOf(fields) < weightOf(smallest.get(node)))
        smallest.set(node, fields);
    }
  }
  return smallest;
}

async function askAtOnce(cluster: Exchange, part: Part): Promise<void> {
  const burst = Array.from({ length: AT_ONCE }, () => {
    const number = cluster.operations.length + 1;
    const kinds: Request[] = REQUESTS_OF[part](`text ${String(number).padStart(4, '0')}`);
    return cluster.request('c1', kinds[number % kinds.length] as Request);
  });
  for (const operation of burst) {
    await cluster.runUntil(() => operation.answered, {
      withinMs: EVENTUALLY_MS,
      what: 'each request is answered on links that lose, repeat and reorder messages',
      cause: () =>
        timerIsGone(cluster, operation) ??
        whoIgnores(cluster, operation) ??
        nextTimerIsTooLong(cluster, operation) ?? {
          sentence: `${operation.id} has no answer`,
          at: operation,
          advice: `This run measures memory, and needs all its answers for that. Mend the other failures first: ${SHOWS_STALLS[part]} shows most missing answers in a short run.`,
        },
    });
  }
}

/** All numbers weigh the same, because they get more digits as time passes. */
function weightOf(fields: Fields): number {
  return sizeOf(fields, 4);
}
