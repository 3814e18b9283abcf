// Plays updates and merges on a data type. The test keeps the states, and the code sees only those of one call.

import {
  type CalledFunctions,
  functionProperty,
  labTest,
  type LabTest,
  type TestDescription,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Crdts } from '../contract.ts';
import type { Call, Result, Writer } from '../given.ts';
import { type Made, MV_REGISTER, type Specification, told, type Update } from './specifications.ts';
import { adviceOnSiblings, flawOf } from './causes/wrong-values.ts';

/** An update, or a merge of the state that was made `back` steps before the previous one. An old state is a late or repeated message. */
export type Step = UpdateStep | { readonly replica: string; readonly back: number };

type UpdateStep = Writer & { readonly update: Update };

/** A state, with the updates that it has seen. */
export interface Version extends Result {
  readonly seen: ReadonlySet<Made>;
  /** The update that made this state, unless a merge did. */
  readonly last?: Update;
  /** The object that the code returned. A report finds the call by it. */
  readonly result: Result;
}

export const at = (replica: string, update: Update, nowMs = 0): UpdateStep => ({
  replica,
  update,
  nowMs,
});
export const merges = (replica: string, back = 0): Step => ({ replica, back });

export class History {
  /** The empty state, and the state after each step. */
  readonly versions: Version[];
  readonly #functions: CalledFunctions<Crdts>;
  readonly #type: Specification;
  readonly #empty: Version;
  /** Each call evaluates the code again and keeps no state, so a history makes no call twice. */
  readonly #results = new Map<string, Result>();
  readonly #latest = new Map<string, Version>();

  constructor(functions: CalledFunctions<Crdts>, type: Specification, steps: readonly Step[]) {
    this.#functions = functions;
    this.#type = type;
    this.#empty = this.merge();
    this.versions = [this.#empty];
    for (const step of steps) this.#play(step);
  }

  /** The state after a step. Steps count from 1; -1 is the last. */
  after(step: number): Version {
    return this.versions.at(step) ?? this.#empty;
  }

  merge(...versions: readonly Pick<Version, 'state' | 'seen'>[]): Version {
    const seen = new Set(versions.flatMap((version) => [...version.seen]));
    const result = this.#call({ states: versions.map(({ state }) => state) });
    return { ...result, result, seen };
  }

  /** Merges the states and makes an update, in one call. */
  update(versions: readonly Version[], step: UpdateStep): Version {
    const past = new Set(versions.flatMap(({ seen }) => [...seen]));
    const result = this.#call({ states: versions.map(({ state }) => state), next: { ...step } });
    return {
      ...result,
      result,
      seen: new Set([...past, { update: step.update, past }]),
      last: step.update,
    };
  }

  expectRight({ value, seen, last, result }: Version, name: string): void {
    const allowed = this.#type.allowed([...seen]);
    if (allowed.map(told).includes(told(value))) return;
    const why = flawOf(value, allowed[0], [...seen], last) ?? this.#type.rule;
    const place =
      last !== undefined && seen.size === 1
        ? '. One update of the empty state is enough for this, so look at the update and at the method value'
        : '';
    this.#functions.expect(
      false,
      `${name} has the value ${told(value)} instead of ${allowed.map(told).join(' or ')}: ${why}${place}`,
      result,
      this.#type === MV_REGISTER ? adviceOnSiblings(value, allowed[0], last) : undefined,
    );
  }

  /** States are compared by their values, because equal states may be written differently. */
  expectLaws(steps: readonly [number, number, number]): void {
    const [x, y, z] = [this.after(steps[0]), this.after(steps[1]), this.after(steps[2])];
    const [a, b, c] = steps.map((step) => `state ${step}`);
    const expectSame = (
      law: string,
      left: string,
      one: Version,
      right: string,
      other: Version,
    ): void =>
      this.#functions.expect(
        told(one.value) === told(other.value),
        `merge is not ${law}: ${left} has the value ${told(one.value)}, but ${right} has ${told(other.value)}`,
        [one.result, other.result],
      );
    const xy = this.merge(x, y);
    const xyz = this.merge(xy, z);
    expectSame('idempotent', `merge(${a}, ${a})`, this.merge(x, x), `${a}`, x);
    expectSame('commutative', `merge(${a}, ${b})`, xy, `merge(${b}, ${a})`, this.merge(y, x));
    expectSame(
      'associative',
      `merge(merge(${a}, ${b}), ${c})`,
      xyz,
      `merge(${a}, merge(${b}, ${c}))`,
      this.merge(x, this.merge(y, z)),
    );
    this.expectRight(xy, `merge(${a}, ${b})`);
    this.expectRight(xyz, `merge(merge(${a}, ${b}), ${c})`);
  }

  /** Each state has a right value, and states with the same updates have the same one. `story` tells the steps up to a state. */
  expectValues(story: (step: number) => string = () => ''): void {
    for (const [step, version] of this.versions.entries()) {
      const { seen, value } = version;
      this.expectRight(version, step === 0 ? 'the empty state' : `${story(step)}state ${step}`);
      const twin = this.versions.findIndex(
        (other) => other.seen.size === seen.size && [...seen].every((made) => other.seen.has(made)),
      );
      this.#functions.expect(
        told(this.after(twin).value) === told(value),
        `${story(step)}states ${twin} and ${step} have seen the same updates, but have the values ${told(this.after(twin).value)} and ${told(value)}`,
        [this.after(twin).result, version.result],
      );
    }
  }

  #play(step: Step): void {
    const own = this.#latest.get(step.replica) ?? this.#empty;
    const next =
      'back' in step
        ? this.merge(own, this.after(sourceOf(step.back, this.versions.length - 1)))
        : this.update([own], step);
    this.#latest.set(step.replica, next);
    this.versions.push(next);
  }

  #call(call: Call<Update>): Result {
    const { name } = this.#type;
    const key = JSON.stringify(call);
    const result: Result | null =
      this.#results.get(key) ?? this.#functions.call(name, call as Call<never>);
    this.#functions.expect(
      result?.state !== undefined,
      `${name} returned no state: let it return the result of perform`,
    );
    this.#results.set(key, result);
    return result;
  }
}

function sourceOf(back: number, previous: number): number {
  return Math.max(0, previous - back);
}

export function toldSteps(steps: readonly Step[]): readonly string[] {
  return steps.map((step, index) => {
    const act =
      'back' in step
        ? `merges state ${sourceOf(step.back, index)}`
        : toldUpdate(step.update, step.nowMs);
    return `state ${index + 1}: ${step.replica} ${act}`;
  });
}

function toldUpdate(update: Update, nowMs: number): string {
  if (update.kind === 'count') return `counts ${update.by}`;
  if (update.kind === 'assign') return `writes "${update.value}" when its clock says ${nowMs}`;
  if (update.kind === 'clear') return `clears the key ${update.key}`;
  return `${update.kind}s ${update.element}${'key' in update ? ` under ${update.key}` : ''}`;
}

export function histories({ updates }: Specification): fc.Arbitrary<Step[]> {
  const replica = fc.constantFrom('a', 'b', 'c');
  const step = fc.oneof(
    { weight: 3, arbitrary: fc.record({ replica, update: updates, nowMs: fc.nat(3) }) },
    { weight: 2, arbitrary: fc.record({ replica, back: fc.nat(3) }) },
  );
  return fc.array(step, { minLength: 1, maxLength: 14, size: 'max' });
}

export const severalWriters = {
  mark: 'two replicas made updates',
  when: ({ steps }: { readonly steps: readonly Step[] }): boolean =>
    new Set(steps.filter((step) => 'update' in step).map(({ replica }) => replica)).size > 1,
};

/** An example test that plays short histories. */
export function examplesOf(
  type: Specification,
  description: TestDescription,
  examples: readonly (readonly Step[])[],
): LabTest {
  return labTest<Crdts>({
    ...description,
    run: async (subject) => {
      for (const steps of examples) {
        new History(subject.functions(), type, steps).expectValues(
          (step) => `${toldSteps(steps.slice(0, step)).join('; ')}. Now `,
        );
      }
    },
  });
}

/** The property of a data type: the three laws of merge, and the right value in every state of a random history. */
export function lawsOf(type: Specification, description: TestDescription): LabTest {
  return functionProperty<Crdts, { steps: Step[]; backs: [number, number, number] }>({
    ...description,
    violates:
      'merge is idempotent, commutative and associative, and each state has the value of its updates',
    cases: fc.record({ steps: histories(type), backs: fc.tuple(fc.nat(2), fc.nat(4), fc.nat(8)) }),
    told: ({ steps }) => [
      'state 0: the empty state, with which each replica begins',
      ...toldSteps(steps),
    ],
    check: (functions, { steps, backs: [x, y, z] }) => {
      const history = new History(functions, type, steps);
      const last = steps.length;
      history.expectValues();
      history.expectLaws([sourceOf(x, last), sourceOf(y, last), sourceOf(z, last)]);
    },
    needs: [severalWriters],
  });
}
