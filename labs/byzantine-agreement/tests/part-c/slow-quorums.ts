// The last message of a quorum comes a minute late.

import { labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import type { PbftMessage } from '../../given.ts';
import { WAIT, WAIT_MS, withWaitAdvice } from '../long-wait.ts';
import { NORMAL_CASE } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { B, commits, nth, phases, prepares, proposal } from '../script.ts';
import { signAs } from '../signatures.ts';

async function oneFalseReply(subject: Subject<Pbft>): Promise<void> {
  const client = new Solo(subject, 'c1');
  const asked = client.cluster.request('c1', { kind: 'append', text: 'a' });
  await client.gets();
  client.expectSent({ kind: 'request' }, 'it was asked to append', 'First make C1 pass.');
  const sent = client.sent({ kind: 'request' })?.message;
  const timestamp = sent?.kind === 'request' ? sent.timestamp : 0;
  const reply = (by: string, result: string) =>
    signAs(by, { kind: 'reply', view: 0, client: 'c1', timestamp, result } as const);
  await client.gets(reply('s4', '?'));
  await client.cluster.runFor(WAIT_MS);
  await client.gets(reply('s4', '?'), reply('s1', 'a'), reply('s2', 'a'));
  client.cluster.expect(
    asked.answered,
    `c1 has not answered, although s1 and s2 replied "a" after ${WAIT}`,
    client.cluster.delivered().at(-1),
    'First make C6 pass. A client never gives up a request.',
  );
}

/** Number 2 has committed. The messages for number 1 come before and after the wait. */
async function slowFirstNumber(
  subject: Subject<Pbft>,
  before: readonly PbftMessage[],
  after: readonly PbftMessage[],
): Promise<void> {
  const backup = await new Solo(subject, 's3').gets(...phases(nth(2)), ...before);
  await backup.cluster.runFor(WAIT_MS);
  // A replica without a timer looks at its clock only when a message comes.
  await backup.gets(...commits(nth(2), 's2'), ...after);
  // The request in a pre-prepare may start the timer of part D.
  if (backup.sent({ kind: 'view-change' }) !== undefined) return;
  backup.expectSent(
    { kind: 'reply', result: 'ab' },
    `it got all messages for numbers 1 and 2, some of them ${WAIT} ago`,
  );
}

export const slowQuorums = withWaitAdvice(
  labTest<Pbft>({
    id: 'C22',
    title: `a wait of ${WAIT} lowers no quorum, skips no number and erases no vote`,
    reading: NORMAL_CASE,
    guide:
      'First make C2 to C6 pass. Keep pre-prepares and votes, however old they are. They will not come again.',
    run: async (subject) => {
      await oneFalseReply(subject);
      const first = nth(1);
      const rival = proposal(1, B);
      const votes = [...prepares(first, 's4'), ...commits(first, 's4')];
      const lastVote = commits(first, 's1');
      await slowFirstNumber(subject, [first], [rival, ...votes, ...lastVote]);
      await slowFirstNumber(
        subject,
        [first, ...votes],
        [rival, ...prepares(first, 's2'), ...lastVote],
      );
      await slowFirstNumber(subject, [...votes, ...lastVote], [first]);
    },
  }),
  'A silent replica may be correct and slow, and the one that speaks may be the traitor. No wait lowers a quorum, frees a number or allows you to skip one.',
);
