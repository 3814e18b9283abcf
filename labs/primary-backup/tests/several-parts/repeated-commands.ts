// Parts B and C: a command arrives again, and other commands have taken effect in between.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { type Command, PING_EVERY_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, answerTo, append, done, expectValue, get } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'lee-2015', section: 'completion record durability' };

/** An old read reaches the server between a write and its retry. */
async function readLate(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 1);
  await done(cluster, 'c1', get('x'));
  const [atMs, delayMs] = [cluster.nowMs, ANSWER_WITHIN_MS];
  cluster.inject({ kind: 'link', atMs, forMs: PING_EVERY_MS, from: 'c1', to: 's1', delayMs });
  await done(cluster, 'c1', get('x'), ', though its first message is late');
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, forMs: delayMs, links: [['s1', 'c1']] });
  const write = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(delayMs);
  const result = await answerTo(cluster, write, ' once it hears s1 again');
  cluster.expect(
    result === 'a',
    `c1 appended a once, and is told that x holds '${result}'. While c1 repeated that write, an earlier read of c1 reached s1 late`,
    write,
    'A server answers a repeated write with its stored result. A late read must not replace that result, or lower the number that the server remembers.',
  );
}

/** s2 sees a write and then the `next` command of c1. Its state goes back to s1, where the first message of that write arrives. */
async function writeLateAfterACopy(
  pair: Pair,
  subject: Subject<PrimaryBackup>,
  next: Command,
): Promise<void> {
  const cluster = await both(pair, subject, 1);
  await done(cluster, 'c1', get('x'));
  const [atMs, delayMs] = [cluster.nowMs, 2 * ANSWER_WITHIN_MS];
  cluster.inject({ kind: 'link', atMs, forMs: PING_EVERY_MS, from: 'c1', to: 's1', delayMs });
  await done(cluster, 'c1', append('x', 'a'), ', though its first message is late');
  await done(cluster, 'c1', next);
  for (const [first, second] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const) {
    cluster.cutOneWay(first, pair.decider);
    await pair.reach(cluster, second, null, `${pair.decider} hears nothing from ${first}`);
    cluster.heal();
    await join(pair, cluster, second, first);
  }
  await cluster.runFor(Math.max(0, atMs + delayMs - cluster.nowMs) + 2 * PING_EVERY_MS);
  await expectValue(
    cluster,
    'c1',
    'x',
    'a',
    `c1 appended a once, and then ${next.kind === 'get' ? 'read' : 'wrote another key'}. Its first message with a arrived when s1 had copied the state of s2, and was ${pair.leader} again`,
    (result) =>
      result === 'aa'
        ? `Each server remembers the last number of each client, not only the ${pair.leader}. A read does not let it forget that number, and a copy of the state has it. If a server drops the answers below some number, the copy needs that number, too.`
        : undefined,
  );
}

const lateCommand = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'a command that arrives again after the next one of its client has no second effect',
    reading,
    guide:
      'A server remembers the number of the last command of each client. A command with a lower number is not new either. A read does not let the server forget that number.',
    run: async (subject) => {
      // A server that is alone gets the reads as well as the writes.
      for (const isAlone of [false, true]) {
        const cluster = await (isAlone ? pair.begin(subject, 1) : both(pair, subject, 1));
        await done(cluster, 'c1', get('x'));
        const [atMs, delayMs] = [cluster.nowMs, ANSWER_WITHIN_MS];
        cluster.inject({ kind: 'link', atMs, forMs: PING_EVERY_MS, from: 'c1', to: 's1', delayMs });
        await done(cluster, 'c1', append('x', 'a'), ', though its first message is late');
        await done(cluster, 'c1', append('x', 'b'));
        if (isAlone) await done(cluster, 'c1', get('x'));
        await cluster.runFor(delayMs + 2 * PING_EVERY_MS);
        await expectValue(
          cluster,
          'c1',
          'x',
          'ab',
          `c1 appended a and then b, and its first message with a reached s1 after both${isAlone ? ' and a read' : ''}`,
        );
      }
      await readLate(pair, subject);
      for (const next of [get('x'), append('y', 'b')])
        await writeLateAfterACopy(pair, subject, next);
    },
  });

const firstAnswer = example({
  id: 'C30',
  title: 'a write whose answer was lost gets the same answer again',
  reading,
  guide:
    'Keep the result of the last write of each client, and answer a retry with it. The key may hold a later value by then.',
  run: async (subject) => {
    const cluster = await both(pairOfC, subject, 2);
    await done(cluster, 'c1', get('x'));
    for (const server of ['s1', 's2']) cluster.cutOneWay(server, 'c1');
    const write = cluster.request('c1', append('x', 'a'));
    await cluster.runFor(2 * PING_EVERY_MS);
    const second = await done(cluster, 'c2', append('x', 'b'));
    cluster.heal();
    const first = await answerTo(cluster, write, ' once the network has healed');
    cluster.expect(
      second !== 'ab' || first === 'a',
      `c1 appended a, and was answered '${first}'. The result was 'a': c2 appended b later`,
      write,
    );
    expectLinearizable(cluster);
  },
});

export const repeatedCommands = {
  B: [lateCommand('B29', pairOfB)],
  C: [lateCommand('C29', pairOfC), firstAnswer],
};
