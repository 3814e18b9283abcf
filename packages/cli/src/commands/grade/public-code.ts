import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { ComparedFile, Fingerprint, SimilarOptions, SimilarSide } from '@netsplit/grader';
import { type Language, languageOf, LANGUAGES } from '@netsplit/languages/language';
import { textIfThere } from '../../workspace/text-if-there.ts';

/** The code of a lab that every student can read: what it gives, and its solutions. */
export interface PublicCode {
  /** The fingerprint of a submission without given code, which does not count as copied. */
  printOf(files: readonly ComparedFile[]): Promise<Fingerprint>;
  readonly references: Pick<SimilarOptions, 'reference' | 'secondReference'>;
  solutionOf(side: SimilarSide): readonly ComparedFile[];
}

export async function publicCodeOf({ dir, manifest }: Lab): Promise<PublicCode> {
  const { fingerprintOf, gramsIn } = await import('@netsplit/grader');
  const given = gramsIn([
    ...['contract.ts', 'given.ts', 'given'].flatMap((name) => sources(join(dir, name))),
    ...withCodeOfComments(sources(join(dir, 'starter'))),
    ...[...Object.values(manifest.hints).flat(), ...samplesOfPage(dir)].map((text) => ({
      path: 'hint.ts',
      text,
    })),
  ]);
  const first = sources(join(dir, 'solution'));
  const second = sources(join(dir, 'another-solution'));
  const starters = new Map<Language, ReadonlySet<number>>();
  return {
    async printOf(files) {
      const language = languageOf(files.map(({ path }) => path));
      if (language === undefined) return fingerprintOf(files, given);
      const starter =
        starters.get(language) ?? gramsIn(withCodeOfComments(await starterIn(language, dir)));
      starters.set(language, starter);
      return fingerprintOf(files, starter);
    },
    references: {
      reference: fingerprintOf(first, given),
      secondReference: fingerprintOf(second, given),
    },
    solutionOf: ({ student }) => (student === '' ? first : second),
  };
}

/** A starter's comments have code, indented by three spaces, which students use as it is. Adds the files with that code in place. */
function withCodeOfComments(files: readonly ComparedFile[]): readonly ComparedFile[] {
  return files.flatMap((file) => [
    file,
    { ...file, text: file.text.replace(/^ *(\/\/|#) {3}/gm, '') },
  ]);
}

/** The code samples of a lab's page. */
function samplesOfPage(labDir: string): readonly string[] {
  const page = textIfThere(join(labDir, 'README.md')) ?? '';
  return [...page.matchAll(/^ *```ts\r?\n([^]*?)```/gm)].map(([, code = '']) => code);
}

/** The files that `netsplit new` writes for a language. */
async function starterIn(language: Language, labDir: string): Promise<readonly ComparedFile[]> {
  const { writeStarter } = await import('@netsplit/languages');
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-starter-'));
  try {
    await writeStarter(language, labDir, folder);
    return sources(folder, LANGUAGES[language].sources);
  } catch {
    // If a lab cannot be translated, no student got a starter either.
    return [];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function sources(path: string, names = /\.ts$/): readonly ComparedFile[] {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) {
    return [{ path: basename(path), text: readFileSync(path, 'utf8') }];
  }
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => names.test(name))
    .sort()
    .map((name) => ({
      path: name.replaceAll('\\', '/'),
      text: readFileSync(join(path, name), 'utf8'),
    }));
}
