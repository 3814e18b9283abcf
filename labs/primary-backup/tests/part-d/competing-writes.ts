// Part D: two writes meet at the servers in different orders, or not at all.

import type { LabTest } from '@netsplit/harness';
import { ROUND_TRIP_MS } from '../../given.ts';
import { explained } from '../causes/explained.ts';
import { stuckRound } from '../causes/register-rounds.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { reachOnly, registers } from '../part-d.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

const SERVERS = ['s1', 's2', 's3'];

const halfIsTooFew = example({
  id: 'D8',
  title: 'two of four servers are no majority',
  reading,
  guide: 'Wait for more than half of the servers. Two halves have no server in common.',
  run: async (subject) => {
    const cluster = registers(subject, { servers: 4 });
    cluster.partition(['c1', 's1', 's2'], ['c2', 's3', 's4']);
    const write = cluster.request('c1', put('x', 'a'));
    await cluster.runFor(500);
    cluster.expect(
      !write.answered,
      'c1 reaches two of four servers, and has answered a write: the other two know nothing of it',
      write,
    );
    reachOnly(cluster, 's1', 's2', 's3');
    await answerTo(cluster, write, ' when it reaches three');
  },
});

const equalNumbers = example({
  id: 'D9',
  title: 'after two writes at the same time, every majority has the same winner',
  reading,
  guide:
    'Both writers take the same number. Each sends its own name with its value, also if another client wrote the value before it. Let that name decide between them, at servers and at readers, and never the order of arrival.',
  run: async (subject) => {
    // The first read writes its value back, and hides the other winner. So it begins at either end.
    for (const [middleMs, absences] of [6, 8].flatMap((ms) => [
      [ms, SERVERS.toReversed()] as const,
      [ms, SERVERS] as const,
    ])) {
      for (const hasValue of [false, true]) {
        const cluster = registers(subject, { clients: 3 });
        if (hasValue) {
          await done(cluster, 'c3', put('x', 'old'));
          await cluster.runFor(ROUND_TRIP_MS);
        }
        // s1 gets the write of c1 first, and s3 that of c2.
        for (const [from, delays] of [
          ['c1', [4, 7, 10]],
          ['c2', [10, middleMs, 4]],
        ] as const) {
          for (const [at, to] of SERVERS.entries())
            cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, delayMs: delays[at] });
        }
        const writes = ['c1', 'c2'].map((client) =>
          cluster.request(client, put('x', client), { atMs: cluster.nowMs + 1 }),
        );
        for (const write of writes) await answerTo(cluster, write);
        await cluster.runFor(20);
        for (const away of absences) {
          reachOnly(cluster, ...SERVERS.filter((server) => server !== away));
          const read = cluster.request('c3', get('x'));
          const result = await answerTo(cluster, read);
          cluster.expect(
            result !== 'old',
            "c3 reads 'old' from x. It wrote that value before c1 and c2 began, and both have answered their writes since",
            read,
            "Both writes need a higher number than that of 'old'. If they have one, check the comparison at servers and at readers: a higher number wins, whatever the names are. The name of the writer counts only between equal numbers.",
          );
        }
        expectLinearizable(cluster);
      }
    }
  },
});

/** Two writes take their numbers at the same time, and then reach only s1, that of `first` first. */
async function meetAtOneServer(cluster: Service, first: string, second: string): Promise<void> {
  cluster.request(first, put('x', 'a'));
  await cluster.runFor(1);
  const write = cluster.request(second, put('x', 'b'));
  // By then the first questions have arrived, and their answers have not.
  await cluster.runFor(7);
  for (const client of [first, second])
    for (const server of ['s2', 's3']) cluster.cutOneWay(client, server);
  await cluster.runFor(10 * ROUND_TRIP_MS);
  cluster.expect(
    !write.answered,
    `${second} has answered x ← b, which reached only s1, after x ← a of ${first}. A reader that asks s2 and s3 finds neither write`,
    write,
    'Wait until a majority has confirmed. A server that has a later value counts as one confirmation, and no more: it may be the only server with that value.',
  );
}

const lateWrite = example({
  id: 'D10',
  title: 'a write that reaches a server late does not replace a later one',
  reading,
  guide:
    'A server compares the number of a new value with that of the value that it has, and keeps the later one. It confirms in both cases. The name of the writer counts only between equal numbers.',
  run: async (subject) => {
    for (const [first, second] of [
      ['c1', 'c2'],
      ['c2', 'c1'],
    ] as const) {
      const cluster = registers(subject);
      cluster.inject({ kind: 'hold', atMs: 0, links: [[first, 's2']] });
      await done(cluster, first, put('x', 'a'));
      cluster.cutOneWay(second, 's3');
      await done(cluster, second, put('x', 'b'));
      await cluster.runFor(20);
      reachOnly(cluster, 's2', 's3');
      await expectValue(
        cluster,
        second,
        'x',
        'b',
        `${second} wrote it to s1 and s2, and only then did the earlier write of ${first} reach s2`,
      );
      await meetAtOneServer(registers(subject), first, second);
    }
  },
});

export const competingWrites: readonly LabTest[] = explained(
  [halfIsTooFew, equalNumbers, lateWrite],
  stuckRound,
);
