import type { Handed, LeftOut, ClassFiles } from './class-files.ts';
import { ARCHIVE, isSystemFile, numberedName } from './kinds.ts';
import { type Piece, pieceOnDisk } from './piece.ts';
import { isBlackboardName, sortBlackboard } from './platforms/blackboard.ts';
import { isBrightspaceName, sortBrightspace } from './platforms/brightspace.ts';
import { canvasFiles, isCanvasName, isCanvasClass, sortCanvas } from './platforms/canvas.ts';
import { isGradescopeList, sortGradescope } from './platforms/gradescope.ts';
import { isMoodleName, sortMoodle } from './platforms/moodle.ts';

/** The origin of a folder of submissions. */
export type ClassLayout =
  | 'canvas'
  | 'moodle'
  | 'blackboard'
  | 'brightspace'
  | 'gradescope'
  | 'github-classroom'
  | 'folder';

/** The files of a class, with their origin. */
export interface SortedClass extends ClassFiles {
  readonly layout: ClassLayout;
}

/**
 * Finds the submissions in a folder: a download of a learning platform, clones of repositories named by their students, or an
 * archive or folder for each student. Every file belongs to a submission or is left out with a reason.
 */
export async function findSubmissions(folder: string | Piece): Promise<SortedClass> {
  const piece = typeof folder === 'string' ? await pieceOnDisk(folder) : folder;
  const all = await piece.children();
  const pieces = all.filter(({ name }) => !isSystemFile(name));
  if (pieces.some(({ name }) => isGradescopeList(name))) {
    return { layout: 'gradescope', ...(await sortGradescope(pieces)) };
  }
  // A student may give a file a name of another platform's form, so the platform with the most names wins.
  const [platform] = PLATFORMS.map((one) => ({
    ...one,
    named: new Set(one.filesOf(pieces)),
  })).toSorted((one, other) => other.named.size - one.named.size);
  if (platform !== undefined && platform.named.size > 0) {
    const { layout, named, sort } = platform;
    const others = pieces.filter((other) => !named.has(other));
    const sorted = await sort([...named], others);
    const taken = new Set(
      sorted.submissions.flatMap((handed) => handed.pieces ?? []).map(({ path }) => path),
    );
    const rest = sortFolder(
      others.filter(({ path }) => !taken.has(path)),
      undefined,
    );
    return {
      layout,
      submissions: [...sorted.submissions, ...rest.submissions],
      leftOut: [...sorted.leftOut, ...rest.leftOut],
    };
  }
  const prefix = await classroomPrefix(piece, pieces);
  const layout = prefix === undefined ? 'folder' : 'github-classroom';
  return { layout, ...sortFolder(pieces, prefix) };
}

const PLATFORMS: readonly {
  readonly layout: ClassLayout;
  readonly filesOf: (pieces: readonly Piece[]) => readonly Piece[];
  readonly sort: (
    pieces: readonly Piece[],
    others: readonly Piece[],
  ) => ClassFiles | Promise<ClassFiles>;
}[] = [
  {
    layout: 'moodle',
    filesOf: (pieces) => pieces.filter(({ name }) => isMoodleName(name)),
    sort: sortMoodle,
  },
  {
    layout: 'brightspace',
    filesOf: (pieces) => pieces.filter(({ name }) => isBrightspaceName(name)),
    sort: sortBrightspace,
  },
  {
    layout: 'blackboard',
    filesOf: (pieces) => pieces.filter(({ name }) => isBlackboardName(name)),
    sort: sortBlackboard,
  },
  { layout: 'canvas', filesOf: canvasFiles, sort: sortCanvas },
];

/**
 * Whether a platform made this folder, by the names in it.
 *
 * @param hasSolution the folder may be one student's, whose `backup_2026_10_05.zip` only looks like a name of Canvas
 */
export function isPlatformDownload(pieces: readonly Piece[], hasSolution: boolean): boolean {
  if (hasSolution ? isCanvasClass(pieces) : pieces.some(({ name }) => isCanvasName(name)))
    return true;
  return pieces.some(
    ({ name }) =>
      isGradescopeList(name) ||
      isMoodleName(name) ||
      isBlackboardName(name) ||
      isBrightspaceName(name),
  );
}

/** The common prefix of students' repositories: the assignment. */
async function classroomPrefix(
  folder: Piece,
  pieces: readonly Piece[],
): Promise<string | undefined> {
  // `gh classroom clone` names the folder after the assignment.
  const named = /^(.+)-submissions$/.exec(folder.name)?.[1];
  if (named !== undefined && pieces.some(({ name }) => name.startsWith(`${named}-`))) return named;
  const clones: string[] = [];
  for (const piece of pieces.filter(({ kind }) => kind === 'folder')) {
    const within = await piece.children();
    if (within.some(({ name }) => name === '.git')) clones.push(piece.name);
  }
  const [first = '', ...others] = clones;
  if (others.length === 0) return named;
  let shared = first;
  while (!others.every((name) => name.startsWith(`${shared}-`)) && shared !== '') {
    shared = shared.slice(0, Math.max(0, shared.lastIndexOf('-')));
  }
  // `student-01` is a whole name.
  const isNumbered = clones.every((name) => /^\d{1,3}$/.test(name.slice(shared.length + 1)));
  return shared === '' || (named !== undefined && isNumbered) ? named : shared;
}

function sortFolder(pieces: readonly Piece[], prefix: string | undefined): ClassFiles {
  const submissions: { readonly handed: Handed; readonly number: number }[] = [];
  const leftOut: LeftOut[] = [];
  for (const piece of pieces) {
    const { kind, name, path } = piece;
    if (kind === 'link' || kind === 'device') {
      leftOut.push({
        path,
        why: `it is ${kind === 'link' ? 'a link' : 'neither a file nor a folder'}`,
      });
    } else if (kind === 'file' && !SUBMISSION_FILE.test(name)) {
      leftOut.push({ path, why: 'it is neither an archive nor a folder' });
    } else {
      const { name: plain, number } = numberedName(name);
      const student = studentName(plain, prefix);
      const isClone = prefix !== undefined && student !== plain;
      const who = isClone ? { who: { github: student } } : {};
      submissions.push({ handed: { name: student, ...who, path, pieces: [piece] }, number });
    }
  }
  return {
    submissions: submissions
      .toSorted((one, other) => one.number - other.number)
      .map(({ handed }) => handed),
    leftOut,
  };
}

/** Files that were meant as a submission, readable or not. */
const SUBMISSION_FILE = /\.(zip|tar|tgz|gz|rar|7z|bz2|xz|ts)$/i;

function studentName(name: string, prefix: string | undefined): string {
  const plain = name.replace(ARCHIVE, '').replace(SUBMISSION_FILE, '');
  return prefix !== undefined && plain.startsWith(`${prefix}-`)
    ? plain.slice(prefix.length + 1)
    : plain;
}
