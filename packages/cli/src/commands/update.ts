import { join } from 'node:path';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { InputError } from '../errors.ts';
import { NO_COURSE_HINT } from '../workspace/desk.ts';
import { OWN_COURSE, OWN_PACKAGE } from '../workspace/own-course.ts';
import {
  COURSE_LIST,
  isBegun,
  isCurrent,
  labsToLose,
  missingStarterFiles,
  writeCourse,
} from './begin/course-files.ts';
import { bringProgram } from './begin/own-program.ts';
import { npmInstall } from './begin/own-tools.ts';

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .option('--no-install', 'write the files only; `npm install` does the rest')
    .addHelpText(
      'after',
      `${examples(['npx netsplit update', 'brings the labs to the version that is installed'])}

First install the newer version in the folder of the course: npm install --allow-git=root <address>. Your code in labs/<lab>/src is not touched. Other files
of the course that you have changed are kept in .netsplit/backups.`,
    )
    .action(async ({ install }: { install: boolean }) => finish(await update(install, context)));
}

async function update(install: boolean, { desk, terminal }: Context): Promise<ExitCode> {
  const folder = desk.home.dir;
  if (OWN_PACKAGE === undefined || !isBegun(folder)) {
    throw new InputError(
      `${folder} is no course that netsplit begin has made${OWN_PACKAGE === undefined ? '' : `: it has no ${COURSE_LIST}`}.`,
      OWN_PACKAGE === undefined ? 'A clone is brought up to date with: git pull' : NO_COURSE_HINT,
    );
  }
  const lost = labsToLose(OWN_COURSE, folder);
  if (lost.length > 0) {
    throw new InputError(
      `The installed version of Netsplit lacks ${lost.join(', ')}, where you have code. It may be older than this course.`,
      'Install the newer version again. To go on without these labs, move their src folders elsewhere.',
    );
  }
  const wasCurrent = isCurrent(folder, OWN_COURSE);
  const backup = join(folder, '.netsplit', 'backups', `update-${Date.now()}`);
  const { changed, removed, replaced } = writeCourse(OWN_COURSE, folder, backup);
  await bringProgram(OWN_PACKAGE, folder);
  if (install) await npmInstall(folder);
  terminal.say(
    wasCurrent && changed.length === 0
      ? 'The labs are those of this version already.'
      : `${changed.length} files of the course are new, and ${removed.length} are gone. Your code is as it was.`,
  );
  for (const path of replaced) {
    terminal.say(`You had changed ${path}: your version is in ${desk.shown(join(backup, path))}`);
  }
  const missing = missingStarterFiles(folder, changed);
  for (const path of missing) {
    terminal.say(
      `Your src has no copy of ${path}. If a test needs that file, copy it, and export it as starter/index.ts does.`,
    );
  }
  if (!install) terminal.say('Type next: npm install');
  terminal.answer({ folder, changed, removed, replaced, missing });
  return ExitCode.ok;
}
