import type { Act, Observer } from '@netsplit/harness';
import type { Swim } from '../contract.ts';

/** Makes an observer that gets all acts of an event together, when the next event begins. A rule can then leave their order to the code. */
export function byEvent(judge: (acts: readonly Act<Swim>[]) => void): Observer<Swim> {
  const acts: Act<Swim>[] = [];
  return (act) => {
    if (act.event !== acts[0]?.event) judge(acts.splice(0));
    acts.push(act);
  };
}
