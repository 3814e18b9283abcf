import {
  explained,
  explainedTest,
  clusterProperty,
  labTest,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { Swim } from '../contract.ts';
import { ACK_WITHIN_MS, nodeOf, PERIOD_MS, PROXIES } from '../given.ts';
import { badWeather } from './bad-weather.ts';
import { allCrashesAreKnown, group, isReport, names, periodAt, periods } from './group.ts';
import { JUST_BEFORE_MS, probesOf, reportsOf, toldWithinMs, type Group } from './group.ts';
import { helpersCanHelp, noReportWithoutAReason } from './invariants.ts';
import { everyProbeIsJudged } from './part-a/judgement.ts';
import { aMemberCrashed, aPartitionCutAProbeOff, aProbeFailedAtALiveMember } from './needs.ts';
import { E_OVER_E_MINUS_1, firstDetections, mean, meanFirstDetection } from './statistics.ts';
import { ackDuring, indirectProbe } from './causes/evidence.ts';
import { expectWholeRounds } from './rounds.ts';
import { extraPings } from './causes/extra-pings.ts';
import { misnamedOutput, unreportedCrash } from './causes/unreported-crash.ts';
import { expectAProbeInEachPeriod } from './part-a/every-period.ts';
import { expectOneTarget } from './part-a/one-target.ts';
import { amongSimilarNames, PUPPETS, WHOLE_NAMES } from './similar-names.ts';
import { howOften } from './how-often.ts';

// Part A: the probe.

const FAILURE_DETECTOR = { work: 'das-2002', section: '§3.1, SWIM Failure Detector' };
const ROUND_ROBIN = { work: 'das-2002', section: '§4.3, Round-Robin Probe Target Selection' };

const aMemberIsProbedInEachPeriod = labTest<Swim>({
  id: 'A1',
  title: 'a member probes one other in each period, and a ping is answered with its number',
  reading: FAILURE_DETECTOR,
  guide:
    "In Member.onStart begin the first period, with setTimer('period', PERIOD_MS) for the next one. In each, " +
    "send a ping { kind: 'ping', number, from: this.id, updates: [] } to one peer; answer pings in onMessage.",
  run: async (subject) => {
    const cluster = group(subject, 4);
    // With a delay given in seconds, the whole run would have thousands of periods.
    await cluster.runFor(20);
    expectOneTarget(cluster);
    await cluster.runFor(periods(6) - JUST_BEFORE_MS - cluster.nowMs);
    expectOneTarget(cluster);
    for (const node of names(4)) {
      const probes = probesOf(cluster, node);
      cluster.expect(
        probes.length === 6,
        `${node} began ${probes.length} probes in the first 6 periods: one ping goes out when a period begins, the first at the start`,
        probes[6],
      );
      const numbers = new Set(probes.map(({ message }) => numberOf(message)));
      cluster.expect(
        numbers.size === probes.length,
        `${node} gave two of its pings the same number: an ack could not tell which of them it answers`,
        probes.at(-1),
        'Number your pings with a counter that grows with each ping.',
      );
      for (const { to, message, event } of probes) {
        const acks = cluster.sent(
          (act) =>
            act.node === to &&
            act.to === node &&
            act.message.kind === 'ack' &&
            act.message.number === numberOf(message),
        );
        cluster.expect(
          acks.length === 1,
          `${node} pinged ${to} with number ${numberOf(message)} and was sent ${acks.length} acks of that number`,
          acks[1] ?? cluster.delivered(({ sentBy }) => sentBy === event)[0],
          'Answer each ping with one ack that repeats its number.',
        );
      }
    }
    expectNoReports(cluster, 'everyone is there, and everyone answers');
  },
});

const aCrashIsReported = labTest<Swim>({
  id: 'A2',
  title: 'a member that crashed is reported by everyone, and nobody else is',
  reading: FAILURE_DETECTOR,
  guide:
    "When the next period begins and no ack of the last probe's number has come, the member failed it: " +
    "output('believes', { member, state: 'confirmed', incarnation: 0 }), and probe it no more.",
  run: async (subject) => {
    const crashedAtMs = periods(4) - JUST_BEFORE_MS;
    const cluster = group(subject, 4, {
      faults: [{ kind: 'crash', atMs: crashedAtMs, node: 'm4' }],
    });
    await cluster.runFor(periods(4));
    await cluster.runFor(toldWithinMs(4));
    const reports = cluster.outputs('believes').filter(isReport);
    const wrong = reports.find(({ data }) => data.member !== 'm4');
    cluster.expect(
      wrong === undefined,
      `${wrong?.node} reported ${wrong?.data.member}, which is up and answers`,
      wrong,
      'Report only the target of a probe that got no ack. Mark the probe as answered when an ack with its number arrives.',
    );
    for (const node of names(3)) {
      expectNoAckOfTheCrashed(cluster, node, crashedAtMs);
      cluster.expect(
        reports.some((act) => act.node === node),
        `m4 crashed, and ${node} has not reported it within 2n - 1 periods of probing and the time that a suspicion takes`,
      );
    }
    const early = reports.find(({ atMs }) => atMs < crashedAtMs + PERIOD_MS);
    cluster.expect(
      early === undefined,
      `${early?.node} reported m4 at ${early?.atMs} ms: a probe that began after the crash is judged when its period is over, not before`,
      early,
    );
    const forgottenFromMs = cluster.nowMs;
    await cluster.runFor(periods(LONG));
    for (const node of names(3)) {
      const pings = cluster.sent(
        (act) => act.node === node && act.to === 'm4' && act.message.kind === 'ping',
      );
      const longestMs = longestPause(
        pings.map(({ atMs }) => atMs),
        forgottenFromMs,
        cluster.nowMs,
      );
      cluster.expect(
        longestMs > periods(MOST_BETWEEN_PROBES),
        `${node} took m4 for failed long ago, and still pings it at least once in ${MOST_BETWEEN_PROBES} periods: a member that failed has no place in the round any more`,
        pings.at(-1),
      );
      expectAProbeInEachPeriod(cluster, node, 'm4');
    }
  },
});

/** Fails if a member has not reported m4, and got an ack in its name after the crash. */
function expectNoAckOfTheCrashed(cluster: Group, node: string, crashedAtMs: number): void {
  if (reportsOf(cluster, 'm4').some((act) => act.node === node)) return;
  const ack = ackDuring(
    cluster,
    probesOf(cluster, node).find(({ to, atMs }) => to === 'm4' && atMs > crashedAtMs),
  );
  cluster.expect(
    ack === undefined,
    `${node} got an ack for m4 after m4 had crashed, and has not reported the crash`,
    ack,
    'A proxy sends an ack only when the target has answered its ping.',
  );
}

/**
 * For how many periods the pings to a failed member are counted. From part D on, members still ping failed ones, in one of
 * five periods by chance. Some pause between these pings is then longer than a member in the round would ever wait: in 300
 * periods, less than one of a million correct runs lacks such a pause.
 */
const LONG = 300;
/** The longest pause between two probes of a member in the round. It is 2n - 1 periods, and n is 3 in a group of four. */
const MOST_BETWEEN_PROBES = 5;

/** The longest time without any of these moments, between `fromMs` and `untilMs`. */
function longestPause(atMs: readonly number[], fromMs: number, untilMs: number): number {
  const moments = [fromMs, ...atMs.filter((one) => one > fromMs), untilMs];
  return Math.max(...moments.map((one, index) => one - (moments[index - 1] ?? one)));
}

const DRAW_PROXIES =
  'Shuffle the other members without the target, anew for each probe, and ask the first PROXIES of them.';

const othersAreAskedToTry = labTest<Swim>({
  id: 'A3',
  title:
    'where only the way between two members is cut, others ping for them, and nobody is reported',
  reading: FAILURE_DETECTOR,
  guide:
    "Set a timer for ACK_WITHIN_MS with each ping. If it fires before the ack, send 'ping-req' to PROXIES others. " +
    'A proxy pings the target under a number of its own, remembers the asker, and forwards the ack.',
  run: async (subject) => {
    const cluster = group(subject, 6, {
      invariants: [helpersCanHelp],
      faults: [
        {
          kind: 'cut',
          atMs: 0,
          links: [
            ['m1', 'm2'],
            ['m2', 'm1'],
          ],
        },
      ],
    });
    await cluster.runFor(periods(16));
    const asked = cluster.sent(({ message }) => message.kind === 'ping-req');
    cluster.expect(
      asked.length > 0,
      'm1 got no ack from m2 over a cut link, and no member has sent a ping-req',
      probesOf(cluster, 'm1').find(({ to }) => to === 'm2'),
    );
    const hasty = asked.find(({ atMs }) => atMs % PERIOD_MS < ACK_WITHIN_MS);
    cluster.expect(
      hasty === undefined,
      `${hasty?.node} asked others before ${ACK_WITHIN_MS} ms had passed without an ack`,
      hasty,
    );
    const needless = asked.find(({ node }) => node !== 'm1' && node !== 'm2');
    cluster.expect(
      needless === undefined,
      `${needless?.node} asked others for help, though all its pings are answered in time`,
      needless,
      'When the timer for the ack fires, send ping-req only if the probe is still unanswered.',
    );
    for (const node of ['m1', 'm2']) {
      for (let period = 1; period <= 16; period++) {
        const requests = asked.filter((a) => a.node === node && periodAt(a.atMs) === period);
        const count = requests.length;
        cluster.expect(
          count === 0 || count === PROXIES,
          `${node} asked ${count} others in period ${period}: the paper's k is ${PROXIES} here`,
          requests[0],
          DRAW_PROXIES,
        );
      }
    }
    const wrong = cluster.outputs('believes').find(isReport);
    if (wrong !== undefined) {
      const { sentence, at, advice } = indirectProbe(cluster, wrong);
      cluster.expect(
        false,
        `${wrong.node} reported ${wrong.data.member}, which the others can reach. ${sentence}`,
        at,
        advice,
      );
    }
    // In 80 periods each of the two asks others about 16 times. All of them are drawn sooner or later.
    await cluster.runFor(periods(64));
    const helpers = cluster.sent(
      ({ node, message }) => node === 'm1' && message.kind === 'ping-req',
    );
    const spared = names(6)
      .slice(2)
      .find((other) => helpers.every(({ to }) => to !== other));
    cluster.expect(
      spared === undefined,
      `m1 asked others ${howOften(helpers.length)} to ping m2, and never ${spared}`,
      helpers.at(-1),
      DRAW_PROXIES,
    );
  },
});

const aLateAckIsNotAnother = labTest<Swim>({
  id: 'A4',
  title: 'a late ack of an earlier ping does not answer the present one',
  reading: FAILURE_DETECTOR,
  guide:
    'Only an ack with the number of the present probe answers it. Any other message of the target may be older than its crash.',
  run: async (subject) => {
    // Messages from m2 to m1 take four periods, so m1 reaches m2 through m3. Then m2 crashes. At least in some of
    // these 12 runs, late acks arrive while m1 probes m2 again.
    for (let scene = 0; scene < 12; scene++) {
      const crashedAtMs = periods(8 + scene) - JUST_BEFORE_MS;
      const cluster = group(subject, 3, {
        seed: scene,
        faults: [
          { kind: 'link', atMs: 0, from: 'm2', to: 'm1', delayMs: periods(4) },
          { kind: 'crash', atMs: crashedAtMs, node: 'm2' },
        ],
      });
      await cluster.runFor(crashedAtMs + periods(6));
      const probe = probesOf(cluster, 'm1').find(
        ({ to, atMs }) => to === 'm2' && atMs > crashedAtMs,
      );
      const report = reportsOf(cluster, 'm2').find(({ node }) => node === 'm1');
      const judgedAtMs = (probe?.atMs ?? crashedAtMs + periods(3)) + PERIOD_MS;
      const ack = ackDuring(cluster, probe);
      const [other] = cluster.delivered(
        ({ node, from, event, atMs, message }) =>
          node === 'm1' &&
          from === 'm2' &&
          message.kind !== 'ack' &&
          event > (probe?.event ?? Infinity) &&
          atMs <= judgedAtMs,
      );
      const late = [
        ...(ack === undefined ? [] : [`An ack of an earlier ping came meanwhile (#${ack.event})`]),
        ...(other === undefined
          ? []
          : [`A late ${other.message.kind} of m2 came (#${other.event})`]),
      ];
      cluster.expect(
        report !== undefined && report.atMs <= judgedAtMs,
        `m1 did not report m2, which crashed at ${crashedAtMs} ms, by ${judgedAtMs} ms${probe === undefined ? '' : `, the end of its probe (#${probe.event})`}${late.map((one) => `. ${one}`).join('')}`,
        Math.max(ack?.event ?? 0, other?.event ?? 0) || probe,
      );
    }
    // In some runs m3 takes m2 for failed before m1 asks, and need not ping it.
    for (let seed = 0; seed < 8; seed++) await expectErrandsForgotten(subject, seed);
  },
});

/** Longer than any member waits for an ack. */
const LONG_GONE_PERIODS = 5;

/** An ack reaches a proxy long after the probe was judged. By then the proxy must have forgotten the errand. */
async function expectErrandsForgotten(subject: Subject<Swim>, seed: number): Promise<void> {
  const cluster = group(subject, 3, {
    seed,
    faults: [
      {
        kind: 'cut',
        atMs: 0,
        links: [
          ['m1', 'm2'],
          ['m2', 'm1'],
        ],
      },
      { kind: 'link', atMs: 0, from: 'm2', to: 'm3', delayMs: periods(12), forMs: periods(4) },
    ],
  });
  await cluster.runFor(periods(20));
  const asked = cluster.sent(
    ({ node, to, message }) => node === 'm1' && to === 'm3' && message.kind === 'ping-req',
  );
  const late = cluster
    .sent(
      ({ node, to, message }) =>
        node === 'm3' && to === 'm1' && message.kind === 'ack' && nodeOf(message.member) === 'm2',
    )
    .flatMap((ack) => {
      // With part D built, m1 may take a new name and count its pings anew.
      const request = asked.findLast(
        ({ event, message }) => event < ack.event && numberOf(message) === numberOf(ack.message),
      );
      return request !== undefined && ack.atMs > request.atMs + periods(LONG_GONE_PERIODS)
        ? [{ ack, request }]
        : [];
    })[0];
  cluster.expect(
    late === undefined,
    `m1 asked m3 at ${late?.request.atMs} ms to ping m2, and at ${late?.ack.atMs} ms m3 still knew of it and forwarded the ack, when m1 had judged that probe long ago: what m3 remembers for others grows with each ack that never comes`,
    late?.ack,
    'Remember with each ping for another when it was sent, and forget it when the asker has stopped waiting: after a period. If a timer does that, check the key that it deletes: the name of a timer is a string, and a Map with numbers as keys has no such key.',
  );
}

const everyoneHasATurnInEachRound = labTest<Swim>({
  id: 'A5',
  title: 'everyone is probed once in each round, in an order that is shuffled anew',
  reading: ROUND_ROBIN,
  guide:
    'Keep a list of the others that this.random.shuffle has shuffled, and go through it, one each period. At its ' +
    'end shuffle again. A target drawn at random in each period may not be drawn for a very long time.',
  run: async (subject) => {
    const size = 7;
    const rounds = 6;
    const cluster = group(subject, size);
    await cluster.runFor(periods(rounds * (size - 1)) - JUST_BEFORE_MS);
    const orders = new Set<string>();
    for (const node of names(size)) {
      const probed = probesOf(cluster, node).map(({ to }) => to);
      for (let round = 0; round < rounds; round++) {
        const turn = probed.slice(round * (size - 1), (round + 1) * (size - 1));
        const missed = names(size).find((other) => other !== node && !turn.includes(other));
        cluster.expect(
          missed === undefined,
          `${node} probed ${turn.join(', ') || 'nobody'} in its round ${round + 1}, and not ${missed}: in a round of n - 1 periods everyone has one turn`,
          probesOf(cluster, node)[(round + 1) * (size - 1) - 1],
        );
        orders.add(turn.join(' '));
      }
    }
    // Of 42 orders of 6 members nearly all differ: 720 are possible.
    cluster.expect(
      orders.size > (size * rounds) / 2,
      `the ${size} members made ${size * rounds} rounds in only ${orders.size} different orders: shuffle anew for each round, or all probe the same one at once, and nobody another`,
      probesOf(cluster, 'm1')[size - 1],
      'Shuffle the others with this.random.shuffle at the end of each round. In TypeScript, keep its result: there it leaves the old list as it is.',
    );
    await expectTurnsAfterCrashes(subject);
    await expectTurnsOfSimilarNames(subject);
  },
});

/** Failed members leave the round. No other member may lose its turn by that. */
async function expectTurnsAfterCrashes(subject: Subject<Swim>): Promise<void> {
  const there = names(6);
  const cluster = group(subject, 9, {
    faults: ['m7', 'm8', 'm9'].map((node, index) => ({
      kind: 'crash',
      atMs: periods(5 + 2 * index) - JUST_BEFORE_MS,
      node,
    })),
  });
  await cluster.runFor(periods(80) - JUST_BEFORE_MS);
  for (const node of there) {
    expectWholeRounds(cluster, probesOf(cluster, node), {
      staying: there.filter((other) => other !== node),
      story: 'm7, m8 and m9 failed',
      advice:
        'Three mistakes do this. Removing a member from the list shifts the later ones, so your index skips one. Or the failed member is not in your list any more, and you remove the one at index -1. Or you shuffle anew when a member fails, before the round is over. Leave the list as it is until the round ends, and skip failed members when their turn comes.',
    });
  }
}

async function expectTurnsOfSimilarNames(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  await cluster.runFor(periods(8 * PUPPETS.length));
  expectWholeRounds(cluster, probesOf(cluster, 'm1'), {
    staying: PUPPETS,
    story: `the other members are ${PUPPETS.join(', ')}`,
    advice: `The rounds were whole with the names m1 to m9. ${WHOLE_NAMES}`,
  });
}

const SIZE = 40;
const VICTIMS = 3;
const RUNS = 40;
/**
 * The number of periods until the first detection is nearly geometric with p = 0.62, so its standard deviation is about
 * 0.99. For the mean of 120 crashes it is 0.09. An error of 0.5 is more than five of these: less than one of a million
 * correct solutions exceeds it.
 */
const STATED_ERROR = 0.5;

const firstDetectionIsSoon = labTest<Swim>({
  id: 'A6',
  title: 'on average a crash is found after e/(e − 1) periods, however large the group',
  reading: FAILURE_DETECTOR,
  guide:
    'If detection is slow, many members probe the same target in a period: each member must shuffle its own list with this.random. If it is too fast, a probe is judged before its period is over.',
  run: async (subject, { seed }) => {
    const found: number[] = [];
    let last: Group | undefined;
    for (let run = 0; run < RUNS; run++) {
      const { periods: counted, cluster } = await firstDetections(subject, {
        size: SIZE,
        victims: VICTIMS,
        seed: seed + run,
        withinPeriods: 20,
        calmPeriods: 1,
      });
      found.push(...counted);
      last = cluster;
    }
    const measured = mean(found);
    const expected = meanFirstDetection(SIZE - VICTIMS, SIZE - 1);
    last?.expect(
      Math.abs(measured - expected) <= STATED_ERROR,
      `${found.length} crashes in groups of ${SIZE} were first detected after ${measured.toFixed(2)} periods on average; expected are ${expected.toFixed(2)} (e/(e - 1) = ${E_OVER_E_MINUS_1.toFixed(2)} in a large group), and the stated error is ${STATED_ERROR}`,
      last.outputs('believes').find(isReport),
    );
  },
});

const everyCrashIsFound = clusterProperty<Swim>({
  id: 'A7',
  title: 'every crashed member is found by every live one, whatever the network did',
  reading: { work: 'chandra-toueg-1996', section: 'Failure detector properties: completeness' },
  guide:
    'Find the member that was not reported, and the pings to it of the one that should have: was it left out of a ' +
    'round, or did something else count as its ack?',
  violates: 'strong completeness: a crash is found by every live member within the bound',
  scene: badWeather([2, 6], periods(10)),
  maxEvents: 60_000,
  invariants: [noReportWithoutAReason, everyProbeIsJudged, helpersCanHelp],
  liveness: {
    goal: allCrashesAreKnown,
    withinMs: periods(90),
    what: 'every live member takes every crashed one for failed',
  },
  needs: [aMemberCrashed, aProbeFailedAtALiveMember, aPartitionCutAProbeOff],
});

function numberOf(message: Swim['message']): number | undefined {
  return 'number' in message ? message.number : undefined;
}

function expectNoReports(cluster: Group, because: string): void {
  const report = cluster.outputs('believes').find(isReport);
  cluster.expect(
    report === undefined,
    `${report?.node} reported ${report?.data.member} as ${report?.data.state}: ${because}`,
    report,
  );
}

export const partA: readonly LabTest[] = [
  aMemberIsProbedInEachPeriod,
  explainedTest(aCrashIsReported, misnamedOutput),
  othersAreAskedToTry,
  aLateAckIsNotAnother,
  ...explained([everyoneHasATurnInEachRound], extraPings),
  firstDetectionIsSoon,
  explainedTest(everyCrashIsFound, unreportedCrash),
];
