// Parts B, D, F and G. A long cut strikes at a later step of a protocol, whose retries may have code of their own.

import { labTest, type LabTest, LONG_PAUSE, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { MASTER, PATIENCE_MS } from '../../given.ts';
import { assign, nodesOf, transact } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, twoPhaseRules, untilPrepared } from '../commit-rules.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { stuckAbort } from '../part-f/aborted-writer.ts';
import { stuckMove } from '../part-g/stuck-move.ts';
import { afterEachSend, allAnswered, type Run, WITHIN_MS } from '../run.ts';
import { commits } from '../workloads.ts';
import { IN_D, IN_F, IN_G, type Part } from './designs.ts';
import { oldLocksOfD, oldLocksOfF, oldLocksOfG } from './old-locks.ts';

type Scene = (subject: Subject<Transactions>) => Promise<void>;

/** After this long, an interval that grows by half at each try is above `WITHIN_MS`. */
const SILENCE_MS = 2.5 * WITHIN_MS;

/** The cut ends right after a try, so the next try has to come within the bound on every wait. */
async function outlastsCut(
  cluster: Run,
  one: NodeId,
  others: readonly NodeId[],
  what: string,
  goal = allAnswered,
): Promise<void> {
  const tries = () =>
    cluster.sent(
      ({ node, to }) =>
        (node === one && others.includes(to)) || (to === one && others.includes(node)),
    );
  cluster.partition([one], others);
  await cluster.runFor(SILENCE_MS);
  const seen = tries().length;
  for (let ms = 0; ms < SILENCE_MS && tries().length === seen && !goal(cluster); ms += PATIENCE_MS)
    await cluster.runFor(PATIENCE_MS);
  await cluster.runFor(10);
  cluster.heal();
  const healedAtMs = cluster.nowMs;
  await cluster.runUntil(() => goal(cluster), {
    withinMs: WITHIN_MS,
    what,
    cause: () => {
      const last = tries().at(-1);
      if (last === undefined)
        return {
          sentence: `${one} has never sent a message to ${others.join(' or ')}`,
          at: cluster.sent(({ node }) => node === one).at(-1),
        };
      if (last.atMs > healedAtMs) return undefined;
      const times = [...new Set(tries().map(({ atMs }) => Math.round(atMs)))].slice(-4);
      return {
        sentence: `${last.node} could not reach ${last.to} until ${Math.round(healedAtMs)} ms. The last tries were at ${times.join(', ')} ms, and none followed`,
        at: last,
        advice:
          'Repeat every kind of message until it has its reply, with no limit on the tries or on the time. If the interval grows, stop its growth at half a second.',
      };
    },
  });
}

export const silentHelper = labTest<Transactions>({
  id: 'B16',
  title: 'the last of six participants helps soon after a very long cut',
  reading: ATOMIC_COMMITMENT,
  guide:
    'First make B10 pass. A participant in doubt asks all others, however many there are: only one may be left.',
  run: async (subject) => {
    // The longer wait hides an interval that grows without a limit, so it has its own run.
    for (const waitsLonger of [false, true]) {
      const nodes = nodesOf({ coordinator: 1, participant: 6 });
      const cluster = subject.cluster({
        nodes,
        invariants: twoPhaseRules,
        network: { delayMs: 5 },
        maxEvents: LONG_PAUSE.maxEvents,
      });
      const knows = (one: NodeId) => () =>
        cluster.outputs('decided').some(({ node }) => node === one);
      const gone = cluster.nodes.filter((node) => node !== 'p1' && node !== 'p6');
      begin(cluster);
      await untilPrepared(cluster, 'p1');
      for (const from of [...gone, 'p6']) cluster.cutOneWay(from, 'p1');
      await cluster.runUntil(knows('p6'), { withinMs: WITHIN_MS, what: 'p6 learns the outcome' });
      for (const node of gone) cluster.crash(node);
      if (waitsLonger) {
        await longWait(cluster);
        await cluster.runFor(WITHIN_MS);
      }
      await outlastsCut(cluster, 'p1', ['p6'], 'p1 learns the outcome from p6', knows('p1'));
    }
  },
});

function silentWriter(id: string, part: Part, guide: string, ...more: readonly Scene[]): LabTest {
  return labTest<Transactions>({
    id,
    title: 'a writer ends soon after a very long cut at any of its steps',
    reading: part.reading,
    guide,
    run: async (subject) => {
      const calm = longCluster(subject, part, guide);
      await commits(calm, 'c1', 'append x');
      const others = calm.nodes.filter((node) => node !== 'c1');
      for (const atMs of afterEachSend(calm, ['c1'], 8)) {
        const cluster = longCluster(subject, part, guide);
        cluster.request('c1', transact('append x'));
        await cluster.runFor(atMs);
        await outlastsCut(cluster, 'c1', others, 'c1 answers r1 (append x)');
      }
      for (const scene of more) await scene(subject);
    },
  });
}

export const silentWriterOfD = silentWriter('D31', IN_D, 'First make D17 pass.', oldLocksOfD);
export const silentWriterOfF = silentWriter(
  'F25',
  IN_F,
  'First make F13 pass.',
  oldLocksOfF,
  stuckAbort,
);

const FIRST_OF_G = 'First make G25 pass.';

export const silentGroups = labTest<Transactions>({
  id: 'G39',
  title: 'a commit and a move go on soon after a very long cut between two groups',
  reading: IN_G.reading,
  guide: FIRST_OF_G,
  run: async (subject) => {
    const voting = longCluster(subject, IN_G, FIRST_OF_G);
    voting.request('c1', transact('append x, append y'));
    await outlastsCut(voting, 's1', ['s2'], 'c1 answers r1 (append x, append y)');

    const moving = longCluster(subject, IN_G, FIRST_OF_G);
    await commits(moving, 'c1', 'append x');
    moving.request(MASTER, assign('g2'));
    const reader = moving.request('c1', transact('read x'), { atMs: SILENCE_MS });
    const what = `c1 answers ${reader.id} (read x), whose shard moves from g1 to g2`;
    await outlastsCut(moving, 's1', ['s2'], what, () => reader.answered);

    await oldLocksOfG(subject);
    await stuckMove(subject);
  },
});
