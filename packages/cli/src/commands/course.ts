import {
  groupsOf,
  type Lab,
  nextOnPath,
  type NextOnPath,
  type NextStep,
  standing,
} from '@netsplit/course';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { count } from '../terminal/count.ts';
import { sayChangedLabs } from './course/changed-labs.ts';
import { sayLab } from './course/lab-lines.ts';
import { sayOverview } from './course/overview.ts';
import { InputError } from '../errors.ts';
import { wrap } from '../terminal/wrap.ts';
import { NO_COURSE_HINT } from '../workspace/desk.ts';
import { solvedToday } from '../workspace/solved-today.ts';

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[lab]', 'show the parts of this lab')
    .option('--parts', 'show the parts of all labs')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit course', 'the labs in groups, and what to read and do next'],
        ['npx netsplit course raft', 'the parts of one lab, with their hours'],
        ['npx netsplit', 'your progress, and the next failing test in full'],
        ['npx netsplit readings beginner', 'the whole way, step by step'],
      ),
    )
    .action(async (lab: string | undefined, { parts = false }: { readonly parts?: boolean }) =>
      finish(
        await (lab === undefined ? course(parts, context) : oneLab(context.desk.lab(lab), context)),
      ),
    );
}

async function oneLab(lab: Lab, context: Context): Promise<ExitCode> {
  sayParts(lab, lab.dir === context.desk.next()?.lab.dir, context);
  const changed = await sayChangedLabs([lab], context);
  context.terminal.answer({
    labs: labDocuments(context, [lab]),
    hours: hoursOf([lab], context),
    changed: changed.map(({ name }) => name),
  });
  return ExitCode.ok;
}

function sayParts(lab: Lab, isNext: boolean, context: Context): void {
  const { terminal } = context;
  sayLab(lab, context, isNext);
  terminal.say(terminal.colours.dim(wrap(lab.manifest.summary, terminal.columns, '         ')));
}

async function course(showsParts: boolean, context: Context): Promise<ExitCode> {
  const { desk, terminal } = context;
  if (desk.labs.length === 0) {
    throw new InputError(`There is no lab in ${desk.home.dir}.`, NO_COURSE_HINT);
  }
  const { green } = terminal.colours;
  const step = desk.next();
  const onPath = nextOnPath(desk.readings().paths, desk.labs, desk.homeProgress.read());
  if (showsParts) for (const lab of desk.labs) sayParts(lab, lab === step?.lab, context);
  else sayOverview(step?.lab, context);
  const { all, core, left } = hoursOf(desk.labs, context);
  terminal.say(`${all} h in all, ${core} h of them the core; ${left} h are left to do.`);
  const changed = await sayChangedLabs(desk.labs, context);
  terminal.say();
  if (step !== undefined) sayNext(step, onPath, showsParts, context);
  else if (changed.length === 0) {
    terminal.say(green('Every test of every lab passes.'));
    terminal.say('On which seeds, and what to do next: npx netsplit');
  }
  terminal.answer({
    ...documentOf(step, onPath, context),
    changed: changed.map(({ name }) => name),
  });
  return ExitCode.ok;
}

function sayNext(
  { lab, part, tests }: NextStep,
  onPath: NextOnPath | undefined,
  isInFull: boolean,
  { desk, terminal }: Context,
): void {
  const { bold, dim } = terminal.colours;
  const say = (text: string): void => terminal.say(wrap(text, terminal.columns, '  '));
  const path = onPath?.lab === lab ? onPath : undefined;
  const works = desk.catalogue();
  terminal.say(bold('What comes next'));
  const readings = path?.read ?? [];
  const shown = isInFull ? readings : readings.slice(0, 1);
  for (const { work, section, hours } of shown) {
    const title = works.get(work)?.title ?? work;
    say(`Read ${section === undefined ? title : `${title}: ${section}`} (${hours} h)`);
  }
  if (shown.length < readings.length) {
    say(`Read ${readings.length - shown.length} more: npx netsplit readings ${path?.path.id}`);
  }
  say(
    `Do ${lab.name}, part ${part.id}: ${part.title} (${part.hours} h, ${count(tests.length, 'test')})`,
  );
  if (!isInFull) {
    terminal.say(dim(`The parts of a lab: npx netsplit course ${lab.name}`));
    return;
  }
  if (path !== undefined) terminal.say(dim(wrap(path.step.why, terminal.columns, '  ')));
  terminal.say();
  terminal.say(dim(`The handout: ${desk.shown(lab.dir)}/README.md`));
  terminal.say(dim('The next failing test: npx netsplit'));
  if (path !== undefined)
    terminal.say(dim(`The whole path: npx netsplit readings ${path.path.id}`));
}

function hoursOf(labs: readonly Lab[], { desk }: Context) {
  const parts = labs.flatMap((lab) => standing(lab, desk.progressOf(lab).read()));
  const sum = (which: typeof parts): number =>
    Math.round(which.reduce((hours, { part }) => hours + part.hours, 0));
  return {
    all: sum(parts),
    core: sum(parts.filter(({ part }) => part.core)),
    left: sum(parts.filter(({ unsolved }) => unsolved.length > 0)),
  };
}

function documentOf(
  step: NextStep | undefined,
  onPath: NextOnPath | undefined,
  context: Context,
): object {
  const { desk } = context;
  return {
    labs: labDocuments(context),
    hours: hoursOf(desk.labs, context),
    next:
      step === undefined
        ? null
        : {
            lab: step.lab.name,
            part: step.part.id,
            tests: step.tests.map(({ id }) => id),
            ...(onPath?.lab === step.lab && {
              path: onPath.path.id,
              read: onPath.read.map(({ work, section, hours }) => ({ work, section, hours })),
            }),
          },
  };
}

/** The labs with the student's progress, as `--json` prints them. */
export function labDocuments({ desk }: Context, labs = desk.labs): object[] {
  return labs.map((lab) => {
    const progress = desk.progressOf(lab).read();
    const known = solvedToday(lab, progress);
    return {
      lab: lab.name,
      title: lab.manifest.title,
      group: groupsOf([lab])[0]?.title,
      parts: standing(lab, progress).map(({ part, solved, unsolved }) => ({
        part: part.id,
        title: part.title,
        hours: part.hours,
        core: part.core,
        solved: solved.map(({ id }) => id),
        unsolved: unsolved.map(({ id }) => id),
      })),
      ...(known !== undefined && { solvedOn: known }),
    };
  });
}
