import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { InputError } from '../errors.ts';

const SOURCE = /\.(ts|py|go|rs)$/;

/**
 * Writes a result to the file that an option names, and makes missing folders.
 *
 * @throws {InputError} if it would replace source code
 */
export function writeResult(file: string, text: string): void {
  if (SOURCE.test(file) && existsSync(file))
    throw new InputError(
      `${file} is source code, and the result would replace it.`,
      'Name another file.',
    );
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
