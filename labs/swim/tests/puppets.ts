// Scenes in which m1 runs the code under test, and the test plays all other members.

import type { Invariant, SentAct, Subject } from '@netsplit/harness';
import type { Swim } from '../contract.ts';
import { nodeOf, type MemberId, type Message, type State, type Update } from '../given.ts';
import { lastBelief } from './causes/evidence.ts';
import { beliefs, FIRST_INCARNATION, names, periods, type Group, type GroupAct } from './group.ts';

const DELAY_MS = 5;

/** Starts m1 among puppets, and runs until the middle of the first period. */
export async function amongPuppets(
  subject: Subject<Swim>,
  size: number,
  role: 'member' | 'lifeguard' = 'member',
  invariants: readonly Invariant<Swim>[] = [],
): Promise<Group> {
  const nodes = Object.fromEntries(
    names(size).map((name) => [name, name === 'm1' ? role : 'puppet']),
  );
  const cluster = subject.cluster({ nodes, invariants, network: { delayMs: DELAY_MS } });
  await cluster.runFor(periods(0.5));
  return cluster;
}

/** An update about a member that has raised its incarnation so many times. */
export function news(member: MemberId, state: State, raised = 0, by: MemberId = 'm2'): Update {
  return {
    member,
    state,
    incarnation: FIRST_INCARNATION + raised,
    ...(state === 'suspect' && { by }),
  };
}

export function inWords(update: Update | undefined): string {
  if (update === undefined) return 'nothing';
  return `"${update.member} ${update.state}, incarnation ${update.incarnation}"`;
}

/** The puppet that the message names as its sender sends it to m1. Returns the delivery. */
export async function deliver(cluster: Group, message: Message): Promise<GroupAct> {
  const sender = nodeOf(message.from);
  const before = cluster.eventCount;
  cluster.request(sender, { kind: 'send', to: 'm1', message });
  await cluster.runFor(DELAY_MS + 1);
  const arrived = cluster.delivered(
    (act) => act.event > before && act.from === sender && act.message.kind === message.kind,
  );
  return cluster.need(arrived.at(-1), `the ${message.kind} of ${sender} did not reach m1`);
}

/** A puppet pings m1 with these updates. Returns the delivery. */
export function tell(
  cluster: Group,
  updates: readonly Update[],
  from: MemberId = 'm2',
): Promise<GroupAct> {
  return deliver(cluster, { kind: 'ping', number: cluster.operations.length + 1, from, updates });
}

/** The messages of m1 in the event of this act and later. */
export function sentSince(
  cluster: Group,
  { event }: { readonly event: number },
  kind?: Message['kind'],
): readonly SentAct<Swim>[] {
  return cluster.sent(
    (act) =>
      act.node === 'm1' && act.event >= event && (kind === undefined || act.message.kind === kind),
  );
}

/** Runs until m1 sends its next message of this kind. */
export async function nextSent(cluster: Group, kind: Message['kind']): Promise<SentAct<Swim>> {
  const next = { event: cluster.eventCount + 1 };
  const what = `m1 sends its next ${kind}`;
  await cluster.runUntil(() => sentSince(cluster, next, kind).length > 0, {
    withinMs: periods(10),
    what,
  });
  return cluster.need(sentSince(cluster, next, kind)[0], what);
}

export function numberOf({ message }: SentAct<Swim>): number {
  return 'number' in message ? message.number : 0;
}

/** From now on every ping of m1 is lost, until the network heals. */
export function losePings(cluster: Group): void {
  cluster.inject({
    kind: 'rule',
    atMs: cluster.nowMs,
    from: 'm1',
    message: 'ping',
    verdict: 'drop',
  });
}

/** The incarnation of a member that failed or left does not matter. */
function isSameNews(one: Update | undefined, { member, state, incarnation }: Update): boolean {
  if (one?.member !== member || one.state !== state) return false;
  return state === 'confirmed' || state === 'left' || one.incarnation === incarnation;
}

export function carries(act: SentAct<Swim> | undefined, update: Update): boolean {
  return act?.message.updates.some((one) => isSameNews(one, update)) === true;
}

/** Fails the test unless the last output of m1 about the update's node is this update. */
export function expectBelief(
  cluster: Group,
  expected: Update,
  story: string,
  at: GroupAct | undefined,
  advice?: string,
): void {
  const node = nodeOf(expected.member);
  const held = beliefs(cluster).of('m1', node);
  const said = lastBelief(cluster, 'm1', node);
  cluster.expect(
    isSameNews(held, expected),
    `${story}. By its outputs it now believes ${inWords(held)} instead of ${inWords(expected)}`,
    (said?.event ?? 0) > (at?.event ?? 0) ? said : at,
    advice,
  );
}

/** A wait may be rounded. */
const TOLERANCE_MS = 50;

interface Wait {
  readonly member: MemberId;
  /** The delivery of the suspicion. */
  readonly since: GroupAct;
  readonly least: number;
  /** Default: the same as `least`. */
  readonly most?: number;
  readonly story: string;
  readonly advice?: string;
  /** Other advice, for a wait that lasts exactly so many periods. */
  readonly mistake?: { readonly lasts: number; readonly advice: string };
}

/** Runs to the end of a suspicion. Fails the test unless m1 confirms it after `least` to `most` periods. */
export async function expectWait(
  cluster: Group,
  { member, since, least, most = least, story, advice, mistake }: Wait,
): Promise<void> {
  await cluster.runFor(Math.max(0, since.atMs + periods(most) + TOLERANCE_MS - cluster.nowMs));
  const confirmation = (): GroupAct | undefined =>
    cluster
      .outputs('believes')
      .find(({ data }) => data.member === member && data.state === 'confirmed');
  const isLate = confirmation() === undefined;
  // The test has failed. The length of a wrong wait often shows its cause.
  if (isLate) await cluster.runFor(periods(most));
  const end = confirmation();
  const tookMs = (end?.atMs ?? cluster.nowMs) - since.atMs;
  const due = least === most ? least.toFixed(1) : `${least.toFixed(1)} to ${most.toFixed(1)}`;
  const outcome = `${end === undefined ? 'had not confirmed' : 'confirmed'} it after ${(tookMs / periods(1)).toFixed(1)}`;
  const isMistake =
    mistake !== undefined && Math.abs(tookMs - periods(mistake.lasts)) <= TOLERANCE_MS;
  cluster.expect(
    !isLate && tookMs >= periods(least) - TOLERANCE_MS,
    `${story}. The suspicion of ${member} (#${since.event}) should last ${due} periods, and m1 ${outcome}`,
    end ?? since,
    isMistake ? mistake.advice : advice,
  );
}
