import { clusterProperty, labTest, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { explainedTest, requests, scene, type LabTest, type Subject } from '@netsplit/harness';
import fc from 'fast-check';
import type { Gossip, Tell } from '../contract.ts';
import { cycleAt, CYCLE_MS, type Manner } from '../given.ts';
import { besideTheContacts } from './causes/beside-the-contacts.ts';
import { mixLateAndTimelyFeedback } from './part-a/late-feedback.ts';
import { cycles, isFeedback, isQuiet, isRumour, learnings, mannerText, sites } from './sites.ts';
import { feedbackIsOfTheCyclesStart, heardFromSomebody } from './rumour-rules.ts';
import { interestIsLostByTheRule } from './rumour-rules.ts';

// Part A: rumour mongering.

const COMPLEX = { work: 'demers-1987', section: 'Complex Epidemics' };

const PATIENT: Manner = { counts: 'feedback', by: 'counter', k: 3 };

function tell(rumour: string, manner: Manner): Tell {
  return { kind: 'tell', rumour, manner };
}

const aRumourSpreads = labTest<Gossip>({
  id: 'A1',
  title: 'a site that has heard a rumour tells one other in each cycle',
  reading: COMPLEX,
  guide:
    'In onRequest, remember the rumour, output it as learned, answer, and set a timer for the next cycle. When it ' +
    'fires, send the rumour to one of this.peers. A site that hears it does the same.',
  run: async (subject) => {
    const cluster = sites(subject, 8, { invariants: [heardFromSomebody] });
    const told = cluster.request('s1', tell('tea', PATIENT));
    await cluster.runFor(CYCLE_MS / 2);
    cluster.expect(
      told.answered,
      's1 was told a rumour and has not answered: respond at once',
      told,
    );
    const first = learnings(cluster)[0];
    cluster.expect(
      first?.node === 's1',
      's1 was told a rumour and did not say that it learned it: output it as learned',
      told,
    );
    await cluster.runFor(cycles(1));
    const pushes = cluster.sent(isRumour);
    cluster.expect(
      pushes.length === 1,
      `when the first cycle begins, s1 spreads the rumour to one site: it sent ${pushes.length} messages by ${cluster.nowMs} ms`,
      pushes[0],
    );
    cluster.expect(
      pushes[0]?.atMs === CYCLE_MS,
      `the first cycle began at ${CYCLE_MS} ms, and s1 spread the rumour at ${pushes[0]?.atMs} ms`,
      pushes[0],
      'Set a timer of untilNextCycle(this.now()), and send the rumour at once when it fires.',
    );
    await cluster.runUntil(() => learnings(cluster).length >= 5, {
      withinMs: cycles(12),
      what: 'most of the sites have learned the rumour',
    });
    for (const { node, to, atMs } of cluster.sent(isRumour)) {
      const twice = cluster
        .sent(isRumour)
        .filter((act) => act.node === node && cycleAt(act.atMs) === cycleAt(atMs));
      cluster.expect(
        twice.length === 1,
        `${node} spread the rumour to ${twice.map((act) => act.to).join(' and ')} in cycle ${cycleAt(atMs)}: one contact in a cycle is the rule`,
        twice[1],
        'Spread a rumour only from the cycle timer, to one partner.',
      );
      cluster.expect(
        node !== to,
        `${node} told itself`,
        twice[0],
        'Draw the partner from this.peers.',
      );
      cluster.expect(
        atMs === cycles(cycleAt(atMs)),
        `cycle ${cycleAt(atMs)} began at ${cycles(cycleAt(atMs))} ms, and ${node} spread the rumour at ${atMs} ms`,
        twice[0],
        'A site may learn a rumour in the middle of a cycle. So set each timer to untilNextCycle(this.now()), not to CYCLE_MS, and send the rumour only when the timer fires.',
      );
    }
  },
});

const feedbackIsHonest = labTest<Gossip>({
  id: 'A2',
  title: 'a contact answers whether it knew the rumour when the cycle began',
  reading: { work: 'demers-1987', section: 'Complex Epidemics: Blind vs. Feedback' },
  guide:
    'Keep with each rumour the cycle in which you learned it: cycleAt(this.now()). You knew it when a cycle began ' +
    'if you learned it in an earlier one. In a cycle two may tell you the same news: for both it was useful.',
  run: async (subject, { seed }) => {
    let inOneCycle = 0;
    for (let run = 0; run < 6; run++) {
      const cluster = sites(subject, 24, {
        seed: seed + run,
        invariants: [heardFromSomebody, feedbackIsOfTheCyclesStart],
      });
      cluster.request('s1', tell('tea', PATIENT));
      await cluster.runFor(cycles(12));
      const pushes = cluster.delivered(({ message }) => message.kind === 'rumour');
      const answers = cluster.sent(isFeedback);
      cluster.expect(
        pushes.length > 0 && answers.length === pushes.length,
        `${pushes.length} contacts were answered with feedback ${answers.length} times: a site answers each of them`,
        pushes.find(({ event }) => !answers.some((act) => act.event === event)),
        'Answer every rumour message with one feedback message, also if you knew the rumour.',
      );
      const [first, second] = cluster.sent((act) => act.node === 's1' && isRumour(act));
      cluster.expect(
        second !== undefined,
        'in 12 cycles s1 spread "tea" only once, although that contact was useful',
        first,
        'A site spreads a hot rumour in each cycle. When the timer fires, set it again for the next cycle.',
      );
      const news = answers.filter(({ message }) => isUseful(message));
      const places = new Set(news.map(({ node, message }) => `${node} ${message.cycle}`));
      inOneCycle += news.length - places.size;
    }
    // In six runs with 24 sites, this happens dozens of times if partners are drawn at random.
    if (inOneCycle === 0) {
      const cluster = sites(subject, 2);
      cluster.expect(
        false,
        'in six runs no two contacts told a site the same news in the same cycle: are partners drawn at random?',
        undefined,
        'Draw a new partner in each cycle from all peers: sample(this.random, this.peers, 1).',
      );
    }
  },
});

function isUseful(message: Gossip['message']): boolean {
  return message.kind === 'feedback' && !message.knew;
}

const VARIANTS: readonly Manner[] = [
  { counts: 'feedback', by: 'counter', k: 1 },
  { counts: 'feedback', by: 'counter', k: 3 },
  { counts: 'blind', by: 'counter', k: 2 },
  { counts: 'feedback', by: 'coin', k: 2 },
  { counts: 'blind', by: 'coin', k: 2 },
];

const interestIsLost = labTest<Gossip>({
  id: 'A3',
  title: 'interest is lost after k contacts that count, or by a coin',
  reading: { work: 'demers-1987', section: 'Complex Epidemics: Counter vs. Coin' },
  guide:
    'When a cycle begins, judge the contact of the one before. With feedback a useful contact does not count, and ' +
    'sets the counter back to 0. Blind, every contact counts. When you lose interest: output tired, spread no more, and never forget that you know it.',
  run: async (subject, { seed }) => {
    for (const manner of VARIANTS) {
      const cluster = sites(subject, 40, {
        seed,
        invariants: [heardFromSomebody, interestIsLostByTheRule],
      });
      cluster.request('s1', tell('tea', manner));
      await cluster.runFor(cycles(60));
      cluster.expect(
        cluster.sent(isRumour).length > 0,
        `s1 was told a rumour and has spread it to nobody (${mannerText(manner)})`,
        cluster.operations.at(-1),
        'A site makes its first contact before it can lose interest.',
      );
      cluster.expect(
        isQuiet(cluster),
        `${learnings(cluster).length} of 40 sites learned a rumour, and after 60 cycles only ${cluster.outputs('tired').length} are tired of it (${mannerText(manner)})`,
        cluster.sent(isRumour).at(-1),
      );
      // Long after all sites have lost interest, tell the rumour once more to each site that knows it: none may learn it again.
      for (const { node } of learnings(cluster)) cluster.request(node, tell('tea', manner));
      await cluster.runFor(cycles(2));
    }
    await flipCoins(subject, seed);
    await flipASureCoin(subject);
    await mixLateAndTimelyFeedback(subject, seed);
  },
});

/** All sites are told at once, so each contact counts. A counter ends every interest after k contacts, and a coin only some. */
async function flipCoins(subject: Subject<Gossip>, seed: number): Promise<void> {
  for (const counts of ['feedback', 'blind'] as const) {
    const manner = { counts, by: 'coin', k: 2 } as const;
    const cluster = sites(subject, 80, { seed });
    for (const site of cluster.nodes) cluster.request(site, tell('tea', manner));
    await cluster.runFor(cycles(40));
    const contacts = cluster.nodes.map(
      (site) => cluster.sent((act) => act.node === site && isRumour(act)).length,
    );
    // A site has more than two contacts with a probability of one in four.
    cluster.expect(
      Math.max(...contacts) > 2,
      `80 sites threw a coin after each contact, and none of them had more than two contacts (${mannerText(manner)}): about 20 of them should`,
      cluster.outputs('tired').at(-1),
      'With a coin, only this.random.chance(1 / k) ends the interest. Check that probability, and that you do not count contacts as well.',
    );
  }
}

/** With k = 2, both sides of the coin are equally likely. With k = 1, it shows which side ends the interest. */
async function flipASureCoin(subject: Subject<Gossip>): Promise<void> {
  const manner = { counts: 'blind', by: 'coin', k: 1 } as const;
  const cluster = sites(subject, 10);
  for (const site of cluster.nodes) cluster.request(site, tell('tea', manner));
  await cluster.runFor(cycles(3));
  const contacts = cluster.sent(isRumour);
  const second = contacts.find((act) => act !== contacts.find(({ node }) => node === act.node));
  cluster.expect(
    second === undefined,
    `${second?.node} spread "tea" a second time (${mannerText(manner)}): this coin always ends the interest after the first contact`,
    second,
    'Lose interest if this.random.chance(1 / k) is true, with the k of the rumour. 1/k is the probability to stop, not to go on.',
  );
}

const manners: fc.Arbitrary<Manner> = fc.record({
  counts: fc.constantFrom('feedback', 'blind'),
  by: fc.constantFrom('counter', 'coin'),
  k: fc.integer({ min: 1, max: 3 }),
});

const everyRumourEnds = clusterProperty<Gossip>({
  id: 'A6',
  title: 'whatever the network does, nothing is invented and every rumour ends',
  reading: COMPLEX,
  guide:
    'Somebody spreads a rumour for ever: whose answers did not come? A contact that was not answered in its cycle ' +
    'was no use, and counts. And feedback of an earlier cycle does not answer the present one.',
  violates: 'a site spreads what it heard, answers honestly, and stops by its rule',
  scene: scene<Gossip>({
    nodes: { site: [2, 8] },
    // A contact and its answer may take longer than a cycle.
    network: { delayMs: [1, 900], lossProbability: [0, 0.3] },
    workload: requests({
      to: 'site',
      request: fc
        .record({ rumour: fc.constantFrom('tea', 'cake', 'rain'), manner: manners })
        .map(({ rumour, manner }) => tell(rumour, manner)),
    }),
    operations: [1, 4],
    withinMs: cycles(8),
    faults: [
      partitions({ forMs: [500, 6000] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.3, 1], delayMs: [50, 1500], forMs: [500, 5000] }),
    ],
    maxFaults: 4,
  }),
  // Eight sites with a timer of 50 ms need 21,000 events for their ticks alone.
  maxEvents: 40_000,
  invariants: [heardFromSomebody, feedbackIsOfTheCyclesStart, interestIsLostByTheRule],
  check: async (cluster) => {
    // The faults go on: a rumour has to end on a bad network, too.
    await cluster.runFor(cycles(120));
    const hot = learnings(cluster).find(
      ({ node, data }) =>
        !cluster
          .outputs('tired')
          .some((act) => act.node === node && act.data.rumour === data.rumour),
    );
    if (hot === undefined) return;
    const { node, data, atMs } = hot;
    const contacts = cluster
      .sent(isRumour)
      .filter((act) => act.node === node && act.message.rumour === data.rumour);
    const last = contacts.at(-1);
    const learned = `${node} learned "${data.rumour}" at ${atMs} ms`;
    cluster.expect(
      last !== undefined && last.atMs >= cluster.nowMs - cycles(2),
      `${learned}, ${last === undefined ? 'never spread it' : `spread it last at ${last.atMs} ms`}, and has not output tired`,
      cluster.acts.findLast((act) => act.kind === 'timer' && act.node === node) ?? hot,
      'When a cycle begins, go through all rumours: do not leave that loop at one that is cold or ends. Set the timer again as long as any rumour is hot, and whenever you learn one: it may have stopped. Output tired when you stop spreading a rumour.',
    );
    const answers = cluster.delivered(
      ({ node: to, atMs: cameMs, message }) =>
        to === node &&
        message.kind === 'feedback' &&
        message.rumour === data.rumour &&
        message.cycle === cycleAt(cameMs),
    );
    // The invariants have stopped a run with a counter long before.
    const manner = last?.message.kind === 'rumour' ? ` (${mannerText(last.message.manner)})` : '';
    cluster.expect(
      false,
      `${learned} and still spreads it at ${cluster.nowMs} ms${manner}. Of its ${contacts.length} contacts, ${contacts.length - answers.length} got no answer in their cycle`,
      hot,
      'Throw the coin when a cycle begins, for each contact that counts: a blind one, a useless one, and one without an answer in its cycle. Forget the last answer when you make a new contact.',
    );
  },
  needs: [
    {
      mark: 'a partition cut a contact off',
      when: ({ acts }) =>
        acts.some(
          (act) => act.kind === 'dropped' && act.why === 'cut' && act.message.kind === 'rumour',
        ),
    },
    {
      mark: 'feedback did not come in its cycle',
      when: ({ acts }) =>
        acts.some(
          (act) =>
            (act.kind === 'dropped' && act.message.kind === 'feedback') ||
            (act.kind === 'delivered' &&
              act.message.kind === 'feedback' &&
              cycleAt(act.atMs) > act.message.cycle),
        ),
    },
    {
      mark: 'a rumour missed somebody',
      when: (cluster) =>
        learnings(cluster).filter(({ data }) => data.rumour === 'tea').length <
          cluster.nodes.length && learnings(cluster).some(({ data }) => data.rumour === 'tea'),
    },
  ],
});

export const partA: readonly LabTest[] = [
  aRumourSpreads,
  feedbackIsHonest,
  interestIsLost,
  explainedTest(everyRumourEnds, besideTheContacts),
];
