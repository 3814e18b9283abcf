import type { Fault } from '@netsplit/simulator';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import { plannedFault } from '../report/script/planned-fault.ts';
import { harmsIn, harmsOf, rolesHit } from './harm.ts';

/** Each fault costs a run. */
const MOST_TRIED = 20;

/**
 * For a plan that breaks the reference: names the faults without which the reference stands. A part's model admits more than
 * one property draws, such as the crash of a node that the lab takes for reliable. Such faults are tried first.
 *
 * @param samples the cases that the property draws
 */
export async function excessFault(
  plan: SceneCase,
  samples: readonly SceneCase[],
  stands: (plan: SceneCase) => Promise<boolean>,
): Promise<string | undefined> {
  const drawn = new Set(samples.flatMap(harmsIn));
  const oddityOf = (fault: Fault): string | undefined => oddVictim(fault, plan, samples);
  const isUnusual = (fault: Fault): boolean =>
    oddityOf(fault) !== undefined || harmsOf(fault).some((harm) => !drawn.has(harm));
  const harmful = plan.faults.filter((fault) => harmsOf(fault).length > 0);
  const unusual = harmful.filter(isUnusual);
  const trials = [
    ...unusual.map((fault) => [fault]),
    ...(unusual.length > 1 ? [unusual] : []),
    ...harmful.filter((fault) => !unusual.includes(fault)).map((fault) => [fault]),
  ];
  for (const left of trials.slice(0, MOST_TRIED)) {
    const faults = plan.faults.filter((fault) => !left.includes(fault));
    if (!(await stands({ ...plan, faults }))) continue;
    const these = left.length === 1 ? 'this fault' : 'these faults';
    const sentence = `The reference stands without ${these}: ${left.map(plannedFault).join('; ')}.`;
    return [sentence, ...new Set(left.flatMap((fault) => oddityOf(fault) ?? []))].join(' ');
  }
  return undefined;
}

/** A sentence, if the samples have the fault only for other roles. */
function oddVictim(
  fault: Fault,
  { nodes }: SceneCase,
  samples: readonly SceneCase[],
): string | undefined {
  if (!('node' in fault)) return undefined;
  const role = nodes[fault.node] ?? '';
  const usual = harmsOf(fault)
    .map((harm) => rolesHit(samples, harm))
    .find((roles) => roles.length > 0 && !roles.includes(role));
  if (usual === undefined) return undefined;
  return `The role of ${fault.node} is ${role}, and the property's own cases have such a fault only for ${usual.join(' and ')}.`;
}
