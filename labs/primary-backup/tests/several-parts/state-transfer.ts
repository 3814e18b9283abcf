// Parts B and C: a copy of the state has to arrive, and to replace what an earlier part has left.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { leaveTimeToCopy } from '../copy.ts';
import { both, join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff, NEXT_VIEW_WITHIN_MS } from '../service.ts';
import { repeatPuts } from './lost-answers.ts';
import { example } from '../test-kinds.ts';

/** s2 takes the state, and its confirmation is lost. Then a write comes, so the next copy may be newer than the one that s2 has. */
async function writeBetweenTwoCopies(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pairOfB.begin(subject, 1);
  await done(cluster, 'c1', put('x', 'a'));
  cluster.heal();
  await cluster.runUntil(() => cluster.outputs('copied').length > 0, {
    withinMs: 2 * NEXT_VIEW_WITHIN_MS,
    what: "s2 becomes backup and outputs 'copied'",
  });
  const [copy] = cluster.outputs('copied');
  cluster.cutOneWay('s2', 's1');
  const write = cluster.request('c1', put('x', 'b'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await leaveTimeToCopy(cluster);
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.crash('s1');
  await expectValue(
    cluster,
    'c1',
    'x',
    'b',
    `s2 took the state at #${copy?.event}, and its confirmation was lost. Then c1 wrote b, and s1 answered before it crashed`,
    (result) =>
      result === 'a'
        ? 'A second copy of the state may have writes that the first one lacks. If the backup ignores that copy, its confirmation covers only what it really has. The primary has to forward the later writes, and to answer them only when the backup has confirmed them, too.'
        : undefined,
  );
}

export const lostState = example({
  id: 'B48',
  title: 'the primary serves again after the state or its confirmation was lost',
  reading: pairOfB.reading,
  guide:
    'The primary sends the state again until the backup confirms it. The backup takes the state once in a view, and confirms it each time.',
  run: async (subject) => {
    for (const [from, to] of [
      ['s1', 's2'],
      ['s2', 's1'],
    ] as const) {
      const cluster = await pairOfB.begin(subject, 1);
      await done(cluster, 'c1', put('x', 'a'));
      cluster.heal();
      cluster.cutOneWay(from, to);
      await pairOfB.reach(cluster, 's1', 's2', 's2 pings as well now');
      await cluster.runFor(2 * PING_EVERY_MS);
      const write = cluster.request('c1', put('x', 'b'));
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.heal();
      await answerTo(cluster, write, ' once the network has healed');
    }
    await writeBetweenTwoCopies(subject);
  },
});

/** A text with the characters that a format of one's own may use as separators. */
const ANY_TEXT = 'a=b, c:d; "e"|f';

const TWO_LINES = 'one\ntwo';

const AS_PAIRS = 'Keys and values may be any text. Send the store as a list of pairs, [...store]';

/** The servers take over from each other three times. Meanwhile nobody writes, and c1 cannot repeat a write whose answer was lost. */
async function copyACopy(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await pair.begin(subject, 2);
  const entries = [
    ['y', 'old', 'A copy has the whole store, also the values that its sender got with a copy.'],
    ['z', ANY_TEXT, `${AS_PAIRS}: in a joined text, a value may contain the separator.`],
    [ANY_TEXT, 'b', `${AS_PAIRS}: in a joined text, a key may contain the separator.`],
    ['constructor', 'c', `${AS_PAIRS}: a plain object seems to have this key already.`],
    ['', 'd', `${AS_PAIRS}: the empty text is a key, too, although it is falsy.`],
  ] as const;
  for (const [key, value] of entries) await done(cluster, 'c1', put(key, value));
  await done(cluster, 'c1', put('w', TWO_LINES));
  cluster.cutOneWay('s1', 'c1');
  const write = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(2 * PING_EVERY_MS);
  for (const [first, second] of [
    ['s1', 's2'],
    ['s2', 's1'],
    ['s1', 's2'],
  ] as const) {
    cluster.heal();
    cutOff(cluster, 'c1');
    await join(pair, cluster, first, second);
    cluster.cutOneWay(first, pair.decider);
    await pair.reach(cluster, second, null, `${pair.decider} hears nothing from ${first}`);
  }
  cluster.crash('s1');
  cluster.heal();
  const copies = 'and then the state was copied three times';
  for (const [key, value, advice] of entries)
    await expectValue(cluster, 'c2', key, value, `c1 wrote it, ${copies}`, () => advice);
  const read = cluster.request('c2', get('w'));
  const lines = await answerTo(cluster, read);
  cluster.expect(
    lines === TWO_LINES,
    `c2 reads ${JSON.stringify(lines)} from w. It holds ${JSON.stringify(TWO_LINES)}: c1 wrote it, ${copies}`,
    read,
    `${AS_PAIRS}: a value may have several lines.`,
  );
  await answerTo(cluster, write, ' once the network has healed');
  await expectValue(
    cluster,
    'c2',
    'x',
    'a',
    `c1 appended a once, ${copies} before c1 could repeat it`,
    (result) =>
      result === 'aa'
        ? 'A copy has the last answer to each client, however old it is. The client may still wait for it.'
        : undefined,
  );
}

function olderEntries(id: string, pair: Pair): LabTest {
  return example({
    id,
    title: 'a copy replaces older values and answers, and a copy of a copy still has them all',
    reading: pair.reading,
    guide:
      'A copy of the state replaces all that the server had: each value, the empty text too, and the last answer to each client, also to one that the server knows already.',
    run: async (subject) => {
      const cluster = await both(pair, subject, 2);
      await done(cluster, 'c1', append('x', 'a'));
      await done(cluster, 'c2', put('y', 'old'));
      cutOff(cluster, 's2');
      await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
      await done(cluster, 'c2', put('y', ''));
      // s1 performs this write alone. c1 can repeat it only when s2 has taken over.
      cluster.cutOneWay('s1', 'c1');
      const write = cluster.request('c1', append('x', 'b'));
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.heal();
      cutOff(cluster, 'c1');
      await join(pair, cluster, 's1', 's2');
      cluster.crash('s1');
      cluster.heal();
      await answerTo(cluster, write, ': s2 has taken over');
      const copy = cluster
        .outputs()
        .findLast(({ output }) => output === 'copied' || output === 'joined');
      const away = `while s2 was away, and s2 last copied a state at #${copy?.event}`;
      await expectValue(cluster, 'c2', 'x', 'ab', `c1 appended b once ${away}`);
      await expectValue(cluster, 'c2', 'y', '', `c2 wrote the empty text ${away}`);
      await copyACopy(pair, subject);
      await repeatPuts(pair, subject);
    },
  });
}

export const returningServers = {
  B: olderEntries('B49', pairOfB),
  C: olderEntries('C43', pairOfC),
};
