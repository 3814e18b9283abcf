import type { PlatformStudent } from '../../class/records.ts';
import type { Handed, ClassFiles } from '../class-files.ts';
import { isSourceFile } from '../entry.ts';
import { ARCHIVE } from '../kinds.ts';
import { type Piece, renamed } from '../piece.ts';
import { withOriginalNames } from './canvas-names.ts';

/**
 * `lovelaceada_LATE_4711_98765_raft-1.tar.gz`: the letters of the student's sortable name; a mark if late; the student's
 * number, the file's number, and its name. Text entries have no file number.
 *
 * @see https://github.com/instructure/canvas-lms/blob/master/lib/content_zipper.rb
 */
const NAME =
  /^(?<name>.*?)_(?<late>late_)?(?<id>\d+)_(?:(?<upload>\d+)_(?<file>.+)|(?:text|link)\.html)$/i;
/** `LATE_anon_aB3xZ_98765_raft.tar.gz`, of an assignment that is graded anonymously. No roster has this id. */
const ANONYMOUS =
  /^(?<late>LATE_)?(?<name>anon_[\dA-Za-z]{5})_(?:(?<upload>\d+)_(?<file>.+)|(?:text|link)\.html)$/;

interface CanvasFile {
  readonly student: string;
  readonly who: PlatformStudent | undefined;
  readonly isLate: boolean;
  /** Canvas' number of the file. */
  readonly upload: string | undefined;
  readonly file: string;
}

function parseName(whole: string): CanvasFile | undefined {
  const parts = (ANONYMOUS.exec(whole) ?? NAME.exec(whole))?.groups;
  if (parts === undefined || whole.includes('_assignsubmission_')) return undefined;
  const { name = '', late, id, upload, file = whole } = parts;
  return {
    student: id === undefined ? name : `${name}_${id}`,
    who: id === undefined ? undefined : { canvasId: id, name },
    isLate: late !== undefined,
    upload,
    file,
  };
}

/** Whether Canvas may have named this file. */
export function isCanvasName(name: string): boolean {
  return parseName(name) !== undefined;
}

/** Whether Canvas' names give code or archives to several students. */
export function isCanvasClass(pieces: readonly Piece[]): boolean {
  const work = pieces.filter(({ name }) => ARCHIVE.test(name) || isSourceFile(name));
  return new Set(work.flatMap(({ name }) => parseName(name)?.student ?? [])).size > 1;
}

/**
 * The files of a folder that Canvas has named. Other names can have its form, such as `lab_1_4711_ada.zip`. Read as Canvas'
 * names, they would give one student the archives of the whole class.
 */
export function canvasFiles(pieces: readonly Piece[]): readonly Piece[] {
  const named = pieces.filter(({ name }) => isCanvasName(name));
  const distinct = (among: readonly Piece[], part: 'student' | 'upload'): number =>
    new Set(among.map(({ name }) => parseName(name)?.[part])).size;
  const packed = named.filter(({ kind, name }) => kind === 'folder' || ARCHIVE.test(name));
  const areOfSeveral = packed.length > 2 || distinct(packed, 'upload') < packed.length;
  return areOfSeveral && distinct(named, 'student') === 1 ? [] : named;
}

/** The student in a file's name. */
export function canvasStudent(file: string): PlatformStudent | undefined {
  return parseName(file)?.who;
}

/** Canvas' number of a file. A later upload has a higher one. */
export function canvasUpload(file: string): number | undefined {
  const upload = parseName(file)?.upload;
  return upload === undefined ? undefined : Number(upload);
}

/** Groups the files of Canvas' "Download submissions" by student. */
export async function sortCanvas(pieces: readonly Piece[]): Promise<ClassFiles> {
  const byStudent = new Map<string, Handed & { readonly pieces: readonly Piece[] }>();
  for (const piece of pieces) {
    const {
      student = piece.name,
      who,
      isLate = false,
      file = piece.name,
    } = parseName(piece.name) ?? {};
    const known = byStudent.get(student);
    const own = renamed(piece, file);
    byStudent.set(student, {
      name: student,
      ...(who === undefined ? {} : { who }),
      path: known?.path ?? piece.path,
      ...(isLate || known?.isLate === true ? { isLate: true } : {}),
      pieces: [...(known?.pieces ?? []), own],
    });
  }
  const submissions: Handed[] = [];
  for (const handed of byStudent.values()) {
    submissions.push({ ...handed, pieces: await withOriginalNames(handed.pieces) });
  }
  return { submissions, leftOut: [] };
}
