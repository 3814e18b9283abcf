import { createHash } from 'node:crypto';

/** Lists the given files of a handout's labs with their hashes, so that `submit` notices a change. */
export const GIVEN_LIST = 'netsplit-given.json';

/** Matches the paths of the code that labs give, from the top of a course. */
export const GIVEN_FILE = /^labs\/[^/]+\/given(\.ts$|\/)/;

/** The hash of a file in the lists of a course or handout. The line ends of a checkout on Windows do not change it. */
export function fileHash(text: string): string {
  return createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex').slice(0, 16);
}
