/** `Math` with random numbers of a node's own. @param draw an integer from 0 to 2^32 - 1 */
export function mathWith(draw: () => number): Math {
  const random = () => fractionOf(draw);
  return Object.defineProperties({} as Math, {
    ...Object.getOwnPropertyDescriptors(Math),
    random: { value: random },
  });
}

/** A number from 0 to below 1, with 53 random bits. */
export function fractionOf(draw: () => number): number {
  return ((draw() >>> 5) * 2 ** 26 + (draw() >>> 6)) / 2 ** 53;
}
