// Part C. A database may collect several commits, and end them together on a timer.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { WITHIN_MS } from '../run.ts';
import { audit } from '../workloads.ts';
import { type Design, LOCKS, SNAPSHOTS, specOf } from './schedules.ts';
import { statementsEnd } from './statement-rules.ts';

const EVERY_MS = 4;
const BURSTS = [
  ['read x, append x', 'read x, append x', 'read y, append y'],
  Array.from({ length: 40 }, (_, at) => `append x${at}`),
];

const CHECK_EACH =
  'If you end several commits together, check each against the earlier ones of the same batch too.';
const END_EACH =
  'If you end several commits together, go on after one that aborts. If a batch has a limit, set the timer again for the rest.';
const KEEP_TIMER =
  'If a timer ends the commits, a further one must not put it off: setTimer starts a running timer of the same name anew.';

async function bursts(subject: Subject<Transactions>, design: Design, guide: string) {
  const invariants = [
    isolation(design.level, `${guide} ${CHECK_EACH}`),
    { ...statementsEnd, advice: `${guide} ${END_EACH}` },
  ];
  for (const texts of BURSTS) {
    const cluster = subject.cluster({ ...specOf(design), invariants });
    const asked = texts.map((text) => cluster.request('c1', transact(text)));
    await cluster.runUntil(() => asked.every((one) => one.answered), {
      withinMs: WITHIN_MS,
      what: `${asked.length} transactions that began together are answered`,
    });
    await audit(cluster);
  }
}

async function steadyCommits(subject: Subject<Transactions>, design: Design, guide: string) {
  const cluster = subject.cluster({ ...specOf(design), invariants: [] });
  const asked = cluster.request('c1', transact('append x'));
  while (!asked.answered && cluster.nowMs < WITHIN_MS) {
    for (let count = 0; count < RETRY_MS / EVERY_MS; count++) {
      await cluster.runFor(1);
      cluster.request('c2', transact(`append y${cluster.operations.length}`));
      await cluster.runFor(EVERY_MS - 1);
    }
    // Otherwise thousands of open commits would be repeated, and make a failing run slow.
    cluster.crash('c2');
    cluster.restart('c2');
  }
  cluster.expect(
    asked.answered,
    `${asked.id} (append x) has no answer after ${WITHIN_MS} ms. Every ${EVERY_MS} ms, c2 began a transaction with a key of its own. The restarts of c2 only end its retries`,
    cluster.delivered(({ from, atMs }) => from === 'c1' && atMs < RETRY_MS).at(-1),
    `${guide} ${KEEP_TIMER}`,
  );
}

function groupCommit(id: string, design: Design, guide: string): LabTest {
  return labTest<Transactions>({
    id,
    title: `${design.name}: commits end when many come at once, and when they keep coming`,
    reading: design.reading,
    guide,
    run: async (subject) => {
      await bursts(subject, design, guide);
      await steadyCommits(subject, design, guide);
    },
  });
}

export const groupCommits = [
  groupCommit('C23', LOCKS, 'First make C1 to C4 pass.'),
  groupCommit('C24', SNAPSHOTS, 'First make C7 to C10 pass.'),
];
