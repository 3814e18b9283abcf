// Says why a key has too few or too many values. Only the text of a failure depends on this.
// The runs write each value once. If messages do not carry the given type Version, the causes are less exact.

import type { NodeId } from '@netsplit/simulator';
import type { Put } from '../../contract.ts';
import type { Version } from '../../given.ts';
import { COPIES, KEEPERS } from '../five.ts';
import { type Asked, type Found, found, kept, listed, type Store } from '../store.ts';
import { expectKeptOrExplain } from './wrong-look.ts';

type StoreAct = Store['acts'][number];

interface Cause {
  readonly sentence: string;
  readonly at: StoreAct | Asked | undefined;
  readonly advice: string;
}

/** A version in a message. */
interface Carried extends Version {
  readonly act: StoreAct;
}

interface Mismatch {
  readonly key: string;
  readonly has: readonly string[];
  readonly should: readonly string[];
}

/** Reads all keepers of k1 through `reader`, and fails the test unless the read finds these sorted values. */
export async function expectStanding(
  store: Store,
  reader: NodeId,
  should: readonly string[],
  story: string,
): Promise<Found> {
  const result = await found(store, reader, 'k1', COPIES);
  if (listed(result.values) === listed(should)) return result;
  const read = store.operations.at(-1);
  const mismatch = { key: 'k1', has: result.values, should };
  const cause = wrongVersion(store, mismatch) ?? (await keeperOrRead(store, mismatch, read));
  const sentence = `${story}, and a read found ${listed(result.values)}`;
  store.expect(
    false,
    cause ? `${sentence}. ${cause.sentence}` : sentence,
    cause?.at ?? read,
    cause?.advice,
  );
  return result;
}

/** Like `expectKept`. If a keeper has wrong values, the failure says which step made them wrong. */
export async function expectVersionsKept(
  store: Store,
  members: readonly NodeId[],
  copies: number,
  values: ReadonlyMap<string, readonly string[]>,
): Promise<void> {
  await expectKeptOrExplain(store, members, copies, values, (seen, look) => {
    const { node, key, isKeeper } = look;
    if (!isKeeper) return seen;
    const mismatch = { key, has: look.values, should: values.get(key) ?? [] };
    const cause = wrongVersion(store, mismatch) ?? wrongCopy(store, node, mismatch);
    if (cause)
      store.expect(
        false,
        `${seen.sentence}. ${cause.sentence}`,
        cause.at ?? seen.look,
        cause.advice,
      );
    return seen;
  });
}

async function keeperOrRead(
  store: Store,
  mismatch: Mismatch,
  read: Asked | undefined,
): Promise<Cause | undefined> {
  for (const keeper of KEEPERS) {
    const { values: has } = await kept(store, keeper, mismatch.key);
    if (listed(has) !== listed(mismatch.should))
      return wrongCopy(store, keeper, { ...mismatch, has });
  }
  return {
    sentence: `Each keeper has ${listed(mismatch.should)}`,
    at: read,
    advice:
      'The copies are right, so look at the get. Each keeper answers with all its versions. Wait for r answers, reconcile them, and return the value of each version that stands.',
  };
}

/** Looks for a version whose name or past explains the mismatch. */
function wrongVersion(store: Store, { key, has, should }: Mismatch): Cause | undefined {
  const sent = carried(store, store.sent(), key);
  const lost = sent.find(({ value }) => should.includes(value) && !has.includes(value));
  if (lost) return sameName(sent, lost) ?? replacedUnseen(store, sent, lost);
  const stale = sent.find(({ value }) => has.includes(value) && !should.includes(value));
  const heirs = sent.filter(({ value }) => should.includes(value));
  return stale && notReplaced(store, heirs, stale);
}

function sameName(sent: readonly Carried[], lost: Carried): Cause | undefined {
  const twin = sent.find(({ dot, value }) => dot === lost.dot && value !== lost.value);
  return (
    twin && {
      sentence: `The writes of "${lost.value}" and "${twin.value}" both have the name "${lost.dot}"`,
      at: twin.act.event > lost.act.event ? twin.act : lost.act,
      advice:
        'Versions with one name count as one. Name each write with your id and a number that grows with each write, and keep that number when a key moves away.',
    }
  );
}

function replacedUnseen(store: Store, sent: readonly Carried[], lost: Carried): Cause | undefined {
  const heir = sent.find(
    ({ past, value }) => past.includes(lost.dot) && !contextFor(store, value).includes(lost.dot),
  );
  return (
    heir && {
      sentence: `The past of "${heir.value}" names the write of "${lost.value}" (${lost.dot}), and the context of its put does not`,
      at: heir.act,
      advice:
        'The past of a write is the context of its put. Add nothing to it, whatever the member has itself.',
    }
  );
}

function notReplaced(store: Store, heirs: readonly Carried[], stale: Carried): Cause | undefined {
  const heir = heirs.find(({ past }) => !past.includes(stale.dot));
  if (heir === undefined) return undefined;
  const context = contextFor(store, heir.value);
  const write = `the write of "${stale.value}" (${stale.dot})`;
  if (context.includes(stale.dot)) {
    return {
      sentence: `The context of the put of "${heir.value}" names ${write}, but ${heir.act.node} sent "${heir.value}" with the past [${heir.past.join(', ')}] in #${heir.act.event}`,
      at: heir.act,
      advice:
        'The past of a write is the whole context of its put. Store and send each version with that past, also in a handover.',
    };
  }
  const read = store.operations.find(
    ({ response }) =>
      response?.kind === 'found' &&
      response.values.includes(stale.value) &&
      String(response.context) === String(context),
  );
  return (
    read && {
      sentence: `${read.node} had answered the writer’s read with the context [${context.join(', ')}], which does not name ${write}`,
      at: read,
      advice: 'A get answers with contextOf(versions), of all versions whose values it returns.',
    }
  );
}

/** Says whether a keeper did not get a version, or did not reconcile it. */
function wrongCopy(
  store: Store,
  keeper: NodeId,
  { key, has, should }: Mismatch,
): Cause | undefined {
  const sinceMs = lastEmptyAtMs(store, keeper, key);
  const received = store.delivered(({ node, atMs }) => node === keeper && atMs >= sinceMs);
  const arrived = carried(store, received, key);
  const lost = should.find((value) => !has.includes(value));
  if (lost === undefined) return unreconciled(arrived, has);
  const sent = carried(store, store.sent(), key).filter(({ value }) => value === lost);
  // Perhaps the messages carry this write in another form.
  if (sent.length === 0) return undefined;
  const held =
    arrived.findLast(({ value }) => value === lost) ??
    sent.findLast(({ act }) => act.node === keeper && act.atMs >= sinceMs);
  if (held === undefined) {
    const text = JSON.stringify(lost);
    if (received.some(({ message }) => JSON.stringify(message).includes(text))) return undefined;
    return notArrived(keeper, lost, arrived.at(0), sent.at(-1));
  }
  const rival = arrived.find(({ value, act }) => has.includes(value) && act.event > held.act.event);
  const since = rival ? `, got "${rival.value}" in #${rival.act.event}` : '';
  return {
    sentence: `The keeper ${keeper} ${held.act.kind === 'sent' ? 'sent' : 'got'} "${lost}" in #${held.act.event}${since}, and now has ${listed(has)}`,
    at: (rival ?? held).act,
    advice:
      'A keeper reconciles all that arrives with what it has, from a put and from a handover alike: reconcile([...own, ...arrived]). It deletes no key of which it is a keeper.',
  };
}

/** When a look last showed the node without the key, before the last join or leave. Earlier copies explain nothing. */
function lastEmptyAtMs(store: Store, keeper: NodeId, key: string): number {
  const change = store.operations.findLastIndex(
    ({ request }) => request.kind === 'join' || request.kind === 'leave',
  );
  const look = store.operations
    .slice(0, change)
    .findLast(
      ({ node, request, response }) =>
        node === keeper &&
        request.kind === 'look' &&
        request.key === key &&
        response?.kind === 'kept' &&
        response.values.length === 0,
    );
  return look?.invokedAtMs ?? 0;
}

function notArrived(keeper: NodeId, lost: string, other?: Carried, lastSent?: Carried): Cause {
  const instead = other ? `, though "${other.value}" has (#${other.act.event})` : '';
  return {
    sentence: `Since ${keeper} became a keeper, no message with "${lost}" has reached it${instead}`,
    at: (other ?? lastSent)?.act,
    advice:
      'Find the last node that had this value. If it was handing the key over when the value came: a confirmation does not cover a version that you got after you sent the key, so begin that handover anew. Otherwise its messages left out a version or a keeper: a write goes to all keepers, and a handover brings all versions to all keepers.',
  };
}

function unreconciled(arrived: readonly Carried[], has: readonly string[]): Cause | undefined {
  const own = arrived.filter(({ value }) => has.includes(value));
  for (const { past, value, act } of own) {
    const stale = own.find(({ dot }) => past.includes(dot));
    if (stale === undefined) continue;
    return {
      sentence: `${act.node} got "${value}" in #${act.event} with a past that names "${stale.value}", and keeps both`,
      at: act,
      advice:
        'Keep only reconcile([...own, ...arrived]): it drops each version that another one replaces.',
    };
  }
  return undefined;
}

function putsOf(store: Store): readonly Put[] {
  return store.operations.flatMap(({ request }) => (request.kind === 'put' ? [request] : []));
}

function contextFor(store: Store, value: string): readonly string[] {
  return putsOf(store).find((put) => put.value === value)?.context ?? [];
}

/** The versions of a key in the messages of these acts. */
function carried(
  store: Store,
  acts: readonly (StoreAct & { readonly message: unknown })[],
  key: string,
): readonly Carried[] {
  const written = new Set(
    putsOf(store)
      .filter((put) => put.key === key)
      .map(({ value }) => value),
  );
  return acts.flatMap((act) =>
    versionsIn(act.message)
      .filter(({ value }) => written.has(value))
      .map(({ dot, value, past }) => ({ dot, value, past, act })),
  );
}

function versionsIn(data: unknown): readonly Version[] {
  if (typeof data !== 'object' || data === null) return [];
  return isVersion(data) ? [data] : Object.values(data).flatMap(versionsIn);
}

function isVersion(data: object): data is Version {
  return 'dot' in data && 'value' in data && 'past' in data && Array.isArray(data.past);
}
