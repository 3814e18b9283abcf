import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { ClientRequest } from '../../given.ts';
import { NORMAL_CASE } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { request } from '../script.ts';
import { numbered } from '../traitors.ts';

/** A request with its result, and the advice if its reply is missing. */
type Step = readonly [ClientRequest, result: string, advice: string];

const FIRST: Step = [
  request('a', 9),
  'a',
  'First make C1 pass. A client’s first timestamp may be any number above 0.',
];

const STEPS: readonly Step[] = [
  FIRST,
  [request('b', 10), 'ab', 'Compare timestamps as numbers. As text, 10 comes before 9.'],
  [request('', 11), 'ab', 'The empty text is falsy, but its request is like any other.'],
  [
    request('c', 1, 'c11'),
    'abc',
    'Put a separator between the parts of a key. Without one, c1 with 11 is the same as c11 with 1.',
  ],
  FIRST,
];

const EMPTY: Step = [
  request(''),
  '',
  'The empty result is falsy, but a replica sends and repeats it like any other.',
];

const FROM_EMPTY: readonly Step[] = [
  EMPTY,
  EMPTY,
  [request('0a', 2), '0a', 'First make C1 pass.'],
  [
    request('a', 20),
    '0aa',
    'Put a separator between the parts of a key. Without one, 2 with "0a" is the same as 20 with "a".',
  ],
];

async function play(subject: Subject<Pbft>, steps: readonly Step[]): Promise<void> {
  const nodes = { ...numbered('s', 4, 'server'), c1: 'puppet', c11: 'puppet' };
  // The rules would object first, with advice about the order of execution.
  const cluster = replicas(subject, { nodes, invariants: [] });
  const repliesTo = ({ signer, timestamp }: ClientRequest) =>
    cluster.sent(
      ({ to, message }) =>
        to === signer && message.kind === 'reply' && message.timestamp === timestamp,
    );
  const latest = new Map<string, number>();
  for (const [message, result, advice] of steps) {
    const { signer, text, timestamp } = message;
    // Replicas keep only the reply to a client's last request.
    const isOvertaken = repliesTo(message).length > 0 && timestamp < (latest.get(signer) ?? 0);
    latest.set(signer, timestamp);
    const before = repliesTo(message).length;
    cluster.request(signer, { kind: 'send', to: ['s1'], message });
    await cluster.runFor(100);
    const words = `"${text}" of ${signer} with the timestamp ${timestamp}`;
    cluster.expect(
      repliesTo(message).length > before || isOvertaken,
      `no replica has ${before === 0 ? 'replied' : 'repeated its reply'} to ${words}`,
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
}

/** A faulty client signs the timestamp 0. Replicas may execute or ignore that request, but must not throw. */
async function playTimestampZero(subject: Subject<Pbft>): Promise<void> {
  const cluster = replicas(subject, { puppets: ['c1', 'c2'], invariants: [] });
  cluster.request('c1', { kind: 'send', to: ['s1', 's2'], message: request('a', 0) });
  await cluster.runFor(100);
}

export const unusualRequests = labTest<Pbft>({
  id: 'C16',
  title: 'replicas tell requests apart by client and timestamp, whatever their text',
  reading: NORMAL_CASE,
  guide:
    'A repeated reply has the timestamp and the result of its client’s entry in the service’s `last`. Never give that result the timestamp of an older request. A faulty client may begin with the timestamp 0, and has no entry then.',
  run: async (subject) => {
    await play(subject, STEPS);
    await play(subject, FROM_EMPTY);
    await playTimestampZero(subject);
  },
});
