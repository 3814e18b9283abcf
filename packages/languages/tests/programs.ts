import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { writeStarter } from '../src/index.ts';
import { type Language, LANGUAGES } from '../src/language.ts';

export const LABS = join(import.meta.dirname, '../../../labs');

/** Whether tests of a language can run here. In CI they have to. */
export function isInstalled(language: Language): boolean {
  return (
    process.env[`NETSPLIT_${language.toUpperCase()}_REQUIRED`] !== undefined ||
    spawnSync(LANGUAGES[language].tool, [language === 'go' ? 'version' : '--version']).status === 0
  );
}

const folders: string[] = [];

/** Each test file calls this in its `afterAll`: files share a process, so a hook of this module would run only once. */
export function removeStarters(): void {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
}

/** Makes a lab's starter in a temporary folder. `program` names a file beside this one that replaces its main file. */
export async function starterOf(
  language: Language,
  lab: string,
  program?: string,
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "netsplit it's-"));
  folders.push(folder);
  await writeStarter(language, join(LABS, lab), folder);
  const { main } = LANGUAGES[language];
  if (program !== undefined)
    copyFileSync(join(import.meta.dirname, program + extname(main)), join(folder, main));
  return folder;
}
