// Explains why the recorded state of a channel is not the money that was on it.

import type { Cluster, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Bank } from '../../contract.ts';
import { handedOver, transmitted } from './payloads.ts';

type Channel = OutputAct<Bank, 'channel'>;

interface Marker {
  readonly from: NodeId;
  readonly snapshot: string;
  readonly event: number;
}

interface Why {
  /** Continues the sentence of the test. */
  readonly sentence: string;
  readonly advice: string;
}

const THE_STATE =
  "The state of a channel is the money that came in on it after this branch was recorded and before that channel's marker, in the order of arrival.";
const IN_GENERAL = `${THE_STATE} Money that this branch pays is no part of it. Give each channel of each snapshot a list of its own, not one shared array. Add an amount to its sender's list in every snapshot for which that channel is still open, and output each channel once.`;
const BY_BOTH = "find the list by two things, the marker's snapshot and its sender.";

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
      ownPayment(cluster, channel) ??
      neverReceived(cluster, channel, was) ??
      outsideItsTime(cluster, channel, was) ??
      addedTwice(cluster, channel, was) ??
      inAnotherSnapshot(cluster, channel, was) ??
      replacedList(cluster, channel, was) ??
      afterAnotherMarker(cluster, channel, was) ??
      besideAnotherSnapshot(cluster, channel, was));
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

/** Finds a recorded amount that the branch has paid, and never received. */
function ownPayment(cluster: Cluster<Bank>, channel: Channel): Why | undefined {
  const { node, event, data } = channel;
  const came = receiptsOn(cluster, channel).map((receipt) => receipt.data.amount);
  const paid = cluster
    .outputs('paid')
    .find(
      (act) =>
        act.node === node &&
        act.event < event &&
        data.amounts.includes(act.data.amount) &&
        !came.includes(act.data.amount),
    );
  if (paid === undefined) return undefined;
  return {
    sentence: `. ${node} paid ${paid.data.amount} itself, at #${paid.event}`,
    advice:
      'A branch records only the channels that lead to it, so money that it pays is in none of its lists. Add an amount to a list only in onDelivery, when it comes in.',
  };
}

/** Finds a recorded amount that no payment to the branch had. */
function neverReceived(
  cluster: Cluster<Bank>,
  { node, data: { from, amounts } }: Channel,
  was: readonly number[],
): Why | undefined {
  const known = cluster
    .outputs()
    .flatMap((act) =>
      act.node === node && (act.output === 'received' || act.output === 'paid')
        ? [act.data.amount]
        : [],
    );
  const unknown = amounts.find((amount) => !known.includes(amount) && !was.includes(amount));
  if (unknown === undefined) return undefined;
  return {
    sentence: `. ${node} has received no payment of ${unknown} from ${from}`,
    advice: `${THE_STATE} Each list begins empty. Add to it the amount of each message as it is: no balance, and no sum.`,
  };
}

/** Finds a recorded amount that came in on this channel, but before the branch's record or after the marker. */
function outsideItsTime(
  cluster: Cluster<Bank>,
  channel: Channel,
  was: readonly number[],
): Why | undefined {
  const { node, data } = channel;
  const receipt = receiptsOn(cluster, channel).find(
    ({ data: { amount } }) => data.amounts.includes(amount) && !was.includes(amount),
  );
  const record = recordOf(cluster, channel);
  if (receipt === undefined || record === undefined) return undefined;
  const got = `. ${node} got ${receipt.data.amount} at #${receipt.event}`;
  if (receipt.event < record.event) {
    const began = transmitted(cluster.acts, node, data.from).find(
      ({ payload }) => payload.kind === 'marker' && payload.snapshot === data.snapshot,
    )?.act;
    if (began !== undefined && began.event < receipt.event) {
      return {
        sentence: `${got}. It had sent its marker at #${began.event}, and said 'recorded' only at #${record.event}`,
        advice:
          "Say output('recorded', { snapshot, balance }) in the event in which you send the markers, with the balance of that moment. Do not wait for the other markers: that output tells the test where the cut is.",
      };
    }
    return {
      sentence: `${got}, before it recorded itself for this snapshot at #${record.event}`,
      advice: `That money is in the recorded balance. Each snapshot begins with empty lists of its own. If yours does, see which list you output at a marker: ${BY_BOTH}`,
    };
  }
  const marker = markersAt(cluster, node).find(
    ({ from, snapshot }) => from === data.from && snapshot === data.snapshot,
  );
  if (marker === undefined || marker.event > receipt.event) return undefined;
  return {
    sentence: `${got}, after the marker of that channel at #${marker.event}`,
    advice: `${THE_STATE} Close each channel at its own marker, also while others are open: ${BY_BOTH}`,
  };
}

/** Finds a missing amount that the branch has recorded on the same channel for another snapshot. */
function inAnotherSnapshot(
  cluster: Cluster<Bank>,
  channel: Channel,
  was: readonly number[],
): Why | undefined {
  const {
    node,
    event,
    data: { snapshot, from, amounts },
  } = channel;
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
  const did = `. ${node} did record ${missing} for the snapshot '${other.data.snapshot}'`;
  const closes = `A marker closes the channel for its own snapshot only, and leaves the lists of the others alone: ${BY_BOTH}`;
  const goThrough =
    'One amount may belong to several snapshots. Go through all of them, and add it to each in which that channel is still open';
  const marker = markersAt(cluster, node).find(
    (one) => one.from === from && one.snapshot === other.data.snapshot && one.event < event,
  );
  const after = receiptsOn(cluster, channel).find(
    ({ event: at, data: { amount } }) =>
      at > (marker?.event ?? Infinity) && was.includes(amount) && !amounts.includes(amount),
  );
  if (after !== undefined) {
    return {
      sentence: `${did}. The marker of that snapshot came on this channel at #${marker?.event}, and the ${after.data.amount} that came after it is missing too`,
      advice: `${closes} If your code does that, look at the receipt. ${goThrough}: do not stop at one in which it is closed.`,
    };
  }
  const isOlder = (recordOf(cluster, other)?.event ?? 0) < (recordOf(cluster, channel)?.event ?? 0);
  const mistake = isOlder
    ? 'do not stop at the first that is open.'
    : 'not only to the latest. A new snapshot leaves the lists of the earlier ones open.';
  return {
    sentence: `${did}, which began ${isOlder ? 'earlier' : 'later'} at ${node}`,
    advice: `${goThrough}: ${mistake}${marker === undefined ? '' : ` If your code does that, look at #${marker.event}. ${closes}`}`,
  };
}

/** Finds an amount that the list has more often than it came in, at a branch that knows of several snapshots. */
function addedTwice(
  cluster: Cluster<Bank>,
  channel: Channel,
  was: readonly number[],
): Why | undefined {
  const { node, data } = channel;
  const receipts = receiptsOn(cluster, channel);
  const came = receipts.map((receipt) => receipt.data.amount);
  const count = (list: readonly number[], amount: number): number =>
    list.filter((one) => one === amount).length;
  const receipt = receipts.find(
    ({ data: { amount } }) =>
      was.includes(amount) && count(data.amounts, amount) > count(came, amount),
  );
  if (receipt === undefined) return undefined;
  const known = cluster
    .outputs('recorded')
    .filter((act) => act.node === node && act.event < receipt.event);
  if (known.length < 2) return undefined;
  return {
    sentence: `. The list has ${receipt.data.amount} more often than it came in. ${node} got it at #${receipt.event}, when it had recorded itself for ${known.length} snapshots`,
    advice:
      'The snapshots seem to share one list, so that each of them adds the amount to it. Make a new array for each channel of each snapshot: a copy of a Map or of an object still has the same arrays in it.',
  };
}

/** Finds a list that has the last amounts of its channel, and lacks those before them. */
function replacedList(
  cluster: Cluster<Bank>,
  channel: Channel,
  was: readonly number[],
): Why | undefined {
  const { node, data } = channel;
  const count = data.amounts.length;
  if (count === 0 || count >= was.length) return undefined;
  const told = data.amounts.join();
  if (was.slice(-count).join() !== told || was.slice(0, count).join() === told) return undefined;
  const [lost, kept] = receiptsOn(cluster, channel).slice(-count - 1);
  if (lost === undefined || kept === undefined) return undefined;
  const sentence = `. The list lacks the ${lost.data.amount} of #${lost.event}, and has the ${kept.data.amount} of #${kept.event}, which came after it`;
  const between = [
    ...markersAt(cluster, node),
    ...cluster.outputs('recorded').filter((act) => act.node === node),
  ].find(({ event }) => event > lost.event && event < kept.event);
  const append =
    'Make each list once, when you record yourself, and add each amount at its end, however many there are. A new amount must not replace the list or an entry of it.';
  return {
    sentence,
    advice:
      between === undefined
        ? append
        : `${append} If your code does that, see what #${between.event} did to this list: a marker or a new snapshot leaves the other lists alone.`,
  };
}

/** Finds a marker of another channel or snapshot that came while this channel was open, and may have closed it. */
function afterAnotherMarker(
  cluster: Cluster<Bank>,
  channel: Channel,
  was: readonly number[],
): Why | undefined {
  const { node, data } = channel;
  const record = recordOf(cluster, channel);
  if (record === undefined || data.amounts.length >= was.length) return undefined;
  const missing = receiptsOn(cluster, channel).filter(({ event }) => event > record.event)[
    data.amounts.length
  ];
  if (missing === undefined) return undefined;
  const marker = markersAt(cluster, node).find(
    ({ from, snapshot, event }) =>
      event >= record.event &&
      event < missing.event &&
      (from !== data.from || snapshot !== data.snapshot),
  );
  if (marker === undefined) return undefined;
  const other = marker.snapshot === data.snapshot ? '' : ` for the snapshot '${marker.snapshot}'`;
  return {
    sentence: `. ${node} got a marker of ${marker.from}${other} at #${marker.event}, which leaves this channel open`,
    advice: `${THE_STATE} Add each amount to its sender's list in every snapshot for which that channel is still open. If your code does that, see which list that marker closed, and which one you output: ${BY_BOTH}`,
  };
}

/** Finds that an amount is missing at a branch that knows of several snapshots. */
function besideAnotherSnapshot(
  cluster: Cluster<Bank>,
  { node, event, data }: Channel,
  was: readonly number[],
): Why | undefined {
  const other = cluster
    .outputs('recorded')
    .findLast(
      (act) => act.node === node && act.data.snapshot !== data.snapshot && act.event < event,
    );
  if (other === undefined || data.amounts.length >= was.length) return undefined;
  return {
    sentence: `. ${node} had also recorded itself for the snapshot '${other.data.snapshot}', at #${other.event}`,
    advice:
      'Go through all snapshots when money comes in, and add it to each in which that channel is still open: do not stop at one in which it is closed. A new snapshot gets new lists, and leaves those of the others alone.',
  };
}

function recordOf(
  cluster: Cluster<Bank>,
  { node, data }: Channel,
): OutputAct<Bank, 'recorded'> | undefined {
  return cluster
    .outputs('recorded')
    .find((act) => act.node === node && act.data.snapshot === data.snapshot);
}

/** The money that came in on a channel before its state was output. */
function receiptsOn(
  cluster: Cluster<Bank>,
  { node, event, data }: Channel,
): readonly OutputAct<Bank, 'received'>[] {
  return cluster
    .outputs('received')
    .filter((act) => act.node === node && act.data.from === data.from && act.event < event);
}

/** The markers that the links handed to a branch, in the order of arrival. */
function markersAt(cluster: Cluster<Bank>, node: NodeId): readonly Marker[] {
  return cluster.nodes
    .flatMap((from) =>
      handedOver(cluster.acts, from, node).flatMap(({ act, payload }) =>
        payload.kind === 'marker' ? [{ from, snapshot: payload.snapshot, event: act.event }] : [],
      ),
    )
    .toSorted((a, b) => a.event - b.event);
}
