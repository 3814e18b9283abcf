import readline from 'node:readline';
import { NotSimulated } from '../promise.ts';
import { Readable } from '../readable.ts';
import { Steps } from '../steps.ts';

/** `createInterface` of `node:readline`, for the lines of a socket or of an HTTP message. */
export function createInterface(given: { readonly input?: unknown }): object {
  const input = given.input ?? given;
  if (!(input instanceof Readable))
    throw new NotSimulated('this input of node:readline', 'give it a socket or an HTTP message');
  // Any other `crlfDelay` depends on the real clock.
  const lines = readline.createInterface({ input: input as never, crlfDelay: Infinity });
  const iterate = () =>
    new Steps((steps) => {
      const add = (line: string) => steps.add(line);
      const end = () => steps.end();
      const fail = (error: unknown) => steps.fail(error);
      lines.on('line', add).on('close', end).on('error', fail);
      return () => lines.off('line', add).off('close', end).off('error', fail);
    });
  // A second iterator would miss the lines that wait in the first.
  let iterator: Steps | undefined;
  return Object.assign(lines, { [Symbol.asyncIterator]: () => (iterator ??= iterate()) });
}
