import { defineContract } from '@netsplit/harness';
import type { Alive, Command, Members, Quorums, SynodMessage, UnderWay } from './given.ts';
import { ViewstampedReplica } from './nodes/viewstamped-replica.ts';

export type { Append, Command, Get, Members, Put } from './given.ts';

/**
 * The contract between this lab's code and its tests. Part A has acceptors and proposers, which agree on one value.
 * Part B has replicas and clients: the replicas agree on a log of commands, and apply it to a store. Part C has the
 * acceptors of part A, and proposers that are told which sets of acceptors are enough. Part F has an adversary that delays
 * the messages of part A, and proposers that it cannot stop for ever. The replicas of part E have no clients: they take
 * commands as requests, and answer them. The lab plays Viewstamped Replication itself, for one scenario.
 */
export const contract = defineContract({
  lab: 'paxos',
  roles: {
    acceptor: 'Acceptor',
    proposer: 'Proposer',
    replica: 'Replica',
    client: 'Client',
    'proposer-with-quorums': 'FlexibleProposer',
    'replica-with-members': 'MovableReplica',
    'rotating-replica': 'RotatingReplica',
    'patient-proposer': 'PatientProposer',
  },
  given: { 'replica-with-views': ViewstampedReplica },
  functions: ['quorumsMeet', 'nextToArrive'],
});

/** Part A. Asks a proposer to get this value chosen. If another value is chosen already, that value stays. */
export interface Propose {
  readonly kind: 'propose';
  readonly value: string;
}

/** Part A. The answer to {@link Propose}: the value that is chosen. It may be another proposer's. */
export interface Chosen {
  readonly kind: 'chosen';
  readonly value: string;
}

/**
 * Part C. As {@link Propose}, with quorums. All proposers of a cluster are given the same quorums, and each quorum of
 * phase 1 meets each quorum of phase 2.
 */
export interface ProposeWith extends Propose {
  readonly quorums: Quorums;
}

/** The functions that `index.ts` exports. */
export interface Functions {
  /** Part C. Returns true if no two values can be chosen with these quorums, whatever fails. */
  readonly quorumsMeet: (quorums: Quorums) => boolean;
  /**
   * Part F. The adversary. Returns the index of the message that arrives next, or null: then all messages wait, and time goes on to
   * the next timer.
   *
   * @param underWay all messages under way, the oldest first. There is at least one
   */
  readonly nextToArrive: (underWay: readonly UnderWay[]) => number | null;
}

/** Parts B and E. The answer to a {@link Command}: the command took effect once, with this result. */
export interface Done {
  readonly kind: 'done';
  readonly result: string;
}

/** Part B. A slot of the log, and a value for it. */
export interface SlotValue {
  readonly slot: number;
  /** Null for a command that does nothing. */
  readonly command: Command | Members | null;
}

/** Parts B and E. The outputs of a replica: `output(kind, data)`. */
export interface Outputs {
  /** Part B. This replica has accepted this value for the slot, as a follower or as the leader. It may say so again. */
  readonly accepted: SlotValue;
  /**
   * Part B. This replica takes this value for chosen. It says so at once, also for a command that does nothing and while
   * earlier slots are open. It may say so again.
   */
  readonly chosen: SlotValue;
  /**
   * This replica has applied the command that is chosen for this slot of the log. It says so once for each command, in
   * the order of the slots, and not for slots without a command or for copies that are skipped. After a restart, a
   * replica may apply commands again, and then says so again.
   */
  readonly applied: {
    readonly slot: number;
    readonly command: Command | Members;
    readonly result: string;
  };
}

/** All types of part A in one interface, for its tests. Its messages are fixed: `given/messages.ts`. */
export interface Synod {
  message: SynodMessage;
  request: Propose;
  response: Chosen;
  outputs: Readonly<Record<string, never>>;
}

/** All types of part C in one interface, for its tests. Its messages are those of part A. */
export interface FlexibleSynod {
  message: SynodMessage;
  request: ProposeWith;
  response: Chosen;
  outputs: Readonly<Record<string, never>>;
  functions: Functions;
}

/** All types of part F in one interface, for its tests. */
export interface DelayedSynod {
  message: SynodMessage | Alive;
  request: Propose;
  response: Chosen;
  outputs: Readonly<Record<string, never>>;
  functions: Functions;
}

/** All types of parts B, D and E in one interface, for their tests. The messages are yours to design. */
export interface ReplicatedLog {
  message: unknown;
  request: Command | Members;
  response: Done;
  outputs: Outputs;
}
