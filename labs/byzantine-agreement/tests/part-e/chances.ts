// The attacker's chance to catch up, computed in other ways than the handout's.

/** The exact chance. It is twice the chance that the attacker finds most of the first 2z - 1 blocks. */
export function exactChance(q: number, z: number): number {
  if (z === 0 || q >= 0.5) return 1;
  let found = [1];
  for (let block = 1; block < 2 * z; block++) {
    found = [...found, 0].map((chance, k, before) => chance * (1 - q) + (before[k - 1] ?? 0) * q);
  }
  return 2 * found.slice(z).reduce((sum, chance) => sum + chance, 0);
}

/** The approximation of Nakamoto's section 11, for q below one half. */
export function poissonChance(q: number, z: number): number {
  const odds = q / (1 - q);
  let density = Math.exp(-z * odds);
  let chance = 1;
  for (let k = 0; k < z; k++) {
    chance -= density * (1 - odds ** (z - k));
    density *= (z * odds) / (k + 1);
  }
  return chance;
}
