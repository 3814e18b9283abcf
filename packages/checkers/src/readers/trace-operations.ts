import type { Simulation, Trace, TraceEvent } from '@netsplit/simulator';
import type { History, Operation } from '../history.ts';
import { HistoryFileError } from './problem.ts';

/** Translates a lab's requests and responses for a model. */
export interface Meaning {
  /**
   * The operation's input for a request. Undefined if the request is no operation on this object; `wrong` says why a
   * request cannot be read. `process` is the client, or the node that got the request if no client is named.
   */
  input(
    request: unknown,
    process: string,
  ): { readonly input: unknown } | { readonly wrong: string } | undefined;
  /** The output that the response returns for an operation with this input. */
  output(input: unknown, response: unknown): unknown;
  /** Whether the operation took effect, by its response. Default: always. */
  outcome?(input: unknown, response: unknown): Operation['outcome'];
}

/**
 * Returns the history of a recorded run, in virtual microseconds. A client's operation counts once, however many requests it sent
 * to however many nodes, and its process is the client. For requests without a client, the process is the node that got them; if a
 * node has several under way at once, they belong to several processes. An operation without an answer has the outcome `info`.
 *
 * @throws {HistoryFileError} for a request that `meaning` calls wrong
 */
export function historyOfTrace(trace: Trace, meaning: Meaning): History {
  const courses = new Courses(trace).read();
  const ofClients = courses.filter(({ client }) => client !== undefined);
  const others = courses.filter(({ client }) => client === undefined);
  return inTime([
    ...ofClients.flatMap((course) => operationOf(course, meaning)),
    ...inLanes(others.flatMap((course) => operationOf(course, meaning))),
  ]);
}

/**
 * Returns the history of a simulation's clients so far, in virtual microseconds. It equals the result of {@link historyOfTrace} for
 * the trace of the same run.
 *
 * @param meaning default: requests are the model's inputs, and responses its outputs
 * @throws {HistoryFileError} for a request that `meaning` calls wrong
 */
export function historyOfClients(
  simulation: Pick<Simulation, 'history' | 'nowMs'>,
  meaning: Meaning = UNTRANSLATED,
): History {
  const { nowMs } = simulation;
  return inTime(
    simulation.history().flatMap((one) => {
      if (one.outcome === 'fail' || one.invokedAtMs === undefined) return [];
      if (one.invokedAtMs > nowMs) return [];
      const { id, client, request, outcome, response, returnedAtMs = 0 } = one;
      const course: Course = { id, client, node: '', request, invokedAt: toUs(one.invokedAtMs) };
      if (outcome === 'ok') course.answer = { response, returnedAt: toUs(returnedAtMs) };
      return operationOf(course, meaning);
    }),
  );
}

/** A request of a test, as `cluster.operations` lists it. */
export interface TestRequest {
  readonly id: string;
  readonly node: string;
  readonly request: unknown;
  readonly response?: unknown;
  readonly invokedAtMs: number;
  readonly answeredAtMs?: number;
}

/**
 * Returns the history of a test's requests (`cluster.operations`), in virtual microseconds. The process is the node that was asked;
 * requests that overlap there belong to several processes. A request without an answer has the outcome `info`.
 *
 * @param meaning default: requests are the model's inputs, and responses its outputs
 * @throws {HistoryFileError} for a request that `meaning` calls wrong
 */
export function historyOfRequests(
  requests: readonly TestRequest[],
  meaning: Meaning = UNTRANSLATED,
): History {
  const operations = requests.flatMap((one) => {
    const { id, node, request, response, invokedAtMs, answeredAtMs } = one;
    const course: Course = { id, client: undefined, node, request, invokedAt: toUs(invokedAtMs) };
    if (answeredAtMs !== undefined) course.answer = { response, returnedAt: toUs(answeredAtMs) };
    return operationOf(course, meaning);
  });
  return inLanes(operations);
}

const UNTRANSLATED: Meaning = {
  input: (input) => ({ input }),
  output: (_input, response) => response,
};

/** One operation, from its first request to the answer that counted. */
interface Course {
  readonly id: string;
  readonly client: string | undefined;
  readonly node: string;
  readonly request: unknown;
  invokedAt: number;
  answer?: { readonly response: unknown; readonly returnedAt: number };
  /** The event of its first request, for error messages. */
  readonly event?: number;
}

class Courses {
  readonly #trace: Trace;
  readonly #courses = new Map<string, Course>();
  readonly #courseByRequest = new Map<string, Course>();
  /** Operation → when it began. If its first request was lost, that is the earliest possible time. */
  readonly #begun = new Map<string, number>();
  /** Client → its latest operation. Answers to earlier ones no longer count. */
  readonly #latest = new Map<string, string>();

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  read(): readonly Course[] {
    const endRecords = this.#trace.end?.operations ?? [];
    const gaveUp = new Set(endRecords.flatMap((one) => (one.gaveUp === true ? one.operation : [])));
    for (const event of this.#trace.events) {
      this.#begin(event);
      for (const effect of event.effects) {
        if (effect.do !== 'respond') continue;
        const course = this.#courseByRequest.get(effect.id);
        if (course === undefined || course.answer !== undefined || gaveUp.has(course.id)) continue;
        const { client, id } = course;
        if (client !== undefined && this.#latest.get(client) !== id) continue;
        course.answer = { response: effect.response, returnedAt: event.t };
      }
    }
    for (const { operation: id, client, invoked, request } of endRecords) {
      const course = this.#courses.get(id);
      if (course !== undefined) course.invokedAt = invoked;
      // No node got a request of this operation, but its client is still waiting.
      else this.#courses.set(id, { id, client, node: '', request, invokedAt: invoked });
    }
    return [...this.#courses.values()];
  }

  #begin(event: TraceEvent): void {
    if (event.kind !== 'request' && event.kind !== 'timeout' && event.kind !== 'drop') return;
    const { client, operation } = event;
    if (client !== undefined && operation !== undefined && !this.#begun.has(operation)) {
      this.#begun.set(operation, this.#earliest(event));
      this.#latest.set(client, operation);
    }
    if (event.kind !== 'request') return;
    const id = operation ?? event.id;
    const known = this.#courses.get(id);
    const { node, request, n } = event;
    const invokedAt = this.#begun.get(id) ?? event.arrived ?? event.t;
    const course = known ?? { id, client, node, request, invokedAt, event: n };
    this.#courses.set(id, course);
    this.#courseByRequest.set(event.id, course);
  }

  /**
   * When a request was made. For a timeout, only an earliest time is known: that of the event that caused
   * it.
   */
  #earliest(event: TraceEvent): number {
    if (event.kind !== 'timeout') return event.arrived ?? event.t;
    return this.#trace.eventAt(event.cause[0])?.t ?? 0;
  }
}

function operationOf(course: Course, meaning: Meaning): Operation[] {
  const { id, client, node, request, invokedAt, answer, event = 0 } = course;
  const process = client ?? node;
  const translated = meaning.input(request, process);
  if (translated === undefined) return [];
  if ('wrong' in translated) throw new HistoryFileError(event, translated.wrong);
  const { input } = translated;
  const open = { id, process, input, invokedAt, outcome: 'info' } as const;
  if (answer === undefined) return [open];
  const { response, returnedAt } = answer;
  const outcome = meaning.outcome?.(input, response) ?? 'ok';
  if (outcome === 'info') return [open];
  if (outcome === 'fail') return [{ ...open, outcome, returnedAt }];
  return [{ ...open, outcome, returnedAt, output: meaning.output(input, response) }];
}

/** Sorts by time of invocation, then by number: `o9` before `o10`. */
function inTime(operations: readonly Operation[]): Operation[] {
  const number = ({ id }: Operation) => Number(String(id).slice(1));
  return operations.toSorted(
    (one, other) => one.invokedAt - other.invokedAt || number(one) - number(other),
  );
}

/**
 * Splits the operations of a node that overlap between processes `n1`, `n1/2` and so on, because a process
 * may have only one under way.
 */
function inLanes(operations: readonly Operation[]): Operation[] {
  const busyUntil = new Map<number | string, number[]>();
  return inTime(operations).map((operation) => {
    const { process, invokedAt, returnedAt = Infinity } = operation;
    const lanes = busyUntil.get(process) ?? [];
    busyUntil.set(process, lanes);
    const free = lanes.findIndex((until) => until < invokedAt);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = returnedAt;
    return lane === 0 ? operation : { ...operation, process: `${process}/${lane + 1}` };
  });
}

const toUs = (ms: number) => Math.round(ms * 1000);
