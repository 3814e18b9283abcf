// Finds the classic mistakes that explain a history of lin-kv: with each, the whole history is linearizable.

import { casRegister } from '@netsplit/checkers';
import { ERROR_CODES } from '../protocol/error-codes.ts';
import { type Call, INDEFINITE_ERRORS, withRefusalsOpen } from './workload.ts';

type Register = ReturnType<typeof casRegister>;

interface Mistake {
  /** Turns the history into the one that a right program would have given. */
  mend(history: readonly Call[]): readonly Call[];
  readonly advice: string;
}

/** The mistakes that excuse the fewest histories come first. */
const MISTAKES: readonly Mistake[] = [
  {
    mend: (history) =>
      history.map((call) =>
        isSwapOfMissingKey(call)
          ? { ...call, reply: { type: 'error', code: ERROR_CODES.preconditionFailed } }
          : call,
      ),
    advice:
      'Error 20 says that the key does not exist. The history is linearizable if a cas got that error for a key with another value. Answer error 22 there.',
  },
  {
    mend: (history) =>
      history.some(({ reply }) => reply?.['code'] === ERROR_CODES.preconditionFailed)
        ? history
        : history.map((call) => (maySwap(call) ? asWrite(call) : call)),
    advice:
      'No cas got error 22, and the history is linearizable if a cas writes without a comparison. Answer error 22 unless the key has the value "from".',
  },
  {
    mend: (history) =>
      history.flatMap((call) => (maySwap(call) ? [asComparison(call), asWrite(call)] : [call])),
    advice:
      'The history is linearizable if another write came between the comparison and the write of a cas. The two have to be one step.',
  },
  {
    mend: (history) =>
      history.map((call) =>
        call.request.type === 'read' ? { ...call, client: ownClient(call), invokedAtMs: 0 } : call,
      ),
    advice:
      'The history is linearizable if some reads returned earlier values. A read has to take the same path as a write: a copy, or a leader that has been replaced, may be behind.',
  },
  {
    mend: withRefusalsOpen,
    advice: `The history is linearizable if some writes took effect although they got a definite error. ${INDEFINITE_ERRORS}`,
  },
];

/** A register in which a cas also succeeds on a key that does not exist. */
const CREATING: Register = {
  ...casRegister(),
  step: (state, input, output) =>
    state === null && input.kind === 'cas' && output !== false
      ? input.to
      : casRegister().step(state, input, output),
};

/** Advice for a history that is not linearizable. It names each mistake that fits, because the history cannot tell them apart. */
export function causeOf(
  history: readonly Call[],
  isLinearizable: (history: readonly Call[], model?: Register) => boolean,
): string | undefined {
  const causes = MISTAKES.filter((mistake) => {
    const mended = mistake.mend(history);
    return mended.some((call, at) => call !== history[at]) && isLinearizable(mended);
  }).map(({ advice }) => advice);
  if (isLinearizable(history, CREATING)) {
    causes.unshift(
      'The history is linearizable if a cas created a key. Answer error 20 if the key does not exist.',
    );
  }
  return causes.length === 0 ? undefined : causes.join(' Or: ');
}

export function isSwapOfMissingKey({ request, reply }: Call): boolean {
  const isMissing = reply?.['type'] === 'error' && reply['code'] === ERROR_CODES.keyDoesNotExist;
  return request.type === 'cas' && isMissing;
}

function maySwap({ request, reply, outcome }: Call): boolean {
  return request.type === 'cas' && (outcome === 'info' || reply?.['type'] === 'cas_ok');
}

function asWrite(call: Call): Call {
  const { key = null, to = null } = call.request;
  return { ...call, request: { type: 'write', key, value: to } };
}

function asComparison(call: Call): Call {
  const { key = null, from = null } = call.request;
  const reply = { type: 'read_ok', value: from };
  return { ...call, client: ownClient(call), request: { type: 'read', key }, reply };
}

/** A client has one request under way at a time, so a call that overlaps its others needs a client of its own. */
function ownClient({ client, event }: Call): string {
  return `${client} #${event}`;
}
