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
