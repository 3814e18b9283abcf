// A process for one contender at one size: what the engine learned from another contender would change how it runs this. Only a smoke
// run has all in one process.

import { contenderOf, type ContenderName } from './contenders/index.ts';
import { deliveriesPerMs, type Contender } from './workload.ts';

export interface Entry {
  readonly contender: ContenderName;
  readonly nodes: number;
}

/** A message to the arena: which entry to run, and for how long in real time. */
export interface Round {
  readonly entry: Entry;
  readonly wallMs: number;
}

export interface Score {
  readonly deliveries: number;
  readonly seconds: number;
  /** How many deliveries this much virtual time had to bring: says whether all did the same work. */
  readonly expected: number;
}

const CHUNK_DELIVERIES = 5_000;
/**
 * All nodes start at once, so messages first come in waves. After this time, as many are delivered in each millisecond as
 * the workload has.
 */
const STEADY_AFTER_MS = 30;

const contenders = new Map<string, Contender>();

process.on('message', (round: Round) => {
  const key = JSON.stringify(round.entry);
  const contender = contenders.get(key) ?? steady(round.entry);
  process.send?.(run(contender, round));
  if (contender.close === undefined) contenders.set(key, contender);
  else contender.close();
});
process.on('disconnect', () => process.exit());

function steady({ contender, nodes }: Entry): Contender {
  const made = contenderOf(contender)(nodes);
  made.advance(STEADY_AFTER_MS);
  return made;
}

function run(contender: Contender, { entry, wallMs }: Round): Score {
  const chunkMs = Math.max(1, Math.round(CHUNK_DELIVERIES / deliveriesPerMs(entry.nodes)));
  let deliveries = 0;
  let virtualMs = 0;
  const begun = process.hrtime.bigint();
  const end = begun + BigInt(Math.round(wallMs * 1e6));
  let now = begun;
  while (now < end) {
    deliveries += contender.advance(chunkMs);
    virtualMs += chunkMs;
    now = process.hrtime.bigint();
  }
  return {
    deliveries,
    seconds: Number(now - begun) / 1e9,
    expected:
      contender.doesOtherWork === true ? deliveries : virtualMs * deliveriesPerMs(entry.nodes),
  };
}
