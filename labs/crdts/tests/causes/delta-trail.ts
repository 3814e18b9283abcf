// Follows the update that a replica of deltas still misses when gossip is over. A report lists the events that are named.

import type { Act, Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { changesOfDisks } from '../disk-changes.ts';
import { type Replicas, shownBy } from '../replicas.ts';
import { elementsOf, wrongSet } from '../rules.ts';
import { told } from '../specifications.ts';
import { ACKNOWLEDGED_TOO_EARLY } from './unheard.ts';

interface Update {
  readonly kind: 'add' | 'remove';
  readonly element: string;
  readonly act: Act<Crdts>;
}

type Step = Required<Pick<Finding<Crdts>, 'sentence' | 'at' | 'advice'>>;

const IS_NEWS = {
  add: 'A new dot is news even if its element is there already (C13), and no dot may be used twice.',
  remove:
    'A remove brings no new dot, and is news all the same: its context has a dot that its entries lack (C3).',
};

export const deltaTrail: Explainer<Crdts> = (cluster, { kind, advice }) => {
  const objection = wrongSet(cluster);
  if (kind !== 'expectation' || advice !== undefined || objection === undefined) return undefined;
  const steps = stepsOf(cluster, objection.sentence).toSorted((a, b) => a.at.event - b.at.event);
  const last = steps.at(-1);
  return (
    last && {
      sentence: [
        `when gossip is over, ${objection.sentence}`,
        ...steps.map((step) => step.sentence),
      ].join('. '),
      isWhole: true,
      at: last.at,
      advice: [...new Set(steps.map((step) => step.advice))].join(' '),
    }
  );
};

function stepsOf(cluster: Replicas, objection: string): readonly Step[] {
  const { nodes } = cluster;
  const shows = (node: NodeId, element: string): boolean =>
    elementsOf(shownBy(cluster, node)?.data.value).includes(element);
  const named = updatesIn(cluster).filter(({ element }) => objection.includes(told(element)));
  const disputed = named.find(
    ({ element }) => new Set(nodes.map((node) => shows(node, element))).size > 1,
  );
  const element = (disputed ?? named[0])?.element ?? '';
  const adds = named.filter((one) => one.element === element && one.kind === 'add');
  const removes = named.filter((one) => one.element === element && one.kind === 'remove');
  const lacking = nodes.find((node) => !shows(node, element));
  const showing = nodes.find((node) => shows(node, element));
  const survivor = adds.findLast(
    (add) => !removes.some(({ act }) => cluster.happenedBefore(add.act, act)),
  );
  if (survivor !== undefined && lacking !== undefined) {
    const node = shows(survivor.act.node, element) ? lacking : survivor.act.node;
    const step = undone(cluster, survivor, node) ?? wayTo(cluster, survivor, node);
    return step === undefined ? [] : [step];
  }
  const remove = removes.findLast((one) => wasShown(cluster, one));
  if (remove === undefined || showing === undefined) return [];
  // With several adds, the remove may have travelled well, and lacked the dot of one of them.
  const foreign =
    adds.length > 1 ? adds.findLast(({ act }) => act.node !== remove.act.node) : undefined;
  return [
    foreign && wayTo(cluster, foreign, remove.act.node),
    (foreign === undefined ? undone(cluster, remove, showing) : undefined) ??
      wayTo(cluster, remove, showing),
  ].filter((step) => step !== undefined);
}

/** An update has to count if its replica has answered it, or has shown it before a crash. */
function updatesIn(cluster: Replicas): readonly Update[] {
  const answered = new Set(cluster.responses().map(({ id }) => id));
  const shown = new Set(cluster.outputs('shows').map(({ event }) => event));
  return cluster.acts.flatMap((act) =>
    act.kind === 'requested' &&
    (answered.has(act.id) || shown.has(act.event)) &&
    'element' in act.request
      ? [{ kind: act.request.kind, element: act.request.element, act }]
      : [],
  );
}

function wasShown(cluster: Replicas, { act, element }: Update): boolean {
  const before = cluster
    .outputs('shows')
    .findLast(({ node, event }) => node === act.node && event < act.event);
  return elementsOf(before?.data.value).includes(element);
}

function inWords({ kind, element, act }: Update): string {
  return `the ${kind} of ${told(element)} at ${act.node} (#${act.event})`;
}

/** Finds the restart or the message after which a node no longer showed the effect of an update. */
function undone(cluster: Replicas, update: Update, node: NodeId): Step | undefined {
  const isAdd = update.kind === 'add';
  const own = cluster.outputs('shows').filter((act) => act.node === node);
  const right = own.findLastIndex(
    ({ data }) => elementsOf(data.value).includes(update.element) === isAdd,
  );
  const [before, at] = [own[right], own[right + 1]];
  if (before === undefined || at === undefined || at.event <= update.act.event) return undefined;
  if (node !== update.act.node && !cluster.happenedBefore(update.act, before)) return undefined;
  const sentence = `After ${inWords(update)}, ${node} ${isAdd ? 'dropped it' : 'took it in'} in #${at.event}`;
  const trigger = cluster.acts.find(({ event }) => event === at.event);
  if (trigger?.kind === 'started')
    return {
      sentence: `${sentence}, at its restart`,
      at,
      advice:
        'Write and sync every delta before you answer or acknowledge it, and read the state in onStart.',
    };
  if (trigger?.kind !== 'delivered') return undefined;
  const newDot = wasShown(cluster, update)
    ? 'The element was there before that add. Check that the add got a new dot all the same. '
    : '';
  return {
    sentence: `${sentence}, on a message of ${trigger.from}`,
    at,
    advice: isAdd
      ? `${newDot}A merge keeps every dot of an element, except those that the other side has seen and no longer has (C1). So a context must claim no dot too many, and no dot may be used twice.`
      : 'A removed dot stays in the context, also after a restart. A merge takes no entry whose dot is in its own context (C1).',
  };
}

/** Finds the first message that may have brought an update to a node. A reply may be a mere acknowledgement, unless it has the element. */
function wayTo(cluster: Replicas, update: Update, node: NodeId): Step | undefined {
  const { kind, element, act } = update;
  if (act.node === node) return undefined;
  const senders = new Map(cluster.delivered(() => true).map(({ event, from }) => [event, from]));
  const later = cluster.delivered(
    (one) => one.node === node && one.from === act.node && one.sentBy >= act.event,
  );
  const arrival = later.find(({ message, sentBy }) =>
    kind === 'add' ? JSON.stringify(message).includes(element) : senders.get(sentBy) !== node,
  );
  const restart = cluster.acts.findLast(
    (one) => one.kind === 'started' && one.node === act.node && one.incarnation > 0,
  );
  const restarted = restart === undefined ? '' : `. ${act.node} restarted in #${restart.event}`;
  const numbers =
    restart === undefined
      ? ''
      : ' The numbers of deltas must go on after a restart, and the whole state stands in for the lost buffer (C5). Send an interval only if the buffer has the very first delta that the peer has not acknowledged.';
  if (arrival === undefined) {
    const heard = cluster.delivered((one) => one.node === act.node && one.from === node).slice(-2);
    const events = heard.map(({ event }) => `#${event}`).join(' and ');
    const got =
      kind === 'add'
        ? `no message with that text from ${act.node}`
        : `at most replies from ${act.node}`;
    return {
      sentence: `After ${inWords(update)}, ${node} got ${got}${restarted}${events && `. ${act.node} last heard from ${node} in ${events}`}`,
      at: latest(act, restart, ...heard),
      advice: `Find out why ${act.node} does not send that delta: it is not in the buffer, or it counts as acknowledged.${numbers} ${ACKNOWLEDGED_TOO_EARLY}`,
    };
  }
  const unsaved = changesOfDisks(cluster).has(arrival.event) ? '' : ', and saved nothing new there';
  return {
    sentence: `After ${inWords(update)}, ${node} got a message of ${act.node} in #${arrival.event}${unsaved}${restarted}`,
    at: latest(arrival, restart),
    advice: `If the message of #${arrival.event} has that ${kind}, ${node} has to merge it and show the result. ${IS_NEWS[kind]} If not, look at the buffer of ${act.node}.${numbers}`,
  };
}

function latest(first: Act<Crdts>, ...others: readonly (Act<Crdts> | undefined)[]): Act<Crdts> {
  return others.reduce<Act<Crdts>>(
    (last, act) => (act && act.event > last.event ? act : last),
    first,
  );
}
