// Names and keys contain the characters at which code may split a joined text.
// Each scene first runs with a plain name, so a failure of its second run is due to the name.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

const MARKS = ':a b/c|d,e;f#g@h=i.j-k_l';

export const PUNCTUATED_NAME = `t${MARKS}`;

export function punctuated(key: string): string {
  return `${key}${MARKS}`;
}

export const splitText: Explainer<Transactions> = ({ operations }) => {
  const request = operations.find((one) => JSON.stringify(one.request).includes(MARKS))?.request;
  if (request === undefined) return undefined;
  const what = request.kind === 'transact' ? 'A key' : 'The name of a transaction';
  return {
    sentence: `Your code has passed such a scene with ${request.kind === 'transact' ? 'plain keys' : 'the name t1'}`,
    advice: `${what} may contain spaces and punctuation. If you join it into the name of a timer, a key on the disk or another text, split() cuts it apart. Put it last and take the whole rest, or keep it in a field of its own.`,
  };
};
