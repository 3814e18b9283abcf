import type { Distribution } from '@netsplit/simulator';
import type { SceneCase } from '../property/arbitrary/scene.ts';

/** The samples may lack the property's slowest network. */
const MARGIN = 2;

/** Whether a plan delays many messages far more than the property's own cases do. Otherwise a slow network would be a fault for free. */
export function isFarSlower(plan: SceneCase, samples: readonly SceneCase[]): boolean {
  const known = Math.max(...samples.map(({ network }) => longestMs(network.delayMs)));
  return samples.length > 0 && usualMs(plan.network.delayMs ?? 0) > MARGIN * known;
}

/** A delay that many messages come near. A long tail does not count. */
function usualMs(delay: Distribution): number {
  if (typeof delay === 'number') return delay;
  if (delay.kind === 'exponential') return delay.meanMs;
  if (delay.kind === 'log-normal') return delay.medianMs;
  return delay.kind === 'pareto' ? delay.minMs : longestMs(delay);
}

function longestMs(delay: Distribution | undefined): number {
  if (typeof delay !== 'object') return delay ?? Infinity;
  if (delay.kind === 'constant') return delay.ms;
  return ('maxMs' in delay ? delay.maxMs : undefined) ?? Infinity;
}
