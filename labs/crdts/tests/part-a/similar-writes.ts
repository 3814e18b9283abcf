// Part A: a register gets writes that a careless comparison takes for one.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightHistory } from '../advised-history.ts';
import { at, History, merges, type Step, toldSteps } from '../history.ts';
import { assign, LWW_REGISTER, MV_REGISTER, told } from '../specifications.ts';

const [red, blue] = [assign('red'), assign('blue')];

export function expectOneWinner(
  functions: CalledFunctions<Crdts>,
  writes: readonly [Step, Step],
  advice: string,
): void {
  const history = new History(functions, LWW_REGISTER, writes);
  const sides = [history.after(1), history.after(2)];
  const [one, other] = [history.merge(...sides), history.merge(...sides.toReversed())];
  functions.expect(
    told(one.value) === told(other.value),
    `in lwwRegister, ${toldSteps(writes).join('; ')}. Now merge(state 1, state 2) has the value ${told(one.value)}, but merge(state 2, state 1) has ${told(other.value)}`,
    [one.result, other.result],
    advice,
  );
}

export function expectWritersApart(
  functions: CalledFunctions<Crdts>,
  names: readonly string[],
): void {
  const advice =
    'First make A3 pass. Keep the timestamp and the name of the writer apart: no single number has room for every name. Compare the timestamps first, and then the whole names.';
  for (const one of names) {
    for (const other of names.filter((name) => name !== one)) {
      const steps = [at(one, red), merges(other), at(other, blue), merges(one), merges(other, 3)];
      expectRightHistory(functions, LWW_REGISTER, { steps, advice });
      expectOneWinner(functions, [at(one, red), at(other, blue)], advice);
    }
  }
  expectRightHistory(functions, MV_REGISTER, {
    steps: [...Array.from({ length: 11 }, () => at('r1', red)), at('r11', blue), merges('r1')],
    story: (step) =>
      `r1 writes "red" ${Math.min(step, 11)} times${step > 11 ? ', and r11 writes "blue" once' : ''}${step > 12 ? '. Then r1 merges the state of r11' : ''}`,
    advice:
      'First make A13 pass. Keep the names and the numbers of a version apart: r1 with 11 is not r11 with 1.',
  });
}
