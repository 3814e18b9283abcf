import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { cycleAt, type Direction } from '../../given.ts';
import { TICKS_PER_CYCLE } from '../idle-ticks.ts';
import { changes, replicas, resolveBy, write } from '../replicas.ts';
import { cycles } from '../sites.ts';

// Part B: how fast anti-entropy is, cycle by cycle, against the paper's recurrences.

const SITES = 500;

/** How many sites lacked an update at the end of each cycle. The first number is from before the first cycle. */
async function susceptible(
  subject: Subject<AntiEntropy>,
  options: { direction: Direction; size: number; seed: number; mostCycles: number },
): Promise<number[]> {
  const { direction, size, seed, mostCycles } = options;
  const cluster = replicas(subject, size, {
    seed,
    maxEvents: size * mostCycles * (20 + TICKS_PER_CYCLE),
  });
  resolveBy(cluster, direction);
  cluster.request('s1', write('tea', 'green'));
  await cluster.runFor(1);
  while (changes(cluster).length < size && cluster.nowMs < cycles(mostCycles)) {
    await cluster.runFor(cycles(1));
  }
  const got = changes(cluster);
  const firstEvents = new Map<NodeId, number>();
  for (const act of got) {
    cluster.expect(
      !firstEvents.has(act.node),
      `${act.node} output a change of "tea" at #${firstEvents.get(act.node)} and again at #${act.event}, and "tea" was written once`,
      act,
      "Two sites may bring the same entry in one cycle. Take it and output 'changed' only if it is newer than yours: an item with an equal stamp is not.",
    );
    firstEvents.set(act.node, act.event);
  }
  cluster.expect(
    got.length === size,
    `${direction} among ${size} sites: after ${mostCycles} cycles ${got.length} have the update`,
  );
  const last = cycleAt(got.at(-1)?.atMs ?? 0);
  return Array.from(
    { length: last + 1 },
    (_, cycle) => size - got.filter(({ atMs }) => cycleAt(atMs) <= cycle).length,
  );
}

/**
 * The probability that a site without the update still lacks it after a cycle, if `susceptible` of `size` sites lacked it
 * before. The paper has approximations for many sites, where p is the share of sites without the update. Pull: the site
 * that it asks lacks the update, too (p). Push: no site with the update chooses this one (e to the −(1 − p)). Push-pull: both.
 *
 * @see Demers and others 1987, Basic Techniques: Anti-entropy
 */
function stays(direction: Direction, susceptible: number, size: number): number {
  const asksInVain = (susceptible - 1) / (size - 1);
  const isNotTold = Math.pow(1 - 1 / (size - 1), size - susceptible);
  if (direction === 'pull') return asksInVain;
  return direction === 'push' ? isNotTold : asksInVain * isNotTold;
}

/**
 * A cycle may differ from the recurrence by five standard deviations, plus four sites for cycles in which few are left.
 *
 * The number of sites that still lack the update is binomial: exactly for pull, nearly and with less variance for push. With
 * a correct solution, less than one of a million cycles is outside these bounds. The three directions take about 40 cycles,
 * so at most one of 25,000 correct solutions fails. In 20,000 runs of a second implementation in each direction, none did.
 */
const DEVIATIONS = 5;
const SITES_MORE = 4;

const recurrences = labTest<AntiEntropy>({
  id: 'B4',
  title: 'among 500 sites, pull squares what is left, push divides it by e, push-pull does both',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy (pull versus push)' },
  guide:
    'Too many are left: does each site begin a contact in each cycle, with a partner drawn anew from all? Too few: ' +
    'does it begin more than one? Push-pull like push: do the wanted entries come back?',
  run: async (subject, { seed }) => {
    for (const direction of ['pull', 'push', 'push-pull'] as const) {
      const left = await susceptible(subject, { direction, size: SITES, seed, mostCycles: 40 });
      // Only to report failures: the measured cluster is not at hand here.
      const cluster = replicas(subject, 2);
      left.forEach((after, cycle) => {
        const before = left[cycle - 1];
        if (before === undefined) return;
        const probability = stays(direction, before, SITES);
        const expected = before * probability;
        const deviation = Math.sqrt(expected * (1 - probability));
        cluster.expect(
          Math.abs(after - expected) <= DEVIATIONS * deviation + SITES_MORE,
          `${direction}: before cycle ${cycle}, ${before} of ${SITES} sites lacked the update, after it ${after}. By the recurrence it is ${expected.toFixed(1)}, with a standard deviation of ${deviation.toFixed(1)}`,
        );
      });
    }
  },
});

export const recurrencesOfThePaper: readonly LabTest[] = [recurrences];
