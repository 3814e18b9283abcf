// Checks of sloppy requests for the key k1. The advice depends on where the values are when a check fails.

import type { NodeId } from '@netsplit/simulator';
import { COPIES, FIVE, KEEPERS } from '../five.ts';
import { allIn, type Asked, EVENTUALLY_MS, eventually, foundBy, kept } from '../store.ts';
import { listed, misplaced, type Store } from '../store.ts';
import { deed } from '../causes/unanswered.ts';

const SAME_KEEPERS = `Check that your preference list of k1 is ${KEEPERS.join(', ')} (part B).`;

/** Runs five members until a request is answered. A partition has split the keepers of k1 from the two other members. */
export async function servedOnItsSide(store: Store, operation: Asked): Promise<void> {
  const { node } = operation;
  const isKeeper = KEEPERS.includes(node);
  await store.runUntil(() => operation.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${node} is asked to ${deed(operation)}, and answers`,
    cause: () => ({
      sentence: isKeeper
        ? `${node} reaches all keepers of k1`
        : `${node} reaches no keeper of k1, but it and one other member can stand in`,
      at: operation,
      advice: isKeeper
        ? `This request needs no stand-in. Look whom ${node} asks, and which answers it counts (F1, F3). ${SAME_KEEPERS}`
        : `For each silent keeper, ask the next member of the walk that is no keeper, for a get as for a put. That may be ${node} itself: count its own answer, too. ${SAME_KEEPERS}`,
    }),
  });
}

/**
 * Fails the test unless an answered read of k1 found these values.
 *
 * @param reached the members that the reader reaches, itself included
 */
export async function expectRead(
  store: Store,
  read: Asked,
  { values, reached, story }: Record<'values' | 'reached', readonly string[]> & { story: string },
): Promise<void> {
  const found = foundBy(store, read).values;
  if (String(found) === String(values)) return;
  const sentence = `${story}. A sloppy read of k1 at ${read.node} found ${listed(found)}`;
  const missing = values.find((value) => !found.includes(value));
  const value = store.need(
    missing,
    sentence,
    read,
    'Answer a read with the reconciled versions of its key, each once, and with no hint of another key.',
  );
  const holders: NodeId[] = [];
  for (const node of reached) {
    if (allIn(await kept(store, node, 'k1')).includes(value)) holders.push(node);
  }
  store.expect(
    holders.length > 0,
    `${sentence}, and no member that it reaches has the value "${value}", as a copy or as a hint`,
    read,
    'The write was acknowledged, and is gone. Keep a write before you confirm it, reconcile it with those that you have, and keep a hint until its keeper has confirmed it.',
  );
  store.expect(
    false,
    `${sentence}, although the value "${value}" is at ${holders.join(' and ')}`,
    read,
    `A member answers a read with all that it has of the key: its copy, and its hints for every keeper. ${read.node} reconciles all answers, its own too.`,
  );
}

/** Fails the test unless, in time, the keepers of k1 among five members have these values, and the others have nothing. */
export async function expectHandedToKeepers(
  store: Store,
  values: readonly string[],
): Promise<void> {
  await eventually(store, async () => {
    const seen = await misplaced(store, FIVE, COPIES, new Map([['k1', values]]));
    if (seen?.look === undefined || seen.advice !== undefined) return seen;
    return { ...seen, advice: adviceFor(seen.look, store.operations.slice(-FIVE.length), values) };
  });
}

/** `wrong` is the look that shows a problem, and `looks` are those of all members at that moment. */
function adviceFor(wrong: Asked, looks: readonly Asked[], values: readonly string[]): string {
  const views = looks.flatMap(({ node, response }) =>
    response?.kind === 'kept' ? [{ node, ...response }] : [],
  );
  const stranger = views.find((view) => !KEEPERS.includes(view.node) && view.values.length > 0);
  if (stranger !== undefined) {
    return `${stranger.node} has a copy, and is no keeper. ${SAME_KEEPERS} A stand-in keeps a write only as a hint, and gets no copy by repair.`;
  }
  const hinting = views.find(({ hints }) => Object.keys(hints).length > 0);
  if (hinting !== undefined) {
    const isDelivered = Object.entries(hinting.hints).every(([keeper, hinted]) =>
      hinted.every((value) => views.find(({ node }) => node === keeper)?.values.includes(value)),
    );
    return isDelivered
      ? `The keeper has the values of the hint at ${hinting.node}. Let a keeper confirm each hint, also a repeated one, and delete the hint then.`
      : `${hinting.node} still has a hint whose keeper lacks its value. Send a hint again and again until its keeper confirms it, and let the keeper reconcile it with its copy.`;
  }
  const own = views.find(({ node }) => node === wrong.node)?.values ?? [];
  return values.every((value) => own.includes(value))
    ? `${wrong.node} has a value that was not written under k1. Follow it back to the message that brought it.`
    : `No hint is left, and another keeper has what ${wrong.node} lacks. Repair has to bring it (G4): compare versions, not only keys, with every other member in time, and reconcile what arrives.`;
}
