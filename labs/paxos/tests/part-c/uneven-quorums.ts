// Part C: quorums of different sizes, and a quorum of phase 1 that contains none of phase 2.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { FlexibleSynod } from '../../contract.ts';
import { CHOSEN_WITHIN_MS } from '../synod.ts';

const ACCEPTORS = ['a1', 'a2', 'a3', 'a4'];
const NODES = {
  ...Object.fromEntries(ACCEPTORS.map((acceptor) => [acceptor, 'acceptor'])),
  p1: 'proposer-with-quorums',
};

/** a1 counts twice, and three votes are enough. */
const SMALL = [
  ['a1', 'a2'],
  ['a1', 'a3'],
  ['a1', 'a4'],
];
const LARGE = ['a2', 'a3', 'a4'];

/** A grid of two rows and two columns. */
const GRID = {
  promises: [
    ['a1', 'a3'],
    ['a2', 'a4'],
  ],
  acceptances: [
    ['a1', 'a2'],
    ['a3', 'a4'],
  ],
};

/** In each phase, an acceptor outside of the only whole quorum answers before that quorum is complete. */
async function oneAnswerMore(subject: Subject<FlexibleSynod>): Promise<void> {
  const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
  cluster.crash('a1');
  cluster.inject({ kind: 'link', atMs: 0, from: 'a4', to: 'p1', delayMs: 6 });
  const asked = cluster.request('p1', { kind: 'propose', value: 'red', quorums: GRID });
  await cluster.runUntil(() => asked.answered, {
    withinMs: CHOSEN_WITHIN_MS,
    what: 'p1 answers which value is chosen: a2, a3 and a4 answer. They contain the quorum {a2 a4} of phase 1 and {a3 a4} of phase 2, and a further answer does no harm',
  });
}

export const unevenQuorums: LabTest = labTest<FlexibleSynod>({
  id: 'C6',
  title: 'each quorum is enough, whatever its size',
  reading: { work: 'howard-2016', section: 'Flexible Paxos' },
  guide:
    'The quorums of one phase may have different sizes. After each answer, ask of every quorum whether all of its acceptors have answered.',
  run: async (subject) => {
    for (const [at, quorum] of SMALL.toSpliced(1, 0, LARGE).entries()) {
      // The large quorum stands at another place of the list each time.
      const sets = SMALL.toSpliced(at, 0, LARGE);
      const quorums = { promises: sets, acceptances: sets };
      const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
      for (const acceptor of ACCEPTORS) if (!quorum.includes(acceptor)) cluster.crash(acceptor);
      const asked = cluster.request('p1', { kind: 'propose', value: 'red', quorums });
      await cluster.runUntil(() => asked.answered, {
        withinMs: CHOSEN_WITHIN_MS,
        what: `p1 answers which value is chosen: it reaches {${quorum.join(' ')}}, a quorum of both phases`,
      });
    }
    await oneAnswerMore(subject);
  },
});

export const fastColumn: LabTest = labTest<FlexibleSynod>({
  id: 'C9',
  title: 'a row accepts, though only a column has promised',
  reading: { work: 'howard-2016', section: 'Flexible Paxos' },
  guide:
    'An acceptor may accept a ballot that it has not promised. Send Accept to all acceptors, and count each Accepted.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
    for (const to of ['a2', 'a4'])
      cluster.inject({ kind: 'rule', atMs: 0, message: 'Prepare', to, verdict: 'drop' });
    const asked = cluster.request('p1', { kind: 'propose', value: 'red', quorums: GRID });
    await cluster.runUntil(() => asked.answered, {
      withinMs: CHOSEN_WITHIN_MS,
      what: 'p1 answers which value is chosen: the column {a1 a3} promises, and all acceptors can accept',
    });
  },
});

/** a4 may promise alone, so no value is chosen without it. */
const NEEDS_ALL = { promises: [['a1', 'a2', 'a3'], ['a4']], acceptances: [ACCEPTORS] };

const ONLY_IF_EMPTY = ". With 'red' it waited; JavaScript takes the empty text for false";

/** Acceptors may send Accepted to all proposers, also to one that knows no quorums yet. */
async function askAListener(subject: Subject<FlexibleSynod>): Promise<void> {
  const cluster = subject.cluster({ nodes: { ...NODES, p2: NODES.p1 }, network: { delayMs: 5 } });
  cluster.crash('a4');
  for (const proposer of ['p1', 'p2']) {
    cluster.request(proposer, { kind: 'propose', value: 'red', quorums: NEEDS_ALL });
    await cluster.runFor(500);
  }
  const early = cluster.operations.find(({ answered }) => answered);
  cluster.expect(
    early === undefined,
    `${early?.node} answered that a value is chosen. The only quorum of phase 2 is {a1 a2 a3 a4}, and a4 is down`,
    early,
    'If a proposer learns from the ballots of others, it needs a quorum of phase 2 there too. Before its first request it knows no quorums, so it can conclude nothing from Accepted.',
  );
}

export const namedByAMajority: LabTest = labTest<FlexibleSynod>({
  id: 'C10',
  title: 'a proposal that a majority names in its promises may not be chosen yet',
  reading: { work: 'howard-2016', section: 'Flexible Paxos' },
  guide:
    'Only a quorum of phase 2 chooses a value. Look for each place in which your proposer still counts a majority, also where it leaves out phase 2.',
  run: async (subject) => {
    for (const value of ['red', '']) {
      const cluster = subject.cluster({ nodes: NODES, network: { delayMs: 5 } });
      cluster.crash('a4');
      const asked = cluster.request('p1', { kind: 'propose', value, quorums: NEEDS_ALL });
      await cluster.runFor(1000);
      cluster.expect(
        !asked.answered,
        `p1 answered that '${asked.response?.value ?? ''}' is chosen. The only quorum of phase 2 is {a1 a2 a3 a4}, and a4 is down${value === '' ? ONLY_IF_EMPTY : ''}`,
        asked,
      );
      cluster.restart('a4');
      await cluster.runUntil(() => asked.answered, {
        withinMs: 2 * CHOSEN_WITHIN_MS,
        what: 'p1 answers which value is chosen: all acceptors are up',
      });
    }
    await askAListener(subject);
  },
});
