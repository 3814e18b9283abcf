// Part F. A read-only transaction answers with a timestamp at which it did not read. Advice on the stores would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isReadOnly } from '../../given.ts';

export const unreadTimestamp: Explainer<Transactions> = (cluster, { sentence }) => {
  const id = /^(\w+) \(timestamp [-\d.]+\) read /.exec(sentence)?.[1];
  const reader = cluster.operations.find((one) => one.id === id);
  if (reader?.request.kind !== 'transact' || !isReadOnly(reader.request.steps)) return undefined;
  const { node, response } = reader;
  if (response === undefined || !('timestamp' in response)) return undefined;
  const timestamp = String(response.timestamp);
  const messages = cluster.sent((act) => act.node === node || act.to === node);
  if (messages.some(({ message }) => JSON.stringify(message).includes(timestamp))) return undefined;
  return {
    sentence: `No message to or from ${node} has the timestamp that ${reader.id} answered with`,
    advice:
      'A read-only transaction chooses its timestamp once. It sends that timestamp with each read, and answers with the same one.',
  };
};
