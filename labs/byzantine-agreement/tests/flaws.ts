// Explains why a message of PBFT is invalid. Each function returns a clause for a failure, or undefined for a valid message.

import {
  type Assignment,
  type Certificate,
  type Checkpoint,
  type ClientRequest,
  digestOf,
  type Group,
  type NewView,
  type PbftMessage,
  type PrePrepare,
  primaryOf,
  verify,
  type ViewChange,
} from '../given.ts';

export type Flaw = string | undefined;

/** Many nodes get the same message, and hashing is most of a run's cost. */
const checked = new WeakMap<PbftMessage, boolean>();

export function isGenuine(message: PbftMessage): boolean {
  const result = checked.get(message) ?? verify(message);
  checked.set(message, result);
  return result;
}

const digests = new WeakMap<object, string>();

function cachedDigestOf(value: object | null | undefined): string {
  if (typeof value !== 'object' || value === null) return digestOf(value);
  const digest = digests.get(value) ?? digestOf(value);
  digests.set(value, digest);
  return digest;
}

export function requestWords(request: ClientRequest | null): string {
  return request === null ? 'the null request' : `"${request.text}" of ${request.signer}`;
}

/**
 * Counts the different replicas behind some messages. If they are too few, names them and the messages that do not count.
 *
 * @param objection the reason why a properly signed message does not count
 */
export function shortfall<Message extends PbftMessage>(
  group: Group,
  [needed, what]: readonly [number, string],
  messages: readonly Message[],
  objection: (message: Message) => Flaw,
): Flaw {
  const counted = new Set<string>();
  const others = new Set<string>();
  for (const message of messages) {
    const why = signerFlaw(group, message) ?? objection(message);
    if (why !== undefined) others.add(`; one of ${message.signer} ${why}`);
    else if (counted.has(message.signer))
      others.add(`; a second one of ${message.signer} does not count, whoever has sent it`);
    else counted.add(message.signer);
  }
  if (counted.size >= needed) return undefined;
  const from = counted.size === 0 ? 'no replica' : `only ${[...counted].sort().join(', ')}`;
  return `${what} of ${from}, where ${needed} different replicas are needed${[...others].slice(0, 3).join('')}`;
}

function signerFlaw({ replicas }: Group, message: PbftMessage): Flaw {
  if (!isGenuine(message)) return 'has an invalid signature';
  return replicas.includes(message.signer) ? undefined : 'is not signed by a replica';
}

/** The reason why a prepare or commit does not count for an assignment. */
export function voteFlaw(group: Group, vote: Assignment & PbftMessage, wanted: Assignment): Flaw {
  const field = (['sequence', 'view', 'digest'] as const).find(
    (name) => vote[name] !== wanted[name],
  );
  if (field !== undefined) return `has another ${field}`;
  const isOfPrimary = vote.kind === 'prepare' && vote.signer === primaryOf(wanted.view, group);
  return isOfPrimary ? 'does not count, because that is the primary' : undefined;
}

function primaryFlaw(group: Group, message: PrePrepare | NewView): Flaw {
  const primary = primaryOf(message.view, group);
  if (message.signer === primary) return signerFlaw(group, message);
  return `is signed by ${message.signer}, and the primary of view ${message.view} is ${primary}`;
}

export const WRONG_DIGEST = 'has a digest that is not that of its request';

export function prePrepareFlaw(group: Group, message: PrePrepare): Flaw {
  if (cachedDigestOf(message.request) !== message.digest) return WRONG_DIGEST;
  if (message.request && !isGenuine(message.request))
    return 'has a request that its client did not sign';
  return primaryFlaw(group, message);
}

/** Whether `needed` of these messages agree with one checkpoint. */
export function checkpointShortfall(
  group: Group,
  needed: number,
  messages: readonly Checkpoint[],
  wanted: Pick<Checkpoint, 'sequence'> & Partial<Checkpoint>,
): Flaw {
  const digest = cachedDigestOf(wanted.state);
  return shortfall(group, [needed, 'checkpoint messages'], messages, (one) => {
    if (one.sequence !== wanted.sequence) return 'has another sequence';
    return cachedDigestOf(one.state) === digest ? undefined : 'has another state';
  });
}

function certificateFlaw(group: Group, { prePrepare, prepares }: Certificate): Flaw {
  const name = `has a certificate for number ${prePrepare.sequence}`;
  const flaw = prePrepareFlaw(group, prePrepare);
  if (flaw !== undefined) return `${name} whose pre-prepare ${flaw}`;
  const few = shortfall(group, [2 * group.f, 'prepares'], prepares, (one) =>
    voteFlaw(group, one, prePrepare),
  );
  return few && `${name} with ${few}`;
}

export function viewChangeFlaw(group: Group, message: ViewChange): Flaw {
  const { sequence, checkpoints, certificates } = message;
  if (sequence !== 0) {
    const few = [undefined, ...checkpoints].map((one) =>
      checkpointShortfall(group, 2 * group.f + 1, checkpoints, { ...one, sequence }),
    );
    if (few.every(Boolean))
      return `claims the stable checkpoint ${sequence} with ${few[1] ?? few[0]}`;
  }
  return certificates.map((one) => certificateFlaw(group, one)).find(Boolean);
}

/** The paper's min-s. */
export function baseOf({ viewChanges }: NewView): number {
  return viewChanges.reduce((most, one) => Math.max(most, one.sequence), 0);
}

export function newViewFlaw(group: Group, message: NewView): Flaw {
  const few = shortfall(group, [2 * group.f + 1, 'view-changes'], message.viewChanges, (one) =>
    one.view === message.view ? viewChangeFlaw(group, one) : `is for view ${one.view}`,
  );
  return (
    primaryFlaw(group, message) ?? (few && `has valid ${few}`) ?? carryOverFlaw(group, message)
  );
}

function carryOverFlaw(group: Group, message: NewView): Flaw {
  const latest = new Map<number, PrePrepare>();
  for (const { prePrepare: one } of message.viewChanges.flatMap((change) => change.certificates)) {
    if (one.view > (latest.get(one.sequence)?.view ?? -1)) latest.set(one.sequence, one);
  }
  const base = baseOf(message);
  const last = Math.max(base, ...latest.keys());
  for (let number = base + 1; number <= last; number++) {
    const due = latest.get(number);
    const reason = due
      ? `its view-changes prove that ${requestWords(due.request)} prepared there in view ${due.view}`
      : `max-s is ${last}, and a gap below it needs the null request`;
    const given = message.prePrepares.find(
      (one) => one.sequence === number && one.view === message.view,
    );
    if (given === undefined)
      return `has no pre-prepare of its view for number ${number}, although ${reason}`;
    const flaw = prePrepareFlaw(group, given);
    if (flaw !== undefined) return `has a pre-prepare for number ${number} that ${flaw}`;
    if (given.digest === digestOf(due?.request ?? null)) continue;
    return `gives number ${number} to ${requestWords(given.request)}, although ${reason}`;
  }
  if (message.prePrepares.length === last - base) return undefined;
  return `has ${message.prePrepares.length} pre-prepares, although min-s is ${base} and max-s is ${last}`;
}
