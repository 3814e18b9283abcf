/** A database's address without its password, which may hold any character, and may be a parameter. */
export function withoutPassword(url: string): string {
  const rest = url.replace(/(?<=[?&])(ssl)?password=[^&]*&?/gi, '').replace(/[?&]$/, '');
  const usual = rest.replace(/(:\/\/[^:/]*):[^?]*@/, '$1@');
  // An `@` after a question mark belongs to a parameter, unless the question mark is part of the password.
  return URL.canParse(usual) ? usual : usual.replace(/(:\/\/[^:/]*):.*@/s, '$1@');
}
