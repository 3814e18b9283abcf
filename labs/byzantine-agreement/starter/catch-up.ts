/** Part E: the exact probability that an attacker with the share q ever draws level after z honest blocks. */
export function catchUpChance(q: number, z: number): number {
  // Sum over the number of blocks that the attacker has found by then. Multiply in a loop: Math.pow is not available.
  return 0;
}
