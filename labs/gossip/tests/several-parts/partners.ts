// Parts A, B and D: a site draws its partners from all of its peers.

import {
  type Cluster,
  labTest,
  type LabTest,
  type Protocol,
  type SentAct,
  type Subject,
} from '@netsplit/harness';
import type { Aggregation, AntiEntropy, Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { aggregators, newTransfers } from '../aggregators.ts';
import { drawAfterSilence } from '../part-a/silent-partner.ts';
import { compareAfterAQuietTime } from '../part-b/quiet-time.ts';
import { replicas, write, type Replicas } from '../replicas.ts';
import { cycles, isRumour, learnings, sites, type Sites } from '../sites.ts';

const SITES = 4;
/** A site misses one of its three peers with a probability of (2/3) to this power: 3e-11. */
const CONTACTS = 60;

const guide =
  'Draw each partner anew from all peers: sample(this.random, this.peers, 1). If you draw an index yourself, check both ends of its range: this.random.integer(min, max) includes both.';

/** Fails at the last contact of the first site that never chose one of its peers. */
function expectAllChosen<P extends Protocol>(
  cluster: Cluster<P>,
  contacts: readonly SentAct<P>[],
  advice?: string,
): void {
  const { nodes } = cluster;
  for (const node of nodes) {
    const own = contacts.filter((contact) => contact.node === node);
    const peer = nodes.find((other) => other !== node && !own.some(({ to }) => to === other));
    cluster.expect(
      peer === undefined,
      `${node} has ${nodes.length - 1} peers and began ${own.length} contacts, none of them with ${peer}`,
      own.at(-1),
      advice,
    );
  }
}

/** Partners that are drawn anew repeat. Right code fails this check with a probability below 1e-9. */
function expectRepeatedPartners<P extends Protocol>(
  cluster: Cluster<P>,
  contacts: readonly SentAct<P>[],
): void {
  const hasRow = cluster.nodes.some((node) =>
    contacts
      .filter((contact) => contact.node === node)
      .some(({ to }, index, own) => to === own[index + 1]?.to && to === own[index + 2]?.to),
  );
  cluster.expect(
    hasRow,
    `${SITES} nodes chose ${contacts.length} partners, and none chose the same one three times in a row. With random draws from ${SITES - 1} peers, that happens about ${Math.round(contacts.length / (SITES - 1) ** 2)} times`,
    contacts.at(-1),
    'Draw each partner anew from all peers: sample(this.random, this.peers, 1). Do not go through them in turn, and do not leave out those that you chose before.',
  );
}

const TIRELESS: Manner = { counts: 'blind', by: 'counter', k: CONTACTS };

/** Only s1 is told the rumour, so each other site hears it from a peer. */
async function tellItBack(subject: Subject<Gossip>, seed: number): Promise<void> {
  const cluster = sites(subject, SITES, { seed });
  cluster.request('s1', { kind: 'tell', rumour: 'tea', manner: TIRELESS });
  await cluster.runFor(cycles(2 * CONTACTS));
  for (const node of cluster.nodes.slice(1)) {
    const [heard] = cluster.delivered((act) => act.node === node && act.message.kind === 'rumour');
    const own = cluster.sent(isRumour).filter((contact) => contact.node === node);
    cluster.expect(
      heard === undefined || own.some(({ to }) => to === heard.from),
      `${node} heard "tea" from ${heard?.from}. Then it began ${own.length} contacts, none of them with ${heard?.from}`,
      own.at(-1) ?? heard,
      'Draw each partner from all peers, also from those that know the rumour: sample(this.random, this.peers, 1). The tables of the paper count those contacts, too.',
    );
  }
}

/** A site draws its first partner again with a probability of 1/3. Right code never does so in 64 tries with one of 5e-12. */
const SHORT_RUMOURS = 16;

/** Each site begins a rumour in each cycle, and tells it twice. */
async function tellItTwice(subject: Subject<Gossip>, seed: number): Promise<void> {
  const cluster = sites(subject, SITES, { seed });
  const manner: Manner = { ...TIRELESS, k: 2 };
  const told = cluster.nodes.flatMap((site) =>
    Array.from({ length: SHORT_RUMOURS }, (_, cycle) => {
      const rumour = `news ${cycle} of ${site}`;
      cluster.request(site, { kind: 'tell', rumour, manner }, { atMs: cycles(cycle + 0.5) });
      return { site, rumour };
    }),
  );
  await cluster.runFor(cycles(SHORT_RUMOURS + 1.5));
  const contacts = cluster.sent(isRumour);
  const pairs = told.map(({ site, rumour }) =>
    contacts.filter(({ node, message }) => node === site && message.rumour === rumour),
  );
  cluster.expect(
    pairs.some(([first, second]) => first?.to === second?.to),
    `${SITES} sites began ${told.length} rumours, and the second partner of a rumour was never the first one again. With random draws from ${SITES - 1} peers, that happens about ${Math.round(told.length / (SITES - 1))} times`,
    pairs.at(-1)?.at(-1),
    'Draw each partner from all peers, also from those that you have told the rumour: sample(this.random, this.peers, 1). The tables of the paper count those contacts, too.',
  );
  expectSomeToldBackAtOnce(cluster);
}

/** More than 60 rumours reach a site that tells them on. Right code fails this check with a probability below 1e-10. */
function expectSomeToldBackAtOnce(cluster: Sites): void {
  const contacts = cluster.sent(isRumour);
  const firsts = learnings(cluster).flatMap(({ node, event, data }) => {
    const [heard] = cluster.delivered((act) => act.event === event);
    const first = contacts.find((act) => act.node === node && act.message.rumour === data.rumour);
    return heard === undefined || first === undefined ? [] : [{ teller: heard.from, first }];
  });
  cluster.expect(
    firsts.some(({ teller, first }) => first.to === teller),
    `${firsts.length} times a site heard a new rumour, and its first partner was never the site that had told it. With random draws from ${SITES - 1} peers, that happens about ${Math.round(firsts.length / (SITES - 1))} times`,
    firsts.at(-1)?.first,
    'Draw the first partner from all peers, too, also from the one that has just told you the rumour: sample(this.random, this.peers, 1). The tables of the paper count those contacts, too.',
  );
}

export const partnersOfRumours: LabTest = labTest<Gossip>({
  id: 'A10',
  title: 'a site draws the partners for a rumour from all of its peers',
  reading: { work: 'demers-1987', section: 'Complex Epidemics' },
  guide: `${guide} Leave out no peer, not even one that has told you the rumour.`,
  run: async (subject, { seed }) => {
    const cluster = sites(subject, SITES, { seed });
    for (const site of cluster.nodes)
      cluster.request(site, { kind: 'tell', rumour: 'tea', manner: TIRELESS });
    await cluster.runFor(cycles(CONTACTS) + 1);
    const contacts = cluster.sent(isRumour);
    const early = cluster.outputs('tired').find(({ atMs }) => atMs < cycles(CONTACTS - 1));
    cluster.expect(
      early === undefined,
      `${early?.node} lost interest after ${contacts.filter(({ node }) => node === early?.node).length} contacts, although k is ${CONTACTS}`,
      early,
      'First make A3 pass. Only the manner of a rumour ends the interest in it. Set no limit on its age or on k.',
    );
    cluster.expect(
      contacts.length > cluster.nodes.length * (CONTACTS - 1),
      `${SITES} sites had to spread a rumour for ${CONTACTS} cycles, and began ${contacts.length} contacts in all`,
      contacts.at(-1) ?? cluster.operations[0],
      'First make A1 and A3 pass.',
    );
    expectAllChosen(cluster, contacts);
    expectRepeatedPartners(cluster, contacts);
    await tellItBack(subject, seed);
    await tellItTwice(subject, seed);
    await drawAfterSilence(subject, seed);
  },
});

export const partnersOfReplicas: LabTest = labTest<AntiEntropy>({
  id: 'B24',
  title: 'a site draws the partners for anti-entropy from all of its peers',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide,
  run: async (subject, { seed }) => {
    await compareCopies(replicas(subject, SITES, { seed }));
    const busy = replicas(subject, SITES, { seed });
    for (let cycle = 0; cycle < CONTACTS; cycle++) {
      for (const site of busy.nodes)
        busy.request(site, write(site, `of cycle ${cycle}`), { atMs: cycles(cycle + 0.5) });
    }
    await compareCopies(
      busy,
      'Each site wrote in each cycle, so each contact found a difference. Draw the next partner anew from all peers, whatever the last contact found: sample(this.random, this.peers, 1).',
    );
    await compareAfterAQuietTime(subject);
  },
});

async function compareCopies(cluster: Replicas, advice?: string): Promise<void> {
  await cluster.runFor(cycles(CONTACTS) + 1);
  const contacts = cluster.sent(({ message }) => message.kind === 'compare');
  cluster.expect(
    contacts.length > cluster.nodes.length * (CONTACTS - 1),
    `in ${CONTACTS} cycles ${SITES} sites began ${contacts.length} contacts in all`,
    contacts.at(-1),
    'Each site sends one compare in each cycle, also if its database is empty.',
  );
  expectAllChosen(cluster, contacts, advice);
  expectRepeatedPartners(cluster, contacts);
}

export const partnersOfAggregators: LabTest = labTest<Aggregation>({
  id: 'D18',
  title: 'a node draws the partners for its transfers from all of its peers',
  reading: { work: 'kempe-2003', section: 'Protocol Push-Sum' },
  guide,
  run: async (subject, { seed }) => {
    const cluster = aggregators(subject, SITES, { seed });
    await cluster.runFor(cycles(CONTACTS) + 1);
    const contacts = newTransfers(cluster);
    cluster.expect(
      contacts.length > cluster.nodes.length * (CONTACTS - 1),
      `in ${CONTACTS} rounds without a loss, ${SITES} nodes made ${contacts.length} transfers in all`,
      contacts.at(-1),
      'First make D1 and D3 pass. A node that has all receipts makes a transfer in each round.',
    );
    expectAllChosen(cluster, contacts);
    expectRepeatedPartners(cluster, contacts);
  },
});
