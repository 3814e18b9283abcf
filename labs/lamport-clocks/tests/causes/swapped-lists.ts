// Part G: two reports that need all snapshots of a scene, and not only the wrong one.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';

/** Fails a run in which the one payment is in the list of `other` only, although it belongs to `owner` only. */
export function expectListsNotSwapped(cluster: Cluster<Bank>, owner: string, other: string): void {
  const [own, wrong] = [owner, other].map((name) => listOf(cluster, name));
  cluster.expect(
    own?.data.amounts.length !== 0 || wrong?.data.amounts.join() !== '10',
    `p1 has swapped two lists of the channel from p2. The 10 belong to the snapshot '${owner}' only, and p1 output them for '${other}' only. It recorded itself first for '${owner}', and got the marker of '${other}' first`,
    wrong,
    "Markers of different snapshots may come in any order. Find the list that a marker closes by the marker's snapshot and its sender: it need not be the oldest list that is open.",
  );
}

/** Fails a run in which the one payment belongs to all snapshots, and is in several of them, but not in all. */
export function expectNoLimitOnLists(cluster: Cluster<Bank>, names: readonly string[]): void {
  const lists = names.flatMap((name) => listOf(cluster, name) ?? []);
  const empty = lists.filter(({ data }) => data.amounts.length === 0);
  const right = lists.filter(({ data }) => data.amounts.join() === '10');
  cluster.expect(
    empty.length === 0 || right.length < 2,
    `p1 got 10 from p2 while that channel was open for ${names.length} snapshots. It recorded the amount for ${right.length} of them, and not for '${empty[0]?.data.snapshot}'`,
    empty[0],
    'Two snapshots at once work. Look for a limit on the snapshots that a branch keeps open, or that it goes through when money comes in. If there is none, see whether it compares the whole names of snapshots.',
  );
}

/** The state that p1 has output for its channel from p2, if that is a list. */
function listOf(cluster: Cluster<Bank>, snapshot: string): OutputAct<Bank, 'channel'> | undefined {
  return cluster
    .outputs('channel')
    .find(
      ({ node, data }) =>
        node === 'p1' &&
        data.from === 'p2' &&
        data.snapshot === snapshot &&
        Array.isArray(data.amounts),
    );
}
