import { applyPatch, createTwoFilesPatch, parsePatch } from 'diff';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { labAt, type Lab } from '@netsplit/course';
import { type Files, textOf } from '../text-files.ts';
import { labFiles, staffFiles } from '../lab-files.ts';
import { HandoutRefused } from '../handout-refused.ts';
import { type Choices, withNumber } from './draw-variant.ts';
import { renameWords, usedName } from './rename-words.ts';

/** A term's variant of a lab, in a temporary folder. */
export interface VariedLab {
  readonly lab: Lab;
  /** Mutants that were omitted, because the variant changes the same lines. */
  readonly lostMutants: readonly string[];
  /** Deletes the temporary folder. */
  clear(): void;
}

/**
 * Makes a term's variant of a lab. @throws {HandoutRefused} if a change does not fit the lab, or a name
 * is already used
 */
export async function applyVariant(lab: Lab, choices: Choices): Promise<VariedLab> {
  const { varied, lostMutants } = variedFiles(lab, await filesToVary(lab), choices);
  const dir = mkdtempSync(join(tmpdir(), `netsplit-${lab.name}-`));
  for (const [path, text] of varied) {
    mkdirSync(join(dir, dirname(path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
  const clear = (): void => rmSync(dir, { recursive: true, force: true });
  return { lab: labAt(dir), lostMutants, clear };
}

/** The published files that a variant is made from. */
export async function filesToVary(lab: Lab): Promise<Files> {
  const given = [...(await labFiles(lab))].filter(([path]) => !path.startsWith('src/'));
  const files = new Map([...given, ...staffFiles(lab)]);
  const manifest = textOf(lab.dir, 'package.json');
  if (manifest !== undefined) files.set('package.json', manifest);
  return files;
}

/** @throws {HandoutRefused} if a file already uses one of the new names */
export function refuseUsedNames(
  lab: Pick<Lab, 'name'>,
  files: Files,
  names: Choices['names'],
): void {
  for (const [path, text] of files) {
    const word = usedName(text, names);
    if (word === undefined) continue;
    throw new HandoutRefused(`${lab.name}: ${path} already uses the word '${word}'.`);
  }
}

/** The files of a term's variant. */
export function variedFiles(
  lab: Pick<Lab, 'name' | 'dir'>,
  files: Files,
  choices: Choices,
): { readonly varied: Files; readonly lostMutants: readonly string[] } {
  const { names } = choices;
  refuseUsedNames(lab, files, names);
  const sources = new Map([...files].filter(([path]) => !path.startsWith('mutants/')));
  const changed = withChanges(lab, sources, choices);
  if (changed === undefined) throw new HandoutRefused(`${lab.name}: its variant cannot be made.`);
  const varied = new Map<string, string>();
  for (const [path, text] of changed) varied.set(path, renameWords(text, names));
  const lostMutants: string[] = [];
  for (const [path, text] of files) {
    if (path.startsWith('mutants/') && !path.endsWith('.diff')) varied.set(path, text);
    if (!path.endsWith('.diff')) continue;
    const mutant = variedMutant(lab, text, sources, varied, choices);
    if (mutant === undefined) lostMutants.push(path.replace(/^mutants\/|\.diff$/g, ''));
    else varied.set(path, mutant);
  }
  return { varied, lostMutants };
}

/** Applies all changes of the term. If one does not fit, throws an error or, with `mayFail`, returns undefined. */
export function withChanges(
  lab: Pick<Lab, 'name' | 'dir'>,
  files: Files,
  { behaviours }: Choices,
  mayFail = false,
): Map<string, string> | undefined {
  const changed = new Map(files);
  for (const { change, number } of behaviours) {
    const text = textOf(lab.dir, `variants/${change}`);
    if (text === undefined) {
      throw new HandoutRefused(
        `${lab.name}: variants/points.json names variants/${change}, which does not exist.`,
      );
    }
    for (const patch of parsePatch(withNumber(text, number))) {
      const path = (patch.newFileName ?? '').replace(/^[ab]\//, '');
      // A change of a missing file does not fit.
      const before = changed.get(path);
      // A mutant may have changed the neighbouring lines.
      const fuzzFactor = mayFail ? 2 : 0;
      const after = before === undefined ? false : applyPatch(before, patch, { fuzzFactor });
      if (after === false && mayFail) return undefined;
      if (after === false) {
        throw new HandoutRefused(
          `${lab.name}: variants/${change} no longer fits ${path}.`,
          'Make the change again, and save the new diff.',
        );
      }
      changed.set(path, after);
    }
  }
  return changed;
}

/** Adapts a mutant to the variant. Undefined if both change the same lines. */
function variedMutant(
  lab: Pick<Lab, 'name' | 'dir'>,
  text: string,
  sources: Files,
  varied: Files,
  choices: Choices,
): string | undefined {
  const header = text.split('\n').filter((line) => line.startsWith('# '));
  const mutated = new Map(sources);
  const paths: string[] = [];
  for (const patch of parsePatch(text.replace(/^(#.*\r?\n)+/, ''))) {
    const path = `solution/${(patch.newFileName ?? '').replace(/^[ab]\//, '')}`;
    const before = patch.oldFileName === '/dev/null' ? '' : sources.get(path);
    const after = before === undefined ? false : applyPatch(before, patch);
    if (after === false) return undefined;
    mutated.set(path, after);
    paths.push(path);
  }
  const changed = withChanges(lab, mutated, choices, true);
  if (changed === undefined) return undefined;
  const diffs = paths.map((path) => {
    const name = path.replace(/^solution\//, '');
    const isNew = !varied.has(path);
    const after = renameWords(changed.get(path) ?? '', choices.names);
    const from = isNew ? '/dev/null' : `a/${name}`;
    const patch = createTwoFilesPatch(from, `b/${name}`, varied.get(path) ?? '', after);
    return patch.replace(/^=+\n/, '').replace(/^(---|\+\+\+) (\S+).*$/gm, '$1 $2');
  });
  return `${header.join('\n')}\n${diffs.join('')}`;
}
