import { naturalLogarithm } from '@netsplit/simulator/node';
import { power } from './power.ts';

/** The logarithms of `Math`, with the same last digit on every engine. */
export const LOGARITHMS: Readonly<Record<string, (x: number) => number>> = {
  log: (x) => naturalLogarithm(Number(x)),
  log2: (x) => toBase(2, Number(x)),
  log10: (x) => toBase(10, Number(x)),
};

/** Code rounds the result up or down, so that of a power of the base must be a whole number. */
function toBase(base: number, x: number): number {
  const near = naturalLogarithm(x) / naturalLogarithm(base);
  const whole = Math.round(near);
  return Number.isFinite(whole) && power(base, whole) === x ? whole : near;
}
