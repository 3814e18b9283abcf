// Explains why the recorded state of a channel is not the money that was on it.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';

type Channel = OutputAct<Bank, 'channel'>;

interface Why {
  /** Continues the sentence of the test. */
  readonly sentence: string;
  readonly advice: string;
}

const THE_STATE =
  "The state of a channel is the money that came in on it after this branch was recorded and before that channel's marker, in the order of arrival.";
const IN_GENERAL = `${THE_STATE} Money that this branch pays is no part of it. Give each channel of each snapshot a list of its own, not one shared array. Add an amount to its sender's list in every snapshot for which that channel is still open, and output each channel once.`;

/** Compares a recorded channel with the amounts that were on it. */
export function whyWrongChannel(
  cluster: Cluster<Bank>,
  channel: Channel | undefined,
  was: readonly number[],
): Why {
  const why =
    channel &&
    (inAnotherOrder(channel, was) ??
      mergedAmounts(channel, was) ??
      ofAnotherChannel(cluster, channel, was) ??
      inAnotherSnapshot(cluster, channel, was));
  return why ?? { sentence: '', advice: IN_GENERAL };
}

function inAnotherOrder({ data: { amounts } }: Channel, was: readonly number[]): Why | undefined {
  const sorted = (list: readonly number[]): string => list.toSorted((a, b) => a - b).join();
  if (amounts.join() === was.join() || sorted(amounts) !== sorted(was)) return undefined;
  return {
    sentence: '. The amounts are right, and only their order is wrong',
    advice: `${THE_STATE} Add each amount at the end of its list, and do not sort the list.`,
  };
}

/** Finds a list that has the sum of the amounts, or each of them only once. */
function mergedAmounts({ data: { amounts } }: Channel, was: readonly number[]): Why | undefined {
  if (amounts.length >= was.length) return undefined;
  const merged = [[was.reduce((sum, amount) => sum + amount, 0)], [...new Set(was)]];
  if (!merged.some((list) => list.join() === amounts.join())) return undefined;
  return {
    sentence: `. The list has ${amounts.length} of ${was.length} entries`,
    advice: `${THE_STATE} Each payment has an entry of its own, also if an earlier one had the same amount: keep a list, not a sum or a Set. If you do, see whether each payment reaches the list of every open snapshot.`,
  };
}

/** Finds a recorded amount that the branch has received, but never on this channel. */
function ofAnotherChannel(
  cluster: Cluster<Bank>,
  { node, event, data: { from, amounts } }: Channel,
  was: readonly number[],
): Why | undefined {
  const receipts = cluster
    .outputs('received')
    .filter((act) => act.node === node && act.event < event);
  const own = [
    ...was,
    ...receipts.filter(({ data }) => data.from === from).map(({ data }) => data.amount),
  ];
  const other = receipts.find(
    ({ data }) => amounts.includes(data.amount) && !own.includes(data.amount),
  );
  if (other === undefined) return undefined;
  return {
    sentence: `. ${node} got ${other.data.amount} from ${other.data.from} at #${other.event}, on another channel`,
    advice:
      "Add an amount only to the list of its sender, and output the list of the marker's sender. Give each channel of each snapshot a list of its own, not one shared array.",
  };
}

/** Finds a missing amount that the branch has recorded on the same channel for another snapshot. */
function inAnotherSnapshot(
  cluster: Cluster<Bank>,
  { node, data: { snapshot, from, amounts } }: Channel,
  was: readonly number[],
): Why | undefined {
  const missing = was.find((amount) => !amounts.includes(amount));
  if (missing === undefined) return undefined;
  const other = cluster
    .outputs('channel')
    .find(
      (act) =>
        act.node === node &&
        act.data.from === from &&
        act.data.snapshot !== snapshot &&
        Array.isArray(act.data.amounts) &&
        act.data.amounts.includes(missing),
    );
  if (other === undefined) return undefined;
  return {
    sentence: `. ${node} did record ${missing} for the snapshot '${other.data.snapshot}'`,
    advice:
      'One amount may belong to several snapshots. Go through all of them, and add it to each in which that channel is still open: do not stop at the first that is open, or closed. A marker closes the channel for its own snapshot only.',
  };
}
