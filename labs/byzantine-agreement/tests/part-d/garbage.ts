// No message shows whether a replica discards its log, so this test looks for old signatures anywhere in its fields.

import { type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { CHECKPOINT_EVERY, type PbftMessage } from '../../given.ts';
import { CHECKPOINTS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { checkpoints, commits, nth, phases, prepares } from '../script.ts';

/** The first checkpoint is then three checkpoints old, so a replica may discard late. */
const LAST = 4 * CHECKPOINT_EVERY;

function holds(value: unknown, isWanted: (part: unknown) => boolean): boolean {
  if (isWanted(value)) return true;
  if (typeof value !== 'object' || value === null) return false;
  const parts =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return parts.some((part) => holds(part, isWanted));
}

function mentions(fields: unknown, signature: string): boolean {
  return holds(fields, (part) => typeof part === 'string' && part.includes(signature));
}

/** A signature alone may serve as the name of a request, so only the whole message counts. */
function keepsWhole(fields: unknown, signature: string): boolean {
  return holds(fields, (part) => Reflect.get(Object(part), 'signature') === signature);
}

/** The messages that let s3 execute a number, and make its checkpoint stable if it has one. */
function messagesOf(sequence: number): readonly PbftMessage[] {
  const proof = sequence % CHECKPOINT_EVERY === 0 ? checkpoints(sequence, 's1', 's2') : [];
  return [...phases(nth(sequence)), ...proof];
}

/** These come when the first checkpoint is stable already. */
const LATE: readonly PbftMessage[] = [
  ...prepares(nth(1), 's2'),
  ...commits(nth(1), 's2'),
  ...checkpoints(CHECKPOINT_EVERY, 's4'),
];

export const discardedLog: LabTest = labTest<Pbft>({
  id: 'D30',
  title: 'a replica discards the messages below its stable checkpoint',
  reading: CHECKPOINTS,
  guide:
    'When a checkpoint becomes stable, delete all pre-prepares, prepares, commits and checkpoint messages up to its number. Keep only its proof.',
  run: async (subject) => {
    const numbers = Array.from({ length: LAST }, (_, at) => at + 1);
    const backup = await new Solo(subject, 's3').gets(
      ...numbers.slice(0, CHECKPOINT_EVERY).flatMap(messagesOf),
      ...LATE,
      ...numbers.slice(CHECKPOINT_EVERY).flatMap(messagesOf),
    );
    backup.expectSent(
      { kind: 'checkpoint', sequence: LAST },
      `numbers 1 to ${LAST} have committed`,
      'Make D1 pass first.',
    );
    const { cluster } = backup;
    const fields = cluster.inspect('s3');
    const arrivalOf = (signature: string) =>
      cluster.delivered(({ message }) => message.signature === signature)[0];
    for (const sequence of numbers.slice(0, CHECKPOINT_EVERY)) {
      for (const { kind, signer, signature } of messagesOf(sequence)) {
        cluster.expect(
          !mentions(fields, signature),
          `checkpoint ${LAST} is stable, and s3 still keeps the ${kind} of ${signer} for number ${sequence}`,
          arrivalOf(signature),
        );
      }
    }
    for (const { kind, signer, signature } of LATE) {
      cluster.expect(
        !mentions(fields, signature),
        `checkpoint ${LAST} is stable, and s3 still keeps a ${kind} of ${signer} that came after checkpoint ${CHECKPOINT_EVERY} was stable, and is not above it`,
        arrivalOf(signature),
        'Ignore a vote or a checkpoint message whose number is not above h. Or let each stable checkpoint delete all numbers up to its own, not only those since the last one.',
      );
    }
    const { request, signature } = nth(1);
    cluster.expect(
      request === null || !keepsWhole(fields, request.signature),
      `checkpoint ${LAST} is stable, and s3 still keeps the request of ${request?.signer} for number 1`,
      arrivalOf(signature),
      'The requests belong to the log. Delete those up to a stable checkpoint: the service’s `last` is enough to repeat a reply.',
    );
  },
});
