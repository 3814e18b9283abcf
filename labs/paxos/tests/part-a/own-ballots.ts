// Part A: a proposer meets its own earlier ballots again.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import {
  acceptedBy,
  CHOSEN_WITHIN_MS,
  chosenFor,
  cutOff,
  lose,
  propose,
  restart,
  synod,
  type SynodCluster,
} from '../synod.ts';
import { synodLaws as invariants } from '../synod-laws.ts';

const lateRefusal = labTest<Synod>({
  id: 'A18',
  title: 'a refusal takes a proposer neither back to a used ballot nor into that of another',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'A refusal does not change your present ballot: Accept has that of your Prepare. A late refusal may name a ballot below your present one. Your next ballot has to be higher than both.',
  run: async (subject) => {
    for (const [first, second] of [
      ['p2', 'p1'],
      ['p1', 'p2'],
    ] as const) {
      const cluster = synod(subject, { invariants });
      cutOff(cluster, 'a1');
      lose(cluster, 'Accept', { to: 'a2' });
      propose(cluster, first, 'blue');
      await acceptedBy(cluster, 'blue', 'a3');
      cluster.crash(first);
      // The second proposer gets to phase 2 without the answers of a3.
      cluster.heal();
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['a3', second]] });
      lose(cluster, 'Accept', {});
      const asked = propose(cluster, second, 'red');
      await cluster.runUntil(
        () =>
          cluster.sent(({ node, message }) => node === second && message.kind === 'Accept').length >
          0,
        {
          withinMs: CHOSEN_WITHIN_MS,
          what: `${second} gets the promises of a1 and a2, and sends Accept`,
        },
      );
      cluster.heal();
      cutOff(cluster, 'a2');
      await chosenFor(cluster, asked);
      await refuseBeforeThePromises(synod(subject, { invariants }), first, second);
    }
  },
});

/** Only a1 has promised the ballot of the first proposer. Its answer reaches the second one before those of a majority. */
async function refuseBeforeThePromises(
  cluster: SynodCluster,
  first: NodeId,
  second: NodeId,
): Promise<void> {
  for (const acceptor of ['a2', 'a3']) {
    cluster.cutOneWay(first, acceptor);
    cluster.inject({ kind: 'link', atMs: 0, from: acceptor, to: second, delayMs: 8 });
  }
  propose(cluster, first, 'blue');
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.crash(first);
  await chosenFor(cluster, propose(cluster, second, 'red'));
  const ballotsOf = (proposer: NodeId): number[] =>
    cluster
      .sent()
      .flatMap(({ node, message }) =>
        node === proposer && message.kind === 'Prepare' ? [message.ballot] : [],
      );
  const foreign = ballotsOf(first).filter((ballot) => !ballotsOf(second).includes(ballot));
  const [wrong] = cluster.sent(
    ({ node, message }) =>
      node === second && message.kind === 'Accept' && foreign.includes(message.ballot),
  );
  cluster.expect(
    wrong === undefined,
    `${second} sent Accept with a ballot of ${first}, which only a1 had promised`,
    wrong,
  );
}

const onlyProposer = labTest<Synod>({
  id: 'A19',
  title: 'the only proposer finds the value of its very first ballot after a restart',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide:
    'Every proposal that a promise names counts, also your own, and also one of the lowest ballot. After a restart, ignore promises until you have begun a new ballot.',
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 1, invariants });
    await chosenFor(cluster, propose(cluster, 'p1', 'red'));
    await restart(cluster, 'p1');
    const asked = propose(cluster, 'p1', 'blue');
    const value = await chosenFor(cluster, asked);
    cluster.expect(value === 'red', `'red' was chosen, and p1 answered that '${value}' is`, asked);
    // The promises of the first ballot arrive after the restart, before the next request.
    const early = synod(subject, { proposers: 1, invariants });
    propose(early, 'p1', 'red');
    await early.runFor(1);
    await restart(early, 'p1');
    await early.runFor(50);
    await chosenFor(early, propose(early, 'p1', 'blue'));
  },
});

export const clockSetBack: LabTest = labTest<Synod>({
  id: 'A28',
  title: 'a proposer whose clock is set back does not use its old ballot again',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: 'A clock may show the same time twice, so it does not replace a saved ballot.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    lose(cluster, 'Accept', { to: 'a2' });
    cutOff(cluster, 'a3');
    // Both requests come 1 ms after a start, and p1's clock shows the same time at both.
    await cluster.runFor(1);
    propose(cluster, 'p1', 'red');
    await acceptedBy(cluster, 'red', 'a1');
    cluster.crash('p1');
    cluster.heal();
    cutOff(cluster, 'a1');
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'clock', atMs, node: 'p1', jumpMs: -atMs });
    await restart(cluster, 'p1');
    await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
  },
});

export const ownBallots: readonly LabTest[] = [lateRefusal, onlyProposer];
