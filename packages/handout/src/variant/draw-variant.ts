import { createHmac } from 'node:crypto';
import type { Points } from './variation-points.ts';

/** The choices for a term's variant of a lab. */
export interface Choices {
  /** Published names and their replacements. */
  readonly names: ReadonlyMap<string, string>;
  readonly behaviours: readonly {
    readonly id: string;
    /** The name of a unified diff in `variants/`. */
    readonly change: string;
    /** The chosen number, which replaces `«number»` in the sentence and the diff. */
    readonly number: number | undefined;
    /** A sentence for the staff. */
    readonly says: string;
  }[];
}

/**
 * Chooses a term's variant of a lab. The same secret always gives the same choices; without it, the
 * variant of another term cannot be predicted. Every published name is replaced.
 */
export function drawVariant(lab: string, points: Points, term: string, secret: Buffer): Choices {
  /** A number from 0 to `count` - 1, always the same for this point. */
  const drawBelow = (point: string, count: number): number => {
    // JSON keeps the components separate, whatever they contain.
    const digest = createHmac('sha256', secret)
      .update(JSON.stringify([term, lab, point]))
      .digest();
    return Number(digest.readBigUInt64BE() % BigInt(count));
  };
  const names = Object.entries(points.names).map(([word, others]): [string, string] => [
    word,
    others[drawBelow(`name ${word}`, others.length)] ?? word,
  ]);
  const behaviours = points.behaviours
    .filter(({ id, sometimes }) => !sometimes || drawBelow(`whether ${id}`, 2) === 1)
    .map(({ id, change, number: range, says }) => {
      const [from, to] = range ?? [0, 0];
      const number = range && from + drawBelow(`number ${id}`, to - from + 1);
      return { id, change, number, says: withNumber(says, number) };
    });
  return { names: new Map(names), behaviours };
}

/** Differs between secrets, and tells nothing about them. */
export function keyOfVariant(term: string, secret: Buffer): string {
  return createHmac('sha256', secret)
    .update(JSON.stringify([term]))
    .digest('hex')
    .slice(0, 16);
}

/** Replaces the placeholders `«number»`, `«number+1»` and `«number-1»`. */
export function withNumber(text: string, number: number | undefined): string {
  if (number === undefined) return text;
  return text.replace(/«number([+-]\d+)?»/g, (_, offset?: string) =>
    String(number + Number(offset ?? 0)),
  );
}
