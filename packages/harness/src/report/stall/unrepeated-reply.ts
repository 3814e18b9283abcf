// Stalls in which a reply was lost, and its sender does not reply to the copies of the message.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { followersOf } from '../events/followers.ts';
import type { Asked } from '../events/heartbeats.ts';
import { listed } from '../words/listed.ts';
import { lossOf } from '../events/loss.ts';
import { forgottenBetween } from '../events/provenance.ts';
import { type Delivery, hasReplied, replyOf } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { fieldsOf, isSame } from '../words/values.ts';

/** Advice names at most this many events that changed a node. */
const MOST_CHANGES = 3;

const MAY_BE_LOST = 'A copy of a message means that the reply may be lost.';

/** The copies of a message that its receiver replied to, and those that it ignored afterwards. */
interface Copies {
  readonly replies: readonly Delivery[];
  /** The last of `replies`. Its reply was lost. */
  readonly answered: Delivery;
  readonly firstCopy: Delivery;
  readonly last: Delivery;
  /** The ignored copies in a sentence. */
  readonly since: string;
}

/** Explains why a node does not send a lost reply again. */
export function afterLostReply(
  asked: Asked,
  { replies, answered, firstCopy, last, since }: Copies,
  trace: Trace,
): Stall {
  const { node } = last;
  const name = nameOf(last.message);
  const lost = `${node} replied to ${asked.node}'s ${name} at #${answered.n}, and the reply was lost.`;
  const events = [asked, answered, firstCopy];
  const [stray, ...more] = last.effects.filter((effect) => effect.do === 'send');
  if (stray && more.length === 0 && isSame(stray.message, replyOf(answered))) {
    return {
      at: last,
      events,
      conclusion: `${lost} For a copy of the ${name}, it sends that reply to ${stray.to} instead`,
      advice: `Let ${node} send its reply to the node that the copy came from.`,
    };
  }
  // The first copy itself may make the node remove the reply.
  const forgot = forgottenBetween(answered, last, trace);
  if (forgot?.event.kind === 'start' && forgot.event.n <= firstCopy.n) {
    return {
      at: last,
      events: [...events, forgot.event],
      conclusion: `${lost} At #${forgot.event.n}, it restarted. ${since}`,
      advice: `${MAY_BE_LOST} Let ${node} send its reply again, also after a restart. If it needs a field for that, it has to write and sync the value, and read it in onStart.`,
    };
  }
  if (forgot !== undefined && forgot.event.n <= firstCopy.n) {
    return {
      at: last,
      events: [...events, forgot.event],
      conclusion: `${lost} At #${forgot.event.n}, it removed ${forgot.what}. ${since}`,
      advice: `${MAY_BE_LOST} Let ${node} keep what it needs to send its reply again, until ${asked.node} has it.${ifConfirmed(forgot.event, asked)}`,
    };
  }
  const changes = trace.events.filter(
    (event) =>
      event.node === node &&
      event.n > answered.n &&
      event.n < firstCopy.n &&
      ((event.state ?? []).length > 0 || event.effects.some((effect) => effect.do === 'write')),
  );
  const conclusion = `${lost} ${since}`;
  if (changes.length === 0 && replies.length === 1) {
    const advice = `${MAY_BE_LOST} Let ${node} send its reply again for each copy.`;
    return { at: last, events, conclusion, advice };
  }
  // The node may be right to hold the copies back now, as a store does behind a lock.
  const shown = changes.slice(-MOST_CHANGES);
  const when =
    changes.length === 0 || changes.length > MOST_CHANGES
      ? `between #${answered.n} and #${firstCopy.n}`
      : `at ${listed(shown.map(({ n }) => `#${n}`))}`;
  const look =
    replies.length === 1
      ? `If ${node} ignores all copies, let it reply to each of them. Otherwise, look`
      : 'Look';
  return {
    at: firstCopy,
    events: [asked, answered, ...shown],
    conclusion,
    advice: `${look} at what has changed ${when}. If ${node} holds the ${name} back since then, find out what it waits for, and whether it has to.`,
  };
}

/** A server of a group may reply when it hears from other servers. Explains its silence if its last message to the asker was lost. */
export function afterLostMessage(
  asked: Asked,
  { firstCopy, last, since }: Pick<Copies, 'firstCopy' | 'last' | 'since'>,
  trace: Trace,
): Stall | undefined {
  const { node } = last;
  const sent = trace.events.findLast(
    (event) =>
      event.node === node &&
      event.effects.some((effect) => effect.do === 'send' && effect.to === asked.node),
  );
  if (sent?.kind !== 'message' || sent.from === asked.node || sent.n > firstCopy.n)
    return undefined;
  const loss = lossOf(sent, trace);
  if (loss?.to !== asked.node || !followersOf(asked, trace).has(sent.n)) return undefined;
  return {
    at: firstCopy,
    events: [asked, sent, loss.event],
    conclusion: `${node} sent ${nameOf(loss.message)} to ${asked.node} at #${sent.n}, and that message was lost. ${since}`,
    advice: `If the lost message answers the ${nameOf(last.message)}, let ${node} send it again for each copy.`,
    needsGuide: true,
  };
}

/** A node that forgets a reply for a message of the asker may be right: that message may have confirmed the reply. */
function ifConfirmed(removal: TraceEvent, { node }: Asked): string {
  if (removal.kind !== 'message' || removal.from !== node) return '';
  return ` If ${node}'s message at #${removal.n} confirms replies, check both ends: ${node} must confirm none that it still waits for, and ${removal.node} must remove only the confirmed ones.`;
}

/** The last two copies of a message that its receiver replied to. Two are enough to show that it replies to copies. */
export function lastRepliesAmong(copies: readonly Delivery[], trace: Trace): readonly Delivery[] {
  return copies
    .filter(hasReplied)
    .slice(-2)
    .filter((copy) => !repliesToAnother(copy, trace));
}

/** Whether the receiver of a message replied to another one of the sender: the reply repeats a field in which the two differ. */
function repliesToAnother(event: Delivery, trace: Trace): boolean {
  const own = fieldsOf(event.message);
  const others = trace.events.flatMap((other) =>
    other.kind === 'message' &&
    other.n < event.n &&
    other.node === event.node &&
    other.from === event.from &&
    nameOf(other.message) === nameOf(event.message)
      ? [fieldsOf(other.message)]
      : [],
  );
  return event.effects.every((effect) => {
    if (effect.do !== 'send' || effect.to !== event.from) return true;
    const shared = [...fieldsOf(effect.message)].filter(
      ([name]) => name !== 'kind' && own.has(name),
    );
    const fits = (fields: ReadonlyMap<string, unknown>): boolean =>
      shared.every(([name, value]) => isSame(fields.get(name), value));
    return !fits(own) && others.some(fits);
  });
}
