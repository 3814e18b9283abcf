import { SETTLE_MS } from '../../given.ts';
import { type Replicas, settle } from '../replicas.ts';
import { wrongCount } from '../rules.ts';

/** Expects the exact sum at each running node. A failure tells the story of the scene, and brings its advice. */
export async function expectExactSum(
  cluster: Replicas,
  story: string,
  advice?: string,
  withinMs = SETTLE_MS,
): Promise<void> {
  const judge = (): ReturnType<typeof wrongCount> => {
    const objection = wrongCount(cluster);
    return objection && { ...objection, sentence: `${objection.sentence}: ${story}`, advice };
  };
  await settle(cluster, judge, withinMs);
}
