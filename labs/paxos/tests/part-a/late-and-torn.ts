// Scenes of part A that random networks seldom reach: answers that belong to an old ballot, and crashes between two
// effects.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { acceptedBy, chosenFor, cutOff, lose, propose, restart, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';

const invariants = synodLaws;

/** The delay of a late message. Meanwhile its proposer begins other ballots. */
const LATE_MS = 1500;

const aLatePromise = labTest<Synod>({
  id: 'A15',
  title: 'a promise counts only for its own ballot, and only once',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'What an acceptor had accepted when it promised ballot 1 says nothing about what it accepted since. Compare the ballot of each Promised with the present one, and count each acceptor once.',
  run: async (subject) => {
    const cluster = synod(subject, { invariants });
    const late = { kind: 'rule', atMs: 0, message: 'Promised', verdict: 'delay' } as const;
    cluster.inject({ ...late, from: 'a2', to: 'p1', byMs: LATE_MS, forMs: 20 });
    cluster.cutOneWay('p1', 'a3');
    const first = propose(cluster, 'p1', 'red');
    // By then a2 has promised the first ballot. Its answer is late.
    await cluster.runFor(8);
    // From now on p1 reaches a1 alone, and tries again and again. The other two choose a value.
    cluster.cutOneWay('p1', 'a2');
    cluster.cutOneWay('p2', 'a1');
    await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
    await cluster.runFor(LATE_MS + 500);
    cluster.heal();
    const value = await chosenFor(cluster, first);
    cluster.expect(value === 'blue', `'blue' was chosen, and p1 answered that '${value}' is`);
    await promiseBeforeTheOthers(subject);
    await refuseAfterAPromise(subject);
    await promiseAlone(subject, 'late');
    await promiseAlone(subject, 'twice');
  },
});

/**
 * Only a1 promises the later ballots of p1. The scene judges the Accept itself: if p1 sends it only to the acceptors that have
 * answered, the harm shows only several ballots later.
 */
async function promiseAlone(subject: Subject<Synod>, other: 'late' | 'twice'): Promise<void> {
  const cluster = synod(subject, { invariants });
  const promises = { kind: 'rule', atMs: 0, message: 'Promised' } as const;
  cluster.crash('a3');
  if (other === 'late') {
    cluster.inject({ ...promises, from: 'a2', verdict: 'delay', byMs: LATE_MS });
    cluster.inject({ ...promises, from: 'a1', verdict: 'drop', forMs: LATE_MS / 2 });
    cluster.inject({ kind: 'crash', atMs: LATE_MS / 4, node: 'a2' });
  } else {
    cluster.crash('a2');
    cluster.inject({ ...promises, verdict: 'duplicate' });
  }
  propose(cluster, 'p1', 'red');
  await cluster.runFor(other === 'late' ? 2 * LATE_MS : LATE_MS / 4);
  const [accept] = cluster.sent(({ message }) => message.kind === 'Accept');
  if (accept?.message.kind !== 'Accept') return;
  const { ballot } = accept.message;
  const promisers = new Set(
    cluster
      .delivered(
        ({ event, message }) =>
          event <= accept.event && message.kind === 'Promised' && message.ballot === ballot,
      )
      .map(({ from }) => from),
  );
  // The owner of the lowest ballot may leave out its phase 1.
  cluster.expect(
    promisers.size !== 1,
    `p1 sent Accept for ballot ${ballot}, which only ${[...promisers].join()} had promised it`,
    accept,
    'Count only the promises of the present ballot, and each acceptor once.',
  );
}

/** As above, with many late promises. At least one of them arrives before the first promise of the present ballot. */
async function promiseBeforeTheOthers(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { invariants });
  const late = { kind: 'rule', atMs: 0, message: 'Promised', verdict: 'delay' } as const;
  cluster.inject({ ...late, from: 'a2', to: 'p1', byMs: LATE_MS, forMs: 800 });
  const slow = { kind: 'link', atMs: 0, from: 'a1', to: 'p1', delayMs: 30 } as const;
  cluster.inject({ ...slow, forMs: 2 * LATE_MS });
  cluster.cutOneWay('p1', 'a3');
  const first = propose(cluster, 'p1', 'red');
  await cluster.runFor(800);
  cluster.cutOneWay('p1', 'a2');
  cluster.cutOneWay('p2', 'a1');
  const chosen = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
  await cluster.runFor(2 * LATE_MS);
  cluster.heal();
  const value = await chosenFor(cluster, first);
  cluster.expect(value === chosen, `'${chosen}' was chosen, and p1 answered that '${value}' is`);
}

/**
 * a1 promises the first ballot of p1, and a2 refuses it. Meanwhile p2 gets a value chosen by both. Then p1 begins another ballot, and
 * a3 is the first to answer: a3 and the old promise of a1 are no majority.
 */
async function refuseAfterAPromise(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, { invariants });
  const first = { kind: 'rule', atMs: 0, message: 'Prepare', from: 'p1', forMs: 1 } as const;
  cluster.inject({ ...first, to: 'a2', verdict: 'delay', byMs: 10 });
  cluster.inject({ ...first, to: 'a3', verdict: 'drop' });
  cluster.cutOneWay('p2', 'a3');
  const asked = propose(cluster, 'p1', 'red');
  await cluster.runFor(1);
  const other = propose(cluster, 'p2', 'blue');
  await cluster.runFor(15);
  for (const to of ['a1', 'a2']) {
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'p1', to, delayMs: 300, forMs: 200 });
  }
  const values = [await chosenFor(cluster, other), await chosenFor(cluster, asked)];
  cluster.expect(
    values[0] === values[1],
    `p2 answered that '${values[0]}' is chosen, and p1 that '${values[1]}' is`,
  );
}

/** As in {@link aLateAcceptance}, but a refusal ends the first ballot. Either proposer may have the higher one. */
async function refuseAfterAVote(subject: Subject<Synod>): Promise<void> {
  for (const [proposer, rival] of [
    ['p1', 'p2'],
    ['p2', 'p1'],
  ] as const) {
    const cluster = synod(subject, { invariants });
    cutOff(cluster, 'a3');
    cluster.cutOneWay(rival, 'a1');
    propose(cluster, proposer, 'red');
    await cluster.runFor(1);
    propose(cluster, rival, 'blue');
    // By then a1 has accepted, a2 has refused, and both answers have arrived.
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.crash(rival);
    lose(cluster, 'Accept', { to: 'a1' });
    await cluster.runFor(LATE_MS);
  }
}

const aLateAcceptance = labTest<Synod>({
  id: 'A16',
  title: 'acceptances of different ballots do not make a majority together',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    'A value is chosen when a majority has accepted one and the same proposal. Begin to count anew with each ballot, and compare the ballot of each Accepted.',
  run: async (subject) => {
    // In the first ballot, only a1 accepts the value. In a later one, only a2 does. The answer of a1 comes after that, or before.
    for (const isLate of [true, false]) {
      const cluster = synod(subject, { invariants });
      const late = { kind: 'rule', atMs: 0, message: 'Accepted', verdict: 'delay' } as const;
      if (isLate) cluster.inject({ ...late, from: 'a1', byMs: LATE_MS, forMs: 40 });
      cutOff(cluster, 'a3');
      lose(cluster, 'Accept', { to: 'a2' });
      const asked = propose(cluster, 'p1', 'red');
      await acceptedBy(cluster, 'red', 'a1');
      cluster.heal();
      cutOff(cluster, 'a3');
      lose(cluster, 'Accept', { to: 'a1' });
      await acceptedBy(cluster, 'red', 'a2');
      await cluster.runFor(LATE_MS + 200);
      cluster.heal();
      await chosenFor(cluster, asked);
    }
    await refuseAfterAVote(subject);
  },
});

/** More effects than an acceptor needs to handle a message: writes, a sync, deletions and the answer. */
const MOST_EFFECTS = 6;

const COPY_WAITS =
  'In this scene each Accept arrives twice, and a1 crashes right after its first Accepted. If you save on a timer, the answer to a copy has to wait for that save, too.';

async function crashAfterACopy(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, {
    acceptors: 1,
    invariants: invariants.map((law) => ({ ...law, advice: COPY_WAITS })),
  });
  cluster.inject({ kind: 'link', atMs: 0, from: 'p1', to: 'a1', duplicateProbability: 1 });
  propose(cluster, 'p1', 'red');
  await acceptedBy(cluster, 'red', 'a1');
  cluster.crash('p1');
  await restart(cluster, 'a1');
  await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
}

const savedBeforeSaid = labTest<Synod>({
  id: 'A17',
  title: 'an acceptor that crashes while it answers has not said more than it remembers',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'First write and sync, then send. If it is the other way round, a crash in between leaves an answer that the acceptor knows nothing about.',
  run: async (subject) => {
    for (let effects = 1; effects <= MOST_EFFECTS; effects++) {
      const cluster = synod(subject, { invariants });
      cutOff(cluster, 'a3');
      const asked = propose(cluster, 'p1', 'red');
      // Both acceptors have promised. a1 crashes while it handles the Accept that follows.
      await cluster.runFor(9);
      cluster.crash('a1', { afterEffects: effects, ignoreTimers: true });
      await cluster.runFor(12);
      // If the handler had fewer effects, the planned crash has not happened, and a1 crashes below.
      cluster.resume('a1');
      cluster.crash('p1');
      await restart(cluster, 'a1');
      cluster.heal();
      cutOff(cluster, 'a2');
      const value = await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
      const said = asked.response?.value ?? value;
      cluster.expect(
        said === value,
        `p1 answered that '${said}' is chosen, and p2 that '${value}' is`,
      );
    }
    await crashAfterACopy(subject);
  },
});

export const lateAndTorn: readonly LabTest[] = [aLatePromise, aLateAcceptance, savedBeforeSaid];
