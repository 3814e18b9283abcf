import type { HostedNode, NodeClass, NodeContext, NodeFactory } from '@netsplit/simulator/host';
import type { ValueCodec } from '@netsplit/simulator';
import { constants, createContext, Script } from 'node:vm';

/** The result of evaluating a bundle of a student's code: see `entry` in bundle.ts. */
export interface Evaluated {
  /** The requested classes in their order; undefined for a class that `index.ts` does not export. */
  readonly classes: readonly unknown[];
  /** The requested functions, likewise. */
  readonly functions: readonly unknown[];
  /** The bundle's own copy of `Node`, from which its classes inherit. */
  readonly Node: abstract new () => object;
  readonly hostNode: (
    NodeClass: NodeClass,
    context: NodeContext,
    adopt: (context: NodeContext) => NodeContext,
  ) => HostedNode;
  /** The context of the handler that runs now, among the nodes that share this evaluation. */
  readonly present: () => NodeContext | undefined;
}

/** Takes a line that the code printed. */
type Log = (text: string) => void;

/** The exports of `realm/index.ts`, seen from outside the realm. */
interface Inside {
  createValueCodec(compile: (source: string) => unknown): ValueCodec;
  consoleFor(log: Log): unknown;
  adopt(context: NodeContext): NodeContext;
  harden(stackTraceLimit: number): void;
}

/**
 * Deep enough that the student's line is still on the stack of an error found far inside a message,
 * which may be nested a hundred deep.
 */
const STACK_TRACE_LIMIT = 200;

/**
 * The realm in which the nodes of one subject run: a hardened `vm` context.
 *
 * It is no security boundary: it makes honest code repeatable, and explains errors. The grader's jail confines hostile code.
 * This file imports nothing that bundles or reads files.
 */
export class Realm {
  readonly valueCodec: ValueCodec;
  readonly #context: object;
  readonly #inside: Inside;

  /** @param inside the script that `realmScript()` makes */
  constructor(inside: string) {
    // An ordinary global object: with Node's interceptors it could not be frozen, and each access to `Map` or `Math` would go
    // through them.
    this.#context = createContext(constants.DONT_CONTEXTIFY, {
      codeGeneration: { strings: false, wasm: false },
    });
    this.#inside = (this.compile(inside, 'netsplit:realm') as () => Inside)();
    this.valueCodec = this.#inside.createValueCodec((source) => this.compile(source));
    this.#inside.harden(STACK_TRACE_LIMIT);
  }

  /** Evaluates trusted source text in the realm, where code itself cannot compile anything. */
  compile(source: string, filename = 'netsplit:compiled'): unknown {
    return new Script(source, { filename }).runInContext(this.#context);
  }

  /** Compiles a bundle once. The result can evaluate it again and again, and gives each evaluation to `prepare`. */
  load(code: string, filename: string, prepare?: (evaluated: Evaluated) => void): LoadedCode {
    const evaluate = this.compile(code, filename) as (console: unknown) => Evaluated;
    const inside = this.#inside;
    return new LoadedCode(this, inside, (log) => {
      const evaluated = evaluate(inside.consoleFor(log));
      prepare?.(evaluated);
      return evaluated;
    });
  }
}

/** Code that can make nodes and call functions. */
export type RunnableCode = Pick<LoadedCode, 'realm' | 'evaluate' | 'call' | 'factory'>;

/** A bundle in its realm. It is evaluated for each node, so each node has its own module variables. */
export class LoadedCode {
  readonly realm: Realm;
  readonly #inside: Inside;
  readonly #evaluate: (log: Log) => Evaluated;

  constructor(realm: Realm, inside: Inside, evaluate: (log: Log) => Evaluated) {
    this.realm = realm;
    this.#inside = inside;
    this.#evaluate = evaluate;
  }

  /** @throws what the student's code throws while it is loaded */
  evaluate(log: Log = () => {}): Evaluated {
    return this.#evaluate(log);
  }

  /** Evaluates the bundle, and returns code that uses this one evaluation for all nodes and calls. */
  evaluatedOnce(): { readonly code: LoadedCode; readonly evaluated: Evaluated } {
    // Outside a handler, output belongs to the latest node or call.
    let latest: Log = () => {};
    const evaluated: Evaluated = this.evaluate((text) => {
      const context = evaluated.present();
      if (context === undefined) latest(text);
      else context.log(text);
    });
    const code = new LoadedCode(this.realm, this.#inside, (log) => {
      latest = log;
      return evaluated;
    });
    return { code, evaluated };
  }

  /**
   * Calls a function by its index in `Evaluated.functions`. The bundle is evaluated for each call, so no state remains.
   *
   * @returns the unchecked result, a value of the realm
   */
  call(index: number, args: readonly unknown[], log?: Log): unknown {
    const own = args.map((argument) => this.realm.valueCodec.take(argument, 'argument'));
    return (this.evaluate(log).functions[index] as (...args: readonly unknown[]) => unknown)(
      ...own,
    );
  }

  /** Makes nodes of a class, by its index in `Evaluated.classes`. */
  factory(index: number): NodeFactory {
    return (context) => {
      // Copies of a node share its evaluation. Output belongs to the copy whose handler runs.
      let present: Evaluated['present'] = () => undefined;
      const evaluated = this.evaluate((text) => (present() ?? context).log(text));
      present = evaluated.present;
      const { classes, hostNode } = evaluated;
      return hostNode(classes[index] as NodeClass, context, this.#inside.adopt);
    };
  }
}
