import { nameOf, onlySteers, type Trace } from '@netsplit/simulator/trace';
import { eachAbout, NONE, TOPIC, type Columns } from './columns.ts';
import { fewWords } from './few-words.ts';
import { WaitingClients } from './waiting-clients.ts';

/** A client's operation, from its request to the answer. */
export interface Operation {
  readonly id: string;
  /** The client, or the node that got the request if the trace names no client. */
  readonly process: string;
  /** The request and the answer in few words. */
  readonly asked: string;
  readonly answered: string | undefined;
  /** Event positions. `to` is undefined if the operation got no answer while its client waited. */
  readonly from: number;
  readonly to: number | undefined;
  /** `culprit`: the answer at which a property was violated; `lost`: the client gave it up. */
  readonly verdict: 'none' | 'culprit' | 'lost';
  /** The event at which the client gave it up. */
  readonly lostAt: number | undefined;
  /** Operations of one row do not overlap. */
  readonly row: number;
  /** Where the bar of an unanswered operation ends, because another operation needs its row. Undefined: at the end. */
  readonly shownTo: number | undefined;
}

type Draft = { -readonly [Key in keyof Operation]: Operation[Key] };

/** The operations of a run in the order of their requests: the history that a linearizability checker reads. */
export function operationsOf(trace: Trace, columns: Columns): readonly Operation[] {
  const operations: Draft[] = [];
  /** Requests and operations that are not over, by the request's name and by the client's operation. */
  const open = new Map<string, Draft>();
  const violating = new Set(trace.violations.map(({ n }) => n));
  const { withoutAnswer = [] } = trace.header;
  const waiting = new WaitingClients(trace);
  eachAbout(TOPIC.clients, trace, columns, (event, at) => {
    waiting.see(event, at);
    if (event.kind === 'request' || (event.kind === 'drop' && event.request !== undefined)) {
      const id = event.kind === 'request' ? event.id : (event.request ?? '');
      if (onlySteers(id, trace)) return;
      const request = event.kind === 'request' ? event.request : event.message;
      // A trace may have only the id of a request that came to a node that was down.
      const isUnknown = event.kind === 'drop' && event.why === 'down' && request === undefined;
      // A retry continues the same operation.
      const name = event.operation ?? id;
      const begun = open.get(name);
      const draft = begun ?? {
        id: name,
        process: event.client ?? event.node,
        asked: isUnknown ? `${id}: ${event.node} was down` : fewWords(request),
        answered: undefined,
        from: at,
        to: undefined,
        verdict: 'none',
        lostAt: undefined,
        row: NONE,
        shownTo: undefined,
      };
      if (begun === undefined && !withoutAnswer.includes(nameOf(request))) operations.push(draft);
      open.set(name, draft);
      open.set(id, draft);
    }
    for (const effect of event.effects) {
      if (effect.do !== 'respond') continue;
      const draft = open.get(effect.id);
      if (draft === undefined || draft.to !== undefined || !waiting.takesAnswer(draft)) continue;
      draft.to = at;
      draft.answered = fewWords(effect.response);
      draft.verdict = violating.has(event.n) ? 'culprit' : 'none';
    }
  });
  for (const draft of operations) {
    const lostAt = draft.to === undefined ? waiting.gaveUpAt(draft.id) : undefined;
    if (lostAt === undefined) continue;
    draft.verdict = 'lost';
    // A paused node may get the request after the client has given up.
    draft.lostAt = Math.max(lostAt, draft.from);
  }
  return inRows(operations);
}

/** An operation in its state after an event: a later answer is left out. Undefined if the operation has not begun. */
export function operationAfter(operation: Operation, at: number): Operation | undefined {
  const { from, to, lostAt, shownTo } = operation;
  if (from > at) return undefined;
  const isOver = to !== undefined && to <= at;
  const isLost = lostAt !== undefined && lostAt <= at;
  return {
    ...operation,
    to: isOver ? to : undefined,
    answered: isOver ? operation.answered : undefined,
    verdict: isOver ? operation.verdict : isLost ? 'lost' : 'none',
    shownTo: shownTo === undefined ? at : Math.min(shownTo, at),
  };
}

/** From this many rows on, a process reuses those of operations without an answer: a long run may have many. */
const ROWS_FOR_WAITING = 3;

/** Gives each process a row, and more rows for operations at the same time. */
function inRows(operations: readonly Draft[]): readonly Operation[] {
  /** Process → the last operation in each of its rows. */
  const lasts = new Map<string, Draft[]>();
  let rows = 0;
  for (const operation of operations) {
    const own = lasts.get(operation.process) ?? [];
    lasts.set(operation.process, own);
    let free = own.findIndex(({ to, lostAt }) => (to ?? lostAt ?? Infinity) < operation.from);
    if (free === NONE && own.length >= ROWS_FOR_WAITING)
      free = own.findLastIndex(({ to }) => to === undefined);
    const before = own[free];
    if (before !== undefined) before.shownTo ??= operation.from;
    operation.row = before?.row ?? rows++;
    operation.shownTo = operation.to;
    own[free === NONE ? own.length : free] = operation;
  }
  return operations;
}
