// Part G: explains wrong payments by the first request or message that a branch got wrong.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Bank } from '../../contract.ts';
import { OPENING_BALANCE } from '../../given.ts';
import { USE_THE_LINKS } from './link-misuse.ts';

type Cause = StallCause<Bank> | undefined;

const PAY =
  "In Branch.onRequest, pay a transfer to another branch if the balance covers it, also if it takes all: subtract the amount, say output('paid', { to, amount }), and transmit the money.";
const ALL_OF_IT = 'A branch may pay all that it has: refuse only an amount that is greater.';
const REFUSE =
  'Refuse a transfer that is greater than the balance, and one to the branch itself. Subtract each payment from the balance.';
const FORGET =
  'If the balance is too small, do nothing: keep no refused transfer to pay it when money has come in.';
const TRANSMIT =
  "After output('paid', …), call this.transmit(to, { kind: 'money', amount }). send() goes around the links.";
const RECEIVE = `In onDelivery, add money to the balance and say output('received', { from, amount }). ${USE_THE_LINKS}`;

/** Finds the first transfer that was wrongly paid, refused, sent or received. For a run without faults. */
export function wrongTransfer(cluster: Cluster<Bank>): Cause {
  const balances = new Map<NodeId, number>();
  for (const act of cluster.acts) {
    const balance = balances.get(act.node) ?? OPENING_BALANCE;
    if (act.kind === 'output' && act.output === 'paid')
      balances.set(act.node, balance - act.data.amount);
    if (act.kind === 'output' && act.output === 'received')
      balances.set(act.node, balance + act.data.amount);
    const cause =
      wrongPayment(cluster, act, balance) ?? notReceived(cluster, act) ?? paidLater(cluster, act);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** Finds a transfer that a branch refused before its record, for just the amount that the recorded balance lacks. */
export function refusedAndSubtracted(
  cluster: Cluster<Bank>,
  record: Act<Bank>,
  missing: number,
): Cause {
  const paidIn = new Set(cluster.outputs('paid').map(({ event }) => event));
  const at = cluster.acts.find(
    (act) =>
      act.kind === 'requested' &&
      act.node === record.node &&
      act.event < record.event &&
      act.request.kind === 'transfer' &&
      act.request.amount === missing &&
      !paidIn.has(act.event),
  );
  if (at === undefined) return undefined;
  return {
    sentence: `At #${at.event} it refused a transfer of the ${missing} that it lacks`,
    at,
    advice:
      'A refused transfer leaves the balance as it is, also one to the branch itself. Check first, and subtract afterwards. If your code does that, see whether it adds all money that comes in, also money that it records for a channel.',
  };
}

function wrongPayment(cluster: Cluster<Bank>, at: Act<Bank>, balance: number): Cause {
  if (at.kind !== 'requested' || at.request.kind !== 'transfer') return undefined;
  const { to, amount } = at.request;
  const asked = `${at.node} had ${balance} and was asked to pay ${amount} to ${to === at.node ? 'itself' : to}`;
  const hasPaid = cluster.outputs('paid').some(({ event }) => event === at.event);
  if (amount > balance || to === at.node) {
    return hasPaid ? { sentence: `${asked}, and it paid`, at, advice: REFUSE } : undefined;
  }
  if (!hasPaid) {
    const sentence = `${asked}, and it has no output 'paid'`;
    const receipt = cluster
      .outputs('received')
      .findLast(({ node, event }) => node === at.node && event < at.event);
    if (receipt === undefined || amount <= balance - receipt.data.amount)
      return { sentence, at, advice: PAY };
    const first = amount === balance ? `${ALL_OF_IT} If your code allows that, see` : 'See';
    return {
      sentence: `${sentence}. It had received ${receipt.data.amount} at #${receipt.event}`,
      at,
      advice: `${first} whether the balance rose at #${receipt.event}: onDelivery has to add the money to it. ${PAY}`,
    };
  }
  const sent = cluster.sent((act) => act.event === at.event && act.to === to);
  if (sent.some(({ message }) => message.kind === 'data')) return undefined;
  const sentence = `${at.node} paid ${amount}, and transmitted nothing to ${to}`;
  return { sentence, at, advice: TRANSMIT };
}

function paidLater({ acts }: Cluster<Bank>, at: Act<Bank>): Cause {
  if (at.kind !== 'output' || at.output !== 'paid') return undefined;
  const { to, amount } = at.data;
  const asked = acts.findLast(
    (act) =>
      act.kind === 'requested' &&
      act.node === at.node &&
      act.event <= at.event &&
      act.request.kind === 'transfer' &&
      act.request.to === to &&
      act.request.amount === amount,
  );
  if (asked === undefined) return undefined;
  const wasPaid = acts.some((act) => act.kind === 'output' && act.event === asked.event);
  if (wasPaid) return undefined;
  const sentence = `${at.node} refused to pay ${amount} to ${to} at #${asked.event}, and paid it later`;
  return { sentence, at, advice: FORGET };
}

function notReceived(cluster: Cluster<Bank>, at: Act<Bank>): Cause {
  if (at.kind !== 'delivered' || at.message.kind !== 'data') return undefined;
  if (at.message.payload.kind !== 'money') return undefined;
  if (cluster.outputs('received').some(({ event }) => event === at.event)) return undefined;
  const sentence = `money of ${at.from} came to ${at.node}, and ${at.node} has no output 'received' for it`;
  return { sentence, at, advice: RECEIVE };
}
