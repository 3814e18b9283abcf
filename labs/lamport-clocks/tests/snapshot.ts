// Checks that a snapshot is a consistent cut with all the money in it.

import { invariant, type Act, type Cluster, type OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Bank } from '../contract.ts';
import { OPENING_BALANCE } from '../given.ts';
import { whyCountedTwice } from './causes/counted-twice.ts';
import { refusedAndSubtracted } from './causes/transfers.ts';
import { whyWrongChannel } from './causes/wrong-channel.ts';

type Recorded = OutputAct<Bank, 'recorded'>;

/** A branch pays no more than it has. It receives each payment to it once, and in order. */
export const moneyIsKept = invariant<Bank>(
  'money is neither made nor lost: what is received was paid, once',
  (report) => {
    const balances = new Map<NodeId, number>();
    const onItsWay = new Map<string, number[]>();
    const channelOf = (from: NodeId, to: NodeId): number[] => {
      const channel = onItsWay.get(`${from}>${to}`) ?? [];
      onItsWay.set(`${from}>${to}`, channel);
      return channel;
    };
    return (act) => {
      if (act.kind !== 'output') return;
      const { node } = act;
      const balance = balances.get(node) ?? OPENING_BALANCE;
      if (act.output === 'paid') {
        const { to, amount } = act.data;
        if (to === node) {
          report(
            `${node} paid ${amount} to itself, and no channel of a snapshot can hold that money`,
            act,
            'Do nothing if `to` is this branch itself.',
          );
        }
        if (amount > balance) report(`${node} had ${balance} and paid ${amount} to ${to}`);
        balances.set(node, balance - amount);
        channelOf(node, to).push(amount);
      } else if (act.output === 'received') {
        const { from, amount } = act.data;
        const due = channelOf(from, node).shift();
        if (due !== amount) {
          report(
            `${node} received ${amount} of ${from}, and what ${from} had paid to it is ${due ?? 'nothing more'}`,
          );
        }
        balances.set(node, balance + amount);
      }
    };
  },
  {
    advice:
      'Take an amount from the balance when you pay it, only if the balance covers it, and add it when the link delivers it: once for each payment.',
  },
);

/** A branch records its state once for each snapshot. */
export const recordsOnce = invariant<Bank>(
  'a branch records itself once for each snapshot',
  (report) => {
    const firsts = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'recorded') return;
      const { snapshot } = act.data;
      const first = firsts.get(`${act.node} ${snapshot}`);
      if (first === undefined) firsts.set(`${act.node} ${snapshot}`, act.event);
      else {
        report(
          `${act.node} recorded itself twice for the snapshot '${snapshot}': the first time, at #${first}, counts`,
        );
      }
    };
  },
  {
    advice:
      'Remember the name of each snapshot for which you have recorded yourself, also when it is complete. Neither a marker nor a request with that name records the branch again.',
  },
);

/** Whether a snapshot has the states of all branches and all channels. */
export function isComplete(cluster: Cluster<Bank>, snapshot: string): boolean {
  const count = cluster.nodes.length;
  const states = cluster.outputs('recorded').filter(({ data }) => data.snapshot === snapshot);
  const channels = cluster.outputs('channel').filter(({ data }) => data.snapshot === snapshot);
  return states.length >= count && channels.length >= count * (count - 1);
}

/** The names of the snapshots that were asked for. */
export function snapshotsOf(cluster: Cluster<Bank>): readonly string[] {
  return [
    ...new Set(
      cluster.operations.flatMap(({ request }) =>
        request.kind === 'snapshot' ? [request.name] : [],
      ),
    ),
  ];
}

/** The payments and the receipts of a channel, in order. */
function movesOn(
  cluster: Cluster<Bank>,
  from: NodeId,
  to: NodeId,
): {
  readonly paid: readonly OutputAct<Bank, 'paid'>[];
  readonly received: readonly OutputAct<Bank, 'received'>[];
} {
  return {
    paid: cluster.outputs('paid').filter(({ node, data }) => node === from && data.to === to),
    received: cluster
      .outputs('received')
      .filter(({ node, data }) => node === to && data.from === from),
  };
}

/** Those of these acts that came before a record. One event may have both. */
function before<A extends Act<Bank>>(
  { acts }: Cluster<Bank>,
  some: readonly A[],
  recorded: Recorded,
): readonly A[] {
  const end = acts.indexOf(recorded);
  return some.filter((act) => acts.indexOf(act) < end);
}

/** The money on a channel at the cut: paid before its sender was recorded, received after its receiver was. */
function onChannel(cluster: Cluster<Bank>, from: Recorded, to: Recorded): readonly number[] {
  const { paid, received } = movesOn(cluster, from.node, to.node);
  return before(cluster, paid, from)
    .slice(before(cluster, received, to).length)
    .map(({ data }) => data.amount);
}

/**
 * Expects that the cut has the payment of each receipt that it has. Only money counts: a marker belongs to the
 * algorithm that watches the bank, and that of another snapshot may cross the cut in either direction.
 */
function expectNoMoneyFromTheFuture(cluster: Cluster<Bank>, from: Recorded, to: Recorded): void {
  const { paid, received } = movesOn(cluster, from.node, to.node);
  const count = before(cluster, paid, from).length;
  const receipt = before(cluster, received, to)[count];
  if (receipt === undefined) return;
  const { snapshot } = to.data;
  const why = whyCountedTwice(cluster, snapshot, receipt);
  cluster.expect(
    false,
    `the snapshot '${snapshot}' is no consistent cut: ${from.node} recorded itself at #${from.event}, and then paid ${receipt.data.amount} at #${paid[count]?.event}. ` +
      `${to.node} received that money at #${receipt.event}, and then recorded itself at #${to.event}. ${why.sentence}`,
    to,
    why.advice,
  );
}

/** Names the first money that came in while a channel was open, so that the report lists that event. */
function unrecordedReceipt(
  cluster: Cluster<Bank>,
  to: Recorded,
  channel: OutputAct<Bank, 'channel'> | undefined,
): string {
  if (channel === undefined) return '';
  const receipt = cluster
    .outputs('received')
    .find(
      ({ node, data, event }) =>
        node === to.node &&
        data.from === channel.data.from &&
        event > to.event &&
        event < channel.event,
    );
  if (receipt === undefined) return '';
  return `. ${to.node} recorded itself at #${to.event}, and received ${receipt.data.amount} on that channel at #${receipt.event}`;
}

/** Expects that a complete snapshot is a consistent cut, with the true balances and channels, and with all the money. */
export function expectConsistentCut(cluster: Cluster<Bank>, snapshot: string): void {
  const recorded = cluster.outputs('recorded').filter(({ data }) => data.snapshot === snapshot);
  let total = 0;
  for (const to of recorded) {
    total += to.data.balance;
    for (const from of recorded) {
      if (from === to) continue;
      expectNoMoneyFromTheFuture(cluster, from, to);
      const channels = cluster
        .outputs('channel')
        .filter(
          ({ node, data }) =>
            node === to.node && data.snapshot === snapshot && data.from === from.node,
        );
      const [channel] = channels;
      cluster.expect(
        channel !== undefined,
        `${to.node} has no output 'channel' with from: '${from.node}' for the snapshot '${snapshot}'`,
        cluster
          .outputs('channel')
          .findLast(({ node, data }) => node === to.node && data.snapshot === snapshot) ?? to,
        "Output each channel once, when its own marker comes. In output('channel', { snapshot, from, amounts }), `from` is the branch that sent that marker.",
      );
      const was = onChannel(cluster, from, to);
      const told = channel?.data.amounts ?? [];
      cluster.expect(Array.isArray(told), `${to.node} recorded no list for a channel`, channel);
      if (channels.length !== 1 || told.join() !== was.join()) {
        const why = whyWrongChannel(cluster, channel, was);
        cluster.expect(
          false,
          `the snapshot '${snapshot}' has ${listed(told)} on the channel from ${from.node} to ${to.node}` +
            `${channels.length > 1 ? `, and ${channels.length - 1} times more` : ''}, and there was ${listed(was)}` +
            (told.length === 0 ? unrecordedReceipt(cluster, to, channel) : '') +
            why.sentence,
          channels.at(-1) ?? to,
          why.advice,
        );
      }
      total += told.reduce((sum, amount) => sum + amount, 0);
    }
    const balance = balanceAt(cluster, to);
    if (to.data.balance !== balance) {
      const refused = refusedAndSubtracted(cluster, to, balance - to.data.balance);
      cluster.expect(
        false,
        `${to.node} recorded a balance of ${to.data.balance}, and had ${balance}${refused === undefined ? '' : `. ${refused.sentence}`}`,
        to,
        refused?.advice ??
          'Record the balance of that moment. Add all money to the balance when it comes in, also money that you record for a channel.',
      );
    }
  }
  const all = OPENING_BALANCE * cluster.nodes.length;
  cluster.expect(
    total === all,
    `the snapshot '${snapshot}' has ${total} in it, and the bank has ${all}`,
  );
}

function balanceAt({ acts }: Cluster<Bank>, recorded: Recorded): number {
  let balance = OPENING_BALANCE;
  for (const act of acts) {
    if (act === recorded) break;
    if (act.kind !== 'output' || act.node !== recorded.node) continue;
    if (act.output === 'paid') balance -= act.data.amount;
    if (act.output === 'received') balance += act.data.amount;
  }
  return balance;
}

function listed(amounts: readonly number[]): string {
  return amounts.length === 0 ? 'nothing' : amounts.join(' + ');
}
