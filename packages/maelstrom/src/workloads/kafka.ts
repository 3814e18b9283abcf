import * as z from 'zod';
import { parseExactly } from '../protocol/exact-json.ts';
import type { Body } from '../protocol/message.ts';
import type { Settings } from '../settings.ts';
import { checkLogs, offsetsSchema, pollSchema } from './kafka-check.ts';
import { KeyPool } from './key-pool.ts';
import { type Ask, integer, type Workload } from './workload.ts';

type Offsets = Map<string, bigint>;

/** The most keys in a final request. A program may ask a service for each message, and must still answer in time. */
const FINAL_KEYS = 4;

/** Logs by key. Clients append to them, poll them, and commit the offsets that they have read. */
export function kafka({ keyCount = 4, maxWritesPerKey }: Settings): Workload {
  const pool = new KeyPool(keyCount, maxWritesPerKey);
  const usedKeys = new Set<string>();
  return {
    replies: {
      send: z.object({ offset: integer }),
      poll: pollSchema,
      commit_offsets: z.object({}),
      list_committed_offsets: offsetsSchema,
    },
    client(ask, draws) {
      let positions: Offsets = new Map();
      return async () => {
        if (draws.below(2) === 0) {
          const { key, value } = pool.toWrite(draws);
          usedKeys.add(String(key));
          await ask({ type: 'send', key: String(key), msg: messageOf(value) });
        } else if (positions.size === 0 || draws.below(4) === 0) {
          const keys = new Set(Array.from({ length: 3 }, () => String(pool.toRead(draws))));
          positions = await committed(ask, [...keys]);
        } else {
          const read = await poll(ask, positions);
          if (read !== undefined && read.size > 0)
            await ask({ type: 'commit_offsets', offsets: onWire(read) });
        }
      };
    },
    async finish(ask) {
      const keys = [...usedKeys];
      for (let at = 0; at < keys.length; at += FINAL_KEYS) {
        if (!(await readAll(ask, keys.slice(at, at + FINAL_KEYS), maxWritesPerKey))) return;
      }
    },
    allowsLag: true,
    check: checkLogs,
  };
}

/**
 * The message of a key's nth send. Messages are far from the usual offsets and do not ascend, so a program that confuses the
 * two fails. They repeat from key to key, as in Maelstrom.
 */
function messageOf(nth: number): number {
  return 1000 + (nth ^ 0b101);
}

/** Polls all messages of some keys, and lists their commits. Returns whether every request succeeded. */
async function readAll(ask: Ask, keys: readonly string[], mostWrites: number): Promise<boolean> {
  const positions = new Map(keys.map((key) => [key, 0n]));
  // A poll may return a single message. The bound stops at a program that invents messages.
  for (let left = keys.length * mostWrites; left >= 0; left--) {
    const read = await poll(ask, positions);
    if (read === undefined) return false;
    if (read.size === 0) break;
  }
  return (await ask({ type: 'list_committed_offsets', keys })) !== undefined;
}

async function committed(ask: Ask, keys: readonly string[]): Promise<Offsets> {
  const reply = await ask({ type: 'list_committed_offsets', keys });
  const offsets = reply && offsetsSchema.parse(reply).offsets;
  return new Map(
    keys.map((key) => {
      const offset = offsets?.[key] ?? 0n;
      return [key, offset < 0n ? 0n : offset];
    }),
  );
}

/** Polls and advances `positions`. Returns the last offset of each key that had new messages, or undefined if the poll failed. */
async function poll(ask: Ask, positions: Offsets): Promise<Offsets | undefined> {
  const reply = await ask({ type: 'poll', offsets: onWire(positions) });
  if (reply === undefined) return undefined;
  const messages = pollSchema.parse(reply).msgs;
  const read: Offsets = new Map();
  for (const [key, position] of positions) {
    const last = messages?.[key]?.at(-1)?.[0];
    if (last === undefined || last < position) continue;
    read.set(key, last);
    positions.set(key, last + 1n);
  }
  return read;
}

function onWire(offsets: Offsets): Body {
  return Object.fromEntries(
    [...offsets].map(([key, offset]) => [key, parseExactly(String(offset))]),
  );
}
