// Part B: searches from the rare states of B39 and B40 that try all runs of seven steps. They first drop most old messages,
// and leave out the clients' search for a leader.

import { type Allows, type LabTest, stagedSearch } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  answersOf,
  around,
  ask,
  chooseTheSecond,
  FIVE,
  inTime,
  isTooEarly,
  leaveAHole,
  mentions,
  requests,
  SEARCHED,
  thirdBallot,
  THREE,
  twoBallots,
  VALUES,
} from './log-stages.ts';

type Envelope = Parameters<Allows>[1]['messages'][number];

const CLIENTS = Object.keys(VALUES);

/** A message to a client without any value is no answer. It only sends the client to another replica. */
function isRedirect(envelope: Envelope): boolean {
  return (
    CLIENTS.includes(envelope.to) &&
    !Object.values(VALUES).some((values) => values.some((value) => mentions(envelope, value)))
  );
}

/** The reference needs 43,000 states in B45, and 67,000 in B46. */
const SEVEN_STEPS = { steps: 7, states: 100_000 };

const VOTERS = ['r4', 'r5'];
const SIDE = ['r1', ...VOTERS];

const threeBallots = stagedSearch<ReplicatedLog>({
  id: 'B45',
  title: 'in longer runs after three ballots for one slot, only the votes of one ballot choose',
  reading: { work: 'lamport-2001', section: '§2.3' },
  guide:
    'First make B39 pass. r3 accepted (a) in the first ballot and (b) in the second. Its first answer may still arrive, also after r1 was replaced or has begun another ballot.',
  violates: 'all replicas apply the same sequence of commands',
  explore: {
    ...SEARCHED,
    nodes: FIVE,
    requests: requests(1),
    states: 12_000,
    // No stage lets the voters hear each other.
    isLost: (one) =>
      isRedirect(one) ||
      (one.from !== one.to && VOTERS.includes(one.from) && VOTERS.includes(one.to)),
  },
  stages: (stages) => {
    twoBallots(stages);
    // The request of c1 may now reach r1 and the voters at any time, so c1 needs no timer.
    for (const voter of VOTERS) ask(stages, 'c1', voter, 1);
    stages.drop(({ from, to }) => !['r3', 'c1'].includes(from) || !SIDE.includes(to));
    thirdBallot(stages);
    const links = around('r1', VOTERS, ['r3']);
    const allows: Allows = (step, state) => {
      if (step.kind === 'timer') return SIDE.includes(step.node);
      if (step.kind !== 'deliver') return false;
      const isOwn = step.from === 'c1' || step.from === step.to;
      return isOwn ? SIDE.includes(step.to) : links(step, state);
    };
    if (stages.explore(SEVEN_STEPS, allows, isTooEarly)) chooseTheSecond(stages);
  },
  inTime,
});

const afterAHole = stagedSearch<ReplicatedLog>({
  id: 'B46',
  title: 'in longer runs after a hole in the log, any replica may lead, and the logs agree',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B40 pass. r1 may know that (b) is chosen for the second slot while the first is open. A new leader that hears this from r1 has to finish the first slot before it applies (b). It applies a command only when a majority has accepted it.',
  violates: 'all replicas apply the same sequence of commands',
  explore: { ...SEARCHED, nodes: THREE, requests: requests(2), states: 12_000, isLost: isRedirect },
  stages: (stages) => {
    leaveAHole(stages);
    // A request may now reach any replica at any time, so a client needs no timer until it has an answer.
    for (const client of CLIENTS)
      for (const replica of ['r2', 'r3']) ask(stages, client, replica, 1);
    // A client queues its second command, so an answer sets it off without a further step.
    for (const client of CLIENTS)
      stages.reach(
        `${client} has its second request`,
        (step) => step.kind === 'request' && step.node === client,
        ({ histories }) => histories[client]?.filter(({ kind }) => kind === 'begin').length === 2,
      );
    stages.drop(({ from }) => !CLIENTS.includes(from));
    stages.explore(
      SEVEN_STEPS,
      (step, state) =>
        step.kind !== 'timer' ||
        !CLIENTS.includes(step.node) ||
        answersOf(state, step.node).length > 0,
    );
  },
  inTime,
});

export const deepLogs: readonly LabTest[] = [threeBallots, afterAHole];
