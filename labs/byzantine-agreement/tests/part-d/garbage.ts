// No message shows whether a replica discards its log, so this test looks for old signatures anywhere in its fields.

import { type LabTest, labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { CHECKPOINT_EVERY, type PbftMessage } from '../../given.ts';
import { CHECKPOINTS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { checkpoints, nth, phases } from '../script.ts';

/** The first checkpoint is then three checkpoints old, so a replica may discard late. */
const LAST = 4 * CHECKPOINT_EVERY;

function mentions(value: unknown, text: string): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (typeof value !== 'object' || value === null) return false;
  const parts =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return parts.some((part) => mentions(part, text));
}

/** The messages that let s3 execute a number, and make its checkpoint stable if it has one. */
function messagesOf(sequence: number): readonly PbftMessage[] {
  const proof = sequence % CHECKPOINT_EVERY === 0 ? checkpoints(sequence, 's1', 's2') : [];
  return [...phases(nth(sequence)), ...proof];
}

export const discardedLog: LabTest = labTest<Pbft>({
  id: 'D30',
  title: 'a replica discards the messages below its stable checkpoint',
  reading: CHECKPOINTS,
  guide:
    'When a checkpoint becomes stable, delete all pre-prepares, prepares, commits and checkpoint messages up to its number. Keep only its proof.',
  run: async (subject) => {
    const numbers = Array.from({ length: LAST }, (_, at) => at + 1);
    const backup = await new Solo(subject, 's3').gets(...numbers.flatMap(messagesOf));
    backup.expectSent(
      { kind: 'checkpoint', sequence: LAST },
      `numbers 1 to ${LAST} have committed`,
      'Make D1 pass first.',
    );
    const { cluster } = backup;
    const fields = cluster.inspect('s3');
    for (const sequence of numbers.slice(0, CHECKPOINT_EVERY)) {
      for (const { kind, signer, signature } of messagesOf(sequence)) {
        cluster.expect(
          !mentions(fields, signature),
          `checkpoint ${LAST} is stable, and s3 still keeps the ${kind} of ${signer} for number ${sequence}`,
          cluster.delivered(({ message }) => message.signature === signature)[0],
        );
      }
    }
  },
});
