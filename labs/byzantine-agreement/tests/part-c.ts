import {
  type Cluster,
  explainedTest,
  type LabTest,
  labTest,
  type Subject,
} from '@netsplit/harness';
import type { Pbft } from '../contract.ts';
import type { PbftMessage, Reply } from '../given.ts';
import { falseVote } from './causes/false-vote.ts';
import { outvotedAnswer } from './causes/outvoted-answer.ts';
import { rescuedRequest } from './causes/rescued-request.ts';
import { wrongCount } from './causes/wrong-count.ts';
import { CLIENT, NORMAL_CASE } from './readings.ts';
import { expectRepeatedReply } from './repeated-reply.ts';
import { append, replicas, Solo } from './replicas.ts';
import { expectRepliesReachClients } from './reply-receiver.ts';
import {
  A,
  amended,
  B,
  commits,
  forged,
  phases,
  prepares,
  proposal,
  relabelled,
  request,
} from './script.ts';
import { signAs } from './signatures.ts';

const FIRST = proposal(1, A);
/** Votes for these do not match the first pre-prepare. */
const OTHERS = [proposal(1, B), proposal(2, A), { ...FIRST, view: 4 }];

/** A replica may send messages to itself before it acts. */
const SETTLE_MS = 20;

/** The client's answer proves little: it needs only f + 1 replies, and a retry fetches them again. */
function expectFirstReplies(cluster: Cluster<Pbft>): void {
  for (const replica of cluster.nodesOf('server')) {
    const last = cluster
      .delivered(({ node, message }) => node === replica && message.kind === 'commit')
      .at(-1);
    if (last === undefined) continue;
    const replies = cluster.sent(
      ({ node, message, atMs }) =>
        node === replica && message.kind === 'reply' && atMs <= last.atMs + SETTLE_MS,
    );
    cluster.expect(
      replies.length > 0,
      `${replica} sent no reply when it had the commits for "a"`,
      last,
      'Every replica, the primary too, executes a request and replies as soon as it has 2f + 1 matching commits. Do not wait for the client’s retry.',
    );
    expectRepliesReachClients(cluster, replies);
  }
}

/** The messages between replicas, without those that a timer retransmits. */
function cost(cluster: Cluster<Pbft>, kind: PbftMessage['kind']) {
  const deliveries = new Set(cluster.delivered().map(({ event }) => event));
  const seen = new Set<string>();
  return cluster
    .sent(({ node, to, message }) => to !== node && to.startsWith('s') && message.kind === kind)
    .filter(({ event, node, to, message }) => {
      const key = `${node} ${to} ${message.signature}`;
      const isCopy = seen.has(key) || message.signer !== node;
      seen.add(key);
      return !isCopy || deliveries.has(event);
    });
}

const threePhases = labTest<Pbft>({
  id: 'C1',
  title: 'four replicas order a request with 24 messages among themselves, and all reply',
  reading: NORMAL_CASE,
  guide:
    'The client sends its signed request to s1. The primary multicasts a pre-prepare, each backup a prepare, and each replica a commit. Then all reply. Send each message once; only a timer may repeat it.',
  run: async (subject) => {
    const cluster = replicas(subject);
    await append(cluster, 'a');
    await cluster.runFor(SETTLE_MS);
    for (const [kind, due] of [
      ['pre-prepare', 3],
      ['prepare', 9],
      ['commit', 12],
    ] as const) {
      const sent = cost(cluster, kind);
      const [cause, at = sent.at(-1), advice] = wrongCount(kind, sent) ?? [];
      cluster.expect(
        sent.length === due,
        `the replicas sent each other ${sent.length} ${kind}s, not ${due}${cause === undefined ? '' : `: ${cause}`}`,
        at,
        advice,
      );
    }
    expectFirstReplies(cluster);
    await append(cluster, 'bb');
  },
});

const validPrePrepares = labTest<Pbft>({
  id: 'C2',
  title: 'a backup accepts only a valid pre-prepare, and one for each number',
  reading: NORMAL_CASE,
  guide:
    'A backup that accepts a pre-prepare multicasts a prepare with the same view, sequence and digest.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's2').gets(FIRST);
    backup.expectSent({ kind: 'prepare' }, 'it has a valid pre-prepare');
    await backup.gets(...phases(proposal(1, B)));
    await new Solo(subject, 's2').gets(...phases(FIRST), proposal(1, B));
    for (const invalid of [
      forged(FIRST),
      amended(FIRST, { signer: 's4' }),
      amended(FIRST, { request: B }),
      proposal(1, forged(A)),
      proposal(1, A, 3),
      proposal(1, A, 4),
    ]) {
      await new Solo(subject, 's2').gets(invalid);
    }
    await new Solo(subject, 's1').gets(forged(A));
    // The backup has verified the true request. The primary's copy has its signature and another text.
    await new Solo(subject, 's2').gets(A, proposal(1, { ...A, text: 'x' }));
    // The backup may accept or ignore the null request, but must not throw.
    await new Solo(subject, 's2').gets(...phases(proposal(1, null)));
  },
});

const EARLY_VOTES =
  'Keep votes that come early, and count them again after each step. Compare with >=: the count can jump past the quorum.';

const prepareQuorum = labTest<Pbft>({
  id: 'C3',
  title: 'a request is prepared with 2f matching prepares of different backups',
  reading: NORMAL_CASE,
  guide:
    'Multicast a commit as soon as the pre-prepare has 2f matching prepares. A backup’s own prepare is one of them.',
  run: async (subject) => {
    // With four replicas, f + 1 and 2f are the same number.
    const almost = [FIRST, ...prepares(FIRST, 's3', 's4')];
    const backup = await new Solo(subject, 's2', 7).gets(...almost, ...prepares(FIRST, 's5'));
    backup.expectSent({ kind: 'commit' }, 'it has its own prepare and three others, and f is 2');
    for (const useless of [
      ...prepares(FIRST, 's4', 's1', 'c2'),
      ...prepares(FIRST, 's5').map(forged),
      ...prepares(FIRST, 's4').map((one) => relabelled(one, 's5')),
      ...OTHERS.flatMap((other) => prepares(other, 's6')),
    ]) {
      await new Solo(subject, 's2', 7).gets(...almost, useless);
      await new Solo(subject, 's2', 7).gets(useless, ...almost);
    }
    // A replica passes on a prepare that a client has signed.
    const misled = await new Solo(subject, 's2', 7).gets(...almost);
    await misled.getsFrom('s7', ...prepares(FIRST, 'c2'));
    await new Solo(subject, 's1').gets(A, ...prepares(FIRST, 's2'));
    const late = await new Solo(subject, 's2').gets(...prepares(FIRST, 's3', 's4'), FIRST);
    late.expectSent(
      { kind: 'commit' },
      'it has the pre-prepare, and two prepares that came before it',
      EARLY_VOTES,
    );
    const second = proposal(2, B);
    const ahead = await new Solo(subject, 's2').gets(FIRST, second, ...prepares(second, 's4'));
    ahead.expectSent(
      { kind: 'commit', sequence: 2 },
      'it has the pre-prepare, its own prepare and that of s4. Number 1 has not prepared yet',
      'Each number goes through the three phases on its own; only execution waits for lower numbers. A loop over your log must go on after a number that has not prepared.',
    );
  },
});

const commitQuorum = labTest<Pbft>({
  id: 'C4',
  title: 'a request is executed with 2f + 1 matching commits of different replicas',
  reading: NORMAL_CASE,
  guide:
    'Execute a prepared request and reply as soon as it has 2f + 1 matching commits. The replica’s own commit counts, and so does the primary’s.',
  run: async (subject) => {
    const almost = [
      FIRST,
      ...prepares(FIRST, 's3', 's4', 's5'),
      ...commits(FIRST, 's1', 's3', 's4'),
    ];
    const backup = await new Solo(subject, 's2', 7).gets(...almost, ...commits(FIRST, 's5'));
    backup.expectSent({ kind: 'reply' }, 'it has its own commit and four others, and f is 2');
    for (const useless of [
      ...commits(FIRST, 's4', 'c2'),
      ...commits(FIRST, 's5').map(forged),
      ...commits(FIRST, 's4').map((one) => relabelled(one, 's5')),
      ...OTHERS.flatMap((other) => commits(other, 's6')),
    ]) {
      await new Solo(subject, 's2', 7).gets(...almost, useless);
      await new Solo(subject, 's2', 7).gets(useless, ...almost);
    }
    // A replica passes on a commit that a client has signed.
    const misled = await new Solo(subject, 's2', 7).gets(...almost);
    await misled.getsFrom('s7', ...commits(FIRST, 'c2'));
    const late = await new Solo(subject, 's2').gets(
      FIRST,
      ...commits(FIRST, 's1', 's3', 's4'),
      ...prepares(FIRST, 's4'),
    );
    late.expectSent(
      { kind: 'reply' },
      'the request has prepared, and three commits came before that',
      EARLY_VOTES,
    );
    const overtaken = await new Solo(subject, 's2').gets(
      ...commits(FIRST, 's1', 's4'),
      FIRST,
      ...prepares(FIRST, 's4'),
    );
    overtaken.expectSent(
      { kind: 'reply' },
      'it has its own commit, and two others that came before the pre-prepare',
      'Keep a commit also if its number has no pre-prepare yet. It will not come again.',
    );
  },
});

const inOrderOnce = labTest<Pbft>({
  id: 'C5',
  title: 'requests are executed in the order of their numbers, each once',
  reading: NORMAL_CASE,
  guide:
    'Pre-prepares may come in any order. After each execution, see whether the next number has committed already. A request that was executed before uses up its number and changes nothing.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's2').gets(...phases(proposal(2, B)), ...phases(FIRST));
    backup.expectSent(
      { kind: 'reply', result: 'ab' },
      'it has all messages for numbers 1 and 2. Those for number 2 came first',
    );
    const later = [A, request('c', 2), A, request('d', 3)];
    await backup.gets(...later.flatMap((one, at) => phases(proposal(3 + at, one))));
    if (backup.sent({ kind: 'reply', result: 'abcd' }) === undefined) {
      backup.expectSent(
        { kind: 'prepare', sequence: 3 },
        'it has a valid pre-prepare for that number',
        'Run the three phases also for a request that you have executed. Only execution skips it; otherwise its number stays a gap.',
      );
    }
    backup.expectSent({ kind: 'reply', result: 'abcd' }, 'numbers 1 to 6 have committed');

    // In a whole cluster, three backups would hide a primary that falls behind.
    const primary = await new Solo(subject, 's1').gets(A, B);
    for (const [one, result] of [
      [FIRST, 'a'],
      [proposal(2, B), 'ab'],
    ] as const) {
      await primary.gets(...prepares(one, 's2', 's3'), ...commits(one, 's2', 's3'));
      primary.expectSent(
        { kind: 'reply', result },
        `it got "a" and then "b" as the primary, and has the prepares and commits of s2 and s3 for number ${one.sequence}`,
        'The primary may have several numbers open. Keep its pre-prepare for each, and count the votes as a backup does.',
      );
    }
  },
});

const carefulClient = labTest<Pbft>({
  id: 'C6',
  title: 'a client believes f + 1 equal replies, and no fewer',
  reading: CLIENT,
  guide:
    'The client signs and sends its request, and responds as soon as f + 1 replicas have sent the same result. Their views may differ.',
  run: async (subject) => {
    const client = new Solo(subject, 'c1', 7);
    const { cluster } = client;
    for (const result of ['a', 'aa']) {
      const asked = cluster.request('c1', { kind: 'append', text: 'a' });
      await client.gets();
      client.expectSent({ kind: 'request' }, 'it was asked to append');
      const sent = client.sent({ kind: 'request' })?.message;
      const timestamp = sent?.kind === 'request' ? sent.timestamp : 0;
      const reply = (by: string, fields: Partial<Reply> = {}): Reply =>
        signAs(by, { kind: 'reply', view: 0, client: 'c1', timestamp, result, ...fields });
      await client.gets(
        reply('s7', { result: 'a' }),
        reply('s6', { result: 'false' }),
        ...(result === 'a' ? [] : [reply('s2')]),
        reply('s1'),
        reply('s1'),
        reply('c2'),
        forged(reply('s3')),
        reply('s4', { client: 'c2' }),
        reply('s5', { timestamp: timestamp - 1 }),
        reply('s3', { view: 1 }),
      );
      cluster.expect(
        asked.answered,
        `c1 has not answered, although three replicas replied "${result}", and f is 2`,
        cluster.delivered().at(-1),
      );
    }
  },
});

/** In a whole cluster, the replies of the backups would hide a primary that stays silent. */
async function expectPrimaryToRepeat(subject: Subject<Pbft>): Promise<void> {
  const votes = [...prepares(FIRST, 's2', 's3'), ...commits(FIRST, 's2', 's3')];
  const primary = await new Solo(subject, 's1').gets(A, ...votes);
  primary.expectSent({ kind: 'reply' }, 'number 1 has committed', 'First make C5 pass.');
  await expectRepeatedReply(
    primary,
    A,
    'The primary repeats its reply like a backup. Look whether a request is executed before you drop it as a copy that has a number.',
  );
}

const retries = labTest<Pbft>({
  id: 'C7',
  title: 'a client gets its answer although its request or the replies are lost',
  reading: CLIENT,
  guide:
    'Every RETRY_MS the client sends its request to all replicas. A replica that has executed it replies again; otherwise a backup passes it to the primary.',
  run: async (subject) => {
    await append(
      replicas(subject, {
        faults: [{ kind: 'rule', atMs: 0, to: 'c1', verdict: 'drop', forMs: 450 }],
      }),
      'ab',
    );
    const backup = await new Solo(subject, 's2').gets(A);
    backup.expectSent({ kind: 'request' }, 'it has one that the primary may have missed');
    await expectPrimaryToRepeat(subject);
    await append(
      replicas(subject, { faults: [{ kind: 'partition', atMs: 0, groups: [['c1'], ['s1']] }] }),
      'ab',
    );
  },
});

export const partC: readonly LabTest[] = [
  explainedTest(threePhases, rescuedRequest, falseVote),
  validPrePrepares,
  explainedTest(prepareQuorum, falseVote),
  explainedTest(commitQuorum, falseVote),
  inOrderOnce,
  explainedTest(carefulClient, outvotedAnswer),
  retries,
];
