import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { type Language, LANGUAGES } from '@netsplit/languages/language';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { ownCode } from '../../workspace/own-code.ts';
import { InputError } from '../../errors.ts';
import { ExitCode } from '../../exit-code.ts';
import { binOption } from '../../workspace/code-under-test.ts';

/** Begins a lab in another language. */
export async function newProgram(
  language: Language,
  labName: string,
  { dir }: { readonly dir?: string },
  { desk, terminal }: Context,
): Promise<ExitCode> {
  const lab = desk.lab(labName);
  // `reset` moves all of src/ away, and `submit` would pack the program as TypeScript.
  const isInSrc = `${desk.cwd}${sep}`.startsWith(`${ownCode(lab)}${sep}`);
  const folder =
    dir === undefined
      ? join(isInSrc ? lab.dir : desk.cwd, `${lab.name}-${language}`)
      : resolve(desk.cwd, dir);
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).length > 0)) {
    throw new InputError(`${folder} is not empty.`, 'Choose another place with --dir.');
  }
  const { writeStarter } = await import('@netsplit/languages');
  await writeStarter(language, lab.dir, folder);

  const { bold, cyan, green } = terminal.colours;
  const { main, library, contract } = LANGUAGES[language];
  terminal.say(
    green(
      `Made ${desk.shown(folder)}: ${main} is yours to write in, and ${library} is the library.`,
    ),
  );
  terminal.say(`${contract} has the lab’s requests, responses, outputs and constants.`);
  terminal.say(
    `If ${desk.shown(join(lab.dir, 'given.ts'))} gives functions or classes, translate those that you need exactly: the tests rely on their results, messages and timer names.`,
  );
  terminal.say();
  terminal.say(bold('Type next:'));
  terminal.say(
    `  ${cyan(`npx netsplit test ${shellWord(labName)} ${binOption({ bin: relative(desk.cwd, folder) || '.' })}`)}`,
  );
  terminal.answer({ lab: lab.name, dir: folder });
  return ExitCode.ok;
}
