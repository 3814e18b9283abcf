import { invariant, type Act, type Report as ReportOf } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Aggregation, AggregatorOutputs } from '../contract.ts';
import { measurement, type AggregatorMessage, type Transfer } from '../given.ts';
import { whyNotJoined } from './causes/failed-join.ts';
import { whyWaiting } from './causes/waiting-transfer.ts';
import { whyWrongAfter } from './causes/wrong-arrival.ts';

type Mass = AggregatorOutputs['holds'];
type Report = ReportOf<Aggregation>;

const HALVES =
  "A new transfer takes half of the sum and half of the weight, and the node keeps the other halves. Send it in the handler that halves. A retry changes nothing, and mass that was sent is never taken back. Call output('holds', …) after each change.";

/** The mass that a node should have, computed from its messages. */
interface Account {
  /** Undefined until the node's first output after a start. */
  mass: { epoch: number; sum: number; weight: number } | undefined;
  /** The mass in the node's last output. */
  shown: Mass | undefined;
  /** The highest epoch in any output of the node, in all its lives. */
  lastEpoch: number;
  /** The transfers that were added to the mass in this epoch. */
  readonly added: Set<string>;
  /** Whether the last message was a transfer that made the node join its epoch, and has got no receipt. */
  mayAwaitRetry: boolean;
  /** The node's last event, and the rule for it. A wrong mass is noticed only when the next event begins. */
  last?: { readonly act: Act<Aggregation>; readonly advice: string; readonly isJoin?: boolean };
}

/** A transfer as it was first sent. */
interface Sent {
  readonly to: NodeId;
  readonly transfer: Transfer;
  /** The event in which its receipt came. */
  confirmedAt?: number;
}

/**
 * Computes the mass that each node should hold: its mass at the beginning of the epoch, plus what it received, less what it
 * sent. If all nodes hold that, the total mass of an epoch, with transfers on their way, is the same after every event.
 *
 * @see Kempe, Dobra and Gehrke 2003, on mass conservation
 */
export const massIsConserved = invariant<Aggregation>(
  'what a node has is what it began with, and what it got, less what it gave: mass is neither made nor lost',
  (report, cluster) => {
    const accounts = new Map<NodeId, Account>();
    for (const node of cluster.nodes) {
      const added = new Set<string>();
      accounts.set(node, {
        mass: undefined,
        shown: undefined,
        lastEpoch: 0,
        added,
        mayAwaitRetry: false,
      });
    }
    const sent = new Map<string, Sent>();
    return (act) => {
      if (!('node' in act) || act.node === undefined) return;
      const { node } = act;
      const account = accounts.get(node);
      if (account === undefined) return;
      if (act.kind === 'crashed') {
        account.mass = undefined;
        account.shown = undefined;
        account.added.clear();
        account.mayAwaitRetry = false;
      } else if (act.kind === 'started') {
        account.last = {
          act,
          advice: 'A node begins with measurement(this.id) and a weight of 1.',
        };
      } else if (act.kind === 'delivered') {
        compare(report, cluster.acts, node, account);
        account.last = {
          act,
          advice: ruleFor(account, act.from, act.message),
          isJoin: act.message.epoch > (account.mass?.epoch ?? Infinity),
        };
        arrive(node, account, act.from, act.message);
        if (act.message.kind === 'receipt') {
          const first = sent.get(`${node} ${act.message.epoch} ${act.message.number}`);
          if (first !== undefined) first.confirmedAt ??= act.event;
        }
      } else if (act.kind === 'timer' || act.kind === 'requested') {
        compare(report, cluster.acts, node, account);
        account.last = { act, advice: HALVES };
      } else if (act.kind === 'sent' && act.message.kind === 'transfer') {
        leave(report, sent, { node, account, to: act.to, transfer: act.message });
      } else if (act.kind === 'sent' && act.message.kind === 'receipt') {
        account.mayAwaitRetry = false;
      } else if (act.kind === 'output') {
        if (account.mass === undefined) begin(report, node, account, act.data);
        account.shown = act.data;
        account.lastEpoch = Math.max(account.lastEpoch, act.data.epoch);
      }
    };
  },
  {
    advice:
      'Write down what the node had before this event, what came and what left. Was something added twice, or halved and not sent, or is it of another epoch? And output what you hold after every change.',
  },
);

/** After a receipt the sender of a transfer forgets it. So a receipt must name a transfer that has arrived. The other answer, outdated, names the present epoch. */
export const receiptsAreTrue = invariant<Aggregation>(
  'a receipt says that this very transfer has been added, in the epoch in which both are, and outdated names the present epoch',
  (report) => {
    const came = new Set<string>();
    const epochs = new Map<NodeId, number>();
    return (act) => {
      if (act.kind === 'output') epochs.set(act.node, act.data.epoch);
      if (act.kind === 'delivered' && act.message.kind === 'transfer') {
        const { epoch, number } = act.message;
        came.add(`${act.node} ${act.from} ${epoch} ${number}`);
      }
      if (act.kind !== 'sent') return;
      const present = epochs.get(act.node) ?? act.message.epoch;
      if (act.message.kind === 'outdated' && act.message.epoch < present) {
        report(
          `${act.node} is in epoch ${present}, and sent ${act.to} outdated with epoch ${act.message.epoch}`,
          act,
          'Put your own epoch into outdated, not that of the transfer. The other node learns from it which epoch to join.',
        );
      }
      if (act.message.kind !== 'receipt') return;
      const { epoch, number } = act.message;
      const named = `a receipt for transfer ${number} of epoch ${epoch}`;
      if (!came.has(`${act.node} ${act.to} ${epoch} ${number}`)) {
        report(`${act.node} sent ${act.to} ${named}, which has not come from there`);
      }
      if (present > epoch) {
        report(`${act.node} is in epoch ${present}, and sent ${act.to} ${named}`);
      }
    };
  },
  {
    advice:
      'Neither add nor acknowledge a transfer of an earlier epoch: answer it with outdated. A receipt repeats the epoch and the number of its transfer.',
  },
);

/** A node may round its estimate. */
const ESTIMATE_ERROR = 1e-3;

/** The other rules and most goals look only at outputs. This one ties the answers to them. */
export const estimatesAreOfTheMass = invariant<Aggregation>(
  'an estimate is the sum that a node holds, divided by its weight, and names its epoch',
  (report) => {
    const shown = new Map<NodeId, { mass: Mass; event: number }>();
    return (act) => {
      if (act.kind === 'crashed') shown.delete(act.node);
      if (act.kind === 'output') shown.set(act.node, { mass: act.data, event: act.event });
      if (act.kind !== 'responded') return;
      const last = shown.get(act.node);
      if (last === undefined) return;
      const { epoch, average } = act.response;
      const ratio = last.mass.sum / last.mass.weight;
      const holds = `it holds ${massText(last.mass)} (#${last.event})`;
      if (!(Math.abs(average - ratio) <= ESTIMATE_ERROR)) {
        report(`${act.node} estimates ${average}, not ${ratio}: ${holds}`, act);
      } else if (epoch !== last.mass.epoch) {
        report(`the estimate of ${act.node} names epoch ${epoch}, but ${holds}`, act);
      }
    };
  },
  {
    advice:
      'Answer with your present epoch and with sum / weight, however small the weight is. Transfers that wait for a receipt do not count. If you keep the estimate in a field, renew it when you join an epoch, too.',
  },
);

/** A transfer that its sender has sent, and for which no receipt has come since. */
interface Waiting {
  readonly epoch: number;
  readonly number: number;
  /** The event in which it was sent. */
  readonly event: number;
  otherReceipt?: string;
}

/** Transfers without a receipt are bounded. Otherwise an unreachable node would drain the mass of the others. */
export const oneAtATime = invariant<Aggregation>(
  'a node makes a new transfer to another only when it has the receipt for its last one',
  (report, cluster) => {
    const waiting = new Map<string, Waiting>();
    return (act) => {
      if (act.kind === 'delivered' && act.message.kind === 'receipt') {
        const link = `${act.node} ${act.from}`;
        const last = waiting.get(link);
        const { epoch, number } = act.message;
        if (last?.epoch === epoch && last.number === number) waiting.delete(link);
        else if (last !== undefined) {
          last.otherReceipt = `. The receipt at #${act.event} was for transfer ${number} of epoch ${epoch}`;
        }
      }
      if (act.kind !== 'sent' || act.message.kind !== 'transfer') return;
      const link = `${act.node} ${act.to}`;
      const { epoch, number } = act.message;
      const last = waiting.get(link);
      if (last?.epoch === epoch && last.number < number) {
        const { sentence, advice } = whyWaiting(cluster, act, last);
        report(
          `${act.node} sent ${act.to} transfer ${number}, and ${sentence}${last.otherReceipt ?? ''}`,
          act,
          advice,
        );
      }
      // A transfer that is sent again is in the map already. The first one of a new epoch replaces the old entry.
      if (last === undefined || last.epoch < epoch)
        waiting.set(link, { epoch, number, event: act.event });
    };
  },
  {
    advice:
      'A transfer waits until a receipt names both its epoch and its number. Until then, send it again in each round, and draw new partners from the other nodes.',
  },
);

function begin(report: Report, node: NodeId, account: Account, shown: Mass): void {
  if (shown.epoch <= account.lastEpoch) {
    report(
      `${node} came back from its crash in epoch ${shown.epoch}, and had mass in epoch ${account.lastEpoch} before: it brings in its own a second time`,
      undefined,
      'Write and sync the epoch whenever you join one: your very first one too, and one that another node began. In onStart, begin the epoch after the one on the disk.',
    );
  }
  account.mass = ownMass(node, shown.epoch);
}

function ownMass(node: NodeId, epoch: number): { epoch: number; sum: number; weight: number } {
  return { epoch, sum: measurement(node), weight: 1 };
}

/** How this message has to change its receiver's mass. */
function ruleFor({ mass, added }: Account, from: NodeId, message: AggregatorMessage): string {
  const epoch = mass?.epoch ?? message.epoch;
  if (message.epoch > epoch) {
    return 'Any message of a later epoch makes a node join that epoch. It starts again with its measurement and a weight of 1, and forgets waiting transfers and the numbers that it has added. It outputs what it holds now, and then handles the message. A receipt says that the transfer was added.';
  }
  if (message.kind !== 'transfer') return 'Within an epoch, only transfers change the mass.';
  if (message.epoch < epoch)
    return 'Do not add a transfer of an earlier epoch. Answer it with outdated.';
  return added.has(`${from} ${message.number}`)
    ? 'This transfer had arrived before. Remember the greatest number added from each sender. A transfer with that number or a smaller one is a copy: acknowledge it, and do not add it. Look each sender up by its whole name, and forget its number only when you join an epoch.'
    : "This transfer is new in this epoch. Add its sum and its weight, and call output('holds', …). Each sender counts for itself: the same number from another sender is no copy. Compare numbers as numbers, and join a sender and a number only with a separator. If you added it, look at the round before: halve only when you send a new transfer, not for a retry.";
}

function arrive(node: NodeId, account: Account, from: NodeId, message: AggregatorMessage): void {
  if (account.mass === undefined) return;
  if (message.epoch > account.mass.epoch) {
    account.mass = ownMass(node, message.epoch);
    account.added.clear();
    account.mayAwaitRetry = message.kind === 'transfer';
  }
  if (message.kind !== 'transfer' || message.epoch !== account.mass.epoch) return;
  const it = `${from} ${message.number}`;
  if (account.added.has(it)) return;
  account.added.add(it);
  account.mass.sum += message.sum;
  account.mass.weight += message.weight;
}

function leave(
  report: Report,
  sent: Map<string, Sent>,
  {
    node,
    account,
    to,
    transfer,
  }: { node: NodeId; account: Account; to: NodeId; transfer: Transfer },
): void {
  const { epoch, number, sum, weight } = transfer;
  const it = `${node} ${epoch} ${number}`;
  const before = sent.get(it);
  if (before !== undefined) {
    const isSame =
      before.to === to && before.transfer.sum === sum && before.transfer.weight === weight;
    if (isSame) return;
    // A retry would not take half of what the node holds now.
    const isHalf = isClose(2 * weight, account.mass?.weight ?? 0);
    if (isHalf && before.confirmedAt !== undefined) {
      return report(
        `${node} gave the number ${number} to two transfers of epoch ${epoch}: to one for ${before.to}, whose receipt came at #${before.confirmedAt}, and to this one for ${to}`,
        undefined,
        'Each new transfer takes the next number. Keep one counter for all receivers, and set it back only when you join an epoch.',
      );
    }
    return report(
      `${node} sent transfer ${number} of epoch ${epoch} to ${before.to} first, then ${before.to === to ? 'with another mass' : `to ${to}`}: what is sent again has to be the same`,
      undefined,
      'Keep each transfer until its receipt comes, and send it again unchanged to the same node: that node may have added it already.',
    );
  }
  sent.set(it, { to, transfer });
  const { mass } = account;
  if (mass === undefined) return;
  if (epoch !== mass.epoch) {
    return report(`${node} is in epoch ${mass.epoch} and sent a transfer of epoch ${epoch}`);
  }
  mass.sum -= sum;
  mass.weight -= weight;
  if (isClose(mass.sum, sum) && isClose(mass.weight, weight)) return;
  const repeated = [...sent].find(
    ([name, one]) =>
      name !== it &&
      name.startsWith(`${node} ${epoch} `) &&
      one.to === to &&
      one.confirmedAt === undefined &&
      isSameMass(one.transfer, transfer),
  )?.[1];
  if (repeated !== undefined) {
    return report(
      `${node} has no receipt for transfer ${repeated.transfer.number}, and sent ${to} its mass again as transfer ${number}`,
      undefined,
      'A retry keeps the number of its transfer. With a new number, the receiver cannot tell that it is a copy, and adds the mass twice.',
    );
  }
  const old = [...sent].find(
    ([name, one]) =>
      name.startsWith(`${node} `) &&
      one.transfer.epoch < epoch &&
      one.to === to &&
      isSameMass({ ...one.transfer, epoch }, transfer),
  )?.[1];
  if (old !== undefined) {
    return report(
      `${node} sent ${to} the mass of its transfer ${old.transfer.number} of epoch ${old.transfer.epoch} again, as a transfer of epoch ${epoch}`,
      undefined,
      'Forget all waiting transfers when you join an epoch. Their mass belongs to the old one.',
    );
  }
  report(
    `${node} had a sum of ${mass.sum + sum} with a weight of ${mass.weight + weight}, and sent ${sum} with ${weight}: half of each is the rule`,
    undefined,
    HALVES,
  );
}

/** A node may join an epoch and neither add nor acknowledge the transfer that named it: the sender sends it again. */
function allowRetry(node: NodeId, account: Account): void {
  const { mass, shown, mayAwaitRetry } = account;
  account.mayAwaitRetry = false;
  if (!mayAwaitRetry || mass === undefined || shown === undefined) return;
  const own = ownMass(node, mass.epoch);
  if (!isSameMass(shown, own)) return;
  account.mass = own;
  account.added.clear();
}

function isSameMass(a: Mass, b: Mass): boolean {
  return a.epoch === b.epoch && isClose(a.sum, b.sum) && isClose(a.weight, b.weight);
}

function compare(
  report: Report,
  acts: readonly Act<Aggregation>[],
  node: NodeId,
  account: Account,
): void {
  allowRetry(node, account);
  const { mass, shown, last } = account;
  if (mass === undefined) return;
  if (shown === undefined) {
    return report(`${node} has not said what it holds: output('holds', …) in onStart`);
  }
  if (isSameMass(shown, mass)) return;
  const why = last?.isJoin === true ? whyNotJoined : whyWrongAfter;
  const cause = last?.act.kind === 'delivered' ? why(acts, last.act) : undefined;
  report(
    `${node} says that it holds ${massText(shown)}. By its messages, it should hold ${massText(mass)}${cause === undefined ? '' : `. ${cause.sentence}`}`,
    last?.act,
    cause?.advice ?? last?.advice,
  );
}

/** Whether two numbers are equal up to the rounding of some hundred additions. */
export function isClose(a: number, b: number): boolean {
  return Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(a), Math.abs(b));
}

function massText({ epoch, sum, weight }: Mass): string {
  return `a sum of ${sum} with a weight of ${weight}, in epoch ${epoch}`;
}
