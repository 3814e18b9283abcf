// Part E: reads the messages of the synods, if they have the names of part A. Students design them, so other names are not read.

import type { DeliveredAct, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { type Part, partsAround } from './contents.ts';

export const NO_OP = 'a no-op';

type Kind = 'prepare' | 'promise' | 'accept' | 'accepted';

const KINDS: ReadonlyMap<string, Kind> = new Map([
  ['prepare', 'prepare'],
  ['promise', 'promise'],
  ['promised', 'promise'],
  ['accept', 'accept'],
  ['accepted', 'accepted'],
]);

export interface Vote {
  readonly ballot: number;
  /** A command in short, or {@link NO_OP}. */
  readonly value: string;
}

/** A message of a slot's synod, when it is sent or when it arrives. Only a request to accept is sure to have its value. */
export interface SlotMessage extends Vote {
  readonly act: SentAct<ReplicatedLog> | DeliveredAct<ReplicatedLog>;
  readonly kind: Kind;
  readonly slot: number;
  readonly sender: NodeId;
  /** The vote that a promise names. */
  readonly named: Vote | null;
}

/** Each message of the run with its act. A batch gives the messages inside it. */
export function* singleMessages(
  cluster: LogCluster,
): Generator<readonly [SlotMessage['act'], Part]> {
  for (const act of cluster.acts) {
    if (act.kind !== 'sent' && act.kind !== 'delivered') continue;
    for (const message of unpacked(act.message)) yield [act, message];
  }
}

/** The name of a message is its `kind`, or else its first text. A batch is a list, or has no field but its name and one list. */
function unpacked(value: unknown): readonly Part[] {
  if (Array.isArray(value)) return value.flatMap(unpacked);
  if (typeof value !== 'object' || value === null) return [];
  const part = value as Part;
  const key =
    'kind' in part ? 'kind' : Object.keys(part).find((one) => typeof part[one] === 'string');
  const { [key ?? 'kind']: kind, ...fields } = part;
  const [list, ...more] = Object.values(fields);
  const isBatch =
    Array.isArray(list) && more.length === 0 && !KINDS.has(String(kind).toLowerCase());
  return isBatch ? unpacked(list) : [{ ...fields, kind }];
}

/** All messages of the synods in the order of the run. Empty if one of them has an unknown form, or if none is a prepare. */
export function slotMessages(cluster: LogCluster): readonly SlotMessage[] {
  const commands = new Map(cluster.operations.map(({ request }) => [told(request), request]));
  const valueIn = (part: unknown): string =>
    [...commands].find(([, command]) => partsAround(part, { slot: 0, command }).length > 0)?.[0] ??
    NO_OP;
  const found: SlotMessage[] = [];
  for (const [act, message] of singleMessages(cluster)) {
    const kind = KINDS.get(String(message.kind).toLowerCase());
    if (kind === undefined) continue;
    // The request of an owner may leave out ballot 0.
    const { slot, ballot = kind.startsWith('accept') ? 0 : undefined } = message;
    const vote = kind === 'promise' ? voteIn(message) : null;
    if (typeof slot !== 'number' || typeof ballot !== 'number' || vote === undefined) return [];
    // A further number may name a range of slots, and a flag may turn an answer into a refusal.
    const isPlain = Object.entries(message).every(
      ([key, field]) => ['kind', 'slot', 'ballot'].includes(key) || typeof field === 'object',
    );
    if (!isPlain || Object.values(message).some(Array.isArray)) return [];
    const sender = act.kind === 'sent' ? act.node : act.from;
    const named = vote && { ballot: Number(vote.ballot), value: valueIn(vote) };
    found.push({ act, kind, slot, ballot, sender, named, value: valueIn(message) });
  }
  return found.some(({ kind }) => kind === 'prepare') ? found : [];
}

/** The only further field of a promise: null, or a record with a ballot. Undefined for any other form. */
function voteIn({
  kind: _kind,
  slot: _slot,
  ballot: _ballot,
  ...rest
}: Part): Part | null | undefined {
  const [vote, ...more] = Object.values(rest) as (Part | null | undefined)[];
  return more.length === 0 && (vote === null || typeof vote?.ballot === 'number')
    ? vote
    : undefined;
}
