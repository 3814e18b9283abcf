// Part C: contexts and messages stay small, and updates stay safe, when deltas come in a bad order or a node fails.

import { type CalledFunctions, labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { handlerCrashes } from '../handler-crashes.ts';
import { at, History, merges } from '../history.ts';
import { DELTAS, INTERVALS } from '../readings.ts';
import { ask, expectShown, replicas, type Replicas } from '../replicas.ts';
import { wrongSet } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { expectSetToBeSavedWhole } from '../several-parts/half-saved-sets.ts';
import { jsonLength } from '../sizes.ts';
import { add, DELTA_SET, remove } from '../specifications.ts';

const SMALL = 2000;
const LONG = 'item'.padEnd(SMALL + 1, '.');

/** The long element gets the second dot of d1, so its delta has a context with a gap. */
async function shareLongElement(cluster: Replicas): Promise<void> {
  await ask(cluster, 'd1', add('tea'));
  await cluster.runFor(500);
  await ask(cluster, 'd1', add(LONG));
  await cluster.runFor(SETTLE_MS);
  expectShown(cluster, ['d2'], ['tea', LONG], 'd1 added both, and can reach d2');
}

async function expectSmallMessages(cluster: Replicas, advice: string): Promise<void> {
  const since = cluster.eventCount;
  await cluster.runFor(1000);
  for (const act of cluster.sent(({ event, to }) => event > since && to !== 'd3')) {
    const size = jsonLength(act.message);
    cluster.expect(
      size <= SMALL,
      `${act.node} sent ${size} characters to ${act.to}, although both have had the only long element for seconds; ${SMALL} are allowed`,
      act,
      advice,
    );
  }
}

/** The handout allows a small buffer. Its replica sends the whole state after six quick updates. */
async function buffersSixDeltas(cluster: Replicas): Promise<boolean> {
  const since = cluster.eventCount;
  for (const element of ['jam', 'rice', 'oil', 'salt', 'eggs', 'figs'])
    await ask(cluster, 'd1', add(element));
  await cluster.runFor(1000);
  return cluster
    .sent()
    .every(({ event, message }) => event <= since || jsonLength(message) <= SMALL);
}

/** Each acknowledgement arrives after the next update. The long element outweighs the short deltas that are under way. */
async function expectOvertakenAcknowledgementToCount(cluster: Replicas): Promise<void> {
  // The updates are so slow that a buffer of six deltas has all unacknowledged ones, even if acknowledgements wait for a slow round.
  const [everyMs, quietMs, length] = [400, 800, 5 * SMALL];
  cluster.inject({ kind: 'link', atMs: 0, from: 'd2', to: 'd1', delayMs: everyMs + 20 });
  await ask(cluster, 'd1', add('item'.padEnd(length, '.')));
  let lastMs = 0;
  while (cluster.nowMs - lastMs < quietMs) {
    const since = cluster.eventCount;
    await ask(cluster, 'd1', add('milk'));
    await cluster.runFor(everyMs);
    const large = cluster
      .sent()
      .findLast(({ event, message }) => event > since && jsonLength(message) > length);
    if (large === undefined) continue;
    lastMs = large.atMs;
    cluster.expect(
      lastMs <= 1.5 * SETTLE_MS,
      `${large.node} sent ${jsonLength(large.message)} characters to ${large.to}, although d1 added the only long element seconds ago, and no message was lost. Since then, d1 has added milk every ${everyMs} ms`,
      large,
      'An acknowledgement counts even if you have made further deltas meanwhile. Record its number, and send only the deltas after it.',
    );
  }
}

/** No later merge can finish what the merge of the first delta leaves undone. */
function expectOneDotToCloseTheGap(functions: CalledFunctions<Crdts>): void {
  const adds = Array.from({ length: 40 }, (_, index) => at('a', add(`item${index}`)));
  const history = new History(functions, DELTA_SET, adds);
  const deltas = history.versions.slice(1).map(({ delta, seen }) => ({ state: delta, seen }));
  const all = history.merge(...deltas.toReversed());
  const name = 'replica a adds 40 elements. The merge of its deltas from the last to the first';
  history.expectRight(all, name);
  const excess = jsonLength(all.state) - jsonLength(history.after(-1).state);
  functions.expect(
    excess <= 100,
    `${name} has no gap, but is ${excess} characters larger than the state of a; 100 are allowed`,
  );
}

/** The delta of each remove has a dot from the middle of the version vector. */
function expectOldDotsToLeave(functions: CalledFunctions<Crdts>): void {
  const emptied = (length: number): History => {
    const itemsOf = (replica: string): string[] =>
      Array.from({ length }, (_, index) => `${replica}${index}`);
    return new History(functions, DELTA_SET, [
      ...itemsOf('b').map((item) => at('b', add(item))),
      merges('a'),
      ...itemsOf('a').map((item) => at('a', add(item))),
      ...['a', 'b'].flatMap(itemsOf).map((item) => at('a', remove(item))),
    ]);
  };
  const [few, many] = [emptied(2), emptied(40)];
  const story = 'replicas a and b each add 40 elements, and a removes all from the oldest on';
  many.expectRight(many.after(-1), `${story}. The last state`);
  const excess = jsonLength(many.after(-1).state) - jsonLength(few.after(-1).state);
  functions.expect(
    excess <= 100,
    `${story}. The last state has no gap, but is ${excess} characters larger than with 2 elements each; 100 are allowed`,
    many.after(-1).result,
    'The delta of a remove has a dot that the version vector covers already. Merge must drop every such dot from the dots after a gap, whichever replica made it. Keep nothing for an element that has no dot.',
  );
}

export const limitsOfDeltas: readonly LabTest[] = [
  labTest<Crdts>({
    id: 'C9',
    title: 'a context stays small when deltas come backwards or many times',
    reading: DELTAS,
    guide:
      'Keep each dot after a gap once. One dot can close the gap before many others, so go through them in the order of their numbers. As text, 10 sorts before 2.',
    run: async (subject) => {
      const functions = subject.functions();
      const rounds = Array.from({ length: 20 }, () => [
        at('a', add('milk')),
        at('a', remove('milk')),
      ]);
      const history = new History(functions, DELTA_SET, rounds.flat());
      const backwards = history.versions
        .slice(1)
        .map(({ delta, seen }) => ({
          state: functions.need(delta, 'deltaSet returned no delta'),
          seen,
        }))
        .toReversed();
      const story = 'replica a adds and removes milk 20 times';
      const all = history.merge(...backwards);
      history.expectRight(all, `${story}. The merge of its deltas from the last to the first`);
      const excess = jsonLength(all.state) - jsonLength(history.after(-1).state);
      functions.expect(
        excess <= 100,
        `${story}. The merge of its deltas from the last to the first has no gap, but is ${excess} characters larger than the state of a; 100 are allowed`,
      );
      const group = history.merge(...backwards.slice(0, 4));
      const copies = history.merge(...Array.from({ length: 40 }, () => group));
      const growth = jsonLength(copies.state) - jsonLength(group.state);
      functions.expect(
        growth <= 100,
        `${story}. The merge of 40 copies of its last four deltas is ${growth} characters larger than one copy; 100 are allowed`,
      );
      expectOneDotToCloseTheGap(functions);
      expectOldDotsToLeave(functions);
    },
  }),
  labTest<Crdts>({
    id: 'C10',
    title: 'an acknowledged delta is not sent again, although a peer is away or a message is late',
    reading: INTERVALS,
    guide:
      'First make C6 pass. Keep the greatest acknowledgement of each peer, and send that peer only the deltas after it.',
    run: async (subject) => {
      const away = replicas(subject, { delta: 3 }, setRules);
      away.partition(['d1', 'd2'], ['d3']);
      await shareLongElement(away);
      await expectSmallMessages(
        away,
        'A delta goes back and forth. Acknowledge every delta, but buffer it only if it changed your state, also if its context has a gap.',
      );
      await ask(away, 'd1', add('milk'));
      await expectSmallMessages(
        away,
        'The buffer still has the deltas for d3. Send each peer only the part that this peer has not acknowledged.',
      );

      const late = replicas(subject, { delta: 2 }, setRules);
      late.inject({
        kind: 'link',
        atMs: 0,
        from: 'd2',
        to: 'd1',
        delayMs: 500 + SETTLE_MS,
        forMs: 300,
      });
      await shareLongElement(late);
      await expectSmallMessages(
        late,
        'The first messages of d2 have just arrived. An old acknowledgement must not replace a newer one: keep the maximum.',
      );

      if (!(await buffersSixDeltas(late))) return;
      await expectOvertakenAcknowledgementToCount(replicas(subject, { delta: 2 }, setRules));
    },
  }),
  handlerCrashes({
    id: 'C11',
    title: 'a crash inside a handler loses no delta that was shown or acknowledged',
    reading: INTERVALS,
    guide: 'Write and sync first. Only then show the value, answer, or send an acknowledgement.',
    roles: { delta: 2 },
    invariants: setRules,
    judge: wrongSet,
    writer: 'd1',
    reader: 'd2',
    updates: [add('milk'), add('tea')],
    lastScenes: [(subject) => expectSetToBeSavedWhole(subject, 'delta')],
  }),
];
