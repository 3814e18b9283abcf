// Rules of Paxos that must hold after every event of part A: without them, two values can be chosen. The code decides
// how ballots are numbered, which majority answers, and how a proposer learns the value.

import { type Act, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Synod } from '../contract.ts';
import { type Accepted, acceptorsOf, type Ballot, majority, type Proposal } from '../given.ts';

/** Returns true if an acceptor sends Accepted. Other nodes may forward this message, and that is no acceptance. */
function isAcceptance(
  act: Act<Synod>,
): act is Extract<Act<Synod>, { kind: 'sent' }> & { readonly message: Accepted } {
  return (
    act.kind === 'sent' && act.message.kind === 'Accepted' && acceptorsOf([act.node]).length > 0
  );
}

/** §2.1: "only a single value is chosen", and a process never learns that a value has been chosen unless it has been. */
export const ONE_VALUE = 'only a single value is chosen';

/** Reports two answers with different values. */
export function watchAnswers(report: (sentence: string) => void): (act: Act<Synod>) => void {
  let first: { readonly node: NodeId; readonly value: string } | undefined;
  return (act) => {
    if (act.kind !== 'responded') return;
    const { value } = act.response;
    first ??= { node: act.node, value };
    if (first.value === value) return;
    report(
      `${first.node} answered that '${first.value}' is chosen, and ${act.node} that '${value}' is`,
    );
  };
}

const oneValue = invariant<Synod>(ONE_VALUE, watchAnswers, {
  advice:
    'Two proposals with different values were accepted by majorities. Take the later one: which promises did its proposer have, and which accepted value did they name?',
});

/** §2.1: "only a value that has been proposed may be chosen". */
const onlyWhatWasProposed = invariant<Synod>(
  'only a value that has been proposed may be chosen',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const { value } = act.response;
    if (cluster.operations.some(({ request }) => request.value === value)) return;
    report(`${act.node} answered that '${value}' is chosen, and nobody was asked to propose it`);
  },
  {
    advice:
      'A proposer proposes the value that its client gave it, or one that a promise names. Where does this one come from?',
  },
);

/** §2.2: a value is chosen when a majority of the acceptors has accepted one proposal with it. */
export const chosenByAMajority = invariant<Synod>(
  'a value is chosen when a single proposal with that value has been accepted by a majority of the acceptors',
  (report, cluster) => {
    const acceptors = acceptorsOf(cluster.nodes).length;
    const needed = majority(acceptors);
    // Ballot → the acceptors that have accepted its proposal.
    const accepted = new Map<Ballot, { readonly value: string; readonly by: Set<NodeId> }>();
    return (act) => {
      if (isAcceptance(act)) {
        const { ballot, value } = act.message;
        const proposal = accepted.get(ballot) ?? { value, by: new Set() };
        accepted.set(ballot, proposal);
        if (proposal.value === value) proposal.by.add(act.node);
      }
      if (act.kind !== 'responded') return;
      const { value } = act.response;
      const proposals = [...accepted].filter(([, proposal]) => proposal.value === value);
      if (proposals.some(([, { by }]) => by.size >= needed)) return;
      const so = proposals.map(
        ([ballot, { by }]) => `${[...by].join(' and ')} in ballot ${ballot}`,
      );
      report(
        `${act.node} answered that '${value}' is chosen. ${needed} of ${acceptors} acceptors have to accept it in one ballot, ` +
          `and it was accepted by ${so.join(', by ') || 'none'}`,
      );
    };
  },
  {
    advice:
      'Count the acceptors, not the messages, that have accepted in this one ballot, and compare with majority(…) of all acceptors. A proposal that was only sent, or accepted in different ballots, is not chosen.',
  },
);

/** An acceptor has to repeat a proposal as it was made. With another ballot or value, it misleads the next proposer. */
const onlyProposals = invariant<Synod>(
  'an acceptor accepts what was proposed, and names it with its own ballot and value',
  (report) => {
    const proposed = new Set<string>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { node, message } = act;
      if (message.kind === 'Accept') proposed.add(told(message));
      const named =
        message.kind === 'Promised'
          ? message.accepted
          : message.kind === 'Accepted'
            ? message
            : null;
      if (named === null || proposed.has(told(named))) return;
      report(`${node} said that it had accepted ${told(named)}, and nobody proposed that`);
    };
  },
  {
    advice:
      'Keep the ballot and the value of what you accepted together, apart from the ballot that you promised, and name both as they were proposed.',
  },
);

/** §2.2 and §2.5 give each proposal a number of its own. P2 speaks of higher-numbered proposals, so it needs this. */
const oneValueABallot = invariant<Synod>(
  'different proposals have different numbers',
  (report) => {
    const values = new Map<Ballot, { readonly node: NodeId; readonly value: string }>();
    return (act) => {
      if (act.kind !== 'sent' || act.message.kind !== 'Accept') return;
      const { ballot, value } = act.message;
      const first = values.get(ballot) ?? { node: act.node, value };
      values.set(ballot, first);
      if (first.value === value) return;
      report(
        `in ballot ${ballot}, ${first.node} proposed '${first.value}', and now ${act.node} proposes '${value}'`,
      );
    };
  },
  {
    advice:
      'No two attempts may have the same ballot: neither of two proposers, nor of one before and after a restart. So write the ballot to the disk before you use it.',
  },
);

/**
 * P1a and the promise of §2.2. An acceptor that has promised ballot n, and named proposal m as its latest, has accepted
 * nothing between m and n, and never will. So the rule finds a promise that is broken, forgotten in a crash, or untrue
 * from the start.
 */
const promisesAreKept = invariant<Synod>(
  'an acceptor that has promised a ballot accepts no lower one, and has named the latest that it accepted',
  (report) => {
    const promises = new Map<
      NodeId,
      { readonly ballot: Ballot; readonly accepted: Proposal | null }[]
    >();
    const acceptances = new Map<NodeId, Proposal[]>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { node, message } = act;
      if (message.kind === 'Promised') {
        const { ballot, accepted } = message;
        promises.set(node, [...(promises.get(node) ?? []), { ballot, accepted }]);
        const hidden = (acceptances.get(node) ?? []).find((proposal) =>
          isBetween(accepted, proposal.ballot, ballot),
        );
        if (hidden === undefined) return;
        report(
          `${node} promised ballot ${ballot} and said that it had accepted ${told(accepted)}, and it had accepted ${told(hidden)}`,
        );
      } else if (message.kind === 'Accepted') {
        const { ballot, value } = message;
        acceptances.set(node, [...(acceptances.get(node) ?? []), { ballot, value }]);
        const broken = (promises.get(node) ?? []).find((promise) =>
          isBetween(promise.accepted, ballot, promise.ballot),
        );
        if (broken === undefined) return;
        report(
          `${node} accepted '${value}' in ballot ${ballot}, after it had promised ballot ${broken.ballot}`,
        );
      }
    };
  },
  {
    advice:
      'An acceptor keeps two things: the highest ballot that it has promised or accepted, and the latest proposal that it accepted. It refuses what is below the first, names the second with each promise, and has both on its disk before it answers.',
  },
);

function isBetween(latest: Proposal | null, ballot: Ballot, promised: Ballot): boolean {
  return (latest?.ballot ?? 0) < ballot && ballot < promised;
}

function told(proposal: Proposal | null): string {
  return proposal === null ? 'nothing' : `'${proposal.value}' in ballot ${proposal.ballot}`;
}

/** P2b: "if a proposal with value v is chosen, then every higher-numbered proposal issued by any proposer has value v". */
export const P2B = 'if a value is chosen, every higher-numbered proposal has that value';

/**
 * Reports a proposal that breaks P2b.
 * @param quorum names the acceptors that choose a value, for the sentence
 */
export function watchChosenValue(
  report: (sentence: string) => void,
  quorum: string,
  isQuorum: (acceptors: ReadonlySet<NodeId>) => boolean,
): (act: Act<Synod>) => void {
  const accepted = new Map<Ballot, Set<NodeId>>();
  const issued = new Map<Ballot, { readonly node: NodeId; readonly value: string }>();
  let chosen: Proposal | undefined;
  const check = (): void => {
    if (chosen === undefined) return;
    for (const [ballot, { node, value }] of issued) {
      if (ballot <= chosen.ballot || value === chosen.value) continue;
      report(
        `'${chosen.value}' was accepted by ${quorum} in ballot ${chosen.ballot}, and ${node} proposed '${value}' in ballot ${ballot}`,
      );
      return;
    }
  };
  return (act: Act<Synod>) => {
    if (act.kind === 'sent' && act.message.kind === 'Accept') {
      const { node, message } = act;
      if (issued.has(message.ballot)) return;
      issued.set(message.ballot, { node, value: message.value });
      check();
    } else if (isAcceptance(act)) {
      const { ballot, value } = act.message;
      const by = (accepted.get(ballot) ?? new Set()).add(act.node);
      accepted.set(ballot, by);
      if (!isQuorum(by) || (chosen !== undefined && chosen.ballot <= ballot)) return;
      chosen = { ballot, value };
      check();
    }
  };
}

const theChosenValueStays = invariant<Synod>(
  P2B,
  (report, cluster) => {
    const needed = majority(acceptorsOf(cluster.nodes).length);
    return watchChosenValue(report, 'a majority', ({ size }) => size >= needed);
  },
  {
    advice:
      'With promises of a majority for this very ballot, take the value of the highest ballot that one of them names. Only if none names any may you propose your own.',
  },
);

export const synodLaws = [
  onlyProposals,
  promisesAreKept,
  oneValueABallot,
  theChosenValueStays,
  chosenByAMajority,
  onlyWhatWasProposed,
  oneValue,
];
