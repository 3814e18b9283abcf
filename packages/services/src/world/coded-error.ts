/** An error with a `code` of Node.js. */
export function codedError(code: string, message: string, Class = Error): Error {
  return Object.assign(new Class(message), { code });
}
