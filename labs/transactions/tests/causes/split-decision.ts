// Part B. Two nodes of three-phase commit decide differently. The messages before the first decision show which step was left out.

import { type Explainer, type Finding, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

function arrivalIn(cluster: Run, event: number) {
  return cluster.delivered((act) => act.event === event)[0];
}

function onAnAnnouncement(cluster: Run, decided: number): Found {
  const arrival = arrivalIn(cluster, decided);
  if (arrival === undefined || arrival.from === COORDINATOR) return undefined;
  const { node, from, message, sentBy } = arrival;
  return {
    sentence: `${node} decided on the message '${nameOf(message)}', which ${from} sent in #${sentBy} without an output of its own`,
    advice:
      'An announcement of a state is no decision, because its sender may crash before all have it. A new coordinator first brings all running participants to one state, and decides only when all must have it. Only then do the others decide.',
  };
}

function beforeAllKnew(cluster: Run, first: string, other: string, decided: number): Found {
  const since =
    first === COORDINATOR ? cluster.delivered(({ node }) => node === first)[0] : undefined;
  const told = cluster
    .sent(({ node, to }) => node === first && to === other)
    .findLast(({ event }) => event < decided && event >= (since?.event ?? 0));
  if (told === undefined) {
    return first === COORDINATOR
      ? {
          sentence: `Between the votes and its decision, ${first} sent ${other} nothing`,
          advice:
            'Between the votes and the commit, the coordinator announces to all participants that all have voted yes. Its answer is a decision too, so it answers only when all must have that message.',
        }
      : {
          sentence: `${first} decided on its own, and had sent ${other} nothing before`,
          advice:
            'A new coordinator may crash right after its decision. So it first brings all running participants to its own state, before an abort as before a commit. It decides only when that message must have arrived.',
        };
  }
  const [arrival] = cluster.delivered(
    ({ node, sentBy }) => node === other && sentBy === told.event,
  );
  const name = nameOf(told.message);
  if (arrival === undefined || arrival.event > decided) {
    return {
      sentence: `${first} sent '${name}' in #${told.event}, and decided before that had reached ${other}`,
      advice:
        'Decide only when every running participant must have the announcement. Wait for the replies of all, or for longer than a message can take.',
    };
  }
  const rival = cluster
    .sent(({ node, to }) => node === other && to === first)
    .find(({ event }) => event < decided && arrivalIn(cluster, event) === undefined);
  if (rival !== undefined && first !== COORDINATOR) {
    return {
      sentence: `${other} turned to ${first} on a timer in #${rival.event}, before ${first} had decided`,
      advice:
        'Two participants may have taken the place of the coordinator at once. The next one waits until the whole turn of the one before must be over, with all its messages.',
    };
  }
  return {
    sentence: `${other} had got '${name}' from ${first} in #${arrival.event}, before either decision`,
    advice: `After that message, ${other} must be in the state of ${first}: committable before a commit, and uncertain before an abort. Check that it takes this state from any coordinator, and goes by it when its own turn comes.`,
  };
}

export const splitDecision: Explainer<Transactions> = (cluster, { sentence }) => {
  if (cluster.spec.nodes[COORDINATOR] !== 'coordinator-3pc') return undefined;
  const [, second, first, outcome, event] =
    /^(p\d+) \w+ \w+, but (\w+) had (\w+) it in #(\d+)/.exec(sentence) ?? [];
  if (first === undefined || second === undefined || first === second) return undefined;
  // The messages of several transactions cannot be told apart.
  if (cluster.operations.filter(({ node }) => node === COORDINATOR).length > 1) return undefined;
  const decided = Number(event);
  if (first === COORDINATOR && outcome === 'aborted') return undefined;
  if (first !== COORDINATOR && arrivalIn(cluster, decided) !== undefined)
    return onAnAnnouncement(cluster, decided);
  const last = cluster.outputs('decided').findLast(({ node }) => node === second);
  const source = arrivalIn(cluster, last?.event ?? -1)?.from ?? second;
  if (source === COORDINATOR || source === first) return undefined;
  return beforeAllKnew(cluster, first, source, decided);
};
