// Fits the advice of E7 to the call that was wrong.

const rounded = (value: number): number => Number(value.toPrecision(6));

/** E7 tries each q with z = 1 and z = 2 first, whose sums are short enough to be shown. */
export function chanceAdvice(q: number, z: number): string {
  if (q >= 0.5)
    return 'With half of the power or more, the attacker always catches up. Return 1: (q / p)ᵈ holds only for q < p.';
  if (z === 0) return 'With z = 0, the attacker is level already. Return 1.';
  if (q === 0) return 'An attacker without power never catches up. Look for a division by q.';
  if (z > 2)
    return 'Your sum is right for z = 1 and z = 2, so look at C(z + k − 1, k) and at the range of your numbers. Get each term from the one before it: factorials overflow. Do not round a small chance to 0.';
  const p = 1 - q;
  const behind = z === 1 ? [p] : [p * p, 2 * p * p * q];
  const terms = behind.map(
    (chance, k) =>
      `k = ${k} has the chance ${rounded(chance)}, and the attacker then draws level with (q / p)^${z - k} = ${rounded((q / p) ** (z - k))}.`,
  );
  const level = behind.reduce((rest, chance) => rest - chance, 1);
  return `Compare your terms with these, from the handout’s distribution. ${terms.join(' ')} All k from ${z} up have the remaining chance ${rounded(level)}, and the attacker is then level or ahead: that counts with 1. The result is the sum of the products.`;
}
