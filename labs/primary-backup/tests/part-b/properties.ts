// Part B on random clusters: whatever fails, clients cannot tell the service from one server.

import { crashes, type LabTest, restartLoops, scene } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { append, get, Workers } from '../clients.ts';
import { leaveTimeToCopy } from '../copy.ts';
import { expectLinearizable } from '../history.ts';
import {
  aBackupTookOver,
  aCommandWasUnansweredAtAFailOver,
  aPrimaryWasCutOff,
  aServerCameBack,
} from '../needs.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, service, settleAs } from '../service.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { aPromotedBackupHasTheState, viewRules } from '../view-rules.ts';
import { commandsTo, cutsOf } from '../weather.ts';
import { example, property } from '../test-kinds.ts';

const invariants = [...viewRules, aPromotedBackupHasTheState];
const reading = { work: 'herlihy-wing-1990', section: '2.2' };

const guide =
  'Follow the commands that are named: which servers have performed them, in which order and in which view, and who was told of them?';
const violates =
  'each operation appears to take effect once, at some moment between its invocation and its response';

const linearizable = property({
  id: 'B11',
  title:
    'whatever is lost and cut: clients are answered as by one server, and all of them in the end',
  reading,
  guide,
  violates,
  scene: scene<PrimaryBackup>({
    nodes: { 'view-service': 1, server: [2, 3], client: [1, 3] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: commandsTo('client'),
    operations: [2, 14],
    withinMs: 2500,
    faults: cutsOf('server'),
    maxFaults: 8,
  }),
  invariants,
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: 10 * NEXT_VIEW_WITHIN_MS,
    what: 'every client has its answers: no server has crashed, so nothing is lost',
    cause: firstUnanswered,
  },
  check: expectLinearizable,
  needs: [aPrimaryWasCutOff, aBackupTookOver, aCommandWasUnansweredAtAFailOver],
});

const linearizableAcrossCrashes = property({
  id: 'B12',
  title: 'whatever crashes and restarts with nothing: no client is given a wrong answer',
  reading,
  guide,
  violates,
  scene: scene<PrimaryBackup>({
    nodes: { 'view-service': 1, server: [2, 3], client: [1, 3] },
    network: { delayMs: [1, 10], lossProbability: [0, 0.1], duplicateProbability: [0, 0.2] },
    workload: commandsTo('client'),
    operations: [4, 16],
    withinMs: 3000,
    faults: [
      crashes({ roles: ['server'], forMs: [1, 800], afterEffects: 3 }),
      restartLoops({ roles: ['server'], upMs: [1, 400] }),
      ...cutsOf('server'),
    ],
    maxFaults: 8,
  }),
  invariants,
  // Crashes may leave no server with the state, so some requests may never be answered. But no answer may be wrong.
  check: async (cluster) => {
    await cluster.runFor(NEXT_VIEW_WITHIN_MS);
    expectLinearizable(cluster);
  },
  needs: [aServerCameBack, aBackupTookOver, aCommandWasUnansweredAtAFailOver],
});

const ROUNDS = 6;

const repeatedCrashes = example({
  id: 'B13',
  title: 'one server after the other crashes, under load, on a good network and on a bad one',
  reading,
  guide: `${guide} If a client waits for ever, see which view it knows, and which server knows that it is primary.`,
  run: async (subject, { seed }) => {
    for (const lossProbability of [0, 0.2]) {
      const cluster = service(subject, { servers: 3, clients: 3, invariants });
      await settleAs(cluster, 's1', 's2');
      const most = cluster.nodes.filter((node) => node !== VIEW_SERVICE);
      for (const from of lossProbability === 0 ? [] : most) {
        for (const to of most) {
          if (from !== to)
            cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, lossProbability });
        }
      }
      const workers = new Workers(cluster, (client, count) =>
        count % 3 === 2 ? get('x') : append(client === 'c1' ? 'y' : 'x', `${client}.${count} `),
      );
      for (let round = 0; round < ROUNDS; round++) {
        await leaveTimeToCopy(cluster);
        const { primary, backup } = cluster.need(latestView(cluster), 'there is a view').data;
        const idle = cluster.nodesOf('server').find((one) => one !== primary && one !== backup);
        // The primary, the backup and the idle server crash in turn. The seed chooses the first.
        const gone = [primary, backup ?? primary, idle ?? primary][(seed + round) % 3] ?? primary;
        cluster.crash(gone);
        await workers.workAroundFaults(NEXT_VIEW_WITHIN_MS);
        cluster.restart(gone);
        // By the end of this time, the latest view has a backup.
        await workers.workAroundFaults(NEXT_VIEW_WITHIN_MS + 10 * PING_EVERY_MS);
      }
      await workers.finish();
      expectLinearizable(cluster);
    }
  },
});

export const partBProperties: readonly LabTest[] = [
  linearizable,
  linearizableAcrossCrashes,
  repeatedCrashes,
];
