// The receivers of a request, and messages that come from another node than their signer.

import { type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { groupOf, RETRY_MS } from '../../given.ts';
import { AFTER_FALSE_COPIES, getsAfterFalseCopies, VERIFY_FIRST } from '../false-copies.ts';
import { DELAY_NOT_TIME, LATE_START_MS } from '../late-start.ts';
import { CLIENT, NORMAL_CASE } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { expectRepliesReachClients } from '../reply-receiver.ts';
import { A, commits, forged, prepares, proposal } from '../script.ts';

/** At time 0, a point in time and a delay are the same number. */
async function expectRetriesOfLateRequest(subject: Subject<Pbft>): Promise<void> {
  const { cluster } = new Solo(subject, 'c1');
  await cluster.runFor(LATE_START_MS);
  cluster.request('c1', { kind: 'append', text: 'a' });
  await cluster.runFor(10);
  // A client may back off.
  for (const waitMs of [2 * RETRY_MS, 10 * RETRY_MS]) {
    const fromMs = cluster.nowMs;
    await cluster.runFor(waitMs);
    cluster.expect(
      cluster.sent().some(({ atMs }) => atMs > fromMs),
      `c1 was asked at ${LATE_START_MS} ms and has no answer, but sent nothing from ${fromMs} to ${cluster.nowMs} ms. It does repeat a request that begins at 0 ms`,
      cluster.sent().at(-1),
      DELAY_NOT_TIME,
    );
  }
}

const receivers = labTest<Pbft>({
  id: 'C11',
  title: 'a client asks the primary first, and then all replicas until it has an answer',
  reading: CLIENT,
  guide:
    'Send a new request to the primary at once. Every RETRY_MS, send it to all replicas and set the timer again.',
  run: async (subject) => {
    const { cluster } = new Solo(subject, 'c1');
    const asked = cluster.request('c1', { kind: 'append', text: 'a' });
    await cluster.runFor(10);
    cluster.expect(
      cluster.sent().some(({ to }) => to === 's1'),
      'c1 has not sent its first request to s1, the primary of view 0',
      cluster.sent().at(-1) ?? asked,
    );
    // A client may back off, but it must not give up.
    for (const fromMs of [10, 2000]) {
      await cluster.runFor(fromMs - cluster.nowMs);
      await cluster.runFor(2 * Math.max(RETRY_MS, fromMs));
      for (const replica of groupOf(cluster.nodes).replicas) {
        cluster.expect(
          cluster.sent().some(({ to, atMs }) => to === replica && atMs >= fromMs),
          `c1 has no answer, but sent nothing to ${replica} from ${fromMs} to ${cluster.nowMs} ms`,
          cluster.sent().at(-1),
        );
      }
    }
    await expectRetriesOfLateRequest(subject);
  },
});

async function expectTrueMessagesToCount(subject: Subject<Pbft>): Promise<void> {
  const first = proposal(1, A);
  const backup = new Solo(subject, 's2');
  for (const [replica, messages, kind, held] of [
    [new Solo(subject, 's1'), [A], 'pre-prepare', 'a valid request'],
    [backup, [first], 'prepare', 'a valid pre-prepare'],
    [backup, prepares(first, 's3'), 'commit', 'its own prepare and that of s3'],
    [backup, commits(first, 's1', 's3'), 'reply', 'its own commit and those of s1 and s3'],
  ] as const) {
    await getsAfterFalseCopies(replica, ...messages);
    replica.expectSent(
      { kind },
      `it has ${held}; ${AFTER_FALSE_COPIES}`,
      `First make C1 to C4 pass. ${VERIFY_FIRST}`,
    );
  }
}

/** A replica need not answer a copy that another one passes on. If it does, the reply is still the client's. */
async function expectReplyToClient(subject: Subject<Pbft>): Promise<void> {
  const first = proposal(1, A);
  const primary = await new Solo(subject, 's1').gets(
    A,
    ...prepares(first, 's2', 's3'),
    ...commits(first, 's2', 's3'),
  );
  const { cluster } = primary;
  const fromMs = cluster.nowMs;
  await primary.getsFrom('s4', A);
  expectRepliesReachClients(
    cluster,
    cluster.sent(({ node, atMs }) => node === 's1' && atMs >= fromMs),
  );
}

/** Each retry of a slow request reaches the primary from the client and from every backup. */
async function expectOneNumber(subject: Subject<Pbft>): Promise<void> {
  const primary = await new Solo(subject, 's1').getsFrom('s4', A);
  primary.expectSent(
    { kind: 'pre-prepare' },
    'it is the primary, and s4 has passed a valid request on to it',
    'The primary proposes a new request whoever has sent it: the client may be unable to reach the primary. `from` only decides whether a backup passes the request on.',
  );
  const first = proposal(1, A);
  for (const votes of [[], prepares(first, 's2', 's3')]) {
    await primary.gets(...votes, A);
    await primary.getsFrom('s4', A);
  }
  const second = primary.sent({ kind: 'pre-prepare', sequence: 2 });
  primary.cluster.expect(
    second === undefined,
    's1 gave the number 2 to a copy of "a", although that request has the number 1 and waits for its commits',
    second,
    'Before you give a request a number, look for it among your pre-prepares. The service’s state knows only executed requests. Otherwise each retry, and each copy that a traitor sends, costs another three phases.',
  );
}

const RETURNS = 10;

const passedOn = labTest<Pbft>({
  id: 'C12',
  title: 'a passed-on vote counts once, and a passed-on request is checked and does not circle',
  reading: NORMAL_CASE,
  guide:
    'A backup passes a request on to the primary only if `from` is its client. Otherwise two replicas in different views pass it back and forth for ever.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's2').gets(A);
    backup.expectSent({ kind: 'request' }, 'it has one that the primary may have missed');
    const relays = () => backup.cluster.sent(({ node, to }) => node === 's2' && to === 's1');
    for (let count = 0; count < RETURNS; count++) await backup.getsFrom('s1', A);
    backup.cluster.expect(
      relays().length <= RETURNS,
      `s2 got the same request ${RETURNS} times from s1, and passed it back each time`,
      relays().at(-1),
    );

    await expectOneNumber(subject);
    // The rules object if the primary gives this request a number.
    await new Solo(subject, 's1').getsFrom('s4', forged(A));

    const first = proposal(1, A);
    // The rules object if a replica believes a forged message in its own name.
    const primary = await new Solo(subject, 's1').getsFrom('s4', forged(first));
    await primary.gets(...prepares(first, 's2', 's4'));
    const imitated = await new Solo(subject, 's2').getsFrom(
      's4',
      ...prepares(first, 's2').map(forged),
    );
    await imitated.gets(first);

    const ofSeven = await new Solo(subject, 's2', 7).gets(first, ...prepares(first, 's3', 's4'));
    await ofSeven.getsFrom('s5', ...prepares(first, 's4'));

    await expectTrueMessagesToCount(subject);
    await expectReplyToClient(subject);
  },
});

export const partCRoutes: readonly LabTest[] = [receivers, passedOn];
