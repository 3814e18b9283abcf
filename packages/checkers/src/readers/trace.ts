import { readTrace } from '@netsplit/simulator/trace';
import type { History, Operation } from '../history.ts';
import { HistoryFileError } from './problem.ts';
import { historyOfTrace, type Meaning } from './trace-operations.ts';
import { inputOf, isRecord, outputOf, returnsValue, type Vocabulary } from './vocabulary.ts';

/**
 * Reads the history of a trace whose requests are operations of the model: `{"kind": "put", "key": "x", "value": "1"}`. A response
 * is the value, or has it as `value` or `result`. A response of kind `refused` or `not-leader` means that nothing was done. After a
 * response with an `error`, it is unknown whether the operation took effect.
 *
 * @throws {HistoryFileError} for other text, or a request that is no operation of the model
 */
export function readTraceHistory(
  text: string,
  model: Vocabulary,
  meaning = meaningFor(model),
): History {
  const { trace, problems } = readTrace(text);
  const [problem] = problems;
  if (trace === undefined || problem !== undefined) {
    throw new HistoryFileError(problem?.line ?? 1, problem?.message ?? 'this is no trace');
  }
  try {
    return historyOfTrace(trace, meaning);
  } catch (error) {
    if (!(error instanceof HistoryFileError)) throw error;
    throw new HistoryFileError(
      lineOfEvent(text, error.line),
      `event #${error.line}: ${error.message}`,
    );
  }
}

function meaningFor(model: Vocabulary): Meaning {
  return {
    input: (request, process) =>
      isRecord(request)
        ? inputOf(model, model === 'own' ? request : { owner: process, ...request })
        : { wrong: 'the request is no object with a kind' },
    outcome: (_input, response) => outcomeOf(response),
    output: (input, response) => {
      if (model === 'own') {
        return isRecord(response) && response['value'] !== undefined ? response['value'] : response;
      }
      const kind = isRecord(input) ? String(input['kind']) : '';
      const fields = isRecord(response) ? response : { value: response };
      const { result, value = result, swapped, ok } = fields;
      if (returnsValue(kind))
        return outputOf(kind, {
          value: value === undefined && isRecord(response) ? response : value,
        });
      if (model === 'counter') return typeof value === 'number' ? value : null;
      return outputOf(kind, {
        output: truth(swapped) ?? truth(result) ?? truth(ok) ?? truth(value),
      });
    },
  };
}

/** A node that refuses did nothing. After an error the operation may or may not have taken effect. */
function outcomeOf(response: unknown): Operation['outcome'] {
  if (!isRecord(response)) return 'ok';
  const { kind, error } = response;
  if (kind === 'refused' || kind === 'not-leader') return 'fail';
  return kind === 'error' || (error !== undefined && error !== null) ? 'info' : 'ok';
}

function truth(value: unknown): boolean | undefined {
  return typeof value === 'boolean' ? value : undefined;
}

function lineOfEvent(text: string, n: number): number {
  const at = text.split('\n').findIndex((line) => line.startsWith(`{"n":${n},`));
  return at < 0 ? 1 : at + 1;
}
