import { brief, createValueCodec, ValueError } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';
import { combineFingerprints } from '../cluster/fingerprint.ts';
import { HandlerTimeout, type Hosting } from '../contract/hosting.ts';
import { Violated } from '../contract/violation.ts';
import { CallLog } from './call-log.ts';
import { SubjectError } from './problem.ts';
import { expectCondition } from '../contract/condition.ts';

/** The names of a lab's functions. */
export type FunctionName<P extends Protocol> = keyof NonNullable<P['functions']> & string;

type FunctionOf<P extends Protocol, Name extends FunctionName<P>> = NonNullable<
  P['functions']
>[Name] extends (...args: infer Args) => infer Result
  ? (...args: Args) => Result
  : never;

/**
 * The pure functions of the code under test. They take and return JSON values, and keep no state between calls.
 *
 * A failure ends the test with a sentence, as with a cluster.
 */
export class CalledFunctions<P extends Protocol = Protocol> {
  readonly #hosting: Hosting;
  readonly #log: CallLog;
  readonly #values = createValueCodec();
  #fingerprint = '';

  /** Tests call `subject.functions()`. */
  constructor(hosting: Hosting, log = new CallLog()) {
    this.#log = log;
    this.#hosting = hosting;
    this.#values.begin();
  }

  /** The fingerprint of all results so far: sixteen hexadecimal digits; empty before the first call. */
  get fingerprint(): string {
    return this.#fingerprint;
  }

  /**
   * Calls a function. The result is a JSON value; nothing checks that it has the type in the contract.
   */
  call<Name extends FunctionName<P>>(
    name: Name,
    ...args: Parameters<FunctionOf<P, Name>>
  ): ReturnType<FunctionOf<P, Name>> {
    this.#log.began(name, args);
    try {
      const returned = this.#hosting.guard(() => this.#hosting.call(name, args, this.#log.print));
      const result = this.#values.take(returned, 'result');
      this.#log.returned(args, result);
      this.#fingerprint = combineFingerprints(
        this.#fingerprint,
        [this.#values.hashA, this.#values.hashB]
          .map((lane) => (lane >>> 0).toString(16).padStart(8, '0'))
          .join(''),
      );
      return result as ReturnType<FunctionOf<P, Name>>;
    } catch (thrown) {
      throw thrown instanceof SubjectError ? thrown : this.#violated(name, args, thrown);
    }
  }

  /**
   * Fails the test unless `condition` holds.
   *
   * @param violated what is wrong, as a sentence in the paper's words with the names of this case
   * @param wrong the result that is wrong, or a list of results that disagree. The report then shows their calls.
   * @param advice what to do about this very failure, in place of the test's general advice
   */
  expect(condition: boolean, violated: string, wrong?: object, advice?: string): void {
    expectCondition(condition, violated);
    if (condition) return;
    if (wrong !== undefined) this.#log.blame(wrong);
    const advised = advice === undefined ? {} : { advice };
    throw new Violated({ kind: 'expectation', sentence: violated, ...advised });
  }

  /** Returns `value`. If it is undefined or null, fails the test like {@link expect}. */
  need<Value>(value: Value | undefined | null, violated: string): Value {
    if (value === undefined || value === null) {
      throw new Violated({ kind: 'expectation', sentence: violated });
    }
    return value;
  }

  #violated(name: string, args: readonly unknown[], thrown: unknown): Violated {
    const doing = `called ${name}(${args.map((argument) => brief(argument)).join(', ')})`;
    const where = this.#hosting.define?.(name, '') ?? {};
    if (thrown instanceof HandlerTimeout) {
      return new Violated({
        kind: 'code',
        sentence: `${name} never returned`,
        cure: 'look for a loop whose condition never becomes false, or for work that grows with the square of its input',
        isHang: true,
        handler: name,
        doing,
        ...where,
      });
    }
    if (thrown instanceof ValueError) {
      const words = refusalWords(name, thrown);
      return new Violated({ kind: 'code', ...words, handler: name, doing, ...where });
    }
    const { message, ...explained } = this.#hosting.explain(thrown);
    const sentence = `${name} failed: ${message}`;
    return new Violated({ kind: 'code', sentence, doing, ...explained, handler: name });
  }
}

/** Words for a result that is no JSON value. An error from the jail has its message, but no path. */
function refusalWords(name: string, { message }: ValueError): { sentence: string; cure?: string } {
  if (!message.startsWith('result is undefined')) {
    return { sentence: `${name} returned what is no JSON value: ${message}` };
  }
  return {
    sentence: `${name} returned undefined`,
    cure: 'look for a path that ends without `return`, or for a lookup that finds nothing',
  };
}
