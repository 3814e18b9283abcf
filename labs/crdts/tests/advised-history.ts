// Plays a history that aims at one mistake, so that its failure can bring its own advice.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../contract.ts';
import { flawOf } from './causes/wrong-values.ts';
import { History, type Step, toldSteps, type Version } from './history.ts';
import { type Specification, told } from './specifications.ts';

interface AdvisedHistory {
  readonly steps: readonly Step[];
  /** Tells the steps up to a state. Default: each step by itself. */
  readonly story?: (step: number) => string;
  readonly advice: string | ((wrong: Version) => string);
}

export function expectRightHistory(
  functions: CalledFunctions<Crdts>,
  type: Specification,
  { steps, story = (step) => toldSteps(steps.slice(0, step)).join('; '), advice }: AdvisedHistory,
): void {
  const history = new History(functions, type, steps);
  history.expectRight(history.after(0), 'the empty state');
  for (const [step, version] of history.versions.entries()) {
    const { value, seen, last, result } = version;
    const allowed = type.allowed([...seen]);
    if (allowed.map(told).includes(told(value))) continue;
    const why = flawOf(value, allowed[0], [...seen], last) ?? type.rule;
    functions.expect(
      false,
      `in ${type.name}, ${story(step)}. Now state ${step} has the value ${told(value)} instead of ${allowed.map(told).join(' or ')}: ${why}`,
      result,
      typeof advice === 'string' ? advice : advice(version),
    );
  }
}
