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
import { applyPatch, structuredPatch } from 'diff';
import { type Lab, readJson } from '@netsplit/course';
import { InputError } from '../../errors.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { difference, type Texts } from './difference.ts';

const NAME_FILE = '.mutant';
/** The texts of the solution when it was copied, by path. */
const BASE_FILE = '.solution.json';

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
    this.#keepBase(textsBelow(this.#solution));
    for (const [path, text] of changed) this.#write(relative(this.#solution, path), text);
  }

  /**
   * Brings later changes of the solution into the copy. The mutant would otherwise undo them, and tests could catch it for that.
   *
   * @throws {InputError} and changes nothing, if the solution has changed at the mistake
   */
  catchUp(): void {
    const baseFile = join(this.dir, BASE_FILE);
    if (!existsSync(baseFile)) return;
    const base = new Map(Object.entries(readJson(baseFile) as Record<string, string>));
    const now = textsBelow(this.#solution);
    const copy = textsBelow(this.dir);
    const next = new Map<string, string | undefined>();
    for (const path of new Set([...base.keys(), ...now.keys()])) {
      const text = withMistake(base.get(path), copy.get(path), now.get(path));
      if (text === false) {
        throw new InputError(
          `solution/${path} has changed where the mistake is.`,
          `Make that change in ${this.dir} too. Then delete ${BASE_FILE} there, and type this again.`,
        );
      }
      if (text !== copy.get(path)) next.set(path, text);
    }
    for (const [path, text] of next) {
      if (text === undefined) rmSync(join(this.dir, path));
      else this.#write(path, text);
    }
    this.#keepBase(now);
  }

  #keepBase(texts: Texts): void {
    this.#write(BASE_FILE, JSON.stringify(Object.fromEntries(texts)));
  }

  #write(path: string, text: string): void {
    mkdirSync(dirname(join(this.dir, path)), { recursive: true });
    writeFileSync(join(this.dir, path), text);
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

/** Makes the change from `base` to `copy` in `now`. Undefined stands for no file; false says that the change does not fit. */
function withMistake(base?: string, copy?: string, now?: string): string | undefined | false {
  if (base === now || copy === now) return copy;
  if (base === copy) return now;
  if (base === undefined || copy === undefined || now === undefined) return false;
  return applyPatch(now, structuredPatch('', '', base, copy, '', '', { context: 3 }));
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
