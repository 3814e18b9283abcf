// Part C: follows the texts of a load along the tree, to find why they are late or costly.
// Only the text of a failure depends on this.

import type { SentAct, StallCause } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { LINK_MS, type Group } from '../broadcasts.ts';
import { textsIn } from './needless-messages.ts';

type Cause = StallCause<TreeBroadcast>;

/** One text in one message. */
interface Hop {
  readonly text: string;
  readonly act: SentAct<TreeBroadcast>;
  /** When the sender delivered the text. */
  readonly got: { readonly event: number; readonly atMs: number };
  /** Whether it answers a message without a text, which is then a graft. */
  readonly isAnswer: boolean;
}

/** Two leaves of the first tree may be so many links apart. */
const LONGEST_WAY = 4;
/** At least half of the ways have so many links. */
const USUAL_WAY = 3;

interface Limits {
  readonly medianMs: number;
  readonly maxMs: number;
}

function hopsOf(cluster: Group): Hop[] {
  const deliveries = new Map(
    cluster.outputs('delivered').map((act) => [`${act.node} "${act.data.text}"`, act]),
  );
  const askers = new Map(
    cluster
      .delivered(({ message }) => textsIn(message).size === 0)
      .map(({ event, from }) => [event, from]),
  );
  return cluster.sent().flatMap((act) =>
    [...textsIn(act.message)].flatMap((text) => {
      const got = deliveries.get(`${act.node} ${text}`);
      return got === undefined
        ? []
        : [{ text, act, got, isAnswer: askers.get(act.event) === act.to }];
    }),
  );
}

function waitOf({ act, got }: Hop): number {
  return Math.round(act.atMs - got.atMs);
}

/** The hop along the tree with the median wait. */
function usualHop(hops: readonly Hop[]): Hop | undefined {
  const sorted = hops
    .filter(({ isAnswer }) => !isAnswer)
    .toSorted((one, other) => waitOf(one) - waitOf(other));
  return sorted[Math.floor(sorted.length / 2)];
}

/** Why texts are late, or why the tree began to change. */
export function whySlow(cluster: Group, limits: Limits): Cause | undefined {
  const hops = hopsOf(cluster);
  return (
    onlyAnswers(hops) ??
    repeatedBatch(hops) ??
    longWait(hops, LONGEST_WAY, limits.maxMs) ??
    longWait(hops, USUAL_WAY, limits.medianMs) ??
    heldBatch(hops, limits.medianMs) ??
    skippedText(hops) ??
    earlyGraft(hops) ??
    silentSource(cluster, hops, limits.medianMs) ??
    lostLink(cluster, hops)
  );
}

/** No text of the load went along the tree. */
function onlyAnswers(hops: readonly Hop[]): Cause | undefined {
  const [hop] = hops;
  if (hop === undefined || hops.some(({ isAnswer }) => !isAnswer)) return undefined;
  return {
    sentence: `No node sent a text of these operations unasked: ${hop.act.node} got ${hop.text} (#${hop.got.event}), and sent it only in answer to ${hop.act.to}`,
    at: hop.act,
    advice:
      'If texts wait for a batch, check that each batch sets its timer: empty the batch when you send it, and reset any flag for that timer. Otherwise the tree has no links left: prune only for a text that is not new.',
  };
}

/** Before any graft was answered, a text took the same link twice. It would look like a text that waited long. */
function repeatedBatch(hops: readonly Hop[]): Cause | undefined {
  const linkOf = ({ act, text }: Hop): string => `${act.node} ${act.to} ${text}`;
  const firstAnswer = hops.findIndex(({ isAnswer }) => isAnswer);
  const pushes = firstAnswer === -1 ? hops : hops.slice(0, firstAnswer);
  const firsts = new Map(pushes.toReversed().map((hop) => [linkOf(hop), hop]));
  const hop = pushes.find((one) => firsts.get(linkOf(one)) !== one);
  if (hop === undefined) return undefined;
  return {
    sentence: `${hop.act.node} sent ${hop.text} to ${hop.act.to} (#${firsts.get(linkOf(hop))?.act.event}), and sent it there again unasked`,
    at: hop.act,
    advice:
      'Send a text along each link once: a copy prunes the link. If texts wait for a batch, empty the batch when you send it.',
  };
}

function longWait(hops: readonly Hop[], links: number, limitMs: number): Cause | undefined {
  const hop = usualHop(hops);
  if (hop === undefined) return undefined;
  const wayMs = links * (LINK_MS + waitOf(hop));
  if (wayMs < limitMs) return undefined;
  return {
    sentence: `Half of the time a text waited ${waitOf(hop)} ms or longer at a node, as ${hop.text} did at ${hop.act.node} (#${hop.got.event})`,
    at: hop.act,
    advice: `A text waits at each node of its way. With that wait, ${links} links take ${wayMs} ms, and they must take under ${limitMs}. Send texts on sooner, and do not let a new text restart the timer of a batch.`,
  };
}

/** One node kept a text for `limitMs`, and then sent it to several neighbours. The answer to a graft goes to one. */
function heldBatch(hops: readonly Hop[], limitMs: number): Cause | undefined {
  const late = hops.filter((hop) => !hop.isAnswer && waitOf(hop) >= limitMs);
  const hop = late.find(
    ({ text, act }) =>
      late.some(
        (one) => one.text === text && one.act.event === act.event && one.act.to !== act.to,
      ) &&
      !hops.some(
        (one) =>
          !one.isAnswer &&
          one.text === text &&
          one.act.node === act.node &&
          one.act.event < act.event,
      ),
  );
  return (
    hop && {
      sentence: `${hop.act.node} got ${hop.text} (#${hop.got.event}), and sent it on only ${waitOf(hop)} ms later`,
      at: hop.act,
      advice:
        'If texts wait for a batch, set that timer only for the first of them. A timer that each new text sets anew does not fire while texts keep coming.',
    }
  );
}

/** Before any graft or copy, a link carried a text and never an earlier one. */
function skippedText(hops: readonly Hop[]): Cause | undefined {
  const arrivals = new Set<string>();
  const change = hops.find(({ text, act, isAnswer }) => {
    const isCopy = arrivals.has(`${act.to} ${text}`);
    arrivals.add(`${act.to} ${text}`);
    return isAnswer || isCopy;
  });
  const answer = hops.find(({ isAnswer }) => isAnswer);
  if (change === undefined || answer === undefined) return undefined;
  // A node uses a link as soon as it grafts it, so it may send a copy before the graft is answered.
  if (answer.act.atMs > change.act.atMs + LINK_MS) return undefined;
  const pushed = new Set(
    hops.flatMap(({ text, act: { node, to }, isAnswer }) =>
      isAnswer ? [] : [`${node} ${to} ${text}`, `${to} ${node} ${text}`],
    ),
  );
  for (const { text, act, got } of hops.slice(0, hops.indexOf(change))) {
    // A graft that is still under way has added a link, too. So only texts since the link's first use count.
    const ends = new Set([act.node, act.to]);
    const first = hops.find((one) => ends.has(one.act.node) && ends.has(one.act.to))?.act ?? act;
    const skipped = hops.find(
      (one) =>
        one.act.node === act.node &&
        one.got.atMs > first.atMs + LINK_MS &&
        one.got.event < got.event &&
        !pushed.has(`${act.node} ${act.to} ${one.text}`),
    );
    if (skipped === undefined) continue;
    return {
      sentence: `${act.node} got ${skipped.text} (#${skipped.got.event}) and then ${text}, and sent only the later one on to ${act.to}`,
      at: act,
      advice:
        'Send each new text along all links of the tree but the one that it came by. If texts wait for a batch, add a new text to those that wait, and send all of them.',
    };
  }
  return undefined;
}

/** The oldest text that the first graft brought was still on its way along the tree. */
function earlyGraft(hops: readonly Hop[]): Cause | undefined {
  const first = hops.find(({ isAnswer }) => isAnswer)?.act;
  const [asked] = hops
    .filter(({ act }) => act === first)
    .toSorted((one, other) => one.got.event - other.got.event);
  if (asked === undefined) return undefined;
  const { text, act } = asked;
  const ofText = hops.filter((hop) => hop.text === text);
  // Follows the text from its source, over messages that nobody has asked for.
  const reached = new Set([ofText[0]?.act.node]);
  for (const { act: push, isAnswer } of ofText) {
    if (isAnswer || !reached.has(push.node)) continue;
    reached.add(push.to);
    if (push.to !== act.to) continue;
    const earlyMs = Math.round(push.atMs - act.atMs + 2 * LINK_MS);
    if (earlyMs < 0) return undefined;
    return {
      sentence: `${act.to} asked ${act.node} for ${text} (#${act.event}), and ${earlyMs} ms after asking it got that text along the tree, from ${push.node} (#${push.event})`,
      at: push.event > act.event ? push : act,
      advice: `That graft came too soon. It brings a copy, and a copy prunes a link. After the digest that first shows a text, wait as long as the text needs for ${LONGEST_WAY} links, with its wait for a batch at each. Then ask only if that text is still missing.`,
    };
  }
  return undefined;
}

/** A node was asked to broadcast a text before the tree began to change, and from then on sent texts only in answers. */
function silentSource(cluster: Group, hops: readonly Hop[], limitMs: number): Cause | undefined {
  const requests = new Set(
    cluster.acts.flatMap(({ kind, event }) => (kind === 'requested' ? [event] : [])),
  );
  const firstAnswer = hops.find(({ isAnswer }) => isAnswer)?.act.event ?? 0;
  const hop = hops.find(
    (one) =>
      requests.has(one.got.event) &&
      one.got.event < firstAnswer &&
      waitOf(one) >= limitMs &&
      hops.every(
        ({ act, isAnswer }) => isAnswer || act.node !== one.act.node || act.event < one.got.event,
      ),
  );
  return (
    hop && {
      sentence: `${hop.act.node} was asked to broadcast ${hop.text} (#${hop.got.event}), and has sent no text unasked since`,
      at: hop.act,
      advice:
        'If texts wait for a batch, check that each batch sets its timer. Reset any flag for that timer each time it fires, even if the batch was empty. Otherwise the node has no link of the tree left: keep the link by which a text came first.',
    }
  );
}

/** A link of the first tree carried no copy, and the first text of the load did not take it. Both texts have the same source. */
function lostLink(cluster: Group, hops: readonly Hop[]): Cause | undefined {
  const firsts = cluster.delivered(({ message }) =>
    JSON.stringify(message).includes('"the first"'),
  );
  const pushes = hops.filter(({ text, isAnswer }) => text === '"text 1"' && !isAnswer);
  for (const link of firsts) {
    const { from, node } = link;
    const isOnLink = (...ends: string[]): boolean => ends.includes(from) && ends.includes(node);
    const own = pushes.filter(({ act }) => act.node === from);
    const [hop] = own;
    if (hop === undefined || own.some(({ act }) => act.to === node)) continue;
    const isOfTheTree = cluster
      .outputs('delivered')
      .some(({ event, data }) => event === link.event && data.text === 'the first');
    const mayHaveHadACopy =
      firsts.some((one) => one !== link && isOnLink(one.from, one.node)) ||
      hops.some(({ act }) => act.event <= hop.act.event && isOnLink(act.node, act.to));
    if (!isOfTheTree || mayHaveHadACopy) continue;
    return {
      sentence: `${node} got "the first" from ${from} (#${link.event}), and no other text took that link. But ${from} then sent "text 1" on to ${hop.act.to}, and not to ${node}`,
      at: hop.act,
      advice: `${from} has left a link out that the tree needs. Only a copy of a text prunes a link: a new text does not, and neither does a digest. Look where ${from} removes ${node} from its links, and whether one case of a switch runs on into the next.`,
    };
  }
  return undefined;
}

/** Texts wait for each other and none is sent twice, but few share a message. */
export function smallBatches(cluster: Group): Cause | undefined {
  const hops = hopsOf(cluster);
  const hop = usualHop(hops);
  const hasCopies = new Set(hops.map(({ text, act }) => `${act.to} ${text}`)).size < hops.length;
  const each = hops.length / new Set(hops.map(({ act }) => act)).size;
  if (hop === undefined || hasCopies || each === 1 || each >= 2) return undefined;
  return {
    sentence: `No text came twice, but a message with texts carried only ${each.toFixed(1)} on average. The median wait of a text at a node was ${waitOf(hop)} ms`,
    at: hop.act,
    advice:
      'The tree is right, and the batches are too small. Let texts wait longer, and send all that go the same way in one message. The wait is paid at each link, so wait longer before you graft, too.',
  };
}
