// A scene of part B: servers wait for a majority for over a minute (§5.2, §5.3).

import { explainedTest, labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { raftCluster, scatter } from '../raft-cluster.ts';

/** This outlasts a limit of one minute. */
const WAIT_MS = 65_000;
/** The other tests wait about this long, and have better advice for earlier failures. */
const USUAL_WAIT_MS = 5000;

const advice =
  'A server cannot tell crashed peers from a cut. So no wait lowers the majority: count all members, also those that have been silent for long.';

const scene = labTest<Raft>({
  id: 'B37',
  title: 'a server that is alone for a minute neither wins an election nor commits',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide: 'First make B1 pass.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants, maxEvents: 400_000 });
    const leader = await agreeOn(cluster, put('x', 'first'));
    scatter(cluster);
    const cutAtMs = cluster.nowMs;
    propose(cluster, leader, put('x', 'alone'));
    await cluster.runFor(WAIT_MS);
    for (const server of cluster.nodes) propose(cluster, server, put('x', server));
    await cluster.runFor(1000);
    for (const [output, deed] of [
      ['elected', 'was elected'],
      ['applied', 'applied a command'],
    ] as const) {
      const act = cluster.outputs(output).find(({ atMs }) => atMs > cutAtMs + USUAL_WAIT_MS);
      cluster.expect(
        act === undefined,
        `${act?.node} ${deed}, although it had heard no other server for ${Math.round((act?.atMs ?? 0) - cutAtMs)} ms`,
        act,
        advice,
      );
    }
  },
});

export const aLongMinority = explainedTest(scene, (_cluster, { kind, atMs = 0 }) =>
  kind === 'invariant' && atMs > USUAL_WAIT_MS ? { advice } : undefined,
);
