import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { NORMAL_CASE } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { request } from '../script.ts';
import { numbered } from '../traitors.ts';

const OLD = request('a', 9);

/** Each request with its result, and the advice if its reply is missing. */
const STEPS = [
  [OLD, 'a', 'First make C1 pass. A client’s first timestamp may be any number above 0.'],
  [request('b', 10), 'ab', 'Compare timestamps as numbers. As text, 10 comes before 9.'],
  [request('', 11), 'ab', 'The empty text is falsy, but its request is like any other.'],
  [
    request('c', 1, 'c11'),
    'abc',
    'Put a separator between the parts of a key. Without one, c1 with 11 is the same as c11 with 1.',
  ],
] as const;

export const unusualRequests = labTest<Pbft>({
  id: 'C16',
  title: 'replicas tell requests apart by client and timestamp, whatever their text',
  reading: NORMAL_CASE,
  guide:
    'A repeated reply has the timestamp and the result of its client’s entry in the service’s `last`. Never give that result the timestamp of an older request.',
  run: async (subject) => {
    const nodes = { ...numbered('s', 4, 'server'), c1: 'puppet', c11: 'puppet' };
    // The rules would object first, with advice about the order of execution.
    const cluster = replicas(subject, { nodes, invariants: [] });
    const repliesTo = ({ signer, timestamp }: typeof OLD) =>
      cluster.sent(
        ({ to, message }) =>
          to === signer && message.kind === 'reply' && message.timestamp === timestamp,
      );
    for (const [message, result, advice] of [...STEPS, STEPS[0]]) {
      const { signer, text, timestamp } = message;
      cluster.request(signer, { kind: 'send', to: ['s1'], message });
      await cluster.runFor(100);
      const words = `"${text}" of ${signer} with the timestamp ${timestamp}`;
      cluster.expect(
        repliesTo(message).length > 0,
        `no replica has replied to ${words}`,
        cluster.delivered().at(-1),
        advice,
      );
      for (const act of repliesTo(message)) {
        if (act.message.kind !== 'reply') continue;
        cluster.expect(
          act.message.result === result,
          `${act.node} replied "${act.message.result}" to ${words}, whose result is "${result}"`,
          act,
        );
      }
    }
  },
});
