// Part C: names of acceptors that begin alike, and a quorum without any acceptor.

import { labTest, type LabTest } from '@netsplit/harness';
import type { FlexibleSynod } from '../../contract.ts';
import type { Quorums } from '../../given.ts';
import { CHOSEN_WITHIN_MS } from '../synod.ts';

const reading = { work: 'howard-2016', section: 'Flexible Paxos' };

const WHOLE_NAMES =
  'Compare whole names, in any order: a10 begins with a1, and sort() puts it before a2.';

/** One quorum of each phase, and whether they meet. */
const PAIRS = [
  [['a1'], ['a10', 'a11'], false],
  [['a1', 'a2'], ['a12', 'a21'], false],
  [['a2', 'a10'], ['a10'], true],
  [['a10', 'a2'], ['a2'], true],
  [['a10', 'a2'], ['a9', 'a10'], true],
  [['a1', 'a5', 'a10'], ['a2', 'a5', 'a11'], true],
  [[], ['a1'], false],
  [[], [], false],
] as const;

const oddPairs = labTest<FlexibleSynod>({
  id: 'C7',
  title: 'a1 is not a10, and an empty quorum meets no other',
  reading,
  guide: `Two quorums meet if some acceptor is in both. So an empty quorum meets none. ${WHOLE_NAMES}`,
  run: async (subject) => {
    const functions = subject.functions();
    for (const [one, other, doMeet] of PAIRS) {
      for (const [first, second] of [
        [one, other],
        [other, one],
      ] as const) {
        const answer = functions.call('quorumsMeet', { promises: [first], acceptances: [second] });
        functions.expect(
          answer === doMeet,
          `quorumsMeet says ${answer}. The quorum of phase 1 is {${first.join(' ')}}, that of phase 2 is {${second.join(' ')}}, and they have ${doMeet ? 'an' : 'no'} acceptor in common`,
        );
      }
    }
  },
});

const ELEVEN = Array.from({ length: 11 }, (_, at) => `a${at + 1}`);
const SETS = [
  ['a1', 'a2'],
  ['a2', 'a10', 'a11'],
];
const QUORUMS: Quorums = { promises: SETS, acceptances: SETS };

const elevenAcceptors = labTest<FlexibleSynod>({
  id: 'C8',
  title: 'among eleven acceptors, a10 does not answer for a1',
  reading,
  guide: WHOLE_NAMES,
  run: async (subject) => {
    const nodes = {
      ...Object.fromEntries(ELEVEN.map((acceptor) => [acceptor, 'acceptor'])),
      p1: 'proposer-with-quorums',
    };
    const cluster = subject.cluster({ nodes, network: { delayMs: 5 } });
    for (const acceptor of ELEVEN) if (!['a2', 'a10'].includes(acceptor)) cluster.crash(acceptor);
    const asked = cluster.request('p1', { kind: 'propose', value: 'red', quorums: QUORUMS });
    await cluster.runFor(200);
    cluster.expect(
      !asked.answered,
      `p1 reaches only a2 and a10, and answered '${asked.response?.value ?? ''}'. The quorums are {a1 a2} and {a2 a10 a11}`,
      asked,
    );
    cluster.restart('a11');
    await cluster.runUntil(() => asked.answered, {
      withinMs: CHOSEN_WITHIN_MS,
      what: 'p1 answers which value is chosen: it reaches {a2 a10 a11}, a quorum of both phases',
    });
  },
});

export const oddQuorums: readonly LabTest[] = [oddPairs, elevenAcceptors];
