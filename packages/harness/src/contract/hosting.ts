import type { NodeFactory, ValueCodec } from '@netsplit/simulator';
import type { Contract } from './contract.ts';

/** The code under test as the harness uses it, in this process or in another one. */
export interface Hosting {
  /** `src`, `solution`, `mutant:replies-before-counting`. */
  readonly name: string;
  readonly codeHash: string;
  readonly contract: Contract;
  /** The nodes live in another process, where a handler costs several times as much. Default false. */
  readonly isRemote?: boolean;
  /** Makes nodes of a role. */
  factory(role: string): NodeFactory;
  /**
   * Calls a function that the contract names.
   *
   * @param print gets the lines that the function prints. The grader's jail leaves it unused.
   * @returns the function's result, of any type
   */
  call(name: string, args: readonly unknown[], print?: (line: string) => void): unknown;
  /** Copies values in the realm of the nodes. Undefined if the nodes run in this realm. */
  readonly valueCodec?: ValueCodec;
  /**
   * Runs some events of a cluster, and stops them if a handler does not return.
   *
   * @throws {HandlerTimeout} after about two seconds of wall time
   */
  guard<Result>(run: () => Result): Result;
  /**
   * Lets clusters advance together, so that one message to another process carries an event of each. Called when a
   * cluster has sent its next event to the node; calls `settle` when the node's reply is there. Undefined if clusters run
   * one after another.
   */
  readonly turn?: ((settle: () => void) => Promise<void>) | undefined;
  /**
   * Runs a test whose nodes share one evaluation of the code, which is faster. If the code has then changed something at the top of its
   * files, the test runs again with an evaluation for each node. Absent if the code runs elsewhere.
   */
  readonly sharing?: (<Result>(run: () => Promise<Result>) => Promise<Result>) | undefined;
  /** Explains an error that the student's code threw. */
  explain(thrown: unknown): Explanation;
  /** Finds the line where the code of a role defines a member, for errors whose stack does not have it. */
  define?(member: string, role: string): CodePlace | undefined;
  /** Hosts the same code once more, more slowly, in order to find an endless loop. */
  readonly countLoops?: () => Promise<LoopCount<Hosting>>;
}

/** A line of the code under test. */
export type CodePlace = Pick<Explanation, 'place' | 'excerpt'>;

/** Code whose loops count their turns. */
export interface LoopCount<Code> {
  readonly counting: Code;
  /** After a handler was stopped: the loop that it did not leave. */
  endlessLoop(): CodePlace | undefined;
}

/** An error of the code under test, explained to its author. */
export interface Explanation {
  readonly message: string;
  /** `src/server.ts:12:5` */
  readonly place?: string;
  /** A few lines of code around `place`. */
  readonly excerpt?: string;
  readonly cure?: string;
  /** The host has stopped the code, which took too long. Such a case is not shrunk. */
  readonly isHang?: boolean;
  /** The author's handler that a given class has called, such as `onDelivery`. The name comes from the stack, so the code can forge it. */
  readonly handler?: string;
}

/** A handler exceeded its time limit. */
export class HandlerTimeout extends Error {
  override readonly name = 'HandlerTimeout';
}
