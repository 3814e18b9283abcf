import { PATIENCE_MS } from '../given.ts';
import { type Asked, type Run, WITHIN_MS } from './run.ts';

/** Waits for the answer. If none comes, the report tells the `situation` that the test has made, and gives this advice. */
export async function answeredIn(
  cluster: Run,
  asked: Asked,
  situation: string,
  advice: string,
): Promise<void> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: WITHIN_MS,
    what: `${asked.node} answers ${asked.id}`,
    cause: () => ({ sentence: situation, at: asked, advice }),
  });
}

/** Ends a long cut, and waits for a node that doubles its interval without a limit. That mistake fails in `long-silence.ts`, which names it. */
export async function healFor(cluster: Run, asked: Asked): Promise<void> {
  cluster.heal();
  const untilMs = 2 * cluster.nowMs - asked.invokedAtMs;
  while (!asked.answered && cluster.nowMs < untilMs) await cluster.runFor(PATIENCE_MS);
}
