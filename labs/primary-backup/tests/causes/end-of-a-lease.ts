// Explains C11: whether the lease is missing, too long, or begins too late.

import { explainedTest, type LabTest, type Subject, type Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, MASTER } from '../../given.ts';
import { earlyMaster } from './early-master.ts';
import { explainedC } from './explained-examples.ts';
import type { Finding } from './explained.ts';
import { readAfterTheLease } from './missing-writes.ts';
import { type Probe, withProbes } from './probes.ts';
import { Traffic } from './traffic.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { outlastTheMaster } from '../part-c/whole-lease.ts';
import { cutOff, type Service } from '../service.ts';

const LONG_MS = 6 * DEAD_AFTER_MS;

const END = 'DEAD_AFTER_MS after that very ping was sent';
const TOO_LONG = `The lease ends, but too late: it is longer than DEAD_AFTER_MS, or a timer notices its end. The answer to a ping gives a lease until ${END}. Add no margin, and compare this.now() with that end before each read.`;
const FROM_THE_NEWS = `The news of a chain gives no lease: the master may not have heard the tail for long. Only the answer to a ping gives one, and it ends ${END}.`;
const BEGINS_TOO_LATE = `The lease begins too late: at the arrival of the answer, or at a later ping that the master has not heard. Let the answer repeat the time of its ping, and end the lease ${END}.`;

async function readLongAfter(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants: chainRules });
  await done(cluster, 'c1', put('x', 'old'));
  await done(cluster, 'c1', get('x'));
  cutOff(cluster, 's3', 'c1');
  await reachChain(cluster, ['s1', 's2'], `${MASTER} hears nothing from s3`);
  await done(cluster, 'c2', put('x', 'new'));
  await cluster.runFor(LONG_MS);
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(DEAD_AFTER_MS);
  cluster.expect(
    !read.answered,
    `c1 reaches only s3, which is not the tail any more, and reads '${read.response?.result ?? ''}' from x, which holds 'new' by now`,
    read,
  );
}

/** Tells by the time of a stale read how the tail counts its lease. */
function wrongLease(cluster: Service, violation: Violation): Finding | undefined {
  const [answer] = cluster.delivered(({ event }) => event === violation.event);
  if (!answer || !readAfterTheLease(cluster, violation)) return undefined;
  if (earlyMaster(cluster, violation) !== undefined) return undefined;
  const tail = answer.from;
  const timeOf = (event: number): number =>
    cluster.acts.find((act) => act.event === event)?.atMs ?? 0;
  const readAtMs = timeOf(answer.sentBy);
  const traffic = new Traffic(cluster, readAtMs);
  const pings = traffic.arrivals(tail, MASTER);
  const [ping, news] = [pings.at(-1), traffic.arrivals(MASTER, tail).at(-1)];
  if (ping === undefined || news === undefined) return undefined;
  const sincePingMs = Math.round(readAtMs - timeOf(ping.sentBy));
  const sinceNewsMs = Math.round(readAtMs - news.atMs);
  const answered = `${tail} answered ${sincePingMs} ms after it had sent that ping`;
  if (sinceNewsMs >= DEAD_AFTER_MS) {
    return {
      sentence: `${answered}, and ${sinceNewsMs} ms after the last message of ${MASTER}`,
      advice: TOO_LONG,
    };
  }
  const isAnswer = pings.some(({ event }) => event === news.sentBy);
  const isNewChain = cluster.outputs('chain').some(({ event }) => event === news.sentBy);
  if (isNewChain && !isAnswer) {
    return {
      sentence: `${answered}, and ${sinceNewsMs} ms after the news of a chain, which answered no ping (#${news.event})`,
      advice: FROM_THE_NEWS,
    };
  }
  return {
    sentence: `${answered}, but only ${sinceNewsMs} ms after the last answer had arrived (#${news.event})`,
    advice: BEGINS_TOO_LATE,
  };
}

const endlessLease: Probe = {
  sentence: `In another scene it still answers after ${LONG_MS} ms`,
  advice: `The tail does not check a lease before this read, or renews it without the master. Only the answer to a ping gives a lease, which ends ${END}. Compare this.now() with that end before each read.`,
  run: readLongAfter,
};

const longLease: Probe = {
  sentence: 'In another scene it answers too long as well, with no late message and no new chain',
  advice: TOO_LONG,
  run: outlastTheMaster,
};

function withTheCauseOfALease(test: LabTest): LabTest {
  const guessed = explainedTest(test, wrongLease);
  const measured = withProbes(guessed, [FROM_THE_NEWS, BEGINS_TOO_LATE], [longLease]);
  return withProbes(measured, [TOO_LONG], [endlessLease]);
}

export const partCWithLeases: readonly LabTest[] = explainedC.map((test) =>
  test.id === 'C11' ? withTheCauseOfALease(test) : test,
);
