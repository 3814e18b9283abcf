import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { Lab } from '@netsplit/course';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { difference, type Texts } from './difference.ts';

const NAME_FILE = '.mutant';

/**
 * The copy of a lab's solution in which its author makes a mistake. It lies beside the solution, so that its imports of the
 * lab's other files work in an editor.
 */
export class Workshop {
  readonly dir: string;
  readonly #solution: string;

  constructor(lab: Lab) {
    this.dir = join(lab.dir, 'mistake');
    this.#solution = join(lab.dir, 'solution');
  }

  get isOpen(): boolean {
    return existsSync(this.dir);
  }

  /** The mutant that it was opened for. */
  get mutant(): string | undefined {
    return textIfThere(join(this.dir, NAME_FILE));
  }

  /** Copies the solution. @param changed texts to put in place of the solution's, by absolute path */
  open(mutant: string, changed: Texts = new Map()): void {
    cpSync(this.#solution, this.dir, { recursive: true });
    writeFileSync(join(this.dir, NAME_FILE), mutant);
    for (const [path, text] of changed) {
      const file = join(this.dir, relative(this.#solution, path));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  }

  /** The texts of the copy, by the path of the solution's file that each stands for. */
  texts(): Texts {
    const texts = textsBelow(this.dir);
    return new Map([...texts].map(([path, text]) => [join(this.#solution, path), text]));
  }

  /** The changes since, as a unified diff; empty if there are none. */
  difference(): string {
    return difference(textsBelow(this.#solution), textsBelow(this.dir));
  }

  close(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/** Hidden files are left out: an editor may have made them. */
function textsBelow(folder: string): Texts {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)));
  return new Map(
    files.map((file) => [
      file.split(sep).join('/'),
      // The line ends of an editor are no mistake.
      readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n'),
    ]),
  );
}
