// Part A: acceptors and proposers that choose one value (§2 of Paxos Made Simple).

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Synod } from '../contract.ts';
import { ROUND_TRIP_MS } from '../given.ts';
import { duel } from './part-a/duel.ts';
import { everyBallot } from './part-a/every-ballot.ts';
import {
  acceptedBy,
  chosenFor,
  CHOSEN_WITHIN_MS,
  cutOff,
  lose,
  propose,
  restart,
  synod,
} from './synod.ts';
import { fourAcceptors } from './part-a/four-acceptors.ts';
import { lateAndTorn } from './part-a/late-and-torn.ts';
import { returningValue } from './part-a/returning-value.ts';
import { sevenAcceptors } from './part-a/seven-acceptors.ts';
import { chosenAfterAClimb } from './part-a/silent-refusals.ts';
import { synodLaws } from './synod-laws.ts';
import { synodProperties } from './part-a/synod-properties.ts';

const invariants = synodLaws;

const oneProposer = labTest<Synod>({
  id: 'A1',
  title: 'a value that is proposed alone is chosen, and its proposer says so',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    "In Proposer.onRequest send { kind: 'Prepare', ballot } to every acceptor. An acceptor answers Promised. With the promises of a majority " +
    "send Accept; with the Accepted of a majority respond { kind: 'chosen', value }.",
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 1, invariants });
    const value = await chosenFor(cluster, propose(cluster, 'p1', 'red'));
    cluster.expect(
      value === 'red',
      `p1 proposed 'red', alone, and answered that '${value}' is chosen`,
    );
    const again = await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
    cluster.expect(
      again === 'red',
      `'red' was chosen before p1 was asked to propose 'blue', and it answered that '${again}' is chosen`,
    );
  },
});

const aMajority = labTest<Synod>({
  id: 'A2',
  title: 'a majority of all acceptors is enough, and nothing less is',
  reading: { work: 'lamport-2001', section: '§2.1' },
  guide:
    'Compare the number of answers with majority(acceptorsOf(this.peers).length): a majority of all acceptors, whether they answer or not.',
  run: async (subject) => {
    const cluster = synod(subject, { acceptors: 5, proposers: 1, invariants });
    cutOff(cluster, 'a1', 'a2', 'a3');
    const asked = propose(cluster, 'p1', 'red');
    await cluster.runFor(2000);
    cluster.expect(
      !asked.answered,
      'p1 could reach two of five acceptors, and answered that a value is chosen',
    );
    cluster.heal();
    cutOff(cluster, 'a4', 'a5');
    await chosenFor(cluster, asked, 'p1 answers, now that it reaches three of five acceptors');
    await fourAcceptors(subject);
    await sevenAcceptors(subject);
  },
});

const aChosenValueStays = labTest<Synod>({
  id: 'A3',
  title: 'a proposer that comes later finds the value that is chosen',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'A Promised names the proposal that the acceptor has accepted. If any of them does, propose that value, and not the one that you were asked for.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    // Two of three acceptors accept the value, and their answers to p1 are lost.
    cutOff(cluster, 'a3');
    lose(cluster, 'Accepted', { to: 'p1' });
    propose(cluster, 'p1', 'red');
    await acceptedBy(cluster, 'red', 'a1', 'a2');
    cluster.crash('p1');
    cluster.heal();
    // Now p2 reaches a2, which has accepted the value, and a3, which has not.
    cutOff(cluster, 'a1');
    const value = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    cluster.expect(
      value === 'red',
      `a1 and a2 had accepted 'red', which is a majority, and p2 answered that '${value}' is chosen`,
    );
  },
});

const theHighestCounts = labTest<Synod>({
  id: 'A4',
  title: 'of several accepted proposals, the one with the highest ballot counts',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide:
    'Among the proposals that the promises name, take the value of the one with the highest ballot: not the first one, not the most frequent one.',
  run: async (subject) => {
    // In the first round, the acceptors with the old value answer first. In the second round, they answer last.
    for (const [old, latest] of [
      [['a1', 'a2'], 'a3'],
      [['a4', 'a5'], 'a1'],
    ] as const) {
      const cluster = synod(subject, { acceptors: 5, proposers: 3, invariants });
      const others = ['a1', 'a2', 'a3', 'a4', 'a5'].filter(
        (acceptor) => !old.includes(acceptor as never),
      );
      // Three acceptors promise, and two of them accept 'red'. That is no majority.
      const [third = '', ...away] = others;
      cutOff(cluster, ...away);
      lose(cluster, 'Accept', { to: third });
      propose(cluster, 'p1', 'red');
      await acceptedBy(cluster, 'red', ...old);
      cluster.crash('p1');
      cluster.heal();
      // The other three choose 'blue' in a higher ballot, and nobody learns of it.
      cutOff(cluster, ...old);
      lose(cluster, 'Accepted', { to: 'p2' });
      propose(cluster, 'p2', 'blue');
      await acceptedBy(cluster, 'blue', ...others);
      cluster.crash('p2');
      cluster.heal();
      // The third proposer reaches both acceptors with 'red', and one acceptor with 'blue'.
      cutOff(cluster, ...others.filter((acceptor) => acceptor !== latest));
      const value = await chosenFor(cluster, propose(cluster, 'p3', 'green'));
      cluster.expect(
        value === 'blue',
        `${others.join(', ')} had accepted 'blue' in the higher ballot, and p3 answered that '${value}' is chosen`,
      );
    }
    await returningValue(subject);
  },
});

const aLateAccept = labTest<Synod>({
  id: 'A5',
  title: 'a request to accept that comes after a higher promise is not accepted',
  reading: { work: 'lamport-2001', section: '§2.2, P1a' },
  guide:
    'An acceptor remembers the highest ballot that it has promised, and also the ballots that it accepts. It does nothing about a lower one.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    cluster.inject({
      kind: 'rule',
      atMs: 0,
      message: 'Accept',
      from: 'p1',
      verdict: 'delay',
      byMs: 1000,
      forMs: 30,
    });
    propose(cluster, 'p1', 'red');
    await cluster.runFor(12);
    // p1 crashes, so that it begins no other ballot before its delayed Accept arrives.
    cluster.crash('p1');
    const second = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    await restart(cluster, 'p1');
    await cluster.runFor(1500);
    const third = await chosenAfterAClimb(cluster, propose(cluster, 'p1', 'green'));
    cluster.expect(
      third === second,
      `p2 answered that '${second}' is chosen; then the old request of p1 arrived, and p1 answered that '${third}' is`,
    );
  },
});

const acceptingIsAPromise = labTest<Synod>({
  id: 'A6',
  title: 'an acceptor that has accepted a ballot promises no lower one',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'An acceptor may be asked to accept a ballot whose Prepare it never got. From then on this ballot counts like a promise: remember it as one.',
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 3, invariants });
    const rule = { kind: 'rule', atMs: 0 } as const;
    // The messages of p1 to a3 are very slow, and no other acceptor accepts its proposal.
    cluster.inject({ ...rule, from: 'p1', to: 'a3', verdict: 'delay', byMs: 400, forMs: 20 });
    lose(cluster, 'Accept', { from: 'p1', to: 'a1' });
    lose(cluster, 'Accept', { from: 'p1', to: 'a2' });
    propose(cluster, 'p1', 'red');
    await cluster.runFor(12);
    cluster.crash('p1');
    cluster.heal();
    // The ballot of p2 is higher. Its first Prepare does not reach a3, but its Accept does.
    const first = { ...rule, atMs: 12, from: 'p2', verdict: 'drop', forMs: 40 } as const;
    cluster.inject({ ...first, message: 'Prepare', to: 'a3' });
    cluster.inject({ ...first, message: 'Accept', to: 'a1' });
    const chosen = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    // Now the messages of p1 arrive at a3. Then p3 reaches only a1 and a3.
    await cluster.runFor(600);
    cutOff(cluster, 'a2');
    const value = await chosenFor(cluster, propose(cluster, 'p3', 'green'));
    cluster.expect(value === chosen, `'${chosen}' was chosen, and p3 answered that '${value}' is`);
  },
});

const aDuel = labTest<Synod>({
  id: 'A7',
  title: 'proposers that stop each other do not do so for ever',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide:
    'A proposer whose ballot was overtaken tries again with a higher one. If all wait equally long before they do, they overtake each other again: wait for a random time.',
  run: async (subject) => {
    const cluster = synod(subject, { acceptors: 5, proposers: 4, invariants });
    const asked = ['red', 'blue', 'green', 'black'].map((value, at) =>
      propose(cluster, `p${at + 1}`, value),
    );
    await cluster.runUntil(() => asked.every(({ answered }) => answered), {
      withinMs: 2 * CHOSEN_WITHIN_MS,
      what: 'four proposers that began at the same time all learn which value is chosen',
    });
    await duel(subject);
  },
});

const farBehind = labTest<Synod>({
  id: 'A8',
  title: 'a proposer whose ballots are far too low catches up',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'An acceptor that does nothing about a ballot can say which one it has promised: Refused has both. Begin the next ballot above it. If your acceptors are silent instead, begin a higher ballot after each time-out.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    // For a long time p1 reaches one acceptor, and tries again and again.
    cutOff(cluster, 'a2', 'a3');
    propose(cluster, 'p1', 'red');
    await cluster.runFor(30_000);
    cluster.crash('p1');
    cluster.heal();
    cutOff(cluster, 'a3');
    await chosenAfterAClimb(
      cluster,
      propose(cluster, 'p2', 'blue'),
      'p2 gets a value chosen, though a1 has promised a ballot that is far above its own',
      2500,
    );
  },
});

const promisesSurvive = labTest<Synod>({
  id: 'A9',
  title: 'an acceptor that restarts keeps its promise, and what it has accepted',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'Before an acceptor answers, both have to be on its disk: the ballot that it has promised, and the proposal that it has accepted. Read them in onStart.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    // First a promise: all acceptors give one to p2, restart, and are then asked to accept an older proposal.
    const late = { kind: 'rule', atMs: 0, message: 'Accept', verdict: 'delay' } as const;
    cluster.inject({ ...late, from: 'p1', byMs: 300, forMs: 20 });
    propose(cluster, 'p1', 'red');
    await cluster.runFor(12);
    cluster.crash('p1');
    lose(cluster, 'Accept', { from: 'p2' });
    propose(cluster, 'p2', 'blue');
    await cluster.runFor(100);
    cluster.crash('p2');
    await restart(cluster, 'a1', 'a2', 'a3');
    await cluster.runFor(300);
    cluster.heal();
    await restart(cluster, 'p2');
    const value = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    // Then an acceptance: all acceptors restart when a value is chosen.
    await restart(cluster, 'a1', 'a2', 'a3');
    await restart(cluster, 'p1');
    const later = await chosenAfterAClimb(cluster, propose(cluster, 'p1', 'green'));
    cluster.expect(
      later === value,
      `'${value}' was chosen, all acceptors restarted, and then p1 answered that '${later}' is chosen`,
    );
  },
});

const ballotsAreNotUsedAgain = labTest<Synod>({
  id: 'A10',
  title: 'a proposer that restarts does not use its old ballots again',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'After a restart, a proposer must not begin with its first ballot again: answers to the old one may be under way. Save each ballot before you use it.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    // One acceptor accepts the value. Then p1 restarts, and reaches the other two.
    cutOff(cluster, 'a3');
    lose(cluster, 'Accept', { to: 'a2' });
    propose(cluster, 'p1', 'red');
    await acceptedBy(cluster, 'red', 'a1');
    await restart(cluster, 'p1');
    cluster.heal();
    cutOff(cluster, 'a1');
    const value = await chosenFor(cluster, propose(cluster, 'p1', 'blue'));
    cluster.heal();
    cutOff(cluster, 'a3');
    const later = await chosenAfterAClimb(cluster, propose(cluster, 'p2', 'green'));
    cluster.expect(
      later === value,
      `p1 restarted and answered that '${value}' is chosen; then p2 answered that '${later}' is`,
    );
    await beginAnotherBallot(subject);
  },
});

/**
 * p1 finds 'blue' and proposes it, and that is lost. Its next promises name nothing, so it may propose 'red': in another ballot.
 */
async function beginAnotherBallot(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { invariants });
  for (const to of ['a2', 'a3']) lose(cluster, 'Accept', { to });
  propose(cluster, 'p2', 'blue');
  await acceptedBy(cluster, 'blue', 'a1');
  cluster.crash('p2');
  cluster.heal();
  cutOff(cluster, 'a3');
  lose(cluster, 'Accept', {});
  const asked = propose(cluster, 'p1', 'red');
  await cluster.runUntil(
    () =>
      cluster.sent(({ node, message }) => node === 'p1' && message.kind === 'Accept').length > 0,
    { withinMs: CHOSEN_WITHIN_MS, what: 'p1 proposes a value: two of three acceptors promise' },
  );
  cluster.heal();
  cutOff(cluster, 'a1');
  await chosenFor(cluster, asked);
}

const twoRoundTrips = labTest<Synod>({
  id: 'A11',
  title: 'without a rival, a value is chosen in two round trips',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'Send Accept as soon as the last promise of a majority is there, and answer as soon as a majority has accepted. Do not wait for a timer, nor for all.',
  run: async (subject) => {
    const cluster = synod(subject, { acceptors: 5, invariants });
    cutOff(cluster, 'a4', 'a5');
    const asked = propose(cluster, 'p1', 'red');
    await chosenFor(cluster, asked);
    // A proposer may wait before its first ballot, as before any other.
    const [first] = cluster.sent(({ message }) => message.kind === 'Prepare');
    const tookMs = (asked.answeredAtMs ?? 0) - (first?.atMs ?? asked.invokedAtMs);
    cluster.expect(
      tookMs <= 2 * ROUND_TRIP_MS,
      `a message takes 5 ms, so two round trips take 20; p1 answered ${Math.round(tookMs)} ms after its first Prepare`,
    );
    // A proposer that goes on after its answer sends more and more.
    await cluster.runFor(2000);
    const sent = cluster.sent().length;
    cluster.expect(
      sent <= 60,
      `within two seconds, one value for one proposer took ${sent} messages; 16 are enough`,
    );
  },
});

export const partA: readonly LabTest[] = [
  oneProposer,
  aMajority,
  aChosenValueStays,
  theHighestCounts,
  aLateAccept,
  acceptingIsAPromise,
  aDuel,
  farBehind,
  promisesSurvive,
  ballotsAreNotUsedAgain,
  twoRoundTrips,
  ...synodProperties,
  ...everyBallot,
  ...lateAndTorn,
];
