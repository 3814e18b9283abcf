// Repeats SM(m) on each loyal lieutenant's messages, to find its first wrong step.

import type { NodeId } from '@netsplit/simulator';
import { COMMANDER, DEFAULT_ORDER, signedDepth, type SignedOrder, verify } from '../../given.ts';
import { type Cause, lateness, type Outcome } from './cause.ts';

export function signedCause(outcome: Outcome): Cause | undefined {
  for (const search of [
    wronglyAccepted,
    notPassedOn,
    secondOrderDropped,
    choiceBySequence,
    wrongChoice,
  ]) {
    const [first] = outcome.loyal
      .flatMap((node) => search(outcome, node))
      .toSorted(([, one], [, other]) => (one?.event ?? 0) - (other?.event ?? 0));
    if (first) return first;
  }
  return undefined;
}

/** The order of a message, its signers from the innermost, and the reason why it is invalid. */
function unwrap(message: SignedOrder) {
  const layers = [message];
  while (layers[0]?.kind === 'countersigned') layers.unshift(layers[0].inner);
  const [core] = layers;
  if (core?.kind !== 'written') return undefined;
  const signers = layers.map(({ signer }) => signer);
  const forged = layers.find((layer) => !verify(layer));
  const twice = signers.find((signer, at) => signers.indexOf(signer) < at);
  let flaw = twice && `${twice} has signed twice`;
  if (core.signer !== COMMANDER) flaw = `${core.signer} is not the commander`;
  if (forged) flaw = `the signature of ${forged.signer} is invalid`;
  return { order: core.order, signers, flaw };
}

function inboxOf({ cluster }: Outcome, node: NodeId) {
  const all = cluster
    .delivered((act) => act.node === node)
    .flatMap((act) => {
      const content = unwrap(act.message as SignedOrder);
      if (content === undefined) return [];
      const { order, signers, flaw = lateness(act.atMs, signers.length) } = content;
      return [
        {
          act,
          order,
          signers,
          flaw,
          words: `${node} got ${order} signed by [${signers.join(', ')}]`,
        },
      ];
    });
  const firstValid = (order: string) => all.find((one) => one.order === order && !one.flaw);
  return {
    /** The first valid message with each order. */
    accepted: all.filter((one) => firstValid(one.order) === one),
    /** The invalid messages whose order was new. */
    refused: all.filter(({ act, order }) => act.event < (firstValid(order)?.act.event ?? Infinity)),
  };
}

function wronglyAccepted(outcome: Outcome, node: NodeId): Cause[] {
  const { accepted, refused } = inboxOf(outcome, node);
  const due = accepted[0]?.order ?? DEFAULT_ORDER;
  // A false message may come twice. The copy that the lieutenant passed on is the one that counted.
  const passedOn = refused.filter(({ act }) =>
    outcome.cluster.sent().some(({ event }) => event === act.event),
  );
  const obeyed = refused.filter(
    ({ order }) => accepted.length < 2 && order !== due && outcome.decided.get(node) === order,
  );
  return (passedOn.length > 0 ? passedOn : obeyed).map(({ act, words, flaw }) => [
    `${words}, which must not count: ${flaw}`,
    act,
  ]);
}

function notPassedOn(outcome: Outcome, node: NodeId): Cause[] {
  return inboxOf(outcome, node).accepted.flatMap(({ act, order, signers, words }): Cause[] => {
    const left = outcome.loyal.find((other) =>
      inboxOf(outcome, other).accepted.every((one) => one.order !== order),
    );
    if (left === undefined) return [];
    const m = signedDepth(outcome.cluster.nodes.length);
    const copy = outcome.cluster
      .sent((one) => one.node === node && one.to === left)
      .map(({ message }) => unwrap(message as SignedOrder))
      .find((one) => one?.order === order);
    const served = outcome.cluster.sent(({ event }) => event === act.event).map(({ to }) => to);
    if (copy === undefined && served.length > 0)
      return [
        [
          `${words}, and passed it on to ${served.join(', ')}, but not to ${left}`,
          act,
          'Send the order to each lieutenant that has not signed that very message. Skip a signer, and go on with the next general. Compare whole names.',
        ],
      ];
    if (copy === undefined && signers.length <= m)
      return [
        [
          `${words}, and has not passed it on to ${left}, although k is ${signers.length} and m is ${m}`,
          act,
          'Pass on each new order with at most m signatures, the second order too, to each lieutenant that has not signed that very message. If you have that code, find the check that refuses this message: it is valid, and came in time. An order is new until you have accepted it. A loop over the receivers must go on after a signer.',
        ],
      ];
    const due = [...signers, node].join(', ');
    if (copy !== undefined && copy.signers.length <= signers.length)
      return [
        [
          `${words}, and passed it on signed by [${copy.signers.join(', ')}], where [${due}] is due`,
          act,
          'Countersign the whole message that you got. Each signature gives the receiver one more round to accept it.',
        ],
      ];
    return [[`${words}, but no valid message with that order has reached ${left} in time`, act]];
  });
}

/** A lieutenant does not pass on an order with m + 1 signatures, so the run does not show whether it has kept that order. */
function adviceForTwoOrders(outcome: Outcome): string {
  const m = signedDepth(outcome.cluster.nodes.length);
  const hasFullChain = outcome.loyal.some((node) =>
    inboxOf(outcome, node).accepted.some(({ signers }) => signers.length > m),
  );
  return [
    'The choice must depend on the set of orders alone, not on which came first.',
    'If your choice is right, a lieutenant has not kept a valid order.',
    ...(hasFullChain
      ? [`Keep an order with m + 1 = ${m + 1} signatures too, although you do not pass it on.`]
      : []),
    'Accept a message that comes before its round, a short chain after a long one, and a second one of the same sender.',
  ].join(' ');
}

function hasPassedOn({ cluster }: Outcome, node: NodeId, order: string): boolean {
  return cluster
    .sent((act) => act.node === node)
    .some(({ message }) => unwrap(message as SignedOrder)?.order === order);
}

/** A lieutenant that passes an order on has accepted it. If all have done so with both orders, only their choice can be wrong. */
function choiceBySequence(outcome: Outcome, node: NodeId): Cause[] {
  const [first, second] = inboxOf(outcome, node).accepted;
  const decision = outcome.decided.get(node);
  if (first === undefined || second === undefined || decision === undefined) return [];
  const orders = [first.order, second.order];
  if (!outcome.loyal.every((one) => orders.every((order) => hasPassedOn(outcome, one, order))))
    return [];
  return [
    [
      `Each loyal lieutenant has passed on both orders, and ${node} obeys the one that it got ${decision === first.order ? 'first' : 'last'}`,
      second.act,
      'Keep both orders, and choose from the set alone, not by which came first or last. With both, obey DEFAULT_ORDER, for example.',
    ],
  ];
}

/** A second order that the commander has sent itself must be passed on to every other lieutenant. */
function secondOrderDropped(outcome: Outcome, node: NodeId): Cause[] {
  const [, second] = inboxOf(outcome, node).accepted;
  if (second?.signers.length !== 1 || hasPassedOn(outcome, node, second.order)) return [];
  return [
    [
      `${second.words} as its second order, and has not passed it on, although k is 1 and m is ${signedDepth(outcome.cluster.nodes.length)}`,
      second.act,
      'Keep each new order, and pass it on if it has at most m signatures. That holds for the second order too, also from the same sender in the same round.',
    ],
  ];
}

function wrongChoice(outcome: Outcome, node: NodeId): Cause[] {
  const [first, second] = inboxOf(outcome, node).accepted;
  const decision = outcome.decided.get(node);
  if (first === undefined || decision === undefined) return [];
  if (second)
    return [
      [
        `${second.words} as its second order. All loyal lieutenants got both orders in time, so each must keep both and make the same choice`,
        second.act,
        adviceForTwoOrders(outcome),
      ],
    ];
  if (decision === first.order) return [];
  const spoiler = inboxOf(outcome, node).refused.find(({ order }) => order === first.order);
  const earlier = spoiler
    ? `. An earlier message with that order did not count: ${spoiler.flaw}`
    : '';
  return [[`${first.words}, which is its only valid order${earlier}`, first.act]];
}
