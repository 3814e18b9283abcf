// The type check of a student's code reads this file. With the whole simulator, it would take seven times as long.
import type { Node } from '@netsplit/simulator/node';

/** A class of nodes that a lab gives. */
export type GivenNode = new () => Node<never, unknown, unknown, object> | Node<never>;

/** The interface between a lab's code and its tests: roles with their classes, and functions. */
export interface Contract {
  /** The lab's folder name: `first-contact`. */
  readonly lab: string;
  /** Role → the name of the class that the lab's `index.ts` exports for it. */
  readonly roles: Readonly<Record<string, string>>;
  /**
   * Role → the lab's own class for it, such as a service that students use and do not build. Its nodes are nodes of the cluster
   * like all others: the same network and the same faults reach them.
   */
  readonly given?: Readonly<Record<string, GivenNode>>;
  /**
   * Pure functions that the lab's `index.ts` exports. They take and return JSON values. Each call evaluates the code afresh,
   * so that no state remains from one call to the next.
   */
  readonly functions?: readonly string[];
  /** Kinds of request (their `kind`) that need no answer: they only make a node do something. */
  readonly withoutAnswer?: readonly string[];
}

/**
 * Declares a lab's contract; `contract.ts` exports it as `contract`, beside its {@link Protocol}.
 *
 * @example
 * export const contract = defineContract({
 *   lab: 'first-contact',
 *   roles: { client: 'Client', server: 'Server' },
 * });
 */
export function defineContract<const Roles extends Readonly<Record<string, string>>>(contract: {
  readonly lab: string;
  readonly roles: Roles;
  readonly given?: Readonly<Record<string, GivenNode>>;
  readonly functions?: readonly string[];
  readonly withoutAnswer?: readonly string[];
}): Contract & { readonly roles: Roles } {
  return contract;
}

/** Whether a request needs an answer. */
export function wantsAnswer({ withoutAnswer = [] }: Contract, request: unknown): boolean {
  if (typeof request !== 'object' || request === null || !('kind' in request)) return true;
  return !withoutAnswer.some((kind) => kind === request.kind);
}

/**
 * The types of a lab's messages, requests, responses and outputs, for its tests. If roles differ, each is a union over the
 * roles.
 *
 * @example
 * export type FirstContact = {
 *   message: Message;
 *   request: Increment;
 *   response: Count;
 *   outputs: { counted: { client: NodeId; value: number } };
 * };
 */
export interface Protocol {
  /** Messages between nodes. */
  readonly message: unknown;
  /** Requests of clients. */
  readonly request: unknown;
  /** Answers to requests. */
  readonly response: unknown;
  /** Output kind → the data of such an output. */
  readonly outputs: object;
  /** The functions that the contract names, by their types; absent in a lab that has none. */
  readonly functions?: object;
}

/** The `lab` of subjects that a program makes of its own code. */
export const NO_LAB = 'no-lab';
