// Parts A, C, D and F: a node restarts after many rounds, with a clock that shows an earlier time.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { CHAIN } from '../handoff-rules.ts';
import { COMMITMENT, CONVERGENCE, HANDOFF, INTERVALS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, type Request, shownBy } from '../replicas.ts';
import { add, count, told } from '../specifications.ts';
import { listedBy, plan, toldTasks } from '../todo-rules.ts';

const HOUR_MS = 3_600_000;
const TRUST_NO_CLOCK =
  'Look at each use of this.now(). A clock may go back, so it cannot tell which message, update or start is the later one. Use a counter that is on the disk, or merge every message.';
const AFTER_A_RESTART =
  'A restart keeps only the disk. If messages have numbers, these must not begin again: a peer would take new messages for old ones.';

interface Scene extends Pick<LabTest, 'id' | 'reading'> {
  /** The part's tests of gossip and of a restart. */
  readonly after: string;
  /** The last node gets the updates. */
  readonly roles: Readonly<Record<string, number>>;
  /** Two updates, each with the value after it. */
  readonly steps: readonly [Step, Step];
  readonly valueAt?: (cluster: Replicas, node: NodeId) => string;
}

type Step = readonly [update: Request, value: string];

interface Lag {
  readonly node: NodeId;
  readonly sentence: string;
  readonly isAfterRestart?: boolean;
}

const shown = (cluster: Replicas, node: NodeId): string =>
  told(shownBy(cluster, node)?.data?.value);

/** Plays the scene up to the first update that does not reach every node in time. */
async function firstLag(
  cluster: Replicas,
  { steps, valueAt = shown }: Scene,
  hasJumps: boolean,
): Promise<Lag | undefined> {
  const writer = cluster.nodes.at(-1) ?? '';
  // The second node is the writer or its gateway. Its peers keep running, and remember what it sent.
  const [, restarted = ''] = cluster.nodes;
  // Timers follow the clock. It jumps only while the node is down, so that no round is delayed.
  const restartWith = async (jumpMs: number): Promise<void> => {
    cluster.crash(restarted);
    await cluster.runFor(1);
    if (hasJumps) cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node: restarted, jumpMs });
    await reboot(cluster, restarted);
  };
  const lagAfter = async ([update, value]: Step): Promise<Lag | undefined> => {
    await ask(cluster, writer, update);
    const endMs = cluster.nowMs + SETTLE_MS;
    const behind = (): NodeId | undefined =>
      cluster.nodes.find((node) => valueAt(cluster, node) !== value);
    while (behind() !== undefined && cluster.nowMs < endMs) await cluster.runFor(GOSSIP_MS);
    const node = behind();
    if (node === undefined) return undefined;
    return {
      node,
      sentence: `${SETTLE_MS} ms after an update at ${writer}, ${node} outputs ${valueAt(cluster, node)} instead of ${value}`,
    };
  };
  await restartWith(HOUR_MS);
  const first = await lagAfter(steps[0]);
  if (first !== undefined) return first;
  // A number of rounds that begins again needs more than SETTLE_MS to catch up with these.
  await cluster.runFor(SETTLE_MS + 5 * GOSSIP_MS);
  await restartWith(-HOUR_MS);
  const second = await lagAfter(steps[1]);
  if (second === undefined) return undefined;
  const sentence = `${second.sentence}. ${restarted} restarted just before that update`;
  return { ...second, sentence, isAfterRestart: true };
}

/** The report ends at the first message after the update, not seconds later. */
function failAt(cluster: Replicas, node: NodeId, sentence: string, advice: string): void {
  const update = cluster.responses().at(-1);
  const [message] = cluster.delivered(
    (act) => act.node === node && act.sentBy >= (update?.event ?? 0),
  );
  cluster.expect(false, sentence, message ?? update, advice);
}

function spreads(scene: Scene): LabTest {
  const { id, reading, after, roles } = scene;
  const guide = `First make ${after} pass.`;
  return labTest<Crdts>({
    id,
    title: 'updates spread after a late restart with a clock that has gone back',
    reading,
    guide,
    run: async (subject) => {
      const cluster = replicas(subject, roles, []);
      const lag = await firstLag(cluster, scene, true);
      if (lag === undefined) return;
      // The report blames the clocks only if the code passes without their jumps.
      const steady = replicas(subject, roles, []);
      const other = await firstLag(steady, scene, false);
      if (other === undefined)
        failAt(
          cluster,
          lag.node,
          `${lag.sentence}. The same run passes if no clock jumps`,
          TRUST_NO_CLOCK,
        );
      else
        failAt(
          steady,
          other.node,
          other.sentence,
          other.isAfterRestart ? `${guide} ${AFTER_A_RESTART}` : guide,
        );
    },
  });
}

const COUNTS: Scene['steps'] = [
  [count(1), told(1)],
  [count(10), told(11)],
];

export const clocksOfCounters = spreads({
  id: 'A20',
  reading: CONVERGENCE,
  after: 'A8 and A9',
  roles: { counter: 2 },
  steps: COUNTS,
});

export const clocksOfDeltaReplicas = spreads({
  id: 'C21',
  reading: INTERVALS,
  after: 'C3',
  roles: { delta: 2 },
  steps: [
    [add('milk'), told(['milk'])],
    [add('tea'), told(['milk', 'tea'])],
  ],
});

export const clocksOfHandoffs = spreads({
  id: 'D22',
  reading: HANDOFF,
  after: 'D1 and D3',
  roles: CHAIN,
  steps: COUNTS,
});

export const clocksOfDevices = spreads({
  id: 'F17',
  reading: COMMITMENT,
  after: 'F3 and F4',
  roles: { todo: 2 },
  steps: [
    [plan('shop', 9), '[shop at 9]'],
    [plan('cook', 10), '[shop at 9, cook at 10]'],
  ],
  valueAt: (cluster, node) => {
    const listing = listedBy(cluster, node)?.data;
    const isOpen = Array.isArray(listing?.tentative) && listing.tentative.length > 0;
    return `${toldTasks(listing?.tasks)}${isOpen ? ' with a tentative write' : ''}`;
  },
});
