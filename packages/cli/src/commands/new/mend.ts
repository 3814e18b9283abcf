import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import type { Lab } from '@netsplit/course';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';
import { difference } from './difference.ts';
import { merged } from './merged.ts';

/** Fits all mutants of a lab, or one, to the solution as it is now. */
export async function mendMutants(
  labName: string,
  only: string | undefined,
  { desk, terminal }: Context,
): Promise<ExitCode> {
  const { listMutants, readMutant } = await import('@netsplit/harness');
  const lab = desk.lab(labName);
  // Reading a mutant that does not exist says which there are.
  const names =
    only === undefined ? await listMutants(lab.dir) : [(await readMutant(lab.dir, only)).name];
  const found: Record<Mending, string[]> = { fits: [], mended: [], lost: [] };
  for (const [index, name] of names.entries()) {
    terminal.status(`${name}, ${index + 1} of ${names.length} mutants`);
    found[await mendMutant(lab, name)].push(name);
  }
  terminal.clearStatus();
  const { green, red } = terminal.colours;
  const { fits, mended, lost } = found;
  terminal.say(`${fits.length} of ${names.length} mutants fit the solution as they are.`);
  if (mended.length > 0) terminal.say(green(`Written anew: ${mended.join(', ')}.`));
  for (const name of lost) {
    terminal.say(red(`${name}: the solution has changed where the mistake was.`));
    terminal.say(
      `  Remove mutants/${name}.diff, and make it again: npx netsplit new mutant ${shellWord(labName)} ${name}`,
    );
  }
  terminal.answer({ lab: lab.name, ...found });
  return lost.length === 0 ? ExitCode.ok : ExitCode.failures;
}

/** `fits`: the diff applied as it was. `mended`: it was written anew. `lost`: its author has to make the mistake again. */
type Mending = 'fits' | 'mended' | 'lost';

/** Writes a mutant's diff anew if it no longer fits the solution. */
async function mendMutant(lab: Lab, name: string): Promise<Mending> {
  const file = join(lab.dir, 'mutants', `${name}.diff`);
  const text = readFileSync(file, 'utf8');
  const [header = ''] = /^(#.*\r?\n)+/.exec(text) ?? [];
  const before = new Map<string, string>();
  const after = new Map<string, string>();
  let fits = true;
  for (const patch of parsePatch(text.slice(header.length))) {
    const path = (patch.newFileName ?? '').replace(/^[ab]\//, '');
    const isNew = patch.oldFileName === '/dev/null';
    const now = isNew ? '' : textIfThere(join(lab.dir, 'solution', path));
    if (now === undefined) return 'lost';
    const direct = applyPatch(now, patch);
    fits &&= direct !== false;
    const mistaken = direct === false ? await merged(lab, path, now, patch) : direct;
    if (mistaken === undefined || mistaken === now) return 'lost';
    if (!isNew) before.set(path, now);
    after.set(path, mistaken);
  }
  if (fits) return 'fits';
  writeFileSync(file, header + difference(before, after));
  return 'mended';
}
