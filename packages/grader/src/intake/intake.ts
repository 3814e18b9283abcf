import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { type Language, languageOf } from '@netsplit/languages/language';
import { type Found, isSourceFile } from './entry.ts';
import { readPieces } from './folder.ts';
import { kindOf, numberedName } from './kinds.ts';
import { findSolution, prefixOf, type SolutionFolder } from './layout.ts';
import { HAND_IN_LESS, INTAKE_LIMITS, type IntakeLimits } from './limits.ts';
import {
  handoutAround,
  manifestOf,
  type SubmissionManifest,
  type SubmittedHandout,
} from './manifest.ts';
import { archivesNear, copiesOfMain, looseRivals, passedOverIn } from './passed-over.ts';
import { type Piece, pieceOnDisk } from './piece.ts';
import { IntakeRefused, type RefusalCode, shownName } from './refusal.ts';
import { withPlainIndex, withPlainMain } from './renamed-index.ts';
import { readTar } from './tar.ts';
import { expectWritable } from './writable.ts';
import { readZip } from './zip.ts';

/** A student's file. */
export interface SubmittedFile {
  /** Path within `src/`, with forward slashes: `index.ts`, `log/entry.ts`. */
  readonly path: string;
  readonly text: string;
}

/** A submission as text files with their hash. Nothing of it has run. */
export interface Submission extends SolutionFolder {
  /** Sorted by path, in the order of code units. */
  readonly files: readonly SubmittedFile[];
  /** SHA-256 of the files' paths and texts. It does not depend on the archive. */
  readonly hash: string;
  /** The first twenty ignored files: `package.json`, `.git/hooks/…`. */
  readonly ignored: readonly string[];
  /** The first files that are not graded, but may hold the student's solution: a program, an archive with other code, `index (1).ts`. */
  readonly passedOver?: readonly string[];
  /** The manifest of `netsplit submit`, if there is one. */
  readonly manifest?: SubmissionManifest;
  /** Present if the student handed in a whole handout. */
  readonly handout?: SubmittedHandout;
}

/** The language of a submitted program; undefined for TypeScript. */
export function languageOfSubmission({ files }: Submission): Language | undefined {
  return languageOf(files.map(({ path }) => path));
}

const MOST_IGNORED_LISTED = 20;
const MOST_PASSED_OVER = 3;
/** Most levels of archives within archives. */
const MOST_DEEP = 3;
const MOST_ARCHIVES = 10;

/**
 * Reads a student's solution of a lab: a zip, a tar (gzipped or not) or a folder with the files of
 * `src/`, the lab's folder, a clone of the course, or another archive of these. Takes source files
 * only, unpacks nothing to a disk, and runs nothing.
 *
 * @param handedIn a path, or the files that one student handed in together
 * @throws {IntakeRefused} with a message for the student
 * @example
 * const submission = await takeIn('alice.zip', 'raft');
 */
export async function takeIn(
  handedIn: string | readonly Piece[],
  lab: string,
  limits: IntakeLimits = INTAKE_LIMITS,
): Promise<Submission> {
  const pieces = typeof handedIn === 'string' ? [await pieceAt(handedIn)] : handedIn;
  const [piece, other] = pieces;
  if (piece === undefined) throw new IntakeRefused('empty', 'Nothing was handed in.');
  const state: IntakeState = { lab, limits, archives: 0, beside: { lab, limits, archives: 0 } };
  if (other === undefined && piece.kind === 'file' && !isSourceFile(piece.name)) {
    if (piece.bytes > limits.archiveBytes) {
      const most = Math.round(limits.archiveBytes / (1024 * 1024));
      throw new IntakeRefused(
        'too-large',
        `The archive is larger than ${most} MiB. ${HAND_IN_LESS}`,
      );
    }
    return solutionIn(await unpack(piece.name, await piece.read(), limits), state, 0);
  }
  const within = other === undefined && piece.kind === 'folder' ? await piece.children() : pieces;
  if (other === undefined && piece.kind !== 'folder' && piece.kind !== 'file') {
    throw new IntakeRefused('device', `${shownName(piece.name)} is neither a file nor a folder.`);
  }
  return solutionIn(await readPieces(within, limits), state, 0);
}

async function pieceAt(path: string): Promise<Piece> {
  try {
    return await pieceOnDisk(path);
  } catch {
    throw new IntakeRefused('not-found', `There is no submission ${shownName(path)}.`);
  }
}

/** State while one submission is read. */
interface IntakeState {
  readonly lab: string;
  readonly limits: IntakeLimits;
  /** Number of archives opened so far. */
  archives: number;
  /** Counts the archives beside a lab's folder, which are opened only to be named. */
  readonly beside?: IntakeState;
}

/** @throws {IntakeRefused} */
async function unpack(name: string, content: Buffer, limits: IntakeLimits): Promise<Found> {
  if (content.length === 0) {
    throw new IntakeRefused('empty', `The submission is an empty file: ${shownName(name)}.`);
  }
  const kind = kindOf(content);
  switch (kind.is) {
    case 'zip':
      return readZip(content, limits);
    case 'gzip':
    case 'tar':
      return readTar(content, limits);
    case 'other':
      throw new IntakeRefused(
        'not-an-archive',
        kind.what === undefined
          ? `${shownName(name)} is neither a zip nor a tar archive (tar, tar.gz), nor a folder.`
          : `${shownName(name)} is ${kind.what}, which cannot be read. Hand in a zip, or the tar.gz that 'npx netsplit submit' makes.`,
      );
  }
}

/** Finds the solution among the files, else in an archive within. */
async function solutionIn(found: Found, state: IntakeState, depth: number): Promise<Submission> {
  let own: Submission | undefined;
  let refused: unknown;
  try {
    own = submissionOf(withPlainMain(withPlainIndex(found)), state);
  } catch (error) {
    // Look into archives only if no solution was found, not if there are several.
    const isMissing =
      error instanceof IntakeRefused && (error.code === 'missing-file' || error.code === 'empty');
    if (!isMissing || found.archives.length === 0) throw error;
    refused = error;
  }
  if (own !== undefined && own.layout !== 'src') {
    // A repository may contain unrelated archives, so none of them replaces or refuses its code.
    const near = archivesNear(found, own);
    const { packed, unread } = await openAll(near, found, state.beside ?? state, depth, true);
    return passingOver(own, [...differingFrom(own, packed).map(({ path }) => path), ...unread]);
  }
  const { packed, unread, refusal } = await openAll(found.archives, found, state, depth);
  const withManifest = packed.filter(({ submission }) => submission.manifest !== undefined);
  // A script that happens to be called node.py does not hide a packed solution in TypeScript.
  const hasTypeScript = packed.some(
    ({ submission }) => languageOfSubmission(submission) === undefined,
  );
  if (own !== undefined && (languageOfSubmission(own) === undefined || !hasTypeScript)) {
    const differing = differingFrom(own, packed);
    const other = differing.find((one) => withManifest.includes(one));
    if (other === undefined)
      return passingOver(own, [...differing.map(({ path }) => path), ...unread]);
    throw new IntakeRefused(
      'several',
      `The submission holds ${shownName(other.path)} and different files beside it: hand in only one of them.`,
    );
  }
  const latest = latestCopy(withManifest.length > 0 ? withManifest : packed);
  if (latest === undefined) throw refusal ?? refused;
  const ignored = [
    ...found.files.map(({ path }) => path),
    ...found.others,
    ...found.archives.map(({ path }) => path).filter((path) => path !== latest.path),
    ...latest.submission.ignored,
  ];
  const chosen = numberedName(latest.path);
  const others = differingFrom(latest.submission, packed).filter(({ path }) => {
    const { name, number } = numberedName(path);
    return name !== chosen.name || number > chosen.number;
  });
  return passingOver({ ...latest.submission, ignored: ignored.slice(0, MOST_IGNORED_LISTED) }, [
    ...others.map(({ path }) => path),
    ...looseRivals(found, latest.path, latest.submission.files),
    ...unread,
  ]);
}

/** The solution in an archive within a submission. */
interface Packed {
  readonly submission: Submission;
  readonly path: string;
}

interface Opened {
  readonly packed: readonly Packed[];
  /** The archives that cannot be read, and so may hold a solution. */
  readonly unread: readonly string[];
  /** The last reason that is more specific than a missing `index.ts`. */
  readonly refusal: IntakeRefused | undefined;
}

/** An archive that is refused for one of these reasons holds no solution of the lab. */
const NO_SOLUTION: ReadonlySet<RefusalCode> = new Set(['missing-file', 'empty', 'another-lab']);

/** Opens archives of a submission. If there are too many, a lenient call leaves the rest closed, and any other throws. */
async function openAll(
  archives: Found['archives'],
  { unpacked }: Found,
  state: IntakeState,
  depth: number,
  isLenient = false,
): Promise<Opened> {
  const packed: Packed[] = [];
  const unread: string[] = [];
  let refusal: IntakeRefused | undefined;
  for (const { path, content } of depth < MOST_DEEP ? archives : []) {
    state.archives += 1;
    if (state.archives > MOST_ARCHIVES) {
      if (isLenient) break;
      throw new IntakeRefused(
        'too-many',
        `The submission holds more than ${MOST_ARCHIVES} archives.`,
      );
    }
    try {
      const left = { ...state.limits, unpackedBytes: state.limits.unpackedBytes - unpacked };
      const within = await unpack(basename(path), content, left);
      packed.push({ submission: await solutionIn(within, state, depth + 1), path });
    } catch (error) {
      if (!(error instanceof IntakeRefused)) throw error;
      if (!NO_SOLUTION.has(error.code)) unread.push(path);
      if (error.code !== 'missing-file') refusal = error;
    }
  }
  return { packed, unread, refusal };
}

function differingFrom({ hash }: Submission, packed: readonly Packed[]): readonly Packed[] {
  return packed.filter(({ submission }) => submission.hash !== hash);
}

/** Chooses one of several archives. If their code differs, the names must be numbered: `raft (1).tar.gz` is later than `raft.tar.gz`. */
function latestCopy(packed: readonly Packed[]): Packed | undefined {
  const [first] = packed;
  if (new Set(packed.map(({ submission }) => submission.hash)).size <= 1) return first;
  const numbered = packed.map((archive) => ({ archive, ...numberedName(archive.path) }));
  if (new Set(numbered.map(({ name }) => name)).size === 1) {
    return numbered.reduce((last, other) => (other.number > last.number ? other : last)).archive;
  }
  const names = packed.slice(0, 3).map(({ path }) => shownName(path));
  throw new IntakeRefused(
    'several',
    `The submission holds ${packed.length} archives with different solutions (${names.join(', ')}): hand in only one.`,
  );
}

/** @throws {IntakeRefused} */
function submissionOf(found: Found, { lab, limits }: IntakeState): Submission {
  const { own, ...solution } = findSolution(found, lab);
  const prefix = prefixOf(solution);
  const manifest = manifestOf(found.manifests, solution.folder);
  const handout = handoutAround(found.manifests, solution.folder);
  if (manifest !== undefined && manifest.lab !== lab) {
    throw new IntakeRefused(
      'another-lab',
      `This is a solution of the lab ${shownName(manifest.lab)}, and ${lab} is graded. Hand in what 'npx netsplit submit ${lab}' makes.`,
    );
  }
  expectFew(own, limits);
  const files = own
    .map((file) => ({
      path: file.path.slice(prefix.length),
      text: textOf(file.path, file.content),
    }))
    .sort((one, other) => (one.path < other.path ? -1 : 1));
  expectWritable(files.map(({ path }) => path));
  const submission = {
    ...solution,
    files,
    hash: hashOf(files),
    ignored: found.others
      .filter((other) => !own.some(({ path }) => path === other))
      .slice(0, MOST_IGNORED_LISTED),
    ...(manifest === undefined ? {} : { manifest }),
    ...(handout === undefined ? {} : { handout }),
  };
  const isProgram = languageOfSubmission(submission) !== undefined;
  return passingOver(
    submission,
    isProgram ? copiesOfMain(own) : passedOverIn(found, solution, lab),
  );
}

function passingOver(submission: Submission, paths: readonly string[]): Submission {
  const passedOver = [...(submission.passedOver ?? []), ...paths].slice(0, MOST_PASSED_OVER);
  return passedOver.length === 0 ? submission : { ...submission, passedOver };
}

function expectFew(own: Found['files'], { files, filesBytes }: IntakeLimits): void {
  if (own.length > files) {
    throw new IntakeRefused(
      'too-many',
      `The solution has ${own.length} source files; it may have ${files}.`,
    );
  }
  const bytes = own.reduce((sum, { content }) => sum + content.length, 0);
  if (bytes > filesBytes) {
    throw new IntakeRefused(
      'too-large',
      `The solution's files have ${bytes} bytes; they may have ${filesBytes}.`,
    );
  }
}

/** Decodes a file as the student's machine does: invalid UTF-8 becomes the replacement character, in comments and in text. */
function textOf(path: string, content: Buffer): string {
  const isWide =
    (content[0] === 0xff && content[1] === 0xfe) || (content[0] === 0xfe && content[1] === 0xff);
  if (isWide) {
    throw new IntakeRefused(
      'no-text',
      `${shownName(path)} is saved as UTF-16, which Node.js cannot run. Save it as UTF-8, and hand in again.`,
    );
  }
  return new TextDecoder('utf-8').decode(content);
}

function hashOf(files: readonly SubmittedFile[]): string {
  const hash = createHash('sha256');
  for (const { path, text } of files) hash.update(JSON.stringify([path, text]));
  return hash.digest('hex');
}
