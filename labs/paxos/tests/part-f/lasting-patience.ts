// Part F: a follower stays a follower, whichever proposer leads and however many requests come.

import { type Cluster, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ballotsAfter } from './new-ballots.ts';
import { withProposers } from './patient-limits.ts';

/** Two proposers that wait for a value. The acceptor and all other proposers are down. */
interface Pair {
  readonly cluster: Cluster<DelayedSynod>;
  readonly leader: NodeId;
  readonly follower: NodeId;
}

/** The leader begins several ballots in this time. */
const CALM_MS = 6000;
const SILENCE_MS = 400;
/** Patience may begin near zero and grow by 5 ms with each mistake. It has to outlast a silence and the heartbeats around it. */
const FIRST_SILENCES = (SILENCE_MS + 2 * HEARTBEAT_MS) / 5;
/** The ballots of a proposer grow, so it may let many silences pass before it begins another one. */
const LATER_SILENCES = 80;

function ask(cluster: Cluster<DelayedSynod>, proposer: NodeId): void {
  cluster.request(proposer, { kind: 'propose', value: `value of ${proposer}` });
}

async function pairOf(
  subject: Subject<DelayedSynod>,
  count: number,
  [one, other]: readonly [NodeId, NodeId],
): Promise<Pair> {
  const cluster = withProposers(subject, count);
  for (const node of cluster.nodes) if (node !== one && node !== other) cluster.crash(node);
  for (const proposer of [one, other]) ask(cluster, proposer);
  await cluster.runFor(CALM_MS);
  const leader = ballotsAfter(cluster, 0).at(-1)?.node;
  cluster.expect(
    leader !== undefined,
    `${one} and ${other} were asked for a value, and neither has sent Prepare`,
    cluster.operations[0],
    'First make F3 pass.',
  );
  return leader === one
    ? { cluster, leader: one, follower: other }
    : { cluster, leader: other, follower: one };
}

async function expectNoBallotAtARequest({ cluster, leader, follower }: Pair): Promise<void> {
  const from = cluster.eventCount;
  ask(cluster, follower);
  await cluster.runFor(HEARTBEAT_MS);
  const ballot = ballotsAfter(cluster, from).find(({ node }) => node === follower);
  cluster.expect(
    ballot === undefined,
    `${follower} hears ${leader}, which began the last ballot. ${follower} got a further request, and began a ballot too`,
    ballot,
    'Only the leader begins ballots. Ask whether you lead in every place that begins one, also in the code of part A that takes a request.',
  );
}

async function expectPatience(
  { cluster, leader, follower }: Pair,
  { isAskedAgain, advice }: { readonly isAskedAgain: boolean; readonly advice: string },
): Promise<void> {
  const silences = async (count: number): Promise<void> => {
    for (let at = 0; at < count; at++) {
      cluster.partition([leader], [follower]);
      await cluster.runFor(SILENCE_MS);
      cluster.heal();
      await cluster.runFor(2 * HEARTBEAT_MS);
      if (isAskedAgain) ask(cluster, follower);
      await cluster.runFor(HEARTBEAT_MS);
    }
  };
  await silences(FIRST_SILENCES);
  const from = cluster.eventCount;
  await silences(LATER_SILENCES);
  // In another design, the two may have agreed on the other one as their leader.
  const later = ballotsAfter(cluster, from);
  const isDisputed = later.some(({ node }) => node === leader);
  const ballot = later.find(({ node }) => node === follower);
  cluster.expect(
    !isDisputed || ballot === undefined,
    `${leader} was silent for ${SILENCE_MS} ms and then heard again, more than ${FIRST_SILENCES} times${isAskedAgain ? `, and ${follower} got a request after each silence` : ''}. Both still begin ballots`,
    ballot,
    advice,
  );
}

export const lastingPatience: LabTest = labTest<DelayedSynod>({
  id: 'F22',
  title: 'a follower keeps its patience, with any leader and while requests keep coming',
  reading: { work: 'chandra-toueg-1996', section: 'Failure detector properties: accuracy' },
  guide: 'First make F10 and F14 pass.',
  run: async (subject) => {
    await expectPatience(await pairOf(subject, 3, ['p2', 'p3']), {
      isAskedAgain: false,
      advice:
        'Each time that a suspected proposer is heard again, wait longer for it. That holds for every proposer, not only for the first. Do not let that time shrink again.',
    });
    const pair = await pairOf(subject, 2, ['p1', 'p2']);
    await expectNoBallotAtARequest(pair);
    await expectPatience(pair, {
      isAskedAgain: true,
      advice:
        'A further request leaves the failure detector alone. Set the first time-outs only once, and not in each onRequest.',
    });
  },
});
