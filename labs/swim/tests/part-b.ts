import { clusterProperty, explainedTest, labTest, type LabTest } from '@netsplit/harness';
import type { Swim } from '../contract.ts';
import { MOST_UPDATES, PERIOD_MS, spreadRounds } from '../given.ts';
import { badWeather } from './bad-weather.ts';
import { unreadNews } from './causes/unread-news.ts';
import { allCrashesAreKnown, group, isReport, JUST_BEFORE_MS, names } from './group.ts';
import { periods, reportsOf, toldWithinMs, type Group, type Report } from './group.ts';
import {
  freshNewsGoesFirst,
  noReportWithoutAReason,
  messagesAreSmall,
  newsIsForgotten,
} from './invariants.ts';
import { aMemberCrashed, aMemberLearntFromAnother, aPartitionCutAProbeOff } from './needs.ts';
import { curveOf, infection, mean } from './statistics.ts';

// Part B: dissemination.

const INFECTION = {
  work: 'das-2002',
  section: '§4.1, Infection-Style Dissemination Component',
};

const newsSpreads = labTest<Swim>({
  id: 'B1',
  title: 'once one member has found a crash, all soon know of it',
  reading: INFECTION,
  guide:
    "When you report a member, put that update into `updates` of your next messages. When a message brings an update that is new to you, call output('believes', …) and pass it on, too.",
  run: async (subject) => {
    const size = 32;
    const cluster = group(subject, size, {
      faults: [{ kind: 'crash', atMs: periods(2) - JUST_BEFORE_MS, node: 'm7' }],
    });
    const informed = (): number => new Set(reportsOf(cluster, 'm7').map(({ node }) => node)).size;
    while (cluster.nowMs < toldWithinMs(size) && informed() < size - 1) {
      await cluster.runFor(periods(5));
    }
    const reports = reportsOf(cluster, 'm7');
    const first = cluster.need(reports[0], 'm7 crashed, and nobody has reported it');
    const bound = spreadRounds(size);
    for (const node of names(size)) {
      if (node === 'm7') continue;
      const own = reports.find((act) => act.node === node);
      const after = ((own?.atMs ?? cluster.nowMs) - first.atMs) / PERIOD_MS;
      cluster.expect(
        after <= bound,
        `${first.node} knew of the crash of m7 at ${first.atMs} ms, and ${node} ${own === undefined ? 'never' : `${Math.floor(after)} periods later`}: news goes through the group in ${bound} periods`,
        own,
      );
    }
  },
});

const aMessageIsBounded = labTest<Swim>({
  id: 'B2',
  title: 'a message carries six updates at most, and what was passed on least goes first',
  reading: INFECTION,
  guide:
    'Keep with each piece of news how often you have passed it on. For a message sort by that count, and take the ' +
    'first MOST_UPDATES.',
  run: async (subject) => {
    const size = 40;
    const victims = names(20);
    const cluster = group(subject, size, {
      maxEvents: 1_000_000,
      invariants: [messagesAreSmall, newsIsForgotten, freshNewsGoesFirst],
      faults: victims.map((node) => ({
        kind: 'crash',
        atMs: periods(2) - JUST_BEFORE_MS,
        node,
      })),
    });
    while (cluster.nowMs < toldWithinMs(size)) {
      await cluster.runFor(periods(5));
      if (allCrashesAreKnown(cluster)) break;
    }
    const full = cluster.sent(({ message }) => message.updates.length === MOST_UPDATES);
    cluster.expect(
      full.length > 0,
      `${victims.length} members crashed at once, and no message carried ${MOST_UPDATES} updates: put the news into the messages that are sent anyway`,
      cluster.outputs('believes').at(-1),
      'Fill the updates of every ping, ping-req and ack with up to MOST_UPDATES pieces of news.',
    );
    cluster.expect(
      allCrashesAreKnown(cluster),
      'half of the members crashed at once, and not everyone has heard of all of them: what does not fit into one message has to come in the next',
      cluster.outputs('believes').at(-1),
    );
  },
});

const newsIsRetired = labTest<Swim>({
  id: 'B3',
  title: 'a member passes an update on λ log n times, and then no more',
  reading: INFECTION,
  guide:
    'After spreadRounds(n) messages forget the news; and what you have heard already is no news, however often ' +
    'you hear it again.',
  run: async (subject) => {
    const size = 8;
    const cluster = group(subject, size, {
      invariants: [newsIsForgotten],
      faults: [{ kind: 'crash', atMs: periods(2) - JUST_BEFORE_MS, node: 'm8' }],
    });
    await cluster.runFor(toldWithinMs(size) + periods(spreadRounds(size)));
    const carriers = cluster.sent(({ message }) => message.updates.length > 0);
    cluster.expect(
      carriers.length > 0,
      'm8 crashed, and no message carries any news of it',
      reportsOf(cluster, 'm8')[0],
      'When you report a member, put that update into your next messages.',
    );
    // An update about the receiver itself is not being spread (part D).
    const late = carriers.find(
      ({ to, atMs, message }) =>
        atMs > cluster.nowMs - periods(5) && message.updates.some(({ member }) => member !== to),
    );
    cluster.expect(
      late === undefined,
      `${late?.node} still carries news at ${late?.atMs} ms, though nothing has happened since m8 crashed at ${periods(2)} ms: news that is never retired fills every message in the end`,
      late,
    );
  },
});

const SMALL = 12;
const LARGE = 240;
const LOAD_PERIODS = 12;
/** In a calm group a member sends two messages in a period: a ping and, on average, an ack. */
const MOST_MESSAGES = 2.5;

/** Half of the large group knows of a crash four or five periods after the first report, and very rarely six. */
const HALF_WITHIN_PERIODS = 8;

/** Counts from the first report of m2: with one seed of 150, nobody probes m2 in the first five periods after its crash. */
async function expectHalfToHear(cluster: Group): Promise<void> {
  const size = cluster.nodes.length;
  const reports = (): readonly Report[] => reportsOf(cluster, 'm2');
  const dueMs = (): number =>
    (reports()[0]?.atMs ?? periods(LOAD_PERIODS)) + periods(HALF_WITHIN_PERIODS);
  while (reports().length < size / 2 && cluster.nowMs < dueMs()) await cluster.runFor(PERIOD_MS);
  cluster.need(reports()[0], 'm2 crashed, and nobody has reported it');
  cluster.expect(
    reports().length >= size / 2,
    `in a group of ${size} not even half have heard of the crash of m2, ${HALF_WITHIN_PERIODS} periods after its first report`,
    reports().at(-1),
    'Pass on news that you hear as well as your own, in pings and in acks.',
  );
}

const loadIsConstant = labTest<Swim>({
  id: 'B4',
  title: 'the load of a member does not grow with the group',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector; §4.1' },
  guide:
    'Count the messages of one member in one period. If there are more in a large group, something is sent to all, ' +
    'or to a share of all.',
  run: async (subject) => {
    const loads: { messages: number; updates: number }[] = [];
    for (const size of [SMALL, LARGE]) {
      const cluster = group(subject, size, {
        maxEvents: 1_000_000,
        faults: [{ kind: 'crash', atMs: periods(2) - JUST_BEFORE_MS, node: 'm2' }],
      });
      await cluster.runFor(periods(LOAD_PERIODS) - JUST_BEFORE_MS);
      const sent = cluster.sent();
      const messages = sent.length / size / LOAD_PERIODS;
      const updates = Math.max(...sent.map(({ message }) => message.updates.length));
      cluster.expect(
        messages >= 1.5 && messages <= MOST_MESSAGES,
        `in a group of ${size} a member sends ${messages.toFixed(2)} messages in a period, on average: a ping and an ack make 2, and little more is needed`,
        reportsOf(cluster, 'm2')[0],
        'Send one ping in a period, and answer each ping. News travels in these messages: send no extra messages for it.',
      );
      await expectHalfToHear(cluster);
      loads.push({ messages, updates });
      const [small] = loads;
      // Each member has sent about 24 messages, so the mean of a dozen members is accurate to a few percent.
      cluster.expect(
        small === undefined || (messages <= small.messages * 1.15 && updates <= MOST_UPDATES),
        `a member of a group of ${SMALL} sends ${small?.messages.toFixed(2)} messages in a period, and one of a group of ${LARGE} sends ${messages.toFixed(2)}, of up to ${updates} updates: the load grows with the group`,
        reportsOf(cluster, 'm2')[0],
      );
    }
  },
});

const THOUSAND = 1000;
const CRASHED = 5;
const CURVE_PERIODS = 11;

/**
 * The stated error allows a curve that is one period slower than the formula, or three periods faster.
 *
 * On average it is 1.2 periods faster, for two reasons. Pings and acks follow each other within milliseconds, so some news
 * makes two hops in a period. And some members find the crash by their own probes. Chance in the first few contacts moves
 * a single curve by 0.7 periods (one standard deviation), and the mean of five curves by 0.3. Both bounds are more than
 * five of these away from the average.
 */
const newsSpreadsLikeAnInfection = labTest<Swim>({
  id: 'B5',
  title: 'in a group of a thousand, news spreads as an infection does',
  reading: INFECTION,
  guide:
    'If it is too slow: does every message carry news, acks too? Does a member that hears news pass it on with its ' +
    'very next message? The number of members that know should triple in each period.',
  run: async (subject) => {
    const victims = names(CRASHED);
    const cluster = group(subject, THOUSAND, {
      maxEvents: 1_000_000,
      faults: victims.map((node) => ({
        kind: 'crash',
        atMs: periods(1) - JUST_BEFORE_MS,
        node,
      })),
    });
    const healthy = THOUSAND - CRASHED;
    // A member may report one crash twice: as a suspicion, and as a confirmation.
    const isKnown = (victim: string): boolean =>
      new Set(reportsOf(cluster, victim).map(({ node }) => node)).size >= healthy;
    while (cluster.nowMs < periods(CURVE_PERIODS + 8) && !victims.every(isKnown)) {
      await cluster.runFor(PERIOD_MS);
      // A period of so many members is slow, so a wrong curve ends the run as soon as it shows.
      const lastFoundMs = Math.max(
        ...victims.map((node) => reportsOf(cluster, node)[0]?.atMs ?? cluster.nowMs),
      );
      const over = Math.floor((cluster.nowMs - lastFoundMs) / PERIOD_MS);
      if (over > 0) expectCurve(cluster, victims, Math.min(over, CURVE_PERIODS));
    }
    expectCurve(cluster, victims, CURVE_PERIODS);
  },
});

function expectCurve(cluster: Group, victims: readonly string[], upToPeriods: number): void {
  const healthy = THOUSAND - CRASHED;
  const curves = victims.map((node) => curveOf(cluster, node, upToPeriods));
  const expected = infection(healthy, upToPeriods + 3);
  for (let period = 1; period <= upToPeriods; period++) {
    const know = mean(curves.map((curve) => curve[period] ?? 0));
    const least = 0.99 * (expected[period - 1] ?? 0);
    const ahead = expected[period + 3] ?? healthy;
    // A bound of nearly all members would be too strict at the end of the curve: allow all.
    const most = ahead < 0.9 * healthy ? ahead : healthy;
    cluster.expect(
      know >= least && know <= most,
      `${period} periods after the first detection of a crash, ${know.toFixed(1)} of ${THOUSAND} members know of it (mean of ${CRASHED} crashes): expected are ${(expected[period] ?? 0).toFixed(1)}, and the stated error allows from ${least.toFixed(1)} to ${most.toFixed(1)}`,
      cluster.outputs('believes').find(({ atMs }) => atMs % PERIOD_MS !== 0),
    );
  }
}

const newsSurvivesTheNetwork = clusterProperty<Swim>({
  id: 'B6',
  title: 'whatever the network does, updates stay bounded and every crash becomes known',
  reading: INFECTION,
  guide:
    'If a crash never became known to someone: was it taken out of a ' +
    'round before it was reported, or is there no probing beside the news?',
  violates: 'every update is passed on a bounded number of times, and every crash becomes known',
  scene: badWeather([3, 7], periods(10)),
  maxEvents: 60_000,
  invariants: [noReportWithoutAReason, messagesAreSmall, newsIsForgotten, freshNewsGoesFirst],
  liveness: {
    goal: allCrashesAreKnown,
    withinMs: periods(90),
    what: 'every live member takes every crashed one for failed',
  },
  check: (cluster) => {
    const carried = cluster.sent(({ message }) => message.updates.length > 0);
    const reports = cluster.outputs('believes').filter(isReport);
    cluster.expect(
      carried.length > 0 || reports.length === 0,
      'members were reported, and no message carried the news of it',
      reports[0],
      'When you report a member, put that update into your next messages.',
    );
  },
  needs: [aMemberCrashed, aMemberLearntFromAnother, aPartitionCutAProbeOff],
});

export const partB: readonly LabTest[] = [
  newsSpreads,
  aMessageIsBounded,
  newsIsRetired,
  loadIsConstant,
  explainedTest(newsSpreadsLikeAnInfection, unreadNews),
  newsSurvivesTheNetwork,
];
