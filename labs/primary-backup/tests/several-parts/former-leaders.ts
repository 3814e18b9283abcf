// Parts B and C: a primary or a head has lost its part, and messages from the time before are still under way.

import type { LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { type Command, PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { answerOfADeposedServer } from '../causes/deposed-answer.ts';
import { explained } from '../causes/explained.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { type Asked, NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** Long enough for the servers to change their parts twice. */
const LATE_MS = 2 * NEXT_VIEW_WITHIN_MS;

/** By this time, a write has reached the second server. */
const TWO_MESSAGES_MS = ROUND_TRIP_MS / 2 + 1;

/** s1 and c1 reach only each other. Messages to s1 still arrive. */
function leaveS1WithC1(cluster: Service): void {
  for (const other of cluster.nodes.filter((node) => node !== 's1' && node !== 'c1')) {
    cluster.cutOneWay('s1', other);
    cluster.partition(['c1'], [other]);
  }
}

/** s2 hears that it follows s1, while s1 and c1 believe that s1 serves alone. */
async function missTheSecondServer(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 1);
  await done(cluster, 'c1', append('x', 'a'));
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.heal();
  for (const to of ['s1', 'c1']) cluster.cutOneWay(pair.decider, to);
  await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 now`);
  await cluster.runFor(2 * PING_EVERY_MS);
  const copy = cluster
    .outputs()
    .find(({ node, output }) => node === 's2' && (output === 'copied' || output === 'joined'));
  const write = cluster.request('c1', append('x', 'b'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  // s1 has ignored s2 so far, so s2 may have backed off.
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  await join(pair, cluster, 's1', 's2');
  cluster.crash('s1');
  const why = `c1 appended b before ${pair.decider} could tell s1 of s2`;
  await expectValue(cluster, 'c1', 'x', 'ab', why, () =>
    copy === undefined
      ? 'The copy of the state has to bring every write that s1 performed alone.'
      : `s2 took the state at #${copy.event}, before b. A server gives its state away only for the ${pair.decision} that it knows: until then it serves alone, and the copy misses its writes.`,
  );
}

/** A write waits at s1 for s2 when the first view or chain arrives again. */
async function waitThroughTheFirst(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const { decider, decision } = pair;
  const cluster = await pair.begin(subject, 1);
  await done(cluster, 'c1', append('x', 'a'));
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: decider, to: 's1', delayMs: LATE_MS });
  await cluster.runFor(2 * PING_EVERY_MS);
  const arrivedMs = cluster.nowMs + LATE_MS;
  cluster.heal();
  await join(pair, cluster, 's1', 's2');
  // After this write, c1 knows of s2, too.
  await done(cluster, 'c1', append('x', 'b'));
  await cluster.runFor(Math.max(0, arrivedMs - 4 * PING_EVERY_MS - cluster.nowMs));
  for (const from of ['s1', 'c1', decider]) cluster.cutOneWay(from, 's2');
  const write = cluster.request('c1', append('x', 'c'));
  await cluster.runFor(4 * PING_EVERY_MS + ROUND_TRIP_MS);
  cluster.expect(
    !write.answered,
    `c1 was told that x holds '${write.response?.result ?? ''}', and nothing has come to s2 since c1 asked. While that write waited at s1, the first ${decision} reached s1 again, ${LATE_MS} ms late`,
    write,
  );
}

const lateDecision = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: `a server that served alone loses no write because a ${pair.decision} reaches it late`,
    reading: pair.reading,
    guide: `Messages of ${pair.decider} may overtake each other. Take a ${pair.decision} only if its number is higher than that of the ${pair.decision} that you know.`,
    run: async (subject) => {
      const cluster = await pair.begin(subject, 2);
      await done(cluster, 'c1', append('x', 'a'));
      const atMs = cluster.nowMs;
      cluster.inject({ kind: 'link', atMs, from: pair.decider, to: 's1', delayMs: LATE_MS });
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.heal();
      await join(pair, cluster, 's1', 's2');
      leaveS1WithC1(cluster);
      await pair.reach(cluster, 's2', null, `${pair.decider} hears nothing from s1`);
      await done(cluster, 'c2', append('x', 'b'));
      await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + 2 * PING_EVERY_MS);
      const write = cluster.request('c1', append('x', 'c'));
      await cluster.runFor(4 * PING_EVERY_MS);
      cluster.expect(
        !write.answered,
        `c1 reaches only s1, and was told that x holds '${write.response?.result ?? ''}'. But s2 has replaced s1, and x holds 'ab' there. ` +
          `The first ${pair.decision} has reached s1 again, ${LATE_MS} ms late`,
        write,
      );
      await missTheSecondServer(pair, subject);
      await waitThroughTheFirst(pair, subject);
    },
  });

/** A read reaches the deposed s1 while the confirmation of an earlier command is under way. */
async function readBehind(subject: Subject<PrimaryBackup>, earlier: Command): Promise<void> {
  const cluster = await both(pairOfB, subject, 3);
  for (const client of ['c1', 'c3']) await done(cluster, client, put('x', 'old'));
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s2', 's1']] });
  cluster.request('c3', earlier);
  await cluster.runFor(2 * PING_EVERY_MS);
  leaveS1WithC1(cluster);
  await pairOfB.reach(cluster, 's2', null, `${pairOfB.decider} hears nothing from s1`);
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(TWO_MESSAGES_MS);
  cluster.heal();
  leaveS1WithC1(cluster);
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.expect(
    !read.answered || read.response?.result === 'new',
    `c1 reads '${read.response?.result ?? ''}' from x at s1. But s2 had replaced s1 and answered x ← new before c1 asked. s2 has confirmed only earlier commands`,
    read,
    'A read cannot share the confirmation of a command that is under way already. The backup has to confirm a message that the primary sent after the read came.',
  );
}

/** A read reaches the deposed s1 a millisecond after the late messages, so even the shortest lease still runs. */
async function readAtOnce(subject: Subject<PrimaryBackup>, from: NodeId): Promise<void> {
  const cluster = await both(pairOfB, subject, 3);
  for (const client of ['c1', 'c3']) await done(cluster, client, put('x', 'old'));
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[from, 's1']] });
  cluster.request('c3', put('y', 'other'));
  await cluster.runFor(2 * PING_EVERY_MS);
  leaveS1WithC1(cluster);
  await pairOfB.reach(cluster, 's2', null, `${pairOfB.decider} hears nothing from s1`);
  await done(cluster, 'c2', put('x', 'new'));
  cluster.heal();
  leaveS1WithC1(cluster);
  await cluster.runFor(1);
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(4 * PING_EVERY_MS);
  cluster.expect(
    read.response?.result !== 'old',
    `c1 reads 'old' from x at s1. But s2 had replaced s1 and answered x ← new. Late messages of ${from} had just reached s1`,
    read,
  );
}

const lateLease = example({
  id: 'B32',
  title: 'late messages of the view service and the backup do not let a deposed primary read',
  reading: pairOfB.reading,
  guide:
    'A message tells what was true when it was sent. Let the backup confirm each read. If you use a lease instead, count it from the time at which the primary sent its ping.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 2);
    const { decider } = pairOfB;
    await done(cluster, 'c1', put('x', 'old'));
    const links = [decider, 's2'].map((from): [NodeId, NodeId] => [from, 's1']);
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links });
    // The confirmation of this write is late, and so are the answers to two pings.
    cluster.request('c1', put('y', 'other'));
    await cluster.runFor(2 * PING_EVERY_MS);
    leaveS1WithC1(cluster);
    await pairOfB.reach(cluster, 's2', null, `${decider} hears nothing from s1`);
    await done(cluster, 'c2', put('x', 'new'));
    cluster.heal();
    leaveS1WithC1(cluster);
    await cluster.runFor(TWO_MESSAGES_MS);
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(4 * PING_EVERY_MS);
    cluster.expect(
      !read.answered || read.response?.result === 'new',
      `c1 reads '${read.response?.result ?? ''}' from x at s1. But s2 had replaced s1 and answered x ← new. s1 got only messages that were sent before that`,
      read,
    );
    for (const earlier of [get('x'), put('y', 'other')]) await readBehind(subject, earlier);
    for (const from of ['s2', decider]) await readAtOnce(subject, from);
  },
});

/** Heals the network, except that c1 and c2 reach nobody. They still hear answers. */
function healButSilenceWriters(cluster: Service): void {
  cluster.heal();
  for (const writer of ['c1', 'c2']) {
    for (const to of cluster.nodes) if (to !== writer) cluster.cutOneWay(writer, to);
  }
}

/** `from` is cut off, `to` takes over, and `from` returns behind it. */
async function swap(pair: Pair, cluster: Service, from: NodeId, to: NodeId): Promise<void> {
  healButSilenceWriters(cluster);
  cluster.partition([from], [to, pair.decider]);
  await pair.reach(cluster, to, null, `${pair.decider} hears nothing from ${from}`);
  healButSilenceWriters(cluster);
  await join(pair, cluster, to, from);
}

/** c3 appends twice, and reads after the server `gone` has crashed. Expects that x shows every write that was answered. */
async function expectNothingLost(
  cluster: Service,
  writes: readonly Asked[],
  gone: NodeId,
): Promise<void> {
  const answered = writes.filter((write) => write.answered);
  const next = await done(cluster, 'c3', append('x', 'c'));
  for (const write of answered) {
    const result = write.response?.result ?? '';
    cluster.expect(
      next.startsWith(result),
      `${write.node} was told that x holds '${result}', and that write is lost: later c3 appended c, and was answered '${next}'`,
      write,
    );
  }
  const value = await done(cluster, 'c3', append('x', 'd'));
  cluster.crash(gone);
  const read = cluster.request('c3', get('x'));
  const result = await answerTo(cluster, read, ` after ${gone} has crashed`);
  cluster.expect(
    result.startsWith(value),
    `c3 was told that x holds '${value}'. Then ${gone} crashed, and c3 reads '${result}': s2 has applied other writes than s1`,
    read,
  );
}

/** A write waits at s1, and its client gets the answer from s2. Then s1 is primary again. */
async function leadAfterTheAnswer(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfB, subject, 1);
  const { decider } = pairOfB;
  await done(cluster, 'c1', get('x'));
  cluster.partition(['s1'], ['s2', decider]);
  const write = cluster.request('c1', append('x', 'a'));
  await pairOfB.reach(cluster, 's2', null, `${decider} hears nothing from s1`);
  await answerTo(cluster, write, ' when s2 is primary');
  cluster.heal();
  await join(pairOfB, cluster, 's2', 's1');
  cluster.crash('s2');
  await expectValue(
    cluster,
    'c1',
    'x',
    'a',
    'the append of a waited at s1 when s1 lost its part, and s2 answered it. Now s1 is primary again',
    (value) =>
      value.startsWith('aa')
        ? 's1 got that write with the copy of the state, and has performed it again. A primary that loses its part empties its queue: the clients send their commands to the next primary.'
        : 'The copy of the state has to bring every write that s2 performed alone.',
  );
}

const leadsAgain = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: `unfinished writes do not come back when their ${pair.leader} is ${pair.leader} again`,
    reading: pair.reading,
    guide:
      `The writes a and b were unfinished when s1 lost its part. Three things may bring them back: writes or answers that s1 had yet to send, writes that s2 kept behind a gap, and a late message of the old ${pair.decision}. ` +
      `Drop the first two when the server copies a state, and ignore messages of another ${pair.decision}.`,
    run: async (subject) => {
      // One of the two starts avoids a timer of s1 that would fill the gap.
      for (const startMs of [1, PING_EVERY_MS / 2]) {
        const cluster = await both(pair, subject, 3);
        for (const client of ['c1', 'c2']) await done(cluster, client, get('x'));
        await cluster.runFor(startMs);
        const atMs = cluster.nowMs;
        cluster.inject({ kind: 'link', atMs, from: 's1', to: 's2', delayMs: LATE_MS });
        const writes = [cluster.request('c1', append('x', 'a'))];
        await cluster.runFor(TWO_MESSAGES_MS);
        cluster.heal();
        writes.push(cluster.request('c2', append('x', 'b')));
        await cluster.runFor(TWO_MESSAGES_MS);
        await swap(pair, cluster, 's1', 's2');
        await swap(pair, cluster, 's2', 's1');
        await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + PING_EVERY_MS);
        // The server that has answered crashes, so the read shows what the other one has.
        await expectNothingLost(cluster, writes, pair.decision === 'view' ? 's1' : 's2');
        cluster.heal();
        for (const write of writes) await answerTo(cluster, write, ' once the network has healed');
        expectLinearizable(cluster);
      }
      if (pair.decision === 'view') await leadAfterTheAnswer(subject);
    },
  });

export const formerLeaders = {
  B: [
    lateDecision('B30', pairOfB),
    ...explained([leadsAgain('B31', pairOfB)], answerOfADeposedServer),
    lateLease,
  ],
  C: [
    lateDecision('C31', pairOfC),
    ...explained([leadsAgain('C32', pairOfC)], answerOfADeposedServer),
  ],
};
