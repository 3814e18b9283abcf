import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { type PbftMessage, VIEW_TIMEOUT_MS } from '../../given.ts';
import { LIVENESS } from '../readings.ts';
import { Solo } from '../replicas.ts';
import {
  A,
  B,
  checkpoints,
  letter,
  newView,
  nth,
  phases,
  prepares,
  proposal,
  viewChange,
} from '../script.ts';

const OTHERS = ['s1', 's2', 's4'];

type Unserved = readonly [messages: readonly PbftMessage[], story: string, advice: string];

const UNTIL_EXECUTED =
  'A request waits until you execute it. Its timer runs also if it has a number, has prepared, or has committed behind a gap.';
const SECOND = proposal(2, A);
const STAGES = [
  [[SECOND], 'has a pre-prepare'],
  [[SECOND, ...prepares(SECOND, 's4')], 'has prepared'],
  [phases(SECOND), 'has committed as number 2'],
] as const;

/** After each of these, a request of c1 still waits at s3. */
const UNSERVED: readonly Unserved[] = [
  ...STAGES.flatMap(([messages, stage]): Unserved[] => [
    [[A, ...messages], `it ${stage}, but is not executed`, UNTIL_EXECUTED],
    [
      [...messages, A],
      `it ${stage} and came from c1 after that, but is not executed`,
      UNTIL_EXECUTED,
    ],
  ]),
  [
    [letter(1), letter(2), ...phases(nth(1))],
    'timestamp 2 came while timestamp 1 waited, and only 1 is executed',
    'Keep a client’s next request, also while its last one waits. When you execute a request, drop only those up to its timestamp.',
  ],
  [
    // The timer runs for the request of c2 at first, so only the queue remembers timestamp 2.
    [B, letter(2), letter(1), ...phases(nth(1)), ...phases(proposal(2, B))],
    'timestamp 2 came before timestamp 1, and only 1 is executed',
    'A late request must not replace a newer one of its client. Compare the timestamps.',
  ],
];

export const waitingRequests = labTest<Pbft>({
  id: 'D29',
  title:
    'a waiting request goes to the new primary, and stops waiting when it is executed or in a checkpoint',
  reading: LIVENESS,
  guide:
    'A request waits until its timestamp is not above its client’s last one. When you execute requests or take the state of a checkpoint, drop all such requests and stop their timer.',
  run: async (subject) => {
    const relay = await new Solo(subject, 's3').gets(A);
    for (const view of [1, 3, 4]) {
      const begin = newView(
        view,
        OTHERS.map((by) => viewChange(by, view)),
      );
      // Other tests check that a new-view alone lets a replica skip a view.
      if (view === 3) await relay.gets(...begin.viewChanges);
      const since = relay.cluster.acts.at(-1)?.event ?? 0;
      const primary = begin.signer;
      const { cluster } = await relay.gets(begin, A);
      cluster.expect(
        cluster
          .sent(({ node, to, event }) => node === 's3' && to === primary && event > since)
          .some(({ message }) => message.kind === 'request'),
        `s3 has not passed the request of c1 on to ${primary}, although c1 has repeated it in view ${view}, whose primary is ${primary}`,
        cluster.delivered(({ node }) => node === 's3').at(-1),
        'Pass a request from its client on to the primary of your present view, also if you know the request. That primary may not have it.',
      );
    }

    const behind = await new Solo(subject, 's3').gets(A, ...checkpoints(4, ...OTHERS));
    await behind.cluster.runFor(2 * VIEW_TIMEOUT_MS);
    behind.expectNoViewChange(
      'its only request has the timestamp 1, and the stable checkpoint 4 has executed those of c1 up to 4',
    );

    for (const waiting of [
      [A, B],
      [B, A],
    ]) {
      const served = await new Solo(subject, 's3').gets(
        ...waiting,
        ...phases(proposal(2, B)),
        ...phases(proposal(1, A)),
      );
      await served.cluster.runFor(2 * VIEW_TIMEOUT_MS);
      served.expectNoViewChange('one commit let it execute both of its waiting requests');
    }

    const starved = new Solo(subject, 's3');
    for (const sequence of [4, 8, 12, 16]) {
      await starved.gets(B, ...checkpoints(sequence, ...OTHERS));
      await starved.cluster.runFor(VIEW_TIMEOUT_MS / 2);
    }
    starved.expectSent(
      { kind: 'view-change' },
      'the request of c2 has waited for twice VIEW_TIMEOUT_MS, and no checkpoint has executed it',
      'When you take the state of a checkpoint, drop only the requests that it has executed. The others go on waiting, and their timer goes on running.',
    );

    for (const [messages, story, advice] of UNSERVED) {
      const backup = await new Solo(subject, 's3').gets(...messages);
      await backup.cluster.runFor(2 * VIEW_TIMEOUT_MS);
      backup.expectSent(
        { kind: 'view-change' },
        `a request of c1 has waited for twice VIEW_TIMEOUT_MS: ${story}`,
        advice,
      );
    }
  },
});
