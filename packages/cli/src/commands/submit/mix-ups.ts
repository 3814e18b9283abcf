// Finds the slips with which a student would hand in other code, or lose a file.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { LANGUAGES } from '@netsplit/languages/language';
import { InputError } from '../../errors.ts';
import { binOption } from '../../workspace/code-under-test.ts';
import type { Desk } from '../../workspace/desk.ts';
import { lastProgram, sourceOf } from '../../workspace/last-program.ts';
import { hasOwnCode, isStarter } from '../../workspace/own-code.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { changedGivenFiles } from './changed-given.ts';

/**
 * Matches code that the grader skips: the folder of a tool with code in it, or a TypeScript file whose name begins with a dot.
 * macOS writes the files with `._`. A handout has no grader, so a test compares this with the grader's list.
 */
const SKIPPED =
  /^.*?\/(?:(?:node_modules|__MACOSX|\.(?:idea|vscode|turbo|netsplit))(?=\/(?:.*\/)?(?!\._)[^/]*\.[cm]?[jt]sx?$)|\.(?!_)[^/]*\.ts$)/;

/** @throws {InputError} if the student has tested a program last, and has written no TypeScript */
export function refuseForgottenProgram(lab: Lab, desk: Desk): void {
  const program = lastProgram(lab, desk.progressOf(lab).read());
  if (program === undefined || (hasOwnCode(lab) && !isStarter(lab))) return;
  const source = sourceOf(program, desk.cwd);
  throw new InputError(
    `You have written no TypeScript in ${lab.name}, and you last tested ${source.bin}.`,
    `To hand that in: npx netsplit submit ${desk.wordFor(lab)} ${binOption(source)}`,
  );
}

/** Warns of TypeScript that is not the code that its student tested last, and of changes to given files. */
export function typeScriptWarnings(
  lab: Lab,
  files: readonly { readonly path: string }[],
  desk: Desk,
): readonly string[] {
  const program = lastProgram(lab, desk.progressOf(lab).read());
  const source = program && sourceOf(program, desk.cwd);
  const changed = changedGivenFiles(lab);
  const skipped = files.flatMap(({ path }) => SKIPPED.exec(path) ?? []);
  return [
    ...skipped
      .slice(0, 1)
      .map((path) => `Grading skips ${path}. If your code imports from there, rename it.`),
    ...(source === undefined
      ? []
      : [
          `This archive holds your TypeScript, but you last tested ${source.bin}. To hand that in, add ${binOption(source)}`,
        ]),
    ...(changed.length === 0
      ? []
      : [
          `Changed since the course was made: ${changed.join(', ')}. Grading uses the staff's version, so move code of yours from there into src/.`,
        ]),
  ];
}

/** @throws {InputError} if `netsplit new` made the folder for another lab */
export async function refuseOtherLab(lab: Lab, folder: string): Promise<void> {
  const { programIn } = await import('@netsplit/languages');
  const types = textIfThere(join(folder, LANGUAGES[programIn(folder).language].contract));
  const [, named = lab.name] = /constants and types of lab ([\w-]+)\./.exec(types ?? '') ?? [];
  if (named === lab.name) return;
  throw new InputError(
    `${folder} is a program for ${named}, and not for ${lab.name}.`,
    'Name the lab of that program, or the folder of this lab’s.',
  );
}

const GZIP = Buffer.from([0x1f, 0x8b]);

/** @throws {InputError} if the archive would replace a file that is no archive */
export function refuseToOverwrite(archive: string): void {
  const found = statSync(archive, { throwIfNoEntry: false });
  if (found?.isDirectory() === true)
    throw new InputError(`${archive} is a folder.`, '--out names the archive: --out mine.tar.gz');
  if (found?.isFile() !== true || found.size === 0) return;
  if (readFileSync(archive).subarray(0, GZIP.length).equals(GZIP)) return;
  throw new InputError(
    `${archive} is no archive, and the archive would replace it.`,
    '--out names the archive: --out mine.tar.gz',
  );
}

/** Files that a program may read when it runs. */
const DATA = /^[^.].*\.(json|ya?ml|toml|ini|cfg|conf|csv|txt)$/i;
const OF_TOOLS =
  /^(Cargo\.toml|pyproject\.toml|requirements.*\.txt|pyrightconfig\.json)$|\.receipt\.json$/;

/** In grading a program has no files. Warns of data beside its sources, and of a line that opens a file or loads other code. */
export async function fileWarnings(folder: string): Promise<readonly string[]> {
  const { placeOfFileUse, placeOfOutsideImport } = await import('@netsplit/languages');
  const data = readdirSync(folder).filter((name) => DATA.test(name) && !OF_TOOLS.test(name));
  const place = placeOfFileUse(folder);
  const outside = placeOfOutsideImport(folder);
  return [
    ...(data.length === 0
      ? []
      : [`Not packed: ${data.join(', ')}. Put data that your program needs into its code.`]),
    ...(place === undefined
      ? []
      : [
          `${place} opens a file. In grading that fails: remove the line, or make sure that it never runs.`,
        ]),
    ...(outside === undefined
      ? []
      : [
          `${outside} may load code from another folder. Only this folder is packed: copy that code into it, and import it from there.`,
        ]),
  ];
}
