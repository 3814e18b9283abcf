// Part G. A missing shard, a locked key and a lost message all look like silence. Further transactions in a copy of the run tell them apart.

import { keyText } from '@netsplit/checkers';
import type { StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { FIRST_CONFIGURATION, keysOf, shardOf } from '../../given.ts';
import type { Asked, Run } from '../run.ts';
import { ON_LOCKS } from './group-traffic.ts';

type Probed = Required<Omit<StallCause<Transactions>, 'at'>>;

/** The handout's limit for a transaction with keys of its own. */
const PROBE_MS = 4000;
const STEP_MS = 100;

const TO_MOVE =
  'Repeat the messages of a move until the shard is in the log of its new group, and acknowledge it only then. The old group keeps the shard for that, also after later configurations. Take no configuration while a shard is awaited. If a move waits for the locks of its shard, one of them may be left over.';
const TO_UNLOCK_AFTER_A_MOVE =
  'A decision must reach the group that has the shard now, so a group without the shard acknowledges nothing. A second copy of a shard must not bring back its old locks. Open transactions and the record of finished ones move with the shard.';
const TO_UNLOCK =
  'Repeat a decision until it is acknowledged, and acknowledge it only when it has come out of the log.';

function hasMoved({ operations }: Run, key: string): boolean {
  const shard = shardOf(key);
  return operations.some(
    ({ request }) =>
      request.kind === 'assign' && request.shards[shard] !== FIRST_CONFIGURATION.shards[shard],
  );
}

/** A key of the same shard that no test uses. */
function newKeyBeside(key: string): string {
  return `${key}-new`;
}

function isServed(cluster: Run, client: string, key: string): boolean {
  const copy = cluster.fork();
  const probe = copy.request(client, { kind: 'transact', steps: [{ kind: 'append', key }] });
  for (let ms = 0; ms < PROBE_MS && !probe.answered; ms += STEP_MS) copy.advance(STEP_MS);
  return probe.answered;
}

/** A running client that is able to begin a transaction. One with an open transaction may wrongly let them take turns. */
function readyClient(cluster: Run): string | undefined {
  const open = cluster.operations.filter((one) => !one.answered && !one.abandoned);
  const running = cluster.nodesOf('client-groups').filter((client) => cluster.isUp(client));
  return (
    running.find((client) => open.every(({ node }) => node !== client)) ??
    running.find((client) =>
      ['z', 'y', 'x'].some((key) => isServed(cluster, client, newKeyBeside(key))),
    )
  );
}

function probe(cluster: Run, { id, request }: Asked): Probed | undefined {
  const client = readyClient(cluster);
  if (client === undefined || request.kind !== 'transact') return undefined;
  const keys = keysOf(request.steps);
  const isAfterAMove = keys.some((key) => hasMoved(cluster, key));
  const waiting = keys.filter((key) => !isServed(cluster, client, key));
  const tried = 'In a copy of this run, a further transaction';
  if (waiting.length === 0) {
    return {
      sentence: `${tried} on any key of ${id} gets its answer`,
      advice: `The shards of ${id} are served and its keys are free, so a message of ${id} itself is missing. The client repeats its request, and the groups repeat each open step. A group replies to each copy, also if it has finished the transaction.${isAfterAMove ? ' Open transactions, the record of finished ones and their answers move with their shard.' : ''}`,
    };
  }
  const unserved = waiting.find((key) => !isServed(cluster, client, newKeyBeside(key)));
  if (unserved !== undefined) {
    if (!hasMoved(cluster, unserved)) return undefined;
    return {
      sentence: `${tried} on a new key in the shard of ${keyText(unserved)} gets no answer either`,
      advice: `No group serves the shard of ${keyText(unserved)}, so a move has probably not ended. ${TO_MOVE}`,
    };
  }
  const names = waiting.map((key) => keyText(key));
  return {
    sentence: `${tried} on ${names.join(' or ')} waits too, but one on a new key of the same shard does not`,
    advice: `No shard is missing: ${names.join(' and ')} ${names.length === 1 ? 'is' : 'are'} still locked. ${isAfterAMove ? TO_UNLOCK_AFTER_A_MOVE : TO_UNLOCK} ${ON_LOCKS}`,
  };
}

/** Tells what holds a transaction up. Undefined if the probes do not show it. */
export function probedKeys(cluster: Run, asked: Asked): Probed | undefined {
  try {
    return probe(cluster, asked);
  } catch {
    // The nodes cannot be copied, or they fail in the copy. The stall is the failure to report.
    return undefined;
  }
}
