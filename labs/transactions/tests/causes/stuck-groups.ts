// Part G. A server that waits for a shard or a lock is rightly silent. The master and the logs are given, so a failure can say how far each group came.

import { keyText } from '@netsplit/checkers';
import type { Cluster, DeliveredAct, Operation, StallCause } from '@netsplit/harness';
import type { ToLog } from '@netsplit/simulator/node';
import type { Transactions } from '../../contract.ts';
import {
  type Configuration,
  FIRST_CONFIGURATION,
  groupOf,
  keysOf,
  MASTER,
  serversOf,
  shardOf,
  type WhichConfiguration,
} from '../../given.ts';
import { crashedReceivers } from './crashed-receivers.ts';
import { groupTraffic } from './group-traffic.ts';

type Run = Cluster<Transactions>;
type Asked = Operation<Transactions>;
type Cause = StallCause<Transactions>;
/** The groups of the shards, by the number of the configuration. */
type Configurations = readonly (readonly string[])[];

const RECENT_MS = 2000;

const TO_RETRY =
  'A request, its entry or its answer may be lost, so a client repeats its request until it has the answer. Servers repeat their open messages in onTick.';
const TO_ASK =
  "The master's own message may be lost. A client without an answer asks for the latest configuration.";
const TO_END_ATTEMPTS =
  'If these entries are further attempts, find out why each one aborts. A key may be locked for an attempt that has ended. Or rivals abort each other in step: let the older one win, or wait for a random time.';
const TO_FREE =
  'A key may still be locked for a transaction that has ended. Repeat a decision until each group has applied it from its log, and acknowledge it only then. Remember each ended transaction, so that a late or repeated request for a lock takes none. A restarted server may send such a request again while it reads its log.';
const TO_MOVE =
  'Repeat the messages of a move until the shard is in the log of its new group, and acknowledge it only then. The old group keeps the shard for that, also after later configurations.';

function isServer(node: string): boolean {
  return node.startsWith('s');
}

function entriesOf(cluster: Run): readonly DeliveredAct<Transactions>[] {
  return cluster.delivered(
    ({ node, message }) => node === 'l1' && (message as ToLog | null)?.kind === 'append-to-log',
  );
}

function arrivalOf(cluster: Run, number: number, nodes: readonly string[]) {
  return cluster
    .delivered(({ from, node }) => from === MASTER && nodes.includes(node))
    .find(({ message }) => (message as Configuration).number === number);
}

function keysIn({ request }: Asked): string[] {
  return request.kind === 'transact' ? keysOf(request.steps) : [];
}

function lostClient(cluster: Run, asked: Asked, all: Configurations): Cause | undefined {
  const { node } = asked;
  const number = all.length - 1;
  const owners = new Set(keysIn(asked).map((key) => all[number]?.[shardOf(key)]));
  const recent = cluster.sent(
    (act) => act.node === node && isServer(act.to) && act.atMs > cluster.nowMs - RECENT_MS,
  );
  const at = recent.at(-1);
  if (at === undefined || recent.some(({ to }) => owners.has(groupOf(to)))) return undefined;
  const got = arrivalOf(cluster, number, [node]);
  const sends = `${node} still sends to ${groupOf(at.to)} in #${at.event}, but configuration ${number} has the keys of ${asked.id} at ${[...owners].join(' and ')}`;
  return got === undefined
    ? {
        sentence: `${sends}. ${node} never got it from ${MASTER}`,
        at,
        advice: TO_ASK,
      }
    : {
        sentence: `${sends}. ${node} got it in #${got.event}`,
        at,
        advice:
          'A client keeps the configuration with the highest number, and looks up the group again for each retry.',
      };
}

/** A client that does not ask for the configuration that it lacks. The group that it keeps to has lost one of its keys. */
function outdatedClient(cluster: Run, asked: Asked, all: Configurations): Cause | undefined {
  const { node } = asked;
  const number = all.length - 1;
  const recent = cluster.sent((act) => act.node === node && act.atMs > cluster.nowMs - RECENT_MS);
  const at = recent.at(-1);
  if (at === undefined || recent.some(({ to }) => !isServer(to))) return undefined;
  const known = Math.max(
    0,
    all.findLastIndex((_, one) => arrivalOf(cluster, one, [node]) !== undefined),
  );
  const ownerIn = (one: number, key: string) => all[one]?.[shardOf(key)];
  const key = keysIn(asked).find(
    (one) =>
      ownerIn(known, one) === groupOf(at.to) &&
      recent.every(({ to }) => groupOf(to) !== ownerIn(number, one)),
  );
  if (key === undefined) return undefined;
  return {
    sentence: `${node} still sends to ${groupOf(at.to)} in #${at.event}, but configuration ${number} has ${keyText(key)} at ${ownerIn(number, key)}. ${node} never got it from ${MASTER}, and does not ask for it`,
    at,
    advice: TO_ASK,
  };
}

/** The number of the first configuration that no entry of the group's log contains; -1 if it has all. */
function firstUnlogged(cluster: Run, group: string, all: Configurations): number {
  const log = entriesOf(cluster)
    .filter(({ from }) => groupOf(from) === group)
    .map(({ message }) => JSON.stringify(message));
  return all.findIndex((shards, number) => {
    const text = JSON.stringify(shards);
    return number > 0 && !log.some((entry) => entry.includes(text));
  });
}

function laggingGroup(cluster: Run, group: string, next: number, all: Configurations): Cause {
  const servers = serversOf(group, cluster.nodes);
  const got = arrivalOf(cluster, next, servers);
  const questions = cluster.sent(({ node, to }) => to === MASTER && servers.includes(node));
  const question = questions.at(-1);
  const wanted = (question?.message as WhichConfiguration | undefined)?.number;
  const gains = (all[next - 1] ?? []).flatMap((owner, shard) => {
    const before = all[next - 2]?.[shard] ?? group;
    return owner === group && before !== group ? [`shard ${shard} from ${before}`] : [];
  });
  const facts = [
    `The log of ${group} has no entry with configuration ${next}`,
    got === undefined
      ? `No server of ${group} got it from ${MASTER}`
      : `${got.node} got it in #${got.event}`,
    question === undefined
      ? `${group} never asked ${MASTER}`
      : `${group} last asked ${MASTER} in #${question.event}, for ${typeof wanted === 'number' ? `number ${wanted}` : 'the latest one'}`,
  ];
  const at = (question?.event ?? 0) > (got?.event ?? 0) ? question : got;
  const told = (advice: string): Cause => ({ sentence: facts.join('. '), at, advice });
  if (typeof wanted === 'number' && wanted < next)
    return told(
      `Ask for the number after that of the group's present configuration. If you do, ${group} has not taken configuration ${wanted}: look at onEntry.`,
    );
  if (typeof wanted === 'number' && wanted > next)
    return told(
      `${group} asks for a later configuration than the one that its log lacks. Take a configuration only in onEntry, and only if it is the next one. Ask for the number after the present one.`,
    );
  if (got === undefined && (gains.length === 0 || wanted === null))
    return told(
      "The master's own message may be lost, and the latest configuration may be several ahead. In onTick, ask for the next one by its number.",
    );
  const toAppend =
    'Append the next configuration as soon as the group waits for no shard, and again if that entry is lost.';
  // A group may ask for the latest configuration only while it waits for a shard.
  const asksByNumber = questions.some(
    ({ message }) => (message as WhichConfiguration).number !== null,
  );
  if (wanted === null && next < all.length - 1 && !(asksByNumber && gains.length > 0))
    return told(
      `The latest configuration is number ${all.length - 1}, so a question for it does not bring number ${next} again. In onTick, ask for the next one by its number. ${toAppend}`,
    );
  if (gains.length === 0) return told(toAppend);
  facts.push(`In configuration ${next - 1}, ${group} gets ${gains.join(', ')}`);
  return told(`${group} may still wait for a shard. ${TO_MOVE} ${toAppend}`);
}

function stuckMove(cluster: Run, asked: Asked, all: Configurations): Cause | undefined {
  const madeAtMs = cluster.operations.findLast(({ node }) => node === MASTER)?.invokedAtMs ?? 0;
  // A group that crashed soon after the last configuration had no time for it.
  const hadTime = (server: string) =>
    cluster.acts.some(
      (act) => act.kind === 'sent' && act.node === server && act.atMs > madeAtMs + RECENT_MS,
    );
  const [lagging] = [...new Set(cluster.nodes.filter(isServer).filter(hadTime).map(groupOf))]
    .map((group) => ({ group, next: firstUnlogged(cluster, group, all) }))
    .filter(({ next }) => next > 0)
    .toSorted((one, other) => one.next - other.next);
  if (lagging !== undefined) return laggingGroup(cluster, lagging.group, lagging.next, all);
  const moves = keysIn(asked).flatMap((key) => {
    const owners = all.map((shards) => shards[shardOf(key)]);
    const way = owners.filter((owner, number) => owner !== owners[number - 1]);
    return way.length > 1 ? [`The shard of ${keyText(key)} moves from ${way.join(' to ')}`] : [];
  });
  if (moves.length === 0) return undefined;
  const { sentence, at = asked, advice } = groupTraffic(cluster, RECENT_MS);
  return {
    sentence: [sentence, ...moves].join('. '),
    at,
    advice: `Look whether the shard has arrived, with its locks and finished transactions. If not: ${TO_MOVE} Take no configuration while a shard is awaited. If it has: ${advice}`,
  };
}

/** The last step that any group made. Undefined if the client still gets replies: the harness explains that from the events. */
function lastStep(cluster: Run, asked: Asked): Cause | undefined {
  const replies = cluster.delivered(({ node, from }) => node === asked.node && isServer(from));
  if (replies.some(({ atMs }) => atMs > cluster.nowMs - RECENT_MS)) return undefined;
  const at = firstCopies(entriesOf(cluster)).at(-1);
  if (at === undefined || at.atMs < asked.invokedAtMs) return undefined;
  const last = `The last new entry of any log came from ${at.from} in #${at.event}`;
  const tried = lastTry(cluster, asked);
  if (tried === undefined && at.atMs > cluster.nowMs - RECENT_MS) {
    const sentence = `The logs still get new entries, the last from ${at.from} in #${at.event}`;
    return { sentence, at, advice: TO_END_ATTEMPTS };
  }
  if (tried === undefined) {
    const missing = `${last}. The step after it is missing, or waits for a lock`;
    if (!hasFaults(cluster)) return { sentence: missing, at };
    if (runsAlone(cluster, asked)) {
      const alone = `${asked.id} began after all other transactions had their answers, and nothing was lost since`;
      return { sentence: `${missing}. ${alone}`, at, advice: TO_FREE };
    }
    const { sentence, advice } = groupTraffic(cluster, RECENT_MS);
    return { sentence: `${missing}. ${sentence}`, at, advice };
  }
  const sentence = `${last}. ${asked.node} has sent no server anything since #${tried}`;
  return hasTimerAfter(cluster, asked, tried)
    ? { sentence, at }
    : { sentence, at, advice: TO_RETRY };
}

/** The harness explains a timer that fired without an effect. */
function hasTimerAfter({ acts }: Run, asked: Asked, tried: number): boolean {
  return acts.some(
    ({ kind, node, event }) => kind === 'timer' && node === asked.node && event > tried,
  );
}

function hasFaults({ acts }: Pick<Run, 'acts'>): boolean {
  return acts.some(
    (act) => act.kind === 'dropped' || act.kind === 'crashed' || (act.kind === 'sent' && act.lost),
  );
}

/** Whether a transaction has met neither a fault nor a rival, and follows one that used one of its keys. */
function runsAlone({ acts, operations }: Run, asked: Asked): boolean {
  const { invokedAtMs } = asked;
  const others = operations.filter((one) => one !== asked && one.wantsAnswer);
  return (
    others.every(({ answeredAtMs }) => (answeredAtMs ?? Infinity) <= invokedAtMs) &&
    others.flatMap(keysIn).some((key) => keysIn(asked).includes(key)) &&
    !hasFaults({ acts: acts.filter(({ atMs }) => atMs >= invokedAtMs) })
  );
}

/** A client that has given up, although no server has replied to its last try. */
function idleClient(cluster: Run, asked: Asked): Cause | undefined {
  const tried = lastTry(cluster, asked);
  if (tried === undefined || hasTimerAfter(cluster, asked, tried)) return undefined;
  const replies = cluster.delivered(({ node, from }) => node === asked.node && isServer(from));
  if (replies.some(({ event }) => event > tried)) return undefined;
  return {
    sentence: `${asked.node} has sent no server anything since #${tried}, and has got no reply to that`,
    at: cluster.sent(({ event }) => event === tried).at(-1),
    advice: TO_RETRY,
  };
}

/** The event of the client's last message to a server, if the client has given up in a run with faults. */
function lastTry(cluster: Run, { node: client, invokedAtMs }: Asked): number | undefined {
  const tried = cluster.sent(({ node, to }) => node === client && isServer(to)).at(-1);
  if (!hasFaults(cluster) || tried === undefined) return undefined;
  // Even a client that doubles its interval sends again after the first third of its wait.
  return tried.atMs - invokedAtMs < (cluster.nowMs - invokedAtMs) / 3 ? tried.event : undefined;
}

function firstCopies(entries: readonly DeliveredAct<Transactions>[]): DeliveredAct<Transactions>[] {
  const firsts = new Map<string, DeliveredAct<Transactions>>();
  for (const act of entries) {
    const text = `${groupOf(act.from)} ${JSON.stringify(act.message)}`;
    if (!firsts.has(text)) firsts.set(text, act);
  }
  return [...firsts.values()];
}

/** Explains a stall of part G. `awaited` is the request that the test waits for; by default the oldest open one. */
export function stuckGroups(cluster: Run, awaited?: Asked): Cause | undefined {
  if (!cluster.nodes.includes(MASTER)) return undefined;
  const oldest = cluster.operations.find(
    (one) => one.wantsAnswer && !one.answered && !one.abandoned,
  );
  if (oldest === undefined) return undefined;
  const asked = awaited ?? oldest;
  const isCut = cluster.acts.some(
    (act) => act.kind === 'dropped' && act.why === 'cut' && act.atMs > cluster.nowMs - RECENT_MS,
  );
  // While links are cut, a group may be behind and an older transaction may wait, both without a mistake.
  if (isCut) {
    if (asked === oldest) return undefined;
    return {
      sentence: `${asked.id} began while ${oldest.id} was open, and links are still cut`,
      at: asked,
    };
  }
  const crashed = crashedReceivers(cluster, asked.node);
  if (crashed !== undefined) return crashed;
  const assigned = cluster.acts.flatMap((act) =>
    act.kind === 'requested' && act.request.kind === 'assign' ? [act.request.shards] : [],
  );
  if (assigned.length === 0) return lastStep(cluster, asked) ?? idleClient(cluster, asked);
  const all = [FIRST_CONFIGURATION.shards, ...assigned];
  return (
    lostClient(cluster, asked, all) ??
    outdatedClient(cluster, asked, all) ??
    idleClient(cluster, asked) ??
    stuckMove(cluster, asked, all) ??
    lastStep(cluster, asked)
  );
}
