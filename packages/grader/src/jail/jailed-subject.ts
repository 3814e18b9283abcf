import { createValueCodec, messageOf, NodeError, ValueError } from '@netsplit/simulator';
import type { NodeContext } from '@netsplit/simulator/host';
import { HandlerTimeout, type Hosting, type Subject, subjectFor } from '@netsplit/harness';
import {
  type BundledSubject,
  type ExportFacts,
  type MissingExports,
  NO_ERROR,
  throwIfMissing,
} from '@netsplit/harness/host';
import { JailEnded, JailUnavailable } from './jail-ended.ts';
import { Jail, type Traffic } from './jail.ts';
import { thrownValue, type JailServices, JailedNode, ThrownInJail } from './jailed-node.ts';
import { type JailLimits, mostBytes } from './limits.ts';
import type { JailScripts } from './scripts.ts';
import { EventBatch } from './event-batch.ts';

/** Names of the scripts in the jail. Real paths are not revealed there. */
const FILENAME = 'file:///lab/src.bundle.js';

/** With a process per node, further nodes reuse these in turn: a test may start hundreds. */
export const MOST_NODE_PROCESSES = 16;

export interface JailOptions {
  readonly hasProcessPerNode?: boolean;
  readonly keepsOutput?: boolean;
}

/** The code under test in a jail: a subject like any other, until its process ends. */
export class JailedSubject {
  readonly subject: Subject;
  readonly #bundled: BundledSubject;
  readonly #jail: Jail;
  readonly #services: JailServices;
  readonly #batch: EventBatch;
  readonly #limits: JailLimits;
  /** Starts another process with the code; undefined if all nodes share one. */
  readonly #startJail: (() => Jail) | undefined;
  #nodesStarted = 0;
  readonly #servicesBySlot = new Map<number, JailServices>();
  #unavailable: JailUnavailable | undefined;
  readonly #keepsOutput: boolean;
  #isTogether = false;
  #budgetFromMs = 0;
  #missing: MissingExports = new Map();

  private constructor(
    bundled: BundledSubject,
    jail: Jail,
    limits: JailLimits,
    startJail: (() => Jail) | undefined,
    keepsOutput: boolean,
  ) {
    this.#bundled = bundled;
    this.#jail = jail;
    this.#limits = limits;
    this.#startJail = startJail;
    this.#batch = new EventBatch(jail, () => this.#expectWithinBudget());
    this.#keepsOutput = keepsOutput;
    this.#services = servicesOf(jail, limits, keepsOutput, {
      eventQueued: (node) => this.#batch.eventQueued(node),
      isTogether: () => this.#isTogether,
    });
    this.subject = subjectFor(this.#hosting());
  }

  /**
   * Starts a jail and evaluates the code in it.
   *
   * @param options.hasProcessPerNode whether each node gets its own process, so that nodes cannot share memory
   * @param options.keepsOutput whether the simulator gets the code's output. Never in a hidden test
   * @throws {SubjectError} if the code cannot be loaded
   * @throws {JailEnded} if the process did not start, or ended at once
   */
  static async open(
    bundled: BundledSubject,
    scripts: JailScripts,
    limits: JailLimits,
    { hasProcessPerNode = false, keepsOutput = false }: JailOptions = {},
  ): Promise<JailedSubject> {
    const jail = new Jail(scripts, limits);
    try {
      const { code } = bundled.bundle;
      const reply = jail.exchange(['load', 0, null, FILENAME, code]);
      const startJail = (): Jail => {
        const next = new Jail(scripts, limits);
        next.exchange(['load', 0, null, FILENAME, code]);
        return next;
      };
      const opened = new JailedSubject(
        bundled,
        jail,
        limits,
        hasProcessPerNode ? startJail : undefined,
        keepsOutput,
      );
      if (reply[1] === 'threw')
        throw bundled.failedToLoad(opened.#withMappedStack(thrownValue(reply[2])));
      if (reply[1] !== 'value' || !areFacts(reply[2])) throw jail.close('protocol');
      opened.#missing = await bundled.expectExports(reply[2]);
      return opened;
    } catch (error) {
      jail.close();
      throw error;
    }
  }

  get ended(): JailEnded | undefined {
    return this.#jail.ended;
  }

  /** Set if the machine could not start the process of a node. To a test, that looks like an error of the node. */
  get unavailable(): JailUnavailable | undefined {
    return this.#unavailable;
  }

  get cpuMs(): number {
    return this.#jail.cpuMs;
  }

  get traffic(): Traffic {
    return this.#jail.traffic;
  }

  /** Chooses whether later clusters advance together or one by one. */
  runTogether(isTogether: boolean): void {
    this.#isTogether = isTogether;
  }

  /** Resets the limits when a test begins, or several that advance together. */
  beginBudget(): void {
    this.#budgetFromMs = this.#jail.cpuMs;
  }

  /** Frees the nodes that searches and failed clusters have left behind. Call it only between tests. */
  releaseNodes(): void {
    this.#jail.send(['release-all', 0, null], () => {});
  }

  close(): void {
    this.#jail.close();
    for (const { jail } of this.#servicesBySlot.values()) jail.close();
  }

  /** Chooses the process for a new node. */
  #servicesForNode(): JailServices {
    if (this.#startJail === undefined) return this.#services;
    const slot = this.#nodesStarted++ % MOST_NODE_PROCESSES;
    try {
      const services =
        this.#servicesBySlot.get(slot) ??
        servicesOf(this.#startJail(), this.#limits, this.#keepsOutput, UNBATCHED);
      this.#servicesBySlot.set(slot, services);
      return services;
    } catch (error) {
      // The code's own end is a `JailEnded`. Any other error comes from the machine, such as one without free descriptors.
      if (!(error instanceof JailEnded))
        this.#unavailable ??= new JailUnavailable(messageOf(error));
      throw error;
    }
  }

  #hosting(): Hosting {
    const { name, codeHash, contract } = this.#bundled;
    const isTogether = (): boolean => this.#isTogether;
    const turn = (settle: () => void): Promise<void> => this.#batch.turn(settle);
    return {
      name,
      codeHash,
      contract,
      factory: (role) => {
        const { [role]: className = '' } = contract.roles;
        const index = this.#bundled.classNames.indexOf(className);
        if (index === -1) throw new RangeError(`there is no role '${role}'`);
        throwIfMissing(className, this.#missing);
        const lastNodes = new WeakMap<NodeContext, JailedNode>();
        return (context) => {
          const last = lastNodes.get(context);
          last?.release();
          const node = JailedNode.create(
            this.#servicesForNode(),
            context,
            index,
            last?.counters ?? { handled: 0, checkDue: 1 },
          );
          lastNodes.set(context, node);
          return node;
        };
      },
      isRemote: true,
      call: (called, args) => this.#call(called, args),
      valueCodec: createValueCodec(),
      guard: (run) => this.#guard(run),
      get turn() {
        return isTogether() ? turn : undefined;
      },
      explain: (thrown) => {
        if (thrown instanceof ThrownInJail) return { message: thrown.described, cure: NO_ERROR };
        if (thrown instanceof JailEnded) return { message: thrown.message };
        return this.#bundled.explain(this.#withMappedStack(thrown));
      },
      define: (member, role) => this.#bundled.define(member, role),
    };
  }

  #call(name: string, args: readonly unknown[]): unknown {
    throwIfMissing(name, this.#missing);
    const index = (this.#bundled.contract.functions ?? []).indexOf(name);
    const reply = this.#jail.exchange(['call', 0, null, index, args]);
    if (reply[1] === 'value') return reply[2];
    if (reply[1] !== 'threw') throw this.#jail.close('protocol');
    const thrown = thrownValue(reply[2]);
    const [, errorName, message] = reply[2];
    if (errorName !== 'ValueError') throw thrown;
    const error = new ValueError('', '');
    error.message = message;
    throw error;
  }

  #guard<Result>(run: () => Result): Result {
    try {
      const result = run();
      this.#expectWithinBudget();
      return result;
    } catch (error) {
      const cause = error instanceof NodeError ? error.cause : error;
      if (cause instanceof JailEnded && cause.why === 'time') {
        throw new HandlerTimeout(`did not return within ${this.#limits.eventCpuMs} ms`);
      }
      throw error;
    }
  }

  /** @throws {JailEnded} */
  #expectWithinBudget(): void {
    if (this.#jail.cpuMs - this.#budgetFromMs <= this.#limits.testCpuMs) return;
    throw this.#jail.close('budget');
  }

  /** Maps an error's stack to the student's files. */
  #withMappedStack(thrown: unknown): unknown {
    if (thrown instanceof Error && thrown.stack !== undefined) {
      thrown.stack = thrown.stack.replaceAll(FILENAME, this.#bundled.bundle.filename);
    }
    return thrown;
  }
}

/** The part of a process in clusters that advance together. */
interface Batching extends Pick<JailServices, 'eventQueued'> {
  isTogether(): boolean;
}

const UNBATCHED: Batching = { eventQueued: () => {}, isTogether: () => false };

function servicesOf(
  jail: Jail,
  limits: JailLimits,
  keepsOutput: boolean,
  { eventQueued, isTogether }: Batching,
): JailServices {
  let nodes = 0;
  let clusters = 0;
  const bytesSent = new Map<number, number>();
  const numbers = new WeakMap<readonly string[], number>();
  return {
    jail,
    eventQueued,
    keepsOutput,
    eventCpuMs: limits.eventCpuMs,
    eventWallMs: limits.eventWallMs,
    newNodeNumber: () => (nodes += 1),
    count: (cluster, bytes) => {
      const sent = (bytesSent.get(cluster) ?? 0) + bytes;
      bytesSent.set(cluster, sent);
      if (sent > mostBytes(limits, isTogether())) throw jail.close('flood');
    },
    clusterOf: (names) => {
      let number = numbers.get(names);
      if (number === undefined) {
        number = clusters += 1;
        numbers.set(names, number);
        jail.send(['cluster', number, null, names], () => {});
      }
      return number;
    },
  };
}

const KINDS = ['absent', 'no class', 'no node', 'node'];

function areFacts(value: unknown): value is ExportFacts {
  const { classes, functions } = (value ?? {}) as Partial<ExportFacts>;
  return (
    Array.isArray(classes) &&
    classes.every(
      (fact: unknown) =>
        KINDS.includes((fact as { is?: string } | null)?.is ?? '') &&
        typeof (fact as { takes?: unknown }).takes === 'number',
    ) &&
    Array.isArray(functions) &&
    functions.every((isFunction) => typeof isFunction === 'boolean')
  );
}
