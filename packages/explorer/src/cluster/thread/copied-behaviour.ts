import type { Behaviour, NodeStatus, Outcome, Way } from '../behaviour.ts';
import { ByPart } from '../by-part.ts';
import { HistorySteps } from '../history-steps.ts';
import { PairTable } from '../pair-table.ts';

/** A question about the nodes' behaviour: the name of a method, and its arguments. */
export type Question = {
  [Name in keyof Behaviour]: readonly [Name, ...Parameters<Behaviour[Name]>];
}[keyof Behaviour];

type Answer = ReturnType<Behaviour[keyof Behaviour]>;

/** A question with its answer. */
export type Fact = readonly [Question, Answer];

/** A clock advances at most 15 times. */
const TICK_BITS = 4;

/** Keeps answers about the nodes' behaviour. Each of the two threads has one. */
export class CopiedBehaviour implements Behaviour {
  readonly #ask: (question: Question) => Answer;
  /** Most messages under way have no effect any more. They share the first, empty list. */
  readonly #outcomes: (readonly Outcome[])[] = [[]];
  readonly #byStateAndEvent = new PairTable();
  readonly #statuses = new ByPart<NodeStatus>();
  readonly #crashed = new ByPart<number>();
  readonly #ways = new ByPart<Way>();
  readonly #ended = new ByPart<number>();
  readonly #steps = new HistorySteps();

  /** @param ask gets each question whose answer is not known */
  constructor(ask: (question: Question) => Answer) {
    this.#ask = ask;
  }

  outcomes(part: number, event: number, tick: number): readonly Outcome[] {
    const known = this.#byStateAndEvent.get(part, (event << TICK_BITS) | tick);
    if (known !== -1) return this.#outcomes[known] as readonly Outcome[];
    return this.#learn(['outcomes', part, event, tick]) as readonly Outcome[];
  }

  status(part: number): NodeStatus {
    return this.#statuses.get(part) ?? (this.#learn(['status', part]) as NodeStatus);
  }

  crashed(part: number): number {
    return this.#crashed.get(part) ?? (this.#learn(['crashed', part]) as number);
  }

  wayOf(message: number): Way {
    return this.#ways.get(message) ?? (this.#learn(['wayOf', message]) as Way);
  }

  ended(history: number): number {
    return this.#ended.get(history) ?? (this.#learn(['ended', history]) as number);
  }

  historyAfter(history: number, entry: number, seen: readonly number[]): number {
    const known = this.#steps.get(history, entry, seen);
    return known !== -1 ? known : (this.#learn(['historyAfter', history, entry, seen]) as number);
  }

  add([question, answer]: Fact): void {
    switch (question[0]) {
      case 'outcomes': {
        const [, part, event, tick] = question;
        const outcomes = answer as readonly Outcome[];
        const index = outcomes.length === 0 ? 0 : this.#outcomes.push(outcomes) - 1;
        return this.#byStateAndEvent.set(part, (event << TICK_BITS) | tick, index);
      }
      case 'status':
        return void this.#statuses.set(question[1], answer as NodeStatus);
      case 'crashed':
        return void this.#crashed.set(question[1], answer as number);
      case 'wayOf':
        return void this.#ways.set(question[1], answer as Way);
      case 'ended':
        return void this.#ended.set(question[1], answer as number);
      case 'historyAfter':
        return this.#steps.set(question[1], question[2], question[3], answer as number);
    }
  }

  #learn(question: Question): Answer {
    const answer = this.#ask(question);
    this.add([question, answer]);
    return answer;
  }
}

/** Puts a question to a behaviour. */
export function answerOf(behaviour: Behaviour, [name, ...values]: Question): Answer {
  return Reflect.apply(behaviour[name], behaviour, values) as Answer;
}
