/** `Math.pow` for whole exponents. It only multiplies and divides, which all engines round alike. */
export function power(base: number, exponent: number): number {
  if (!Number.isInteger(exponent)) {
    throw new RangeError(
      `\`Math.pow\` needs a whole number as its exponent, and got ${exponent}: for fractions, engines differ in the last digit`,
    );
  }
  let result = 1;
  let square = base;
  for (let left = Math.abs(exponent); left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result *= square;
    square *= square;
  }
  return exponent < 0 ? 1 / result : result;
}
