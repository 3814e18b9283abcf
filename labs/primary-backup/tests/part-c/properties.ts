// Part C on random clusters: whatever fails, clients cannot tell the chain from one server.

import {
  crashes,
  explained,
  explainedStops,
  explainedTest,
  type LabTest,
  type Need,
  restartLoops,
  scene,
} from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, latestChain, NEXT_CHAIN_WITHIN_MS } from '../chain.ts';
import { append, get, Workers } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { writeBeforeTheState } from '../causes/answer-without-state.ts';
import { growingSent } from '../causes/backlog.ts';
import { answerBeforeTheTail, repeatedAppend } from '../causes/chain-writes.ts';
import { explainedProperties } from '../causes/explained-properties.ts';
import { answerTakenTwice } from '../causes/foreign-answers.ts';
import { timeAsDelay } from '../causes/late-timer.ts';
import { firstUnanswered } from '../causes/stall.ts';
import { stuckInSent, stuckNumbers } from '../causes/stuck-numbers.ts';
import { commandsTo, cutsOf } from '../weather.ts';
import { example, property } from '../test-kinds.ts';

const invariants = chainRules;
const reading = { work: 'vanrenesse-schneider-2004', section: '3.2, Coping with Server Failures' };
const guide =
  'Follow the commands that are named: which server answered each, in which chain, and which writes had that server applied by then, in which order?';
const violates =
  'each operation appears to take effect once, at some moment between its invocation and its response';

type Mark = Need<PrimaryBackup>;

const aTailWasCutOff: Mark = {
  mark: 'a partition cut a tail off from the master',
  when: (cluster) => {
    let tail: string | undefined;
    return cluster.acts.some((act) => {
      if (act.kind === 'output' && act.output === 'chain') tail = act.data.servers.at(-1);
      if (act.kind !== 'dropped' || act.why !== 'cut') return false;
      return act.from === tail && act.node === MASTER;
    });
  },
};

const aChainLostItsTail: Mark = {
  mark: 'a server became tail because the tail was gone',
  when: (cluster) => {
    const chains = cluster.outputs('chain').map(({ data }) => data.servers);
    return chains.some((servers, at) => {
      const tail = servers.at(-1);
      return at > 0 && tail !== undefined && chains[at - 1]?.slice(0, -1).includes(tail) === true;
    });
  },
};

const aChainLostItsHead: Mark = {
  mark: 'a server became head because the head was gone',
  when: (cluster) => new Set(cluster.outputs('chain').map(({ data }) => data.servers[0])).size > 1,
};

const nodes = {
  master: 1,
  'server-in-chain': [2, 4] as [number, number],
  'client-of-chain': [1, 3] as [number, number],
};

const linearizable = property({
  id: 'C13',
  title:
    'whatever is lost and cut: clients are answered as by one server, and all of them in the end',
  reading,
  guide,
  violates,
  scene: scene<PrimaryBackup>({
    nodes,
    network: { delayMs: [1, 10], lossProbability: [0, 0.2], duplicateProbability: [0, 0.2] },
    workload: commandsTo('client-of-chain'),
    operations: [2, 14],
    withinMs: 2500,
    faults: cutsOf('server-in-chain'),
    maxFaults: 8,
  }),
  invariants,
  liveness: {
    goal: ({ operations }) => operations.every(({ answered }) => answered),
    withinMs: 10 * NEXT_CHAIN_WITHIN_MS,
    what: 'every client has its answers: no server has crashed, so nothing is lost',
    cause: firstUnanswered,
  },
  check: expectLinearizable,
  needs: [aTailWasCutOff, aChainLostItsTail, aChainLostItsHead],
});

const linearizableAcrossCrashes = property({
  id: 'C14',
  title: 'whatever crashes and restarts with nothing: no client is given a wrong answer',
  reading,
  guide,
  violates,
  scene: scene<PrimaryBackup>({
    nodes,
    network: { delayMs: [1, 10], lossProbability: [0, 0.1], duplicateProbability: [0, 0.2] },
    workload: commandsTo('client-of-chain'),
    operations: [4, 16],
    withinMs: 3000,
    faults: [
      crashes({ roles: ['server-in-chain'], forMs: [1, 800], afterEffects: 3 }),
      restartLoops({ roles: ['server-in-chain'], upMs: [1, 400] }),
      ...cutsOf('server-in-chain'),
    ],
    maxFaults: 8,
  }),
  invariants,
  // Crashes may leave no server with the state, so some requests may never be answered. But no answer may be wrong.
  check: async (cluster) => {
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    expectLinearizable(cluster);
  },
  needs: [aChainLostItsTail, aChainLostItsHead],
});

const ROUNDS = 6;

const repeatedCrashes = example({
  id: 'C15',
  title:
    'head, middle and tail crash one after the other, under load, on a good network and on a bad one',
  reading,
  guide: `${guide} If a client waits for ever, see which chain it knows, and where its write is.`,
  run: async (subject, { seed }) => {
    for (const lossProbability of [0, 0.2]) {
      const cluster = await chainOf(subject, {
        servers: 3,
        clients: 3,
        invariants,
        network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 } },
      });
      const most = cluster.nodes.filter((node) => node !== MASTER);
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
        const { servers } = cluster.need(latestChain(cluster), 'there is a chain').data;
        // In each round, the server at the next place of the chain crashes. The seed chooses the first place.
        const gone = servers[(seed + round) % servers.length] ?? '';
        cluster.crash(gone);
        await workers.workAroundFaults(NEXT_CHAIN_WITHIN_MS);
        cluster.restart(gone);
        await workers.workAroundFaults(NEXT_CHAIN_WITHIN_MS + 10 * PING_EVERY_MS);
      }
      await workers.finish();
      expectLinearizable(cluster);
    }
  },
});

export const partCProperties: readonly LabTest[] = [
  ...explainedProperties(
    [
      explainedTest(linearizable, timeAsDelay, stuckNumbers, stuckInSent),
      linearizableAcrossCrashes,
    ],
    answerTakenTwice,
    repeatedAppend,
    answerBeforeTheTail,
    writeBeforeTheState,
  ),
  ...explainedStops(
    explained([repeatedCrashes], timeAsDelay, stuckNumbers, stuckInSent),
    growingSent,
  ),
];
