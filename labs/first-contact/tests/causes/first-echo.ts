// A1. Explains an error of the server at the first message that it gets.

import type { StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { fieldsOf } from './message-fields.ts';

/** Finds a server that misses a value at its first message, and tells by the name of the value where to look. */
export const firstEchoLacksAValue: StopExplainer<FirstContact> = (cluster, violation) => {
  const [at] = cluster.sent(({ to }) => to === SERVER);
  if (violation.kind !== 'code' || violation.node !== SERVER || at === undefined) return undefined;
  if (violation.handler !== 'onMessage' || cluster.delivered().length > 0) return undefined;
  const missing = /output '\w+'\.(line|counter|answers) is (?:undefined|NaN)/.exec(
    violation.sentence,
  )?.[1];
  if (missing === 'answers') {
    return {
      sentence: `this is the first message to ${SERVER}, which has no number for its answers`,
      at,
      advice:
        'A Map has a size, and a list has a length. A plain object has neither: use Object.keys(object).length. A sum begins at 0.',
    };
  }
  if (missing !== undefined) {
    return {
      sentence: `${at.node} sent an echo, which has no ${missing}`,
      at,
      advice:
        'The echo reached the code for another kind of request. End the case for an echo with return or break: otherwise a switch goes on into the next case. In an if, compare the kind with ===.',
    };
  }
  const fields = [...fieldsOf(at.message).keys()];
  if (!violation.sentence.includes('undefined') || fields.length === 0) return undefined;
  if (typeof at.message !== 'object') return undefined;
  return {
    sentence: `this is the first message to ${SERVER}, and it has the fields ${fields.join(', ')}`,
    at,
    advice: `Check that the server reads these names, and that its fields have first values. What it looks up for a new client is undefined, and < and > are both false for undefined. Give it a first value there: \`get(from) ?? 0\`.`,
  };
};
