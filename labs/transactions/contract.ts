import { defineContract } from '@netsplit/harness';
import type { Answer, Assign, Transact } from './given.ts';
import { Application } from './nodes/application.ts';
import { AvailableCopy } from './nodes/available-copy.ts';
import { GroupLog } from './nodes/group-log.ts';
import { Master } from './nodes/master.ts';
import { Oracle } from './nodes/oracle.ts';
import { RowStore } from './nodes/row-store.ts';

/**
 * The contract between this lab's code and its tests: roles, requests, responses and outputs.
 * The request of parts C, D, F and G is `Transact`, in given/transaction.ts.
 *
 * The messages between your own nodes are yours to design: the tests never look inside them.
 */
export const contract = defineContract({
  lab: 'transactions',
  roles: {
    coordinator: 'Coordinator',
    participant: 'Participant',
    'coordinator-3pc': 'ThreePhaseCoordinator',
    'participant-3pc': 'ThreePhaseParticipant',
    'database-locks': 'LockingDatabase',
    'database-snapshots': 'SnapshotDatabase',
    'client-percolator': 'PercolatorClient',
    'coordinator-saga': 'SagaCoordinator',
    service: 'SagaService',
    'client-spanner': 'SpannerClient',
    'store-spanner': 'SpannerStore',
    'client-groups': 'GroupClient',
    server: 'GroupServer',
  },
  given: {
    client: Application,
    store: RowStore,
    oracle: Oracle,
    log: GroupLog,
    master: Master,
    copy: AvailableCopy,
  },
  functions: ['blockingCrash', 'splittingPartition'],
  withoutAnswer: ['work', 'assign'],
});

export type Outcome = 'committed' | 'aborted';

/** Parts A and B. A participant gets its share of a transaction, at most once. This request needs no answer. */
export interface Work {
  readonly kind: 'work';
  readonly transaction: string;
  /** The change that this participant makes if the transaction commits. */
  readonly change: string;
}

/** Parts A and B. The coordinator shall commit the transaction at all participants, or at none. */
export interface Commit {
  readonly kind: 'commit';
  readonly transaction: string;
}

/** Part E. One step at each of these services, in this order. The id of the request is the name of the saga. */
export interface Saga {
  readonly kind: 'saga';
  /** At least one step. No service has two. A service refuses a step that is not possible. */
  readonly steps: readonly { readonly service: string; readonly isPossible: boolean }[];
}

/** Parts A, B and E. The answer of a coordinator. */
export interface Ended {
  readonly kind: Outcome;
}

/** The outputs of the nodes, with `output(kind, data)`. Each stands for an effect that cannot be taken back. */
export interface Outputs {
  /** Parts A and B. This participant votes yes. It may be output again. */
  readonly prepared: { readonly transaction: string };
  /** Parts A and B. This participant makes its change, or drops it. It may be output again. */
  readonly decided: {
    readonly transaction: string;
    readonly outcome: Outcome;
    /** The change of its `Work`. After an abort, the tests ignore it. */
    readonly change: string | null;
  };
  /** Part E. This service performs its step of the saga. */
  readonly performed: { readonly saga: string };
  /** Part E. This service undoes its step of the saga. */
  readonly compensated: { readonly saga: string };
}

/** Part B. Two faults that you choose. Times are milliseconds after the `Commit` request, from 0 to 5,000. */
export interface Functions {
  /** The time at which a crash of the coordinator blocks all participants of your two-phase commit. */
  blockingCrash(): { readonly afterMs: number };
  /** A partition under which your three-phase commit decides both ways. The nodes of `side` are cut off from the others. */
  splittingPartition(): { readonly afterMs: number; readonly side: readonly string[] };
}

/** All types of the lab, for its tests. */
export interface Transactions {
  message: unknown;
  request: Work | Commit | Saga | Transact | Assign;
  response: Ended | Answer;
  outputs: Outputs;
  functions: Functions;
}
