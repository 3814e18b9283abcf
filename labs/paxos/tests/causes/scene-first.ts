// A test with many steered scenes has one guide for all of them. The scene that failed knows the cause better.

import type { Explainer, Protocol } from '@netsplit/harness';

/** Keeps the advice that `lawsWith` has given to the broken rule, before that of the finding. */
export function withSceneFirst<P extends Protocol>(explain: Explainer<P>): Explainer<P> {
  return (cluster, violation, test) => {
    const found = explain(cluster, violation, test);
    const [scene = ''] = violation.advice?.split(' In general: ') ?? [];
    if (found === undefined || !scene.startsWith('In this scene')) return found;
    return { ...found, advice: `${scene} In general: ${found.advice}` };
  };
}
