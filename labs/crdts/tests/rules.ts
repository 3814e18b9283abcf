// The rules for replicas of counters, sets and texts. They use only requests, answers and shown values.

import { type Act, invariant } from '@netsplit/harness';
import type { NodeId, RequestId } from '@netsplit/simulator';
import type { Crdts } from '../contract.ts';
import { fitted, tierOf } from '../given.ts';
import { divergence, type Objection, type Replicas, type Request, shownBy } from './replicas.ts';
import { told } from './specifications.ts';
import { edited } from './text-rules.ts';

export function elementsOf(value: unknown): readonly string[] {
  return Array.isArray(value) ? value : [];
}

/** The value after an update at one replica; undefined for other requests. */
function updated(value: unknown, request: Request): unknown {
  switch (request.kind) {
    case 'count':
      return Number(value) + request.by;
    case 'add':
      return [...new Set([...elementsOf(value), request.element])];
    case 'remove':
      return elementsOf(value).filter((element) => element !== request.element);
    case 'edit':
      return edited(String(value), fitted(request, String(value).length));
    default:
      return undefined;
  }
}

const WRONG_UPDATE =
  'The replica showed a new value in time, but not the one that this update gives. Check how the update changes the state, and that the replica showed its present value before: a merge may have changed it without an output. If the part has tests without nodes, make them pass first.';

const WRONG_COUNT =
  'A count raises both the held count and the value by its amount. Do not compute the value from `below` and the held count here: it may also contain counts that are in tokens. Check, too, that the phone showed its present value before: a merge may have changed it without an output.';

const SAME_OUTPUT =
  'The replica made an output, but with its old value. If it made that output before the update, swap the two. If not, the update has not changed the value: an add needs a dot that no context has, and a remove must cancel every dot of its element. If the part has tests without nodes, make them pass first.';

/** For a replica that has made an output in onRequest, with a wrong value. */
function adviceOnOutput(node: NodeId, request: Request, isAsBefore: boolean): string | undefined {
  if (isAsBefore) return 'element' in request ? SAME_OUTPUT : undefined;
  return tierOf(node) === 2 ? WRONG_COUNT : WRONG_UPDATE;
}

export const updatesAreLocal = invariant<Crdts>(
  'a replica performs an update at once, and shows the result before it answers',
  (report) => {
    const shown = new Map<NodeId, unknown>();
    let lastOutput = 0;
    const asked = new Map<RequestId, { before: unknown; request: Request; event: number }>();
    return (act) => {
      const value = shown.get(act.node);
      if (act.kind === 'crashed') shown.delete(act.node);
      if (act.kind === 'output' && act.output === 'shows') shown.set(act.node, act.data?.value);
      if (act.kind === 'output') lastOutput = act.event;
      if (act.kind === 'requested')
        asked.set(act.id, { before: value, request: act.request, event: act.event });
      const open = act.kind === 'responded' ? asked.get(act.id) : undefined;
      const expected = open && updated(open.before, open.request);
      if (open === undefined || expected === undefined) return;
      if (open.before === undefined) {
        report(
          `${act.node} showed no value between its start and this request`,
          act,
          'Output `shows` in onStart, too.',
        );
      } else if (open.event !== act.event) {
        report(
          `${act.node} answered an update in a later event`,
          act,
          'Answer in onRequest: an update waits for no message and no timer.',
        );
      } else if (told(value) !== told(expected)) {
        report(
          `${act.node} showed ${told(open.before)}, and answered ${told(open.request)} while it showed ${told(value)} instead of ${told(expected)}`,
          act,
          lastOutput === act.event
            ? adviceOnOutput(act.node, open.request, told(value) === told(open.before))
            : undefined,
        );
      }
    };
  },
  {
    advice:
      'Output `shows` whenever the value changes, also after a merge. In onRequest: update, save, show, and then answer.',
  },
);

/** Advice for a replica that lacks an element, from what has happened to the element there. */
function adviceOnLack(cluster: Replicas, { node, event }: Act<Crdts>, element: string): string {
  const own = cluster.acts.filter((act) => act.node === node && act.event <= event);
  const had = own.findLast(
    (act) =>
      act.kind === 'output' &&
      act.output === 'shows' &&
      elementsOf(act.data?.value).includes(element),
  );
  if (had === undefined) {
    const restart = cluster.acts.some(({ kind }) => kind === 'crashed')
      ? ' After a restart, the saved number must count every delta of the saved state, and the whole state stands in for the lost buffer. Save a delta before you acknowledge it.'
      : '';
    return `${node} has never shown ${told(element)}. Every message must carry all that its receiver has not acknowledged, the updates of other replicas included: no delta travels alone.${restart} If a message did carry the element, a context claims a dot too many, or a dot was used twice.`;
  }
  const lost = `${node} showed ${told(element)} in #${had.event}`;
  const next = own.find((act) => act.kind === 'output' && act.event > had.event);
  return own.some((act) => act.kind === 'started' && act.event === next?.event)
    ? `${lost}, and lost it in a restart. Write and sync every update before you answer or acknowledge it, a received one too.`
    : `${lost}, and dropped it in #${next?.event}. A causal context claims a dot too many, or a dot was used twice. If you leave an element out of a message because it is known, leave its dot out of the context, too.`;
}

export const causalConsistency = invariant<Crdts>(
  'a replica that shows an add also shows the adds that came before it',
  (report, cluster) => {
    const shown = new Map<NodeId, readonly string[]>();
    /** For each element: the elements that were visible at each of its adds. */
    const causes = new Map<string, readonly string[]>();
    const removed = new Set<string>();
    return (act) => {
      if (act.kind === 'requested' && act.request.kind === 'remove')
        removed.add(act.request.element);
      if (act.kind === 'requested' && act.request.kind === 'add') {
        const visible = shown.get(act.node) ?? [];
        const earlier = causes.get(act.request.element) ?? visible;
        causes.set(
          act.request.element,
          earlier.filter((element) => visible.includes(element)),
        );
      }
      if (act.kind !== 'output' || act.output !== 'shows') return;
      const elements = new Set(elementsOf(act.data?.value));
      shown.set(act.node, [...elements]);
      for (const element of elements) {
        if (!causes.has(element)) report(`${act.node} shows ${told(element)}, which nobody added`);
        const missing = causes
          .get(element)
          ?.find((cause) => !elements.has(cause) && !removed.has(cause));
        if (missing === undefined) continue;
        report(
          `${act.node} shows ${told(element)} without ${told(missing)}, although ${told(element)} was added at a replica that showed ${told(missing)}, which nobody removed`,
          act,
          adviceOnLack(cluster, act, missing),
        );
      }
    };
  },
  { advice: 'Show exactly the elements of the set, without their dots.' },
);

const TOTAL_GOES_BACK =
  'The hubs show the right sum, so the handoffs have worked, and the total does not come back. A node sends its state in every round, even without a count, and the lower tier replies to each. The reply raises `below` and the value.';

/** An update whose node crashed before the answer may count or not. */
export function wrongCount(cluster: Replicas): Objection | undefined {
  let sums = [0];
  for (const { request, answered } of cluster.operations) {
    if (request.kind !== 'count') continue;
    sums = [...new Set([...(answered ? [] : sums), ...sums.map((sum) => sum + request.by)])];
  }
  const isRight = (node: NodeId): boolean =>
    cluster.isUp(node) && sums.includes(shownBy(cluster, node)?.data?.value as number);
  const hubs = cluster.nodesOf('hub');
  const node = cluster.nodes.find((one) => cluster.isUp(one) && !isRight(one));
  if (node !== undefined) {
    const at = shownBy(cluster, node);
    const open = sums.length > 1 ? ', and the unanswered ones do not explain the difference' : '';
    return {
      sentence: `${node} shows ${told(at?.data?.value)}, but the answered updates add up to ${sums[0]}${open}`,
      at,
      advice:
        hubs.length > 0 && sums.length === 1 && hubs.every(isRight) ? TOTAL_GOES_BACK : undefined,
    };
  }
  return divergence(cluster);
}

/** Two edits may remove the same character, and an unanswered edit may count or not. So each letter has a range of right counts. */
export function wrongText(cluster: Replicas): Objection | undefined {
  const shown = new Map<NodeId, string>();
  const answered = new Set(cluster.responses().map(({ id }) => id));
  let [inserted, surelyInserted, removed] = ['', '', ''];
  for (const act of cluster.acts) {
    if (act.kind === 'output' && act.output === 'shows')
      shown.set(act.node, String(act.data?.value));
    if (act.kind !== 'requested' || act.request.kind !== 'edit') continue;
    const text = shown.get(act.node) ?? '';
    const { at, remove, insert } = fitted(act.request, text.length);
    inserted += insert;
    if (answered.has(act.id)) surelyInserted += insert;
    removed += text.slice(at, at + remove);
  }
  for (const [node, text] of shown) {
    for (const letter of new Set(inserted + text)) {
      const countIn = (letters: string): number => letters.split(letter).length - 1;
      const [least, most] = [countIn(surelyInserted) - countIn(removed), countIn(inserted)];
      if (least <= countIn(text) && countIn(text) <= most) continue;
      const bound = countIn(text) < least ? `at least ${least}` : `at most ${most}`;
      return {
        sentence: `${node} shows "${text}", but the edits leave ${bound} of the letter "${letter}"`,
        at: shownBy(cluster, node),
      };
    }
  }
  return divergence(cluster);
}

/** Messages are opaque, so this judges only elements for which the run proves whether a remove has seen an add. */
export function wrongSet(cluster: Replicas): Objection | undefined {
  const updates = setUpdatesIn(cluster);
  const shown = cluster.nodes.map((node) => ({ node, at: shownBy(cluster, node) }));
  for (const element of new Set(updates.map((update) => update.element))) {
    const adds = updates.filter((update) => update.element === element && update.isAdd);
    const removes = updates.filter((update) => update.element === element && !update.isAdd);
    const survivor = adds.find(
      (add) => add.isAnswered && !removes.some(({ act }) => cluster.happenedBefore(add.act, act)),
    );
    const isGone = adds.every((add) =>
      removes.some(({ act, isAnswered, wasVisible }) => {
        const earlier = adds.filter((other) => other.act.event < act.event);
        const isOwn = add.isAnswered && add.act.node === act.node;
        return (
          isAnswered && earlier.includes(add) && (isOwn || (wasVisible && earlier.length === 1))
        );
      }),
    );
    for (const { node, at } of shown) {
      const isShown = elementsOf(at?.data?.value).includes(element);
      if (survivor !== undefined && !isShown) {
        return {
          sentence: `${node} lacks ${told(element)}, which ${survivor.act.node} added at ${survivor.act.atMs} ms. No remove has seen that add`,
          at: at !== undefined && at.event > survivor.act.event ? at : survivor.act,
        };
      }
      if (isGone && isShown)
        return {
          sentence: `${node} shows ${told(element)}, although a remove has seen each of its adds`,
          at,
        };
    }
  }
  return divergence(cluster);
}

interface SeenUpdate {
  readonly act: Act<Crdts>;
  readonly element: string;
  readonly isAdd: boolean;
  readonly isAnswered: boolean;
  readonly wasVisible: boolean;
}

function setUpdatesIn(cluster: Replicas): readonly SeenUpdate[] {
  const shown = new Map<NodeId, unknown>();
  const answered = new Set(cluster.responses().map(({ id }) => id));
  const updates: SeenUpdate[] = [];
  for (const act of cluster.acts) {
    if (act.kind === 'output' && act.output === 'shows') shown.set(act.node, act.data?.value);
    if (act.kind !== 'requested' || !('element' in act.request)) continue;
    const { kind, element } = act.request;
    const wasVisible = elementsOf(shown.get(act.node)).includes(element);
    updates.push({
      act,
      element,
      isAdd: kind === 'add',
      isAnswered: answered.has(act.id),
      wasVisible,
    });
  }
  return updates;
}
