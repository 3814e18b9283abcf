import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { CHECKPOINT_EVERY, emptyService, type PbftMessage, perform } from '../../given.ts';
import { CHECKPOINTS } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { phases, proposal, request } from '../script.ts';
import { signAs } from '../signatures.ts';

/** More than a hundred of them lie above the first window. */
const NUMBERS = 112;

export const manyEarly = labTest<Pbft>({
  id: 'D38',
  title: `a backup keeps the early messages of ${NUMBERS} numbers`,
  reading: CHECKPOINTS,
  guide:
    'First make D1 pass. Keep every pre-prepare and every vote that comes early, however many wait. They will not come again.',
  run: async (subject) => {
    const cluster = replicas(subject, { puppets: ['s1', 's2', 's4', 'c1', 'c2'], invariants: [] });
    const tell = (message: PbftMessage) =>
      cluster.request(message.signer, { kind: 'send', to: ['s3'], message });
    const asked = Array.from({ length: NUMBERS }, (_, at) => request('a', at + 1));
    for (const one of asked)
      for (const message of phases(proposal(one.timestamp, one))) tell(message);
    await cluster.runFor(50);
    let state = emptyService();
    for (const one of asked) {
      const sequence = one.timestamp;
      cluster.expect(
        cluster.sent(({ message }) => message.kind === 'reply' && message.timestamp === sequence)
          .length > 0,
        `s3 has not replied to the request of number ${sequence}, although its window has reached that number. It got the pre-prepares and votes of all ${NUMBERS} numbers at the start`,
        cluster
          .delivered(
            ({ message }) => message.kind === 'pre-prepare' && message.sequence === sequence,
          )
          .at(0),
      );
      state = perform(state, one);
      if (sequence % CHECKPOINT_EVERY !== 0) continue;
      for (const signer of ['s1', 's4'])
        tell(signAs(signer, { kind: 'checkpoint', sequence, state }));
      await cluster.runFor(30);
    }
  },
});
