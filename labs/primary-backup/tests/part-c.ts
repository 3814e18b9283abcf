// Part C: a chain of servers. Writes go in at its head, and reads come out at its tail.

import { explained, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { DEAD_AFTER_MS, MASTER, PING_EVERY_MS } from '../given.ts';
import { chainRules } from './chain-rules.ts';
import { chainOf, latestChain, NEXT_CHAIN_WITHIN_MS, reachChain, toldChain } from './chain.ts';
import { ANSWER_WITHIN_MS, answerTo, append, done, expectValue, get, put } from './clients.ts';
import { expectLinearizable } from './history.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from './long-runs.ts';
import { expectedReadMs, expectedUpdateMs, measuredMs } from './part-c/latency.ts';
import type { Asked, Service } from './service.ts';
import { told } from './told.ts';
import { wrongServer } from './causes/wrong-server.ts';
import { becomeHeadWithAWrite } from './part-c/new-head.ts';
import { confirmAgain } from './part-c/repeated-confirmation.ts';
import { example } from './test-kinds.ts';

const invariants = chainRules;
const work = 'vanrenesse-schneider-2004';
const protocol = { work, section: '3, Chain Replication Protocol' };
const failures = { work, section: '3.2, Coping with Server Failures' };

/** The time that one message takes, unless a test sets another one, as C2 does. */
const MESSAGE_MS = 5;

const aChainServes = example({
  id: 'C1',
  title: 'a client writes, appends and reads, with a chain of one server and of three',
  reading: protocol,
  guide:
    "The master begins the first chain with the first server that it hears, says output('chain', { number, servers }), and tells everybody. " +
    'The head applies a write and passes it on, and the tail answers the client. Each later server gets its place behind the tail.',
  run: async (subject) => {
    for (const servers of [1, 3]) {
      const cluster = await chainOf(subject, { servers, clients: 1, invariants });
      const chain = latestChain(cluster);
      for (const command of [get('x'), put('x', 'a'), append('x', 'b'), get('x'), get('y')])
        await done(cluster, 'c1', command);
      const results = cluster.operations.map(({ response }) => response?.result);
      cluster.expect(
        ['', 'a', 'ab', 'ab', ''].every((due, at) => results[at] === due),
        `x was read, set to a, appended b to, and read again, then y was read: the answers were ${JSON.stringify(results)}`,
      );
      await cluster.runFor(2 * NEXT_CHAIN_WITHIN_MS);
      cluster.expect(
        latestChain(cluster)?.event === chain?.event,
        `nothing has failed since ${toldChain(chain)} began, and now there is ${toldChain(latestChain(cluster))}`,
      );
    }
  },
});

const oneWayThrough = example({
  id: 'C2',
  title: 'a write takes the time of one way through the chain, and a read that of its tail',
  reading: { work, section: '5.1, Single Chain, No Failures' },
  guide:
    'Each server passes a write on as soon as it has applied it, and the tail answers the client itself. Nothing has to travel back before that.',
  run: async (subject) => {
    for (const servers of [1, 2, 3, 5]) {
      const { cluster, writeMs, readMs, write, read } = await measuredMs(subject, servers);
      const due = expectedUpdateMs(servers);
      cluster.expect(
        Math.abs(writeMs - due) < 1,
        `with ${servers} servers, a write takes ${writeMs} ms. It is ${due} ms from the client through the chain and back: ` +
          `50 ms of work at the head, 20 ms at each other server, and 1 ms for each message`,
        write,
      );
      cluster.expect(
        Math.abs(readMs - expectedReadMs()) < 1,
        `with ${servers} servers, a read takes ${readMs} ms. It is ${expectedReadMs()} ms to the tail and back: 5 ms of work, and 1 ms for each message`,
        read,
      );
    }
  },
});

const theTailDecides = example({
  id: 'C3',
  title: 'a write counts when it is at the tail, and not before',
  reading: protocol,
  guide:
    'The servers before the tail know of writes that may still be lost. So only the tail answers: reads from what it has, and writes when it has applied them.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.partition(['s1', 's2'], ['s3']);
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    await expectValue(cluster, 'c2', 'x', 'a', 's3 is the tail, and b cannot have come to it');
    cluster.expect(
      !write.answered,
      `c1 was told that x holds '${write.response?.result ?? ''}', and the tail s3 cannot have heard of it: c2 still reads 'a'`,
      write,
    );
    cluster.heal();
    await answerTo(cluster, write, ' once s3 can be reached');
    await expectValue(cluster, 'c2', 'x', 'ab', 'c1 was told so');

    // The master does not hear the idle server s2 until heal(). c1 does not learn that s2 is the new tail, and asks the old tail.
    const longer = await chainOf(subject, { servers: 1, idle: 1, clients: 3, invariants });
    await done(longer, 'c1', put('x', 'a'));
    longer.heal();
    longer.cutOneWay(MASTER, 'c1');
    await reachChain(longer, ['s1', 's2'], 's2 pings as well now');
    await longer.runFor(4 * PING_EVERY_MS);
    longer.cutOneWay('s1', 's2');
    longer.request('c2', append('x', 'b'));
    await longer.runFor(2 * PING_EVERY_MS);
    const read = longer.request('c1', get('x'));
    await longer.runFor(2 * PING_EVERY_MS);
    longer.expect(
      read.response?.result !== 'ab',
      `c1 reads 'ab' at s1, which is not the tail any more. The tail s2 does not have b, and it is lost if s1 crashes now`,
      read,
    );
  },
});

const theHeadFails = example({
  id: 'C4',
  title: 'the head fails: its writes are kept, and a copy of one takes effect once',
  reading: failures,
  guide:
    'The next server is the head now. The client sends its write again, and the new head may have applied it: what clients were answered is part of the state of every server.',
  run: async (subject) => {
    // The rules of chains demand the output 'joined', which a later step of the handout brings.
    const cluster = await chainOf(subject, { servers: 3, clients: 1 });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s3', 'c1');
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s1');
    await reachChain(cluster, ['s2', 's3'], 's1 has crashed');
    cluster.heal();
    await answerTo(cluster, write, ', asked again of s2');
    await expectValue(cluster, 'c1', 'x', 'ab', 'b was appended once');
  },
});

const theMiddleFails = example({
  id: 'C5',
  title: 'a server in the middle fails, or becomes head, with writes that it has not passed on',
  reading: failures,
  guide:
    'Keep what you have passed on until you hear that the tail has it: the confirmation of one write says nothing of later ones. A new neighbour gets all of that first, and leaves out what it has already.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 4, clients: 3, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    // The write of c2 (second) is made first, and is lost on the way to s4. That of c1 (first) is lost on the way to s3.
    cluster.cutOneWay('s3', 's4');
    const second = cluster.request('c2', append('x', 'b'));
    await cluster.runFor(5 * MESSAGE_MS);
    cluster.cutOneWay('s2', 's3');
    const first = cluster.request('c1', append('x', 'c'));
    await cluster.runFor(5 * MESSAGE_MS);
    cluster.crash('s3');
    cluster.heal();
    await reachChain(cluster, ['s1', 's2', 's4'], 's3 has crashed');
    const bypasses = cluster.delivered(
      ({ from, node, atMs }) =>
        node === 's4' && ['s1', 's2'].includes(from) && atMs > first.invokedAtMs,
    );
    cluster.expect(
      !first.answered || bypasses.length > 0,
      `c1 was told that x holds '${first.response?.result ?? ''}', and its write cannot have come further than s2: the tail is s4`,
      first,
      'A write is done only when the tail has it. Until then, no other server may answer it or confirm it to the server before, also when the write comes a second time.',
    );
    await answerTo(cluster, first, ': s2 has it');
    await answerTo(cluster, second, ': s2 has it');
    await expectValue(cluster, 'c3', 'x', 'abc', 'the head had b and then c');
    // A second server crashes, and a client writes after that.
    cluster.crash('s2');
    await done(cluster, 'c2', append('x', 'd'), ', though s2 has crashed');
    await expectValue(cluster, 'c3', 'x', 'abcd', 'each was appended once');
    expectLinearizable(cluster);
    for (const loss of LOSSES_OF_THE_SECOND_WRITE) await confirmOneOfTwo(subject, loss);
    await confirmAgain(subject);
    await becomeHeadWithAWrite(subject);
  },
});

/** Where the second of two writes is lost. Times count from the request for the first. */
interface Loss {
  readonly link: readonly [from: NodeId, to: NodeId];
  readonly askedAfterMs: number;
  readonly cutAfterMs: number;
  readonly advice: string;
}

const LOSSES_OF_THE_SECOND_WRITE: readonly Loss[] = [
  {
    link: ['s1', 's2'],
    askedAfterMs: 2 * MESSAGE_MS + 1,
    cutAfterMs: 2 * MESSAGE_MS + 1,
    advice:
      'Check that s1 still has that write in Sent, and sends it to its new neighbour. A confirmation takes out only the writes up to its number: later ones stay.',
  },
  // s2 has the second write by the time that the tail's confirmation of the first reaches it.
  {
    link: ['s2', 's3'],
    askedAfterMs: MESSAGE_MS + 2,
    cutAfterMs: 3 * MESSAGE_MS + 1,
    advice:
      'Check that s1 still has that write in Sent. s2 may confirm to s1 only the writes that the tail has: it passes on the number that the tail confirmed, and not that of its own last write.',
  },
];

/** Two writes are in Sent at the head. The first reaches the tail, and the second is lost with the middle server. */
async function confirmOneOfTwo(subject: Subject<PrimaryBackup>, loss: Loss): Promise<void> {
  const { link, askedAfterMs, cutAfterMs, advice } = loss;
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
  for (const client of ['c1', 'c2']) await done(cluster, client, put('x', 'a'));
  const first = cluster.request('c1', put('x', 'b'));
  await cluster.runFor(askedAfterMs);
  const second = cluster.request('c2', put('y', 'c'));
  await cluster.runFor(cutAfterMs - askedAfterMs);
  cluster.cutOneWay(...link);
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s2');
  await reachChain(cluster, ['s1', 's3'], 's2 has crashed');
  await answerTo(cluster, first);
  const lost = `its write was lost between ${link.join(' and ')}, while the write before it reached the tail`;
  await cluster.runUntil(() => second.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c2 answers ${told(second.request)}`,
    cause: () => ({
      sentence: lost,
      at: cluster.delivered(({ from, node }) => from === 's2' && node === 's1').at(-1),
      advice,
    }),
  });
  await expectValue(cluster, 'c1', 'y', 'c', `c2 was told so. At first, ${lost}`, () => advice);
}

const noGaps = example({
  id: 'C6',
  title: 'a write that is lost between two servers comes before those that were not',
  reading: protocol,
  guide:
    'All servers apply the writes in the order of the head. Number them there. A server that gets number 7 and has not had number 6 must not apply it, and must not confirm it either.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s1', 's2');
    const first = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(MESSAGE_MS + 1);
    const second = cluster.request('c2', append('x', 'c'));
    // In this time the message with b is due at s2, and is lost. The message with c is due when the link works again.
    await cluster.runFor(MESSAGE_MS - 1);
    cluster.heal();
    await answerTo(cluster, first, ', though a message about it was lost');
    await answerTo(cluster, second);
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s1');
    await expectValue(cluster, 'c2', 'x', 'abc', 's1 had b first, and then c');
    expectLinearizable(cluster);
  },
});

const theTailFails = example({
  id: 'C7',
  title: 'the tail fails: the server before it answers what is under way',
  reading: failures,
  guide:
    'The server before the tail has all writes that the tail had, and perhaps more. It is the tail now: the writes that it passed on, and that the old tail never confirmed, are done.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s2', 's3');
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s3');
    await reachChain(cluster, ['s1', 's2'], 's3 has crashed');
    await answerTo(cluster, write, ': s2 has it, and is the tail');
    await expectValue(cluster, 'c2', 'x', 'ab', 'b was appended once');
    cluster.crash('s2');
    await expectValue(cluster, 'c2', 'x', 'ab', 's1 is alone, and has it all');
    await done(cluster, 'c1', append('x', 'c'), ' with s1 alone');
    await expectValue(cluster, 'c2', 'x', 'abc', 's1 is alone, and has it all');
  },
});

const aNewTailCatchesUp = example({
  id: 'C8',
  title: 'a new tail has what was written before it came, and since',
  reading: { work, section: '3.2, Extending a Chain' },
  guide:
    "A server that gets a place in the chain asks the one before it for the whole state, and says output('joined', { chain }) when it has it. " +
    'Until then it answers nobody. The copy replaces all that it had. It takes the state once each time that it gets a place: a later copy may lack writes that have come since.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, idle: 1, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    await done(cluster, 'c1', put('y', '1'));
    cluster.heal();
    await reachChain(cluster, ['s1', 's2', 's3'], 's3 pings as well now');
    // The first messages from s2 to s3 take half a second. Later messages from s2 arrive long before them.
    const link = { kind: 'link', from: 's2', to: 's3', delayMs: 500 } as const;
    cluster.inject({ ...link, atMs: cluster.nowMs, forMs: PING_EVERY_MS + 20 });
    await cluster.runFor(4 * PING_EVERY_MS);
    await done(cluster, 'c1', append('x', 'b'));
    await cluster.runFor(600);
    cluster.crash('s1');
    cluster.crash('s2');
    await expectValue(cluster, 'c1', 'x', 'ab', 's3 was the tail when c1 was told so');
    await expectValue(cluster, 'c1', 'y', '1', 's2 had it when s3 became the tail');
    // s1 and s2 come back with no data, and copy the state from s3. Then s3 crashes.
    // They wait until they have lost their places: the master need not notice a restart before a later step of the handout.
    await reachChain(cluster, ['s3'], 's1 and s2 have crashed');
    for (const server of ['s1', 's2']) cluster.restart(server);
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    await done(cluster, 'c1', append('x', 'c'));
    cluster.crash('s3');
    await expectValue(cluster, 'c1', 'x', 'abc', 's1 and s2 were in the chain when c1 was told so');
    await comeBackWithAWrite(subject);
  },
});

/** s1 has a write that no other server has heard of. It loses its place, and gets another one: for that, it has to forget the write. */
async function comeBackWithAWrite(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 2, clients: 2, invariants });
  await done(cluster, 'c1', put('x', 'a'));
  cluster.partition(['s1', 'c1'], [MASTER, 's2', 'c2']);
  const write = cluster.request('c1', append('y', 'b'));
  await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
  cluster.heal();
  cluster.partition(['c1'], [MASTER, 's1', 's2', 'c2']);
  await reachChain(cluster, ['s2', 's1'], 's1 is heard again');
  await done(cluster, 'c2', get('y'));
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await done(cluster, 'c2', get('y'));
  expectLinearizable(cluster);
}

const eachPlaceHasItsCopy = example({
  id: 'C9',
  title: 'a new tail copies what clients were answered, and heeds no copy for an earlier place',
  reading: { work, section: '3.2, Extending a Chain' },
  guide:
    'Copy what clients were answered together with the store. Give every message between servers the number of its chain, and ignore those of other chains. If a server keeps a copy to send it again, it makes a fresh one for each new place behind it.',
  run: async (subject) => {
    // s1 and s2 perform the write of c1, which does not get the answer. s3 knows the write only from the state that it copies.
    const cluster = await chainOf(subject, { servers: 2, idle: 1, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s2', 'c1');
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.heal();
    // c1 reaches no server. s3 has this role too, though it is not in the chain yet.
    for (const server of cluster.nodesOf('server-in-chain')) {
      cluster.cutOneWay(server, 'c1');
      cluster.cutOneWay('c1', server);
    }
    await reachChain(cluster, ['s1', 's2', 's3'], 's3 pings as well now');
    await cluster.runFor(4 * PING_EVERY_MS);
    for (const server of ['s1', 's2']) cluster.crash(server);
    cluster.heal();
    await answerTo(cluster, write, ', asked again of s3');
    await expectValue(cluster, 'c1', 'x', 'ab', 'b was appended once');

    // s2 gets a place in the chain, loses it, and gets a new one. Only then does the state arrive that s1 sent for the old place.
    const slow = await chainOf(subject, { servers: 1, idle: 1, clients: 1, invariants });
    await done(slow, 'c1', put('x', 'old'));
    const link = { kind: 'link', from: 's1', to: 's2', delayMs: 700 } as const;
    slow.heal();
    slow.inject({ ...link, atMs: slow.nowMs });
    await reachChain(slow, ['s1', 's2'], 's2 pings as well now');
    await slow.runFor(2 * MESSAGE_MS);
    slow.cutOneWay('s2', MASTER);
    await reachChain(slow, ['s1'], `${MASTER} hears nothing from s2`);
    await done(slow, 'c1', put('x', 'new'));
    slow.heal();
    slow.inject({ ...link, atMs: slow.nowMs });
    await reachChain(slow, ['s1', 's2'], 's2 is heard again');
    await expectValue(slow, 'c1', 'x', 'new', 's1 had it when s2 got a place again');
  },
});

const nobodyServesWithoutTheState = example({
  id: 'C10',
  title: 'when all servers with the state are gone, nobody answers',
  reading: failures,
  guide:
    'A server that has a place and no state yet must not become the head. Its pings tell the master whether it has copied the state since it got its place.',
  run: async (subject) => {
    const cluster = await chainOf(subject, {
      servers: 1,
      idle: 1,
      clients: 1,
      invariants,
      maxEvents: MANY_EVENTS,
    });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.heal();
    cluster.partition(['s1'], ['s2']);
    await reachChain(cluster, ['s1', 's2'], 's2 pings as well now');
    await cluster.runFor(4 * PING_EVERY_MS);
    cluster.crash('s1');
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(OVER_A_MINUTE_MS);
    cluster.restart('s1');
    await cluster.runFor(2 * NEXT_CHAIN_WITHIN_MS);
    cluster.expect(
      !read.answered,
      `s1 could not give s2 anything before it crashed, and c1 now reads '${read.response?.result ?? ''}' from x, which held 'a': nobody can know`,
      read,
    );
  },
});

const theDeposedTailIsSilent = example({
  id: 'C11',
  title: 'a tail that was replaced and still has a client gives it no old values',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'The tail answers reads alone, so it has to know that it is the tail. The answer to a ping tells it that the master heard that ping, and will not replace it ' +
    'for DEAD_AFTER_MS after it was sent. After that time, it must not answer a read.',
  run: async (subject) => {
    // In the second run, the answers of the master to the pings of s3 take long.
    for (const answersAfterMs of [MESSAGE_MS, 200]) {
      const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
      await done(cluster, 'c1', put('x', 'old'));
      const link = { kind: 'link', from: MASTER, to: 's3', delayMs: answersAfterMs } as const;
      cluster.inject({ ...link, atMs: cluster.nowMs });
      await cluster.runFor(2 * DEAD_AFTER_MS);
      cluster.partition(['s3', 'c1'], ['s1', 's2', 'c2']);
      cluster.cutOneWay('c1', MASTER);
      cluster.cutOneWay(MASTER, 'c1');
      if (answersAfterMs === MESSAGE_MS) {
        await expectValue(cluster, 'c1', 'x', 'old', 's3 is the tail, and is heard');
        cluster.cutOneWay(MASTER, 's3');
      }
      cluster.cutOneWay('s3', MASTER);
      await reachChain(cluster, ['s1', 's2'], `${MASTER} hears nothing from s3`);
      await done(cluster, 'c2', put('x', 'new'));
      const read = cluster.request('c1', get('x'));
      await cluster.runFor(2 * DEAD_AFTER_MS);
      cluster.expect(
        !read.answered,
        `c1 reaches only s3, which is not the tail any more, and reads '${read.response?.result ?? ''}' from x, which holds 'new' by now`,
        read,
      );
      cluster.heal();
      await answerTo(cluster, read, ' once the network has healed');
      expectLinearizable(cluster);
    }
    await replaceAfterANewChain(subject);
  },
});

/** s3 hears of a new chain in which it is the tail, when the master has not heard it for some time. The new chain does not make its lease longer. */
async function replaceAfterANewChain(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
  await done(cluster, 'c1', put('x', 'old'));
  for (const node of [MASTER, 's1']) {
    cluster.cutOneWay('c1', node);
    cluster.cutOneWay(node, 'c1');
  }
  cluster.crash('s2');
  await cluster.runFor(3 * PING_EVERY_MS);
  cluster.cutOneWay('s3', MASTER);
  await reachChain(cluster, ['s1', 's3'], 's2 has crashed');
  await cluster.runFor(MESSAGE_MS + 1);
  cluster.cutOneWay(MASTER, 's3');
  for (const node of ['s1', 'c2']) {
    cluster.cutOneWay('s3', node);
    cluster.cutOneWay(node, 's3');
  }
  await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s3`);
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(2 * DEAD_AFTER_MS);
  cluster.expect(
    !read.answered,
    `c1 reaches only s3, which is not the tail any more, and reads '${read.response?.result ?? ''}' from x, which holds 'new' by now: a lease counts from the last ping that ${MASTER} heard`,
    read,
  );
}

const recoveryIsShort = example({
  id: 'C12',
  title: 'once a failure is noticed, it delays a client by two messages at the most',
  reading: { work, section: '4, Primary/Backup Protocols' },
  guide:
    'The master tells everybody of a new chain at once, the clients too. A client that waits for a server of the old chain asks again as soon as it hears of the new one.',
  run: async (subject) => {
    for (const [gone, what, mayWait] of [
      ['s1', 'read', false],
      ['s1', 'write', true],
      ['s2', 'read', false],
      ['s2', 'write', true],
      ['s3', 'read', true],
      ['s3', 'write', true],
    ] as const) {
      for (const clients of [1, 3]) {
        const cluster = await chainOf(subject, { servers: 3, clients, invariants });
        await expectShortDelay(cluster, gone, what, mayWait);
      }
    }
    // In a longer chain, a retry reaches the head before the confirmation of the new tail does. So it cannot make up for a missing answer.
    const longer = await chainOf(subject, { servers: 4, clients: 3, invariants });
    await expectShortDelay(longer, 's4', 'write', true);
    // Here a server in the middle gets the whole list Sent, and has to pass it on.
    const withMiddle = await chainOf(subject, { servers: 4, clients: 3, invariants });
    await expectShortDelay(withMiddle, 's2', 'write', true);
  },
});

const ALL_OF_SENT =
  'Several commands wait here, and none of them may wait for a timer. When the chain changes, a server sends its whole list Sent to the next server. That one passes each new write on at once, and a new tail answers every write in the list.';

/** A server crashes, and each client gets a command at that moment. */
async function expectShortDelay(
  cluster: Service,
  gone: string,
  what: 'read' | 'write',
  mayWait: boolean,
): Promise<void> {
  const clients = cluster.nodesOf('client-of-chain');
  for (const client of clients) await done(cluster, client, put('x', 'a'));
  cluster.crash(gone);
  const command = what === 'read' ? get('x') : append('x', 'b');
  for (const asked of clients.map((client) => cluster.request(client, command))) {
    await answerTo(cluster, asked, `, though ${gone} has crashed`);
    // A read takes a message to the tail and one back. A write takes one to each server that is left, and one back.
    const usualMs = (what === 'read' ? 2 : cluster.nodesOf('server-in-chain').length) * MESSAGE_MS;
    // The usual time counts from the request, or from two messages after the new chain began if the request may wait for that.
    const noticedAtMs = mayWait
      ? (latestChain(cluster)?.atMs ?? 0) + 2 * MESSAGE_MS
      : asked.invokedAtMs;
    const lateMs = Math.round(answeredAtMs(asked) - noticedAtMs - usualMs);
    cluster.expect(
      lateMs <= 1,
      mayWait
        ? `${gone} has crashed, and a ${what} of ${asked.node} is answered ${lateMs + 2 * MESSAGE_MS} ms later than usual after the new chain began: two messages take ${2 * MESSAGE_MS} ms`
        : `${gone} has crashed, and a ${what} of ${asked.node} does not need it, and is answered ${lateMs} ms later than usual`,
      asked,
      what === 'write' && clients.length > 1 ? ALL_OF_SENT : undefined,
    );
  }
}

function answeredAtMs({ answeredAtMs: atMs = Infinity }: Asked): number {
  return atMs;
}

export const partC: readonly LabTest[] = [
  aChainServes,
  ...explained([oneWayThrough], wrongServer),
  theTailDecides,
  theHeadFails,
  theMiddleFails,
  noGaps,
  theTailFails,
  aNewTailCatchesUp,
  eachPlaceHasItsCopy,
  nobodyServesWithoutTheState,
  theDeposedTailIsSilent,
  recoveryIsShort,
];
