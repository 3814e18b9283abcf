// A program in another language translates LinkedNode itself. Tests that trust these links blame the protocol above them.

import type { LifeEvent, NodeLife } from '@netsplit/harness';
import { brief } from '@netsplit/simulator';
import { digestOf } from '@netsplit/simulator/node';

interface LinkMessage {
  readonly kind?: unknown;
  readonly number?: unknown;
  readonly below?: unknown;
  readonly payload?: unknown;
}

/** The state of a right link, which follows from the messages that a node sent and got. */
interface Link {
  /** The payloads that the node has sent. */
  readonly payloads: unknown[];
  confirmed: number;
  delivered: number;
}

/** Students design the links of part B themselves, so the role `endpoint` is not among these. */
const LINKED_ROLES = new Set(['contender', 'causal', 'total', 'branch']);
const RESEND = 'link: resend to ';

/** Describes the first step, in any one life, that the given links cannot take. */
export function mistranslation(lives: readonly NodeLife[]): string | undefined {
  const [first] = lives
    .flatMap((life) => firstWrongStep(life) ?? [])
    .toSorted((one, other) => one.nowMs - other.nowMs);
  return first && `First compare your links with given/links.ts. ${first.step}`;
}

function firstWrongStep({ id, events }: NodeLife): { nowMs: number; step: string } | undefined {
  const start = events[0]?.line;
  if (start?.type !== 'start' || !LINKED_ROLES.has(start.role)) return undefined;
  const links = new LinkWatch();
  for (const event of events) {
    // A handler that failed has not done all of its work.
    if (event.answer.error !== undefined) return undefined;
    const step = links.follow(event);
    const { nowMs } = event.line;
    if (step !== undefined) return { nowMs, step: `At ${Math.round(nowMs)} ms ${id} ${step}` };
  }
  return undefined;
}

/** Follows the links of one node. */
class LinkWatch {
  readonly #links = new Map<string, Link>();
  readonly #timers = new Set<string>();
  #hasGivenTimers = false;

  /** Says what is wrong with this event. */
  follow({ line, answer: { effects } }: LifeEvent): string | undefined {
    if (line.type === 'timer') this.#timers.delete(line.name);
    const unwanted = line.type === 'message' ? this.#receive(line.from, line.message) : undefined;
    const retried = new Set<string>();
    for (const effect of effects) {
      if (effect.do === 'cancel') this.#timers.delete(effect.name);
      if (effect.do === 'timer') {
        this.#timers.add(effect.name);
        this.#hasGivenTimers ||= effect.name.startsWith(RESEND);
      }
      if (unwanted !== undefined && (effect.do === 'output' || this.#isNewData(effect)))
        return `got ${unwanted}, and acted on its payload. A link hands over only the number that is due.`;
      if (effect.do !== 'send') continue;
      const wrong = this.#send(effect.to, fieldsOf(effect.message), retried);
      if (wrong !== undefined) return wrong;
    }
    return this.#missingTimer();
  }

  /** Describes a data message that is not due. */
  #receive(from: string, message: unknown): string | undefined {
    const { kind, number, below } = fieldsOf(message);
    const link = this.#linkWith(from);
    if (kind === 'ack' && typeof below === 'number')
      link.confirmed = Math.max(link.confirmed, below - 1);
    if (kind !== 'data' || typeof number !== 'number') return undefined;
    if (number !== link.delivered + 1)
      return `number ${number} of ${from} while number ${link.delivered + 1} was due`;
    link.delivered = number;
    return undefined;
  }

  /** @param retried the nodes that have got a retry in this event */
  #send(to: string, message: LinkMessage, retried: Set<string>): string | undefined {
    const { kind, number, below } = message;
    const { payloads, confirmed, delivered } = this.#linkWith(to);
    if (kind === 'ack' && typeof below === 'number' && below !== delivered + 1)
      return `sent ${to} an ack with below ${below}, while number ${delivered + 1} was due. A link takes only the number that is due, and its ack names the next one.`;
    if (kind !== 'data' || typeof number !== 'number') return undefined;
    const { payload = null } = message;
    const earlier = payloads[number - 1];
    if (earlier === undefined) {
      if (number !== payloads.length + 1)
        return `sent ${to} number ${number}, after ${payloads.length} earlier payloads. Each link numbers its payloads 1, 2, 3, and a retry keeps its number. If you compute numbers from the list of waiting payloads, an ack must remove exactly those that it confirms.`;
      payloads.push(payload);
      return undefined;
    }
    if (digestOf(payload) !== digestOf(earlier))
      return `sent ${to} number ${number} with ${brief(payload)}, and before that with ${brief(earlier)}. A number belongs to one payload: keep a copy of it, and forget exactly those whose numbers are smaller than the below of an ack.`;
    const isFirst = !retried.has(to);
    retried.add(to);
    return this.#hasGivenTimers && isFirst && number > confirmed + 1
      ? `began a retry to ${to} with number ${number}, although no ack has confirmed number ${confirmed + 1}. An ack confirms only the numbers that are smaller than its below.`
      : undefined;
  }

  #missingTimer(): string | undefined {
    for (const [to, { payloads, confirmed }] of this.#links) {
      // A program may name its timers differently. Then any timer may be that of the link.
      const hasTimer = this.#hasGivenTimers ? this.#timers.has(RESEND + to) : this.#timers.size > 0;
      if (confirmed < payloads.length && !hasTimer)
        return `had no timer for a retry to ${to}, although no ack had confirmed number ${confirmed + 1}. That timer runs for as long as a payload waits. An ack confirms only the numbers that are smaller than its below.`;
    }
    return undefined;
  }

  #isNewData(effect: LifeEvent['answer']['effects'][number]): boolean {
    if (effect.do !== 'send') return false;
    const { kind, number } = fieldsOf(effect.message);
    return kind === 'data' && number === this.#linkWith(effect.to).payloads.length + 1;
  }

  #linkWith(other: string): Link {
    const link = this.#links.get(other) ?? { payloads: [], confirmed: 0, delivered: 0 };
    this.#links.set(other, link);
    return link;
  }
}

function fieldsOf(message: unknown): LinkMessage {
  return typeof message === 'object' && message !== null ? message : {};
}
