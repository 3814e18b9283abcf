import type { HandoutMarker, Lab } from '@netsplit/course';
import { fileHash, GIVEN_FILE, GIVEN_LIST, MARKER } from '@netsplit/course';
import { courseFiles, json } from './course-files.ts';
import type { Files } from './text-files.ts';
import { filesBelow } from './text-files.ts';
import { beginHistory } from './git-history.ts';
import { type Leak, leaksIn } from './leaks.ts';
import { leftOutOf } from './left-out.ts';
import { type Packages, bundlePackages } from './offline.ts';
import { writeAtomically, refuseToOverwrite, writeFiles } from './output-folder.ts';
import { HandoutRefused } from './handout-refused.ts';
import { picturesOf } from './pictures.ts';
import { readmeOf } from './readme.ts';
import { drawVariant, keyOfVariant } from './variant/draw-variant.ts';
import { pointsOf } from './variant/variation-points.ts';
import { applyVariant, type VariedLab } from './variant/apply-variant.ts';

export interface HandoutOptions {
  /** The folder of the course. */
  readonly course: string;
  /** The labs to include, in the course's order. */
  readonly labs: readonly Lab[];
  /** The folder to create. */
  readonly out: string;
  /** Whether to replace an existing handout. */
  readonly force?: boolean;
  /** Whether to include the solutions, for graders. */
  readonly staff?: boolean;
  /** The term whose variant of the labs to make, and the secret from which it is derived. */
  readonly variant?: { readonly term: string; readonly secret: Buffer };
  /** The platforms whose packages to include, for installation without a network. */
  readonly offline?: readonly string[];
  /**
   * Records runs of a lab's reference. A handout has no reference, so `--solution` shows these runs. Returns
   * files by path relative to the lab.
   */
  readonly recorded?: (lab: Lab) => Promise<Files>;
  readonly onStep?: (what: string) => void;
}

export interface Handout {
  readonly folder: string;
  readonly labs: readonly string[];
  readonly commit: string;
  readonly files: number;
  readonly bytes: number;
  /** Files of a lab that have a few lines in common with its second solution. */
  readonly overlaps?: readonly Leak[];
  /** Files that a lab's page or starter links to, and that the handout does not have. */
  readonly leftOut?: readonly string[];
  /** The variant of each lab, if one was requested. Undefined for a lab without variants. */
  readonly variants?: Readonly<Record<string, LabVariant | undefined>>;
  /** The packages in `offline/`, if the option `offline` was given. */
  readonly packages?: Packages;
}

/** A term's variant of a lab. */
export interface LabVariant {
  /** Published names and their replacements. */
  readonly names: Readonly<Record<string, string>>;
  /** The changed behaviours, a sentence each. */
  readonly behaviours: readonly string[];
  /** Mutants that do not work in this variant. */
  readonly lostMutants: readonly string[];
}

/**
 * Makes a handout for students: labs without their solutions, the packages that run them, and a git
 * history of one commit.
 *
 * @throws {HandoutRefused} and leaves the folder `out` as it was
 */
export async function makeHandout(options: HandoutOptions): Promise<Handout> {
  refuseToOverwrite(options.out, options.force ?? false);
  if (options.variant === undefined) return makeOf(options);
  const { term, secret } = options.variant;
  const labs: Lab[] = [];
  const variants: Record<string, LabVariant | undefined> = {};
  const made: VariedLab[] = [];
  try {
    for (const lab of options.labs) {
      const points = pointsOf(lab);
      if (points === undefined) {
        labs.push(lab);
        variants[lab.name] = undefined;
        continue;
      }
      const choices = drawVariant(lab.name, points, term, secret);
      const varied = await applyVariant(lab, choices);
      made.push(varied);
      labs.push(varied.lab);
      variants[lab.name] = {
        names: Object.fromEntries(choices.names),
        behaviours: choices.behaviours.map(({ says }) => says),
        lostMutants: varied.lostMutants,
      };
    }
    const variant = { variant: term, variantKey: keyOfVariant(term, secret) };
    return { ...(await makeOf({ ...options, labs }, variant, options.labs)), variants };
  } finally {
    for (const varied of made) varied.clear();
  }
}

/** @param published the labs before a variant was made of them */
async function makeOf(
  options: HandoutOptions,
  variant: Pick<HandoutMarker, 'variant' | 'variantKey'> = {},
  published = options.labs,
): Promise<Handout> {
  const { course, labs, out, staff = false, onStep = () => {} } = options;
  const marker: HandoutMarker = {
    netsplitHandout: 1,
    labs: labs.map(({ name }) => name),
    staff,
    ...variant,
  };
  const files = new Map(await courseFiles({ course, labs, staff }));
  files.set('README.md', readmeOf(labs, { offline: options.offline !== undefined, staff }));
  files.set(MARKER, json(marker));
  if (!staff) {
    const given = [...files].filter(([path]) => GIVEN_FILE.test(path));
    const hashes = Object.fromEntries(given.map(([path, text]) => [path, fileHash(text)]));
    files.set(GIVEN_LIST, json({ netsplitGiven: 1, files: hashes }));
    for (const lab of labs) {
      onStep(`${lab.name}: recording the reference`);
      const recorded = (await options.recorded?.(lab)) ?? new Map<string, string>();
      for (const [path, text] of recorded) files.set(`labs/${lab.name}/${path}`, text);
    }
  }
  const overlaps = staff ? [] : refuseLeaks(files, labs, published);
  const contents = new Map<string, string | Buffer>([...files, ...published.flatMap(picturesOf)]);
  const leftOut = published.flatMap((lab) => leftOutOf(lab, contents));
  return writeAtomically(out, async (staged) => {
    onStep('writing');
    writeFiles(staged, contents);
    const packages =
      options.offline === undefined
        ? undefined
        : await bundlePackages(staged, options.offline, onStep);
    onStep('creating its git history');
    const commit = await beginHistory(staged, ['packages/cli/bin/netsplit.mjs']);
    const bytes = [...contents.values()].reduce((sum, one) => sum + Buffer.byteLength(one), 0);
    return {
      folder: out,
      labs: marker.labs,
      commit,
      files: contents.size,
      bytes,
      overlaps,
      leftOut,
      packages,
    };
  });
}

/** A second solution is written from the handout, so it may borrow a few lines from the lab's own code. */
const MOST_BORROWED_LINES = 9;

function mayBeBorrowed({ file, of, lines }: Leak, lab: Lab): boolean {
  return (
    of.startsWith('another-solution/') &&
    file.startsWith(`labs/${lab.name}/`) &&
    file.endsWith('.ts') &&
    lines.length <= MOST_BORROWED_LINES
  );
}

/** Returns the common lines that do not stop a handout. @throws {HandoutRefused} for all others */
function refuseLeaks(
  files: Files,
  labs: readonly Lab[],
  published: readonly Lab[],
): readonly Leak[] {
  const overlaps: Leak[] = [];
  for (const path of files.keys()) {
    if (/^labs\/[^/]+\/(solution|another-solution|mutants|hidden)\//.test(path)) {
      throw new HandoutRefused(`${path} would be handed out.`);
    }
  }
  for (const lab of labs) {
    // A variant has no second solution.
    const original = published.find(({ name }) => name === lab.name) ?? lab;
    refuseSolvedStarter(original);
    const kept = new Map(
      [
        ...filesBelow(lab.dir, 'solution'),
        ...filesBelow(original.dir, 'another-solution'),
        ...filesBelow(lab.dir, 'mutants'),
      ].filter(([path]) => /\.(ts|diff)$/.test(path)),
    );
    const known = new Map(
      [...files].filter(([path]) =>
        new RegExp(`^labs/${lab.name}/(starter/|given|contract\\.ts|README\\.md)`).test(path),
      ),
    );
    const found = leaksIn(files, kept, known);
    const leak = found.find((one) => !mayBeBorrowed(one, lab));
    if (leak !== undefined) {
      throw new HandoutRefused(
        `${leak.file} gives away ${lab.name}/${leak.of}: \`${leak.lines[0]}\`${leak.lines.length > 1 ? ` and ${leak.lines.length - 1} more lines` : ''}.`,
        'Remove it there, or add it to the lab’s page, which students may read.',
      );
    }
    overlaps.push(...found);
  }
  return overlaps;
}

/** The search for leaks trusts the starter, so it would miss this one. @throws {HandoutRefused} */
function refuseSolvedStarter(lab: Lab): void {
  const starter = new Map([...filesBelow(lab.dir, 'starter')].map(([path, text]) => [text, path]));
  const copies = [...filesBelow(lab.dir, 'solution').values()].map((text) => starter.get(text));
  if (copies.length === 0 || copies.includes(undefined)) return;
  throw new HandoutRefused(
    `The starter of ${lab.name} contains the whole solution: ${copies.join(', ')}.`,
    'Take out what students are to write.',
  );
}
