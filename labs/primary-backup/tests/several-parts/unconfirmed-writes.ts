// Parts B and C: one server has a write that nobody has confirmed, and the members change.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS, ROUND_TRIP_MS, VIEW_SERVICE } from '../../given.ts';
import { explained } from '../causes/explained.ts';
import { unusedReport } from '../causes/unused-report.ts';
import { unaskedState } from '../causes/unsent-state.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { answerTo, append, done, expectValue, get } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, pairOfB, pairOfC } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { failOverAfterTheCopy } from '../part-b/next-copy.ts';
import {
  type Asked,
  cutOff,
  latestView,
  NEXT_VIEW_WITHIN_MS,
  reachView,
  service,
  type Service,
} from '../service.ts';
import { example } from '../test-kinds.ts';

const work = 'vanrenesse-schneider-2004';
const reading = { work, section: 'Primary/Backup Protocols' };
const chainReading = { work, section: '3.2, Coping with Server Failures' };

const REPLACE_ALL =
  'A copy of the state replaces all that the server had: also the keys and the answers to clients that are not in the copy. If the servers count their writes, the count of the copy replaces the old one, even a higher one.';

/** Only s1 gets the first write of c1, to a new key. So no later copy of the state names that client or that key. */
function writeToS1Alone(cluster: Service): Asked {
  cluster.partition(
    ['s1'],
    cluster.nodes.filter((node) => node !== 's1' && node !== 'c1'),
  );
  cluster.cutOneWay('c1', 's2');
  return cluster.request('c1', append('x', 'a'));
}

/** s1 returns and takes over from s2. Only then can c1 repeat its write. */
async function returnAndTakeOver(cluster: Service, write: Asked): Promise<void> {
  cluster.heal();
  cutOff(cluster, 'c1');
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  cluster.crash('s2');
  await done(cluster, 'c2', get('x'), ': s1 had time to copy the state before s2 crashed');
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await done(cluster, 'c2', get('x'));
  expectLinearizable(cluster);
}

/**
 * The backup s2 gets the first write to a key, and cannot confirm it. s1 may drop that write with the view, or perform it.
 *
 * @param standIn the backup while s2 is away. It never hears s1, so the write may still wait when s2 returns
 */
async function returnAsBackup(cluster: Service, standIn: 's3' | null): Promise<void> {
  cluster.cutOneWay('s2', 's1');
  const write = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(3 * PING_EVERY_MS);
  for (const node of ['c1', 's2']) cutOff(cluster, node);
  if (standIn !== null) cluster.cutOneWay('s1', standIn);
  await reachView(cluster, 's1', standIn, `${VIEW_SERVICE} hears nothing from s2`);
  if (standIn !== null) cluster.crash(standIn);
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pairOfB, cluster, 's1', 's2');
  const value = await done(cluster, 'c2', append('x', 'b'));
  cluster.crash('s1');
  const read = cluster.request('c2', get('x'));
  const result = await answerTo(cluster, read, ': s2 had time to copy the state before s1 crashed');
  // The write of c1 is still open, so it may take effect now.
  cluster.expect(
    result === value || result === `${value}a`,
    `c2 was told that x holds '${value}', and reads '${result}' after s2 has taken over. c1 asked to append a in an earlier view, in which s2 could not confirm it, and s2 has copied the state since`,
    read,
  );
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await done(cluster, 'c2', get('x'));
  expectLinearizable(cluster);
}

/** s2 cannot confirm a write for long, and its client is silent. Then another write follows in the same view. */
async function writeAfterALongWait(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfB, subject, 2);
  await done(cluster, 'c1', get('x'));
  cluster.cutOneWay('s2', 's1');
  cluster.request('c1', append('x', 'a'));
  await cluster.runFor(PING_EVERY_MS);
  cutOff(cluster, 'c1');
  await cluster.runFor(1.5 * NEXT_VIEW_WITHIN_MS);
  cluster.heal();
  cutOff(cluster, 'c1');
  const value = await done(cluster, 'c2', append('x', 'b'), ' once s1 hears s2 again');
  cluster.crash('s1');
  const read = cluster.request('c2', get('x'));
  const result = await answerTo(cluster, read, ' after s1 has crashed');
  // The write of c1 is still open, so it may take effect now.
  cluster.expect(
    result === value || (value === 'b' && result === 'ba'),
    `c2 was told that x holds '${value}', and reads '${result}' after s2 has taken over. Before that, c1 asked to append a, and no message of s2 reached s1 for a long time`,
    read,
    'A backup may have performed a command whose confirmation does not come. So while the view lasts, the primary neither drops that command nor gives its number to another one.',
  );
}

const AS_MANY = `${REPLACE_ALL} Two servers that have applied equally many writes may have different ones.`;

/** One server leaves with a write that only it has, and the other performs another one alone. So both may have performed equally many. */
async function returnWithAsManyCommands(
  subject: Subject<PrimaryBackup>,
  away: 's1' | 's2',
): Promise<void> {
  const other = away === 's1' ? 's2' : 's1';
  const cluster = await both(pairOfB, subject, 2);
  await leaveWithAWrite(cluster, away, other);
  await reachView(cluster, other, null, `${VIEW_SERVICE} hears nothing from ${away}`);
  await cluster.runFor(2 * PING_EVERY_MS);
  await writeAndTakeBack(cluster, other, away);
}

/** The backup s2 leaves with a write that s1 keeps waiting. s1 crashes with it, and s3 performs another one alone. */
async function returnToAnotherPrimary(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { servers: 3, clients: 2, invariants });
  await leaveWithAWrite(cluster, 's2', 's1');
  await failOverAfterTheCopy(cluster, 's1', 's3');
  // s1 may not have reported the copy.
  if (latestView(cluster)?.data.primary === 's3') await writeAndTakeBack(cluster, 's3', 's2');
}

/** `away` gets a write of c1, and cannot tell `other` of it. Then both `away` and c1 are cut off. */
async function leaveWithAWrite(cluster: Service, away: NodeId, other: NodeId): Promise<void> {
  await done(cluster, 'c1', get('x'));
  cluster.cutOneWay(away, other);
  cluster.request('c1', append('x', 'a'));
  await cluster.runFor(ROUND_TRIP_MS);
  for (const node of ['c1', away]) cutOff(cluster, node);
}

/** `other` performs one write alone. Then `away` returns as its backup, and takes over. */
async function writeAndTakeBack(cluster: Service, other: NodeId, away: NodeId): Promise<void> {
  await done(cluster, 'c2', append('y', 'b'));
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pairOfB, cluster, other, away);
  cluster.crash(other);
  await expectValue(
    cluster,
    'c2',
    'y',
    'b',
    `${other} performed that write while ${away} was away with another one. Then ${away} returned as backup, and took over`,
    (result) => (result === '' ? AS_MANY : undefined),
  );
}

/** s2 applies one write while s1 is away with another one. So both have applied equally many. */
async function returnWithAsManyWrites(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await both(pairOfC, subject, 2);
  writeToS1Alone(cluster);
  await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
  await cluster.runFor(ROUND_TRIP_MS);
  await done(cluster, 'c2', append('y', 'b'));
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pairOfC, cluster, 's2', 's1');
  await expectValue(
    cluster,
    'c2',
    'y',
    'b',
    's2 applied that write while s1 was away with another one, and s1 has returned as tail',
    () => AS_MANY,
  );
}

const writeAfterTheCopy = example({
  id: 'B27',
  title: 'both servers agree on a write that follows an unconfirmed copy or an unconfirmed write',
  reading,
  guide:
    'A command that arrives while the state is under way is not in that state. Forward it, and answer when the backup has confirmed it, too. A confirmation of the state may arrive twice, and confirms no command.',
  run: async (subject) => {
    const cluster = service(subject, { clients: 2, invariants });
    cutOff(cluster, 's2');
    await reachView(cluster, 's1', null, 'it is the only server that pings');
    await done(cluster, 'c1', append('x', 'a'));
    cluster.heal();
    cluster.inject({
      kind: 'link',
      atMs: cluster.nowMs,
      from: 's2',
      to: 's1',
      delayMs: 2 * PING_EVERY_MS,
      duplicateProbability: 1,
    });
    await cluster.runUntil(() => cluster.outputs('copied').length > 0, {
      withinMs: 2 * NEXT_VIEW_WITHIN_MS,
      what: "s2 becomes backup and outputs 'copied'",
    });
    cluster.cutOneWay('s1', 's2');
    cluster.request('c1', append('x', 'b'));
    await cluster.runFor(5 * PING_EVERY_MS);
    cluster.crash('s1');
    // s1 may not have reported the copy, so the read may stay without an answer.
    cluster.request('c2', get('x'));
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    expectLinearizable(cluster);
    await writeAfterALongWait(subject);
  },
});

const formerPrimary = example({
  id: 'B28',
  title: 'a former primary or backup that returns keeps nothing of a write that only it had',
  reading,
  guide: REPLACE_ALL,
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { clients: 2, invariants });
    await done(cluster, 'c2', append('y', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    const write = writeToS1Alone(cluster);
    await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
    await returnAndTakeOver(cluster, write);
    await returnAsBackup(await both(pairOfB, subject, 2), null);
    await returnAsBackup(
      await withReadyBackup(subject, { servers: 3, clients: 2, invariants }),
      's3',
    );
    for (const away of ['s1', 's2'] as const) await returnWithAsManyCommands(subject, away);
    await returnToAnotherPrimary(subject);
  },
});

const formerHead = example({
  id: 'C27',
  title: 'a former head that returns keeps nothing of a write that only it had',
  reading: chainReading,
  guide: REPLACE_ALL,
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, clients: 2, invariants: chainRules });
    await done(cluster, 'c2', append('y', 'b'));
    const write = writeToS1Alone(cluster);
    await reachChain(cluster, ['s2'], `${MASTER} hears nothing from s1`);
    await returnAndTakeOver(cluster, write);
    await returnWithAsManyWrites(subject);
  },
});

/** The write a of c1 is lost between s1 and s2, and the write b of c2 arrives. Returns the write of c2. */
async function leaveAGap(cluster: Service, startMs: number): Promise<Asked> {
  for (const client of ['c1', 'c2']) await done(cluster, client, get('x'));
  await cluster.runFor(startMs);
  cluster.cutOneWay('s1', 's2');
  cluster.request('c1', append('x', 'a'));
  await cluster.runFor(ROUND_TRIP_MS / 2 + 1);
  cluster.heal();
  cutOff(cluster, 'c1');
  const write = cluster.request('c2', append('x', 'b'));
  await cluster.runFor(ROUND_TRIP_MS / 2 + 1);
  return write;
}

/** s2 is head while nobody writes. Then it is tail again, and new writes get the numbers of the gap. */
async function returnBehindTheGap(subject: Subject<PrimaryBackup>, startMs: number): Promise<void> {
  const cluster = await both(pairOfC, subject, 3);
  await leaveAGap(cluster, startMs);
  cutOff(cluster, 'c1', 'c2');
  for (const [head, tail] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const) {
    cutOff(cluster, head);
    await reachChain(cluster, [tail], `${MASTER} hears nothing from ${head}`);
    cluster.heal();
    cutOff(cluster, 'c1', 'c2');
    await join(pairOfC, cluster, tail, head);
  }
  await done(cluster, 'c3', append('x', 'c'));
  const value = await done(cluster, 'c3', get('x'));
  cluster.crash('s2');
  await expectValue(
    cluster,
    'c3',
    'x',
    value,
    's2 answered so as tail, and nobody has written since. In an earlier place, s2 had got the write b behind a gap',
  );
}

const writeBehindAGap = example({
  id: 'C28',
  title: 'a write that waits behind a gap when the head fails takes effect once',
  reading: chainReading,
  guide:
    'The new head gives out the numbers from the gap on again. If a server keeps writes that came too early, it has to drop them when the head changes.',
  run: async (subject) => {
    // One of the two starts avoids a timer of s1 that would fill the gap.
    for (const startMs of [1, PING_EVERY_MS / 2]) {
      const cluster = await chainOf(subject, { servers: 2, clients: 2, invariants: chainRules });
      const write = await leaveAGap(cluster, startMs);
      cluster.crash('s1');
      await answerTo(cluster, write, ' after s1 has crashed');
      await cluster.runFor(2 * PING_EVERY_MS);
      await done(cluster, 'c2', get('x'));
      expectLinearizable(cluster);
      await returnBehindTheGap(subject, startMs);
    }
  },
});

export const unconfirmedWrites = {
  B: [writeAfterTheCopy, formerPrimary],
  C: explained([formerHead, writeBehindAGap], unaskedState, unusedReport),
};
