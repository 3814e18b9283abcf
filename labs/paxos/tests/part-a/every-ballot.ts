// Tests every possible run of three acceptors, two proposers and two ballots: all orders in which messages can arrive.
// A message that never arrives is a lost one.

import {
  clusterExploration,
  type Exploration,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import type { SynodMessage } from '../../given.ts';
import { acceptedBy, chosenFor, cutOff, propose, synod } from '../synod.ts';

type Property = Exploration<Synod>['properties'][number];
type State = Parameters<Property['holds']>[0];

const TWO_PROPOSERS = {
  nodes: { a1: 'acceptor', a2: 'acceptor', a3: 'acceptor', p1: 'proposer', p2: 'proposer' },
  requests: [
    { node: 'p1', request: { kind: 'propose', value: 'red' } },
    { node: 'p2', request: { kind: 'propose', value: 'blue' } },
  ],
  draws: [0],
  outputs: [],
} as const satisfies Partial<Exploration<Synod>>;

const oneValue: Property = {
  kind: 'always',
  name: 'only a single value is chosen',
  holds: (state) => {
    const [first, second] = chosenIn(state);
    if (first === undefined || second === undefined || first.value === second.value) return true;
    return `${first.node} answers '${first.value}', and ${second.node} answers '${second.value}'`;
  },
};

const theOtherValueIsFound: Property = {
  kind: 'sometimes',
  name: "a proposer answers with the other one's value",
  holds: (state) =>
    chosenIn(state).some(({ node, value }) => value === (node === 'p1' ? 'blue' : 'red')),
};

const everyOrder = clusterExploration<Synod>({
  id: 'A14',
  title: 'in every run of three acceptors, two proposers and two ballots, one value is chosen',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide:
    'This test tries every order in which the messages of two ballots can come, so it needs no luck. First make A1 to A6 pass. The run above is a shortest one.',
  violates: 'only a single value is chosen',
  explore: {
    ...TWO_PROPOSERS,
    timers: 0,
    // A refusal only tells a proposer to begin another ballot, and each proposer has one ballot here. Acceptors are
    // interchangeable, so only a1 and a2 promise anything to p1.
    isLost: ({ from, to, message }) => {
      const { kind } = message as SynodMessage;
      return kind === 'Refused' || (kind === 'Promised' && from === 'a3' && to === 'p1');
    },
    states: 100_000,
    properties: [oneValue, theOtherValueIsFound],
  },
  inTime: theSecondFindsTheFirst,
});

async function theSecondFindsTheFirst(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject);
  const asked = propose(cluster, 'p1', 'red');
  await acceptedBy(cluster, 'red', 'a1', 'a2');
  await chosenFor(cluster, asked);
  cutOff(cluster, 'a1', 'p1');
  await chosenFor(cluster, propose(cluster, 'p2', 'blue'));
}

function chosenIn({ histories }: State): { readonly node: string; readonly value: string }[] {
  return Object.entries(histories).flatMap(([node, history]) =>
    history.flatMap((event) =>
      event.kind === 'end' ? [{ node, value: (event.result as { value: string }).value }] : [],
    ),
  );
}

export const everyBallot: readonly LabTest[] = [everyOrder];
