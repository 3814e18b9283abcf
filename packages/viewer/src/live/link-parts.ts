/** Whether `other` contains all forks of `link`, whichever code each was made with. */
export function isPartOf(link: string, other: string): boolean {
  // The version, the lab and the hash come first. A link that ends there is damaged.
  if (link.split('!').length <= 3) return false;
  const part = withoutCodeHash(link);
  const whole = withoutCodeHash(other);
  return whole === part || whole.startsWith(`${part}!`) || whole.startsWith(`${part}~`);
}

/** The beginning of the hash of the code that a link was made with. */
export function codeHashIn(link: string): string {
  return link.split('!')[2] ?? '';
}

function withoutCodeHash(link: string): string {
  return link.split('!').toSpliced(2, 1).join('!');
}
