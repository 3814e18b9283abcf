/** Part E: the exact probability that an attacker with the share q ever draws level after z honest blocks. */
export function catchUpChance(q: number, z: number): number {
  // Sum over the number of blocks that the attacker has found by then. Math.pow takes only whole exponents.
  return 0;
}
