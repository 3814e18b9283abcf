import type { Fault } from '@netsplit/simulator';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import { plannedFault } from '../report/script/planned-fault.ts';
import { harmsOf, rolesHit } from './harm.ts';

/** Each fault costs a run. */
const MOST_TRIED = 20;

/**
 * For a plan that breaks the reference: names a fault without which the reference stands. A part's model admits kinds of
 * fault, so it also admits the crash of a node that the lab takes for reliable. Such a fault is named first.
 *
 * @param samples the cases that the property draws
 */
export async function excessFault(
  plan: SceneCase,
  samples: readonly SceneCase[],
  stands: (plan: SceneCase) => Promise<boolean>,
): Promise<string | undefined> {
  const faults = plan.faults
    .filter((fault) => harmsOf(fault).length > 0)
    .map((fault) => ({ fault, oddity: oddVictim(fault, plan, samples) }))
    .toSorted((one, other) => other.oddity.length - one.oddity.length);
  for (const { fault, oddity } of faults.slice(0, MOST_TRIED)) {
    if (await stands({ ...plan, faults: plan.faults.filter((other) => other !== fault) }))
      return `The reference stands without this fault: ${plannedFault(fault)}.${oddity}`;
  }
  return undefined;
}

/** A sentence if the samples have the fault only for other roles, and else an empty text. */
function oddVictim(fault: Fault, { nodes }: SceneCase, samples: readonly SceneCase[]): string {
  if (!('node' in fault)) return '';
  const role = nodes[fault.node] ?? '';
  const usual = harmsOf(fault)
    .map((harm) => rolesHit(samples, harm))
    .find((roles) => roles.length > 0 && !roles.includes(role));
  if (usual === undefined) return '';
  return ` The role of ${fault.node} is ${role}, and the property's own cases have such a fault only for ${usual.join(' and ')}.`;
}
