/** A database's address without its password, which may hold any character, and may be a parameter. */
export function withoutPassword(url: string): string {
  return url
    .replace(/(?<=[?&])(ssl)?password=[^&]*&?/gi, '')
    .replace(/[?&]$/, '')
    .replace(/(:\/\/[^:/]*):.*@/s, '$1@');
}
