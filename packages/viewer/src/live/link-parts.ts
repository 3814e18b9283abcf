/** Whether `other` contains all forks of `link`, whichever code each was made with. */
export function isPartOf(link: string, other: string): boolean {
  const part = withoutCodeHash(link);
  const whole = withoutCodeHash(other);
  return whole === part || whole.startsWith(`${part}!`) || whole.startsWith(`${part}~`);
}

function withoutCodeHash(link: string): string {
  return link.split('!').toSpliced(2, 1).join('!');
}
