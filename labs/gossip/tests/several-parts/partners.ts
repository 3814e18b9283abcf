// Parts A and B: a site draws its partners from all of its peers.

import {
  type Cluster,
  labTest,
  type LabTest,
  type Protocol,
  type SentAct,
} from '@netsplit/harness';
import type { AntiEntropy, Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { replicas } from '../replicas.ts';
import { cycles, isRumour, sites } from '../sites.ts';

const SITES = 4;
/** A site misses one of its three peers with a probability of (2/3) to this power: 3e-11. */
const CONTACTS = 60;

const guide =
  'Draw each partner anew from all peers: sample(this.random, this.peers, 1). If you draw an index yourself, check both ends of its range: this.random.integer(min, max) includes both.';

/** Fails at the last contact of the first site that never chose one of its peers. */
function expectAllChosen<P extends Protocol>(
  cluster: Cluster<P>,
  contacts: readonly SentAct<P>[],
): void {
  const { nodes } = cluster;
  for (const node of nodes) {
    const own = contacts.filter((contact) => contact.node === node);
    const peer = nodes.find((other) => other !== node && !own.some(({ to }) => to === other));
    cluster.expect(
      peer === undefined,
      `${node} has ${nodes.length - 1} peers and began ${own.length} contacts, none of them with ${peer}`,
      own.at(-1),
    );
  }
}

export const partnersOfRumours: LabTest = labTest<Gossip>({
  id: 'A10',
  title: 'a site draws the partners for a rumour from all of its peers',
  reading: { work: 'demers-1987', section: 'Complex Epidemics' },
  guide,
  run: async (subject, { seed }) => {
    const cluster = sites(subject, SITES, { seed });
    const manner: Manner = { counts: 'blind', by: 'counter', k: CONTACTS };
    for (const site of cluster.nodes)
      cluster.request(site, { kind: 'tell', rumour: 'tea', manner });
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
  },
});

export const partnersOfReplicas: LabTest = labTest<AntiEntropy>({
  id: 'B24',
  title: 'a site draws the partners for anti-entropy from all of its peers',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide,
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, SITES, { seed });
    await cluster.runFor(cycles(CONTACTS) + 1);
    const contacts = cluster.sent(({ message }) => message.kind === 'compare');
    cluster.expect(
      contacts.length > cluster.nodes.length * (CONTACTS - 1),
      `in ${CONTACTS} cycles ${SITES} sites began ${contacts.length} contacts in all`,
      contacts.at(-1),
      'Each site sends one compare in each cycle, also if its database is empty.',
    );
    expectAllChosen(cluster, contacts);
  },
});
