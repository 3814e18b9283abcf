// Advice that shows the right steps, so that a student can find the first one that differs.

import { type Hash64, pairName, permutationOf, placeOf } from '../../given.ts';

const COMPARE_THE_SCORES =
  'Print your scores with console.log. If they differ from these, use placeOf(pairName(member.name, key), membership.bits): the name comes first. ' +
  'If they are the same, check your comparison: keep the best score together with its member, also a score of 0, and let the names decide only between equal scores.';

/** Advice for a wrong owner by rendezvous hashing. */
export function adviceOnScores(bits: number, key: string, right: string, said: string): string {
  const scoreOf = (name: string): number => placeOf(pairName(name, key), bits);
  if (scoreOf(right) !== scoreOf(said)) return COMPARE_THE_SCORES;
  return (
    `${right} and ${said} have the same score, so their names decide. With > or >= on the scores alone, the order of your loop decides instead. ` +
    'If you compare the names, print your scores with console.log: they tie only with placeOf(pairName(member.name, key), membership.bits).'
  );
}

/** The values of the published loop in each round. */
export function roundsOfJump({ high, low }: Hash64, buckets: number): string {
  let key = (BigInt(high) << 32n) | BigInt(low);
  const start = `Print key and j with console.log. The key should begin as ${key}n.`;
  const rounds: string[] = [];
  for (let j = 0; j < buckets;) {
    key = BigInt.asUintN(64, key * 2862933555777941757n + 1n);
    j = Math.floor((j + 1) * (2 ** 31 / Number((key >> 33n) + 1n)));
    rounds.push(`After round ${rounds.length + 1}, key is ${key}n and j is ${j}.`);
  }
  return [start, ...rounds].join(' ');
}

/** Advice for a bucket after the last, or below -1, which only a j with a sign gives. */
export function adviceOnBucket(bucket: number | undefined, buckets: number): string | undefined {
  if (bucket !== undefined && bucket >= buckets)
    return `There is no bucket ${bucket}: the last is ${buckets - 1}. The loop runs only while j < buckets, and returns b, which is the last j that passed this check.`;
  if (bucket === undefined || bucket >= -1) return undefined;
  return 'Your bucket is negative, so j was. On numbers, |, ~~ and << give a sign from 2³¹ on: round j down with Math.floor, and write 2 ** 31 instead of 1 << 31. If your key is negative, cut it with BigInt.asUintN(64, …).';
}

/** Describes the first turn whose entry has another owner in `table`. */
export function adviceOnTurn(
  members: readonly string[],
  table: readonly string[],
): string | undefined {
  const inTurn = members.toSorted();
  const taken = new Set<number>();
  while (taken.size < table.length) {
    const name = inTurn[taken.size % inTurn.length] ?? '';
    const { offset, skip } = permutationOf(name, table.length);
    const tried = [offset];
    let entry = offset;
    while (taken.has(entry)) {
      entry = (entry + skip) % table.length;
      tried.push(entry);
    }
    taken.add(entry);
    if (table[entry] === name) continue;
    return (
      `Members take turns in the order ${inTurn.join(', ')}, so turn ${taken.size} is that of ${name}. ` +
      `permutationOf('${name}', ${table.length}) gives the offset ${offset} and the skip ${skip}. ` +
      (tried.length === 1
        ? `Its first choice, entry ${entry}, is free. `
        : `Its choices are ${tried.join(', ')}, and only entry ${entry} is free: it goes on to that one in the same turn. `) +
      `Your table has ${table[entry]} there. Print each of your turns with console.log, and compare.`
    );
  }
  return undefined;
}
