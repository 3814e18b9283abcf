import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Handout, LabVariant } from '@netsplit/handout';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { recordReference } from '../runs/recorded-scenario.ts';
import { loadTests } from '../workspace/lab-code.ts';
import { InputError, UsageError } from '../errors.ts';

interface HandoutOptions {
  readonly out?: string;
  readonly offline?: boolean;
  readonly platforms?: string;
  readonly force?: boolean;
  readonly withSolutions?: boolean;
  readonly variant?: string;
  readonly secretFile?: string;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('<labs...>', 'the labs to hand out, by name or folder; `all` for every one')
    .requiredOption('-o, --out <folder>', 'the folder to make')
    .option('--offline', 'include all npm packages, to install without a network')
    .option(
      '--platforms <list>',
      'with --offline: only for these platforms, such as linux-x64,darwin-arm64',
    )
    .option('--with-solutions', 'make the staff’s copy, with solutions, mutants and grader')
    .option('--variant <term>', 'vary the labs for this term: other names, ties, seeds, behaviour')
    .option(
      '--secret-file <file>',
      'an existing secret that variants are derived from (default: one that is made and kept in .netsplit/variant-secret)',
    )
    .option('--force', 'replace an existing handout')
    .addHelpText(
      'after',
      `${examples(
        ['npx netsplit handout first-contact raft --out course/', 'two labs, and what runs them'],
        ['npx netsplit handout all --out course/ --offline', 'for a room without a network'],
        ['npx netsplit handout all --out course/ --variant 2027-spring', 'unlike last term’s'],
        ['npx netsplit handout all --out staff/ --with-solutions', 'the graders’ copy'],
      )}

Handed out are each lab's page, contract, given code, starter, tests and scenarios; kept back are solutions, mutants (and with them bug
hunts and diagnoses) and tests that tests/index.ts does not lead to. --solution shows recorded runs of the reference there.`,
    )
    .action(async (labs: readonly string[], options: HandoutOptions) =>
      finish(await handout(labs, options, context)),
    );
}

async function handout(
  names: readonly string[],
  options: HandoutOptions,
  { desk, terminal }: Context,
): Promise<ExitCode> {
  const { offline = false, force = false, withSolutions: staff = false, out = '' } = options;
  const course = desk.home.dir;
  if (options.platforms !== undefined && !offline) {
    throw new UsageError('--platforms needs --offline.');
  }
  if (options.secretFile !== undefined && options.variant === undefined) {
    throw new UsageError('--secret-file needs --variant.');
  }
  const { makeHandout, PLATFORMS } = await import('@netsplit/handout');
  const platforms = platformsOf(options.platforms, PLATFORMS);
  const labs = chosen(names, desk);
  // A lab whose tests do not load would stop at each student.
  for (const lab of labs) await loadTests(lab);
  const made = await makeHandout({
    course,
    labs,
    out: resolve(desk.cwd, out),
    force,
    staff,
    variant:
      options.variant === undefined
        ? undefined
        : { term: options.variant, secret: secretOf(options.secretFile, { desk, terminal }) },
    offline: offline ? platforms : undefined,
    recorded: recordReference,
    onStep: (what) => terminal.status(what),
  });
  terminal.clearStatus();
  say(made, labs, staff, { desk, terminal });
  terminal.answer({ ...made, staff });
  return ExitCode.ok;
}

function chosen(names: readonly string[], desk: Context['desk']): readonly Lab[] {
  const wanted = names.flatMap((name) => (name === 'all' ? desk.soundLabs : [desk.lab(name)]));
  const byName = new Map<string, Lab>();
  for (const lab of wanted) {
    const other = byName.get(lab.name);
    if (other !== undefined && realpathSync(other.dir) !== realpathSync(lab.dir)) {
      throw new UsageError(
        `Two labs have the name ${lab.name}: ${other.dir} and ${lab.dir}.`,
        'A handout can have only one of them. Leave the other out.',
      );
    }
    byName.set(lab.name, lab);
  }
  return [...byName.values()].toSorted((one, other) => one.manifest.order - other.manifest.order);
}

function platformsOf(text: string | undefined, all: readonly string[]): readonly string[] {
  if (text === undefined) return all;
  const wanted = text.split(',').map((name) => name.trim());
  const unknown = wanted.find((name) => !all.includes(name));
  if (unknown === undefined) return wanted;
  throw new UsageError(
    `"${unknown}" is not a known platform.`,
    `Known platforms: ${all.join(', ')}.`,
  );
}

function say(
  made: Handout,
  labs: readonly Lab[],
  staff: boolean,
  { desk, terminal }: Pick<Context, 'desk' | 'terminal'>,
): void {
  const { bold, dim, green, yellow } = terminal.colours;
  const what = staff ? 'the staff’s copy' : 'a handout';
  terminal.say(
    green(
      `Made ${what} of ${labs.map(({ name }) => name).join(', ')} in ${desk.shown(made.folder)}.`,
    ),
  );
  terminal.say(`  files     ${made.files}, ${size(made.bytes)}`);
  if (made.packages !== undefined) {
    const { count, bytes, platforms } = made.packages;
    terminal.say(`  packages  ${count}, ${size(bytes)}, for ${platforms.join(', ')}`);
  }
  terminal.say(`  commit    ${bold(made.commit)}`);
  if (made.variants !== undefined) sayVariants(made.variants, terminal);
  for (const { file, of, lines } of made.overlaps ?? []) {
    terminal.say(
      yellow(
        `  ${file} has ${lines.length} of the lines of ${of}: see whether it gives too much away.`,
      ),
    );
  }
  for (const file of made.leftOut ?? []) {
    terminal.say(yellow(`  ${file} is left out, although the lab’s page or starter links to it.`));
  }
  terminal.say();
  if (staff) {
    terminal.say(yellow('It contains the solutions. Do not give it to students.'));
  } else {
    terminal.say(
      dim('Give it to students with git push, or as an archive. They begin with npm start.'),
    );
    terminal.say(
      dim(
        'Unpacked over an earlier handout, it would replace their code and commits: for an update, see docs/guides/instructor/handing-out.md.',
      ),
    );
  }
}

/** Reads the secret of the variants. With it, anybody can make the variant of every term. */
function secretOf(
  named: string | undefined,
  { desk, terminal }: Pick<Context, 'desk' | 'terminal'>,
): Buffer {
  const file =
    named === undefined
      ? join(desk.home.dir, '.netsplit', 'variant-secret')
      : resolve(desk.cwd, named);
  if (!existsSync(file) && named === undefined) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${randomBytes(32).toString('hex')}\n`, { mode: 0o600, flag: 'wx' });
    terminal.aside(
      `Made a secret for your variants: ${desk.shown(file)}. Keep it: without it you cannot make this or an earlier variant again.`,
    );
  }
  if (!existsSync(file))
    throw new InputError(
      `There is no file ${named}.`,
      'Without --secret-file, Netsplit makes a secret.',
    );
  const secret = readFileSync(file);
  if (secret.length >= LEAST_SECRET) return secret;
  throw new InputError(
    `${desk.shown(file)} is too short to be a secret: ${secret.length} bytes, of at least ${LEAST_SECRET}.`,
    'Without --secret-file, Netsplit makes a secret.',
  );
}

const LEAST_SECRET = 16;

function sayVariants(
  variants: Readonly<Record<string, LabVariant | undefined>>,
  terminal: Context['terminal'],
): void {
  const { bold, dim, yellow } = terminal.colours;
  for (const [lab, variant] of Object.entries(variants)) {
    if (variant === undefined) {
      terminal.say(yellow(`  ${lab} is the same in every term: it has no variants/points.json.`));
      continue;
    }
    const names = Object.entries(variant.names).map(([word, other]) => `${word} → ${other}`);
    terminal.say(`  ${bold(lab)} ${names.join(', ')}`);
    for (const says of variant.behaviours) terminal.say(`    ${says}`);
    if (variant.lostMutants.length > 0) {
      terminal.say(dim(`    without the mutants ${variant.lostMutants.join(', ')}`));
    }
  }
}

function size(bytes: number): string {
  return bytes < 1_000_000
    ? `${Math.ceil(bytes / 1000)} KB`
    : `${(bytes / 1_000_000).toFixed(1)} MB`;
}
