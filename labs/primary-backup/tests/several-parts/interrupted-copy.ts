// Parts B and C: a large state may travel in pieces, which the network loses or repeats while the state changes.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { join, type Pair } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS, type Service } from '../service.ts';

/** More than 100, a likely size of a piece. No smaller size but 1 divides it. */
const KEYS = 103;

/** A server that backs off has sent the state again by then. */
const LONGEST_RETRY_MS = 600;

const LINK = { from: 's1', to: 's2' };

function loseAll(cluster: Service): void {
  cluster.inject({ ...LINK, kind: 'link', atMs: cluster.nowMs, lossProbability: 1 });
}

async function withLargeState(pair: Pair, subject: Subject<PrimaryBackup>): Promise<Service> {
  const cluster = await pair.begin(subject, 2);
  await done(cluster, 'c2', get('x1'));
  for (let at = 1; at <= KEYS; at++) await done(cluster, 'c1', put(`x${at}`, 'a'));
  return cluster;
}

/** s2 learns of its part, and hears nothing from s1. Before that, it may ignore a state. */
async function getAPart(pair: Pair, cluster: Service): Promise<void> {
  cluster.heal();
  loseAll(cluster);
  await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 now`);
  await cluster.runFor(2 * PING_EVERY_MS);
}

/** s2 gets its part and one message of s1. All further ones are lost. */
async function beginToCopy(pair: Pair, cluster: Service): Promise<void> {
  await getAPart(pair, cluster);
  cluster.inject({ ...LINK, kind: 'rule', atMs: cluster.nowMs, nth: 1, verdict: 'deliver' });
  await cluster.runFor(LONGEST_RETRY_MS);
}

/** s2 gets its part. Then the network heals, but loses or repeats the next message from s1 to s2. */
async function disturbOnePiece(
  pair: Pair,
  cluster: Service,
  verdict: 'drop' | 'duplicate',
): Promise<void> {
  await getAPart(pair, cluster);
  cluster.heal();
  cluster.inject({ ...LINK, kind: 'rule', atMs: cluster.nowMs, nth: 1, verdict });
}

async function takeOver(cluster: Service): Promise<void> {
  await done(cluster, 'c2', get('x1'), ': s2 had time to copy the state');
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
}

/** The copy goes on in the same view or chain, or begins again in a later one. */
async function mixTwoStates(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  for (const losesItsPart of [false, true]) {
    const cluster = await withLargeState(pair, subject);
    await beginToCopy(pair, cluster);
    if (losesItsPart) {
      cutOff(cluster, 's2');
      await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
    }
    const writes = [
      cluster.request('c1', append('x1', 'b')),
      cluster.request('c2', append(`x${KEYS}`, 'b')),
    ];
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.heal();
    await join(pair, cluster, 's1', 's2');
    for (const write of writes) await answerTo(cluster, write, ' once the network has healed');
    await takeOver(cluster);
    const later = losesItsPart ? ` in a later ${pair.decision}` : '';
    for (const { node, request } of writes) {
      await expectValue(
        cluster,
        node,
        request.key,
        'ab',
        `${node} appended b once, after losses had interrupted the copy of ${KEYS} keys to s2. Then s2 got the state${later}, and took over`,
        () =>
          'If the state travels in pieces, s2 needs all of them, also a shorter last one, and all have to show the state of one moment. ' +
          `Do not mix them with pieces of an earlier ${pair.decision}, or from before a write.`,
      );
    }
  }
}

/** The second copy lacks the very piece that s2 has from the first one. */
async function fillAGapWithAnOldPiece(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withLargeState(pair, subject);
  await beginToCopy(pair, cluster);
  cutOff(cluster, 's2');
  await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
  await done(cluster, 'c1', put('x1', 'b'));
  await disturbOnePiece(pair, cluster, 'drop');
  await join(pair, cluster, 's1', 's2');
  await takeOver(cluster);
  await expectValue(
    cluster,
    'c2',
    'x1',
    'b',
    `c1 wrote it between two copies of ${KEYS} keys to s2. Messages were lost during both, and then s2 took over`,
    () =>
      `If the state travels in pieces, s2 needs each piece of the present copy. Drop the pieces of an earlier ${pair.decision}: they must not fill the gap of a lost one.`,
  );
}

async function repeatAPiece(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withLargeState(pair, subject);
  await disturbOnePiece(pair, cluster, 'duplicate');
  await join(pair, cluster, 's1', 's2');
  await takeOver(cluster);
  // x99 is the last key of a sorted copy.
  for (const key of [`x${KEYS}`, 'x99', 'x1']) {
    await expectValue(
      cluster,
      'c2',
      key,
      'a',
      `c1 wrote it. While s2 copied ${KEYS} keys, the network lost messages of s1 and repeated one. Then s2 took over`,
      () =>
        'If the state travels in pieces, note which of them have arrived, and not how many. A piece or its confirmation may arrive twice.',
    );
  }
}

/** Of the pieces that s1 sends at once, s2 gets all but the first. Then s1 crashes, and s2 need not serve. */
async function crashWithAGap(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withLargeState(pair, subject);
  await disturbOnePiece(pair, cluster, 'drop');
  const sentToS2 = (): number =>
    cluster.sent(({ node, to }) => node === 's1' && to === 's2').length;
  const [before, untilMs] = [sentToS2(), cluster.nowMs + LONGEST_RETRY_MS];
  while (sentToS2() === before && cluster.nowMs < untilMs) await cluster.runFor(ROUND_TRIP_MS / 2);
  loseAll(cluster);
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
  const read = cluster.request('c2', get('x1'));
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  cluster.expect(
    !read.answered || read.response?.result === 'a',
    `c2 reads '${read.response?.result}' from x1. It holds 'a': c1 wrote it. Then losses interrupted the copy of ${KEYS} keys to s2, and s1 crashed`,
    read,
    'A server serves only with the whole state. If the state travels in pieces, the last one may arrive while an earlier one is missing.',
  );
}

/** A write reaches s1 during the copy. Its client is cut off then, because a retry could bring the write to s2. */
async function writeOnceDuringACopy(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withLargeState(pair, subject);
  await beginToCopy(pair, cluster);
  cluster.request('c1', append('x1', 'b'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  cutOff(cluster, 'c1');
  await join(pair, cluster, 's1', 's2');
  const first = await done(cluster, 'c2', append('x1', 'c'), ': s2 had time to copy the state');
  await cluster.runFor(2 * PING_EVERY_MS);
  const answering = pair.leader === 'primary' ? 's1' : 's2';
  cluster.crash(answering);
  const read = cluster.request('c2', get('x1'));
  const second = await answerTo(cluster, read, ` after ${answering} has crashed`);
  cluster.expect(
    second.startsWith(first),
    `c2 appended c, and was told that x1 holds '${first}'. Then ${answering} crashed, and c2 reads '${second}'. Earlier, c1 was asked to append b while messages from s1 to its new partner s2 were lost`,
    read,
    'Each write that s1 performs is in the copy or follows it. If s1 keeps a copy to send it again, it also keeps the number of the last write in that copy, and all later writes.',
  );
}

export async function interruptACopy(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  await mixTwoStates(pair, subject);
  await fillAGapWithAnOldPiece(pair, subject);
  await repeatAPiece(pair, subject);
  await crashWithAGap(pair, subject);
  await writeOnceDuringACopy(pair, subject);
}
