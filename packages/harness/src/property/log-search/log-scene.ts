import type { NodeId, RequestId } from '@netsplit/simulator';
import type { Protocol } from '../../contract/contract.ts';
import type { PlannedRequest } from '../random-walk.ts';

/** The nodes and requests of a `logSearch`, and the states from which it searches. */
export interface LogScene<P extends Protocol = Protocol> {
  /** Node → role. Each group has one server. */
  readonly nodes: Readonly<Record<NodeId, string>>;
  /** The node that plays the `ReplicatedLog`. */
  readonly log: NodeId;
  /** Requests before the scene. After each, the nodes take steps until none changes a node. */
  readonly setUp?: readonly PlannedRequest<P>[];
  /** Nodes that the scene does not need. After `setUp`, no step changes them. */
  readonly idle?: readonly NodeId[];
  /** Requests that may come at any step, each after the answer to the one before. */
  readonly changes: readonly PlannedRequest<P>[];
  /** The changes get no answer, so none waits for one. Default false. */
  readonly hasUnansweredChanges?: boolean;
  /** The first of these requests comes at the start, and each other with the answer to the one before. A run ends with the last answer. */
  readonly commands: readonly PlannedRequest<P>[];
  readonly stages: readonly SceneStage[];
  /** Says what is wrong with the answers so far, if anything is. */
  readonly wrong: (answers: readonly AnsweredCommand<P>[]) => string | undefined;
}

/** A stage goes on from the one before, by a shortest run, until this many changes are made and this many commands are answered. */
export interface SceneStage {
  readonly changes: number;
  readonly answers: number;
  /** If given, the stage then tries all runs from there, the shortest first, in at most this many states. */
  readonly states?: number;
  /**
   * Code with many states gets up to 150,000, until all runs of this many steps are tried. Nodes in another process, such as the
   * grader's jail, keep the limit `states`.
   */
  readonly steps?: number;
}

/** A command of a scene with its answer. */
export interface AnsweredCommand<P extends Protocol = Protocol> {
  readonly id: RequestId;
  readonly node: NodeId;
  readonly request: P['request'];
  /** The code under test made it, so it may have any shape. */
  readonly response: unknown;
}
