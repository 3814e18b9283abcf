// Part B: log replication (§5.3, §5.4).

import { clusterProperty, labTest, type LabTest, requests, scene, swarm } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Raft } from '../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../given.ts';
import { Chronicle } from './chronicle.ts';
import {
  agreeOn,
  allFollowOne,
  ask,
  askEverybody,
  latestLeader,
  leaderOf,
  propose,
} from './cluster-scenes.ts';
import { append, put, told } from './commands.ts';
import { expectFewRefusals } from './part-b/few-refusals.ts';
import { figure7 } from './part-b/figure-7.ts';
import { inheritedEntriesKeepTheirTerms } from './part-b/inherited-terms.ts';
import { safetyInvariants } from './invariants.ts';
import { logProperties } from './part-b/log-properties.ts';
import { littleWaste } from './part-b/waste.ts';
import { aLeaderWasCutOff, aLeaderWasReplaced } from './needs.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from './raft-cluster.ts';
import { aReplyOfAnEarlierTerm } from './several-parts/stale-replies.ts';
import { firstApplication } from './causes/evidence.ts';
import { ignoredTerm, voteForAnOldLog } from './causes/election-causes.ts';
import { votesGoToTheUpToDate } from './vote-rules.ts';

const invariants = safetyInvariants;

const agreement = labTest<Raft>({
  id: 'B1',
  title:
    'a command that the leader takes is applied by all, and the leader answers with its result',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'The leader appends an entry to its log and sends it in AppendEntries. When a majority has it, it is committed: apply it, ' +
    "say so with output('applied', …), and respond. The next AppendEntries tells the followers, by leaderCommit.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    for (const value of [3, 1, 2]) await agreeOn(cluster, put('x', value));
    const leader = await leaderOf(cluster);
    const { response } = await ask(cluster, leader, { kind: 'propose', command: put('y', 9) });
    cluster.expect(
      response?.kind === 'applied' && response.result === '9',
      `y ← 9 was answered with ${JSON.stringify(response)}, and it is { kind: 'applied', index, result: '9' }`,
      cluster.operations.at(-1),
      "When the leader applies an entry, it responds to the request with the entry's index and the result from the store.",
    );
    const [follower = ''] = except(cluster, leader);
    const { response: other } = await ask(cluster, follower, {
      kind: 'propose',
      command: put('y', 10),
    });
    cluster.expect(
      other?.kind === 'not-leader' && other.leader === leader,
      `${follower}, a follower, answered ${JSON.stringify(other)} to a command: it names the leader, ${leader}, and takes nothing`,
      cluster.operations.at(-1),
      "A follower remembers the sender of AppendEntries as its leader, and answers a command with { kind: 'not-leader', leader }.",
    );
  },
});

const aFollowerComesBack = labTest<Raft>({
  id: 'B2',
  title: 'a follower that was cut off catches up, and the cluster goes on without it meanwhile',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'nextIndex says for each follower where to go on. If the follower refuses, because it lacks what comes before, go back with ' +
    'nextIndex and try again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    cutOff(cluster, follower);
    const rest = except(cluster, follower);
    for (const value of [2, 3, 4, 5]) await agreeOn(cluster, put('x', value), { by: rest });
    cluster.heal();
    for (const value of [6, 7]) await agreeOn(cluster, put('x', value));
  },
});

const noMajorityNoAgreement = labTest<Raft>({
  id: 'B4',
  title: 'without a majority nothing is committed, and with it everything goes on',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'An entry is committed when majority(…) of all servers have it: the leader is one of them.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [beside = ''] = except(cluster, leader);
    cutOff(cluster, ...except(cluster, leader, beside));
    const waiting = propose(cluster, leader, put('x', 'of two in five'));
    await cluster.runFor(200);
    cluster.expect(
      waiting.response?.kind !== 'applied' &&
        Chronicle.of(cluster).appliersOf(put('x', 'of two in five')).size === 0,
      `${leader} committed a command that only it and ${beside} have: two of five servers`,
      firstApplication(cluster, put('x', 'of two in five')) ?? waiting,
      'An entry is committed when majority(…) of all servers have it: three of five. Count the leader once, and each follower whose matchIndex has reached the entry.',
    );
    cluster.heal();
    await agreeOn(cluster, put('x', 2));
  },
});

const manyAtOnce = labTest<Raft>({
  id: 'B5',
  title: 'commands that come at the same moment are all applied, everywhere in one order',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'Keep the waiting request of each index. One acknowledgement may commit several entries: apply and answer each of them, in order.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, append('x', 'a'));
    const letters = 'bcdefghijklmnopqrst'.split('');
    const proposals = letters.map((letter) => propose(cluster, leader, append('x', letter)));
    await cluster.runUntil(() => proposals.every(({ answered }) => answered), {
      withinMs: 1000,
      what: `${leader} answers ${letters.length} commands that came at once`,
    });
    const results = proposals.map(({ response }) =>
      response?.kind === 'applied' ? response.result : '?',
    );
    const longest = results.at(-1) ?? '';
    const wrong = proposals.find(
      (_, at) => !results[at]?.endsWith(letters[at] ?? '') || !longest.startsWith(results[at]),
    );
    cluster.expect(
      wrong === undefined,
      `x was 'a', and ${letters.length} commands appended a letter each. Each answer must be the whole value of x after its command, but the answers are ${results.join(', ')}`,
      wrong,
      'Answer each request with the result that perform(…) returns for its entry. Keep the waiting request of each index: one acknowledgement may commit several entries.',
    );
    await agreeOn(cluster, append('x', 'u'));
  },
});

const uncommittedEntriesGo = labTest<Raft>({
  id: 'B6',
  title: 'the uncommitted entries of a cut-off leader are replaced when it comes back',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'An entry with the same index and another term than the leader sends is deleted, with all that follow it. It was not ' +
    'committed, or the leader would have it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      invariants: [...invariants, inheritedEntriesKeepTheirTerms],
    });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    const lost = [2, 3, 4].map((value) => put('x', `lost ${value}`));
    const waiting = lost.map((command) => propose(cluster, old, command));
    const rest = except(cluster, old);
    await agreeOn(cluster, put('x', 5), { by: rest });
    cluster.heal();
    // The second message to the old leader is lost. The third one names a higher commit index, while the old leader's log still
    // has its conflicting entries.
    for (const from of rest) {
      const path = { message: 'AppendEntries', from, to: old } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...path, nth: 2, verdict: 'drop' });
    }
    await agreeOn(cluster, put('x', 6));
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    for (const [at, command] of lost.entries()) {
      const replaced = `${told(command)} was only ever in the log of ${old}, another command took its place, and yet`;
      const applied = firstApplication(cluster, command);
      cluster.expect(
        applied === undefined,
        `${replaced} ${applied?.node} applied it`,
        applied,
        'Delete an entry that conflicts with the leader’s, and all after it. Raise commitIndex only up to the last entry of an AppendEntries that you accept.',
      );
      cluster.expect(
        waiting[at]?.response?.kind !== 'applied',
        `${replaced} ${old} answered its request with 'applied'`,
        waiting[at],
        "When a leader steps down, it answers each waiting command with { kind: 'deposed' }, and forgets it. The entry that it later applies at that index may be another one.",
      );
    }
  },
});

const onlyTheUpToDate = labTest<Raft>({
  id: 'B7',
  title: 'a server with an old log is not elected, be it shorter or longer',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.1' },
  guide:
    'Grant a vote only if the log of the candidate is at least as up-to-date as yours: first compare the terms of the last ' +
    'entries, and only if they are equal their indexes. If you do that, look at the end of the voter’s log: a conflict must delete all later entries, too.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    // Timeouts decide the election. In five rounds, the server with the old log is likely to ask first at least once.
    for (let round = 1; round <= 5; round++) {
      const old = await agreeOn(cluster, put('x', round));
      // The old log becomes the longer one, with ten entries that nobody else has. The others' logs end with a later
      // term.
      cutOff(cluster, old);
      for (let number = 0; number < 10; number++) propose(cluster, old, put('x', `lost ${number}`));
      const rest = except(cluster, old);
      const committed = put('y', round);
      const next = await agreeOn(cluster, committed, { by: rest });
      const third = rest.find((server) => server !== next) ?? '';
      cluster.heal();
      cutOff(cluster, next);
      const elected = await leaderOf(cluster, { among: [old, third] });
      cluster.expect(
        elected === third,
        `${old} was elected with the vote of ${third}, which has applied ${told(committed)}, and ${old} does not have it`,
        Chronicle.of(cluster).latestReign?.election,
      );
      await agreeOn(cluster, put('z', round), { by: [old, third] });
      cluster.heal();
    }
  },
});

const backingUpFast = labTest<Raft>({
  id: 'B8',
  title: 'a leader skips fifty conflicting entries in a few round trips',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3, its last paragraphs' },
  guide:
    'Going back one entry with each refusal takes fifty round trips. Let the follower say conflictTerm and conflictIndex, and go ' +
    'back over a whole term at once; where its log is too short, to the first index that is missing.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [beside = ''] = except(cluster, old);
    const others = except(cluster, old, beside);
    cutOff(cluster, old, beside);
    for (let value = 0; value < 50; value++) propose(cluster, old, put('x', `lost ${value}`));
    await leaderOf(cluster, { among: others });
    for (let value = 0; value < 50; value++) {
      await agreeOn(cluster, put('x', `kept ${value}`), { by: others });
    }
    // Thirty more entries lie beyond the ends of the two old logs. With many more, the leader would take a snapshot.
    const leader = await leaderOf(cluster, { among: others });
    for (let value = 50; value < 80; value++) propose(cluster, leader, put('x', `kept ${value}`));
    await agreeOn(cluster, put('x', 'kept 80'), { by: others });
    // The present leader is cut off, so another server has to be elected. It first tries the end of its own log, and
    // the two old logs differ from it much earlier.
    const next = latestLeader(cluster) ?? '';
    cluster.heal();
    cutOff(cluster, next);
    const fromMs = cluster.nowMs;
    await agreeOn(cluster, put('x', 'the end'), { by: except(cluster, next) });
    expectFewRefusals(cluster, [old, beside], fromMs);
  },
});

const figure8 = labTest<Raft>({
  id: 'B9',
  title: 'Figure 8: an entry of an earlier term is not committed by counting its copies',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.2, Figure 8' },
  guide:
    'A leader commits by counting only entries of its own term: log[N].term === currentTerm. What is before them is committed with them.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      servers: 5,
      invariants: [votesGoToTheUpToDate, ...invariants],
    });
    const first = await agreeOn(cluster, put('x', 1));
    // (a) The first leader replicates an entry to one follower only.
    const [second = ''] = except(cluster, first);
    const rest = except(cluster, first, second);
    cluster.partition([first, second], rest);
    const entry = put('x', 'of the first leader');
    propose(cluster, first, entry);
    await cluster.runFor(30);
    // (b) One of the three others is elected, and appends an entry at the same index. Nobody else receives it.
    scatter(cluster);
    cluster.heal();
    cluster.partition([first], [second], rest);
    const isOneOfTheRest = (): boolean => rest.includes(latestLeader(cluster) ?? '');
    await cluster.runUntil(isOneOfTheRest, {
      withinMs: 5000,
      what: `${rest.join(', ')} elect one`,
    });
    const rival = cluster.need(latestLeader(cluster), 'there is a leader');
    scatter(cluster);
    propose(cluster, rival, put('x', 'of the rival'));
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    // (c) A server with the first entry is elected, and copies the entry to a third server. Now a majority has it.
    const [helper = '', last = ''] = rest.filter((server) => server !== rival);
    cluster.heal();
    cluster.partition([first, second, helper], [rival], [last]);
    await cluster.runUntil(() => hasAcknowledged(cluster, helper, told(entry)), {
      withinMs: 20 * ELECTION_TIMEOUT_MAX_MS,
      what: `${first} or ${second} is elected, and ${helper} acknowledges ${told(entry)}`,
      cause: () => voteForAnOldLog(cluster, first, helper, entry) ?? ignoredTerm(cluster),
    });
    // (d) The rival is elected before an entry of the new term is committed. It can win, because its last entry has a
    // later term than the first entry.
    scatter(cluster);
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    cluster.partition([rival, helper, last], [first], [second]);
    await agreeOn(cluster, put('x', 'after all'), { by: [rival, helper, last], withinMs: 12_000 });
    cluster.heal();
    await agreeOn(cluster, put('x', 'the end'));
  },
});

/** Returns true if a server has received an entry, and its acknowledgement has arrived. */
function hasAcknowledged(cluster: RaftCluster, server: NodeId, entry: string): boolean {
  const received = cluster.acts.findIndex(
    (act) =>
      act.kind === 'delivered' &&
      act.node === server &&
      act.message.kind === 'AppendEntries' &&
      act.message.entries.some((one) => one.kind === 'command' && told(one.command) === entry),
  );
  if (received === -1) return false;
  return cluster.acts
    .slice(received)
    .some(
      (act) =>
        act.kind === 'delivered' &&
        act.from === server &&
        act.message.kind === 'AppendEntriesReply' &&
        act.message.success,
    );
}

const logSafety = clusterProperty<Raft>({
  id: 'B10',
  title: 'all servers apply the same commands in the same order, whatever the network does',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 3, State Machine Safety' },
  guide:
    'Follow the index that the violated rule names: which two servers held different entries there, and which of them could ' +
    'be elected, or commit?',
  violates: 'no two servers apply different entries at the same index',
  scene: scene<Raft>({
    nodes: { server: [3, 5] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: requests<Raft>({
      to: 'server',
      request: fc.nat(999).map((value) => ({ kind: 'propose', command: append('x', `${value};`) })),
    }),
    operations: [1, 16],
    withinMs: 1500,
    faults: swarm({ except: ['crash', 'restart loop', 'full disk', 'slow disk'] }),
  }),
  invariants,
  prepare: askEverybody,
  liveness: allFollowOne,
  check: async (cluster) => {
    await agreeOn(cluster, append('x', 'the end'));
  },
  needs: [aLeaderWasCutOff, aLeaderWasReplaced],
});

export const partB: readonly LabTest[] = [
  agreement,
  aFollowerComesBack,
  littleWaste,
  noMajorityNoAgreement,
  manyAtOnce,
  uncommittedEntriesGo,
  onlyTheUpToDate,
  backingUpFast,
  figure8,
  logSafety,
  figure7,
  ...logProperties,
  aReplyOfAnEarlierTerm,
];
