import type { PlatformStudent } from '../../class/records.ts';
import type { Handed, ClassFiles } from '../class-files.ts';
import { type Piece, renamed } from '../piece.ts';

/**
 * `Ada Lovelace_657755_assignsubmission_file`: the name of a folder, or the beginning of each file's name. The number identifies
 * the student in this assignment, as in the grading worksheet. A group's hand-in has the group's name and number instead.
 * Older versions end a folder's name with `_`, and put a group's name and a hyphen before a student's.
 *
 * @see https://github.com/moodle/moodle/blob/MOODLE_405_STABLE/mod/assign/classes/downloader.php
 */
const NAME = /^(.+?)_(\d+)_assignsubmission_([a-z]+)(?:_(.*))?$/s;

export function isMoodleName(name: string): boolean {
  return NAME.test(name);
}

/** The text `defaultteam` of Moodle's language packs. */
const DEFAULT_GROUP =
  /^(default (group|team)|standard-gruppe|standaard groep|groupe par défaut|gruppo di default|grupo (por defecto|predeterminado|predefinido|padrão))$/i;

/** Whether this is Moodle's name for all students who are in no group. */
export function isDefaultGroup(name: string): boolean {
  return DEFAULT_GROUP.test(name.normalize('NFC'));
}

/** The student in the name of a file or folder. */
export function moodleStudent(file: string): PlatformStudent | undefined {
  const [, name = '', moodleParticipant] = NAME.exec(file) ?? [];
  return moodleParticipant === undefined ? undefined : { moodleParticipant, name };
}

/** Groups the files of Moodle's "Download all submissions" by student, with or without folders. */
export async function sortMoodle(pieces: readonly Piece[]): Promise<ClassFiles> {
  const byStudent = new Map<string, Handed & { readonly pieces: readonly Piece[] }>();
  for (const piece of pieces) {
    const [, name = '', moodleParticipant = '', , file = ''] = NAME.exec(piece.name) ?? [];
    const known = byStudent.get(moodleParticipant);
    const own = piece.kind === 'folder' ? await piece.children() : [renamed(piece, file)];
    byStudent.set(moodleParticipant, {
      name: `${name}_${moodleParticipant}`,
      who: { moodleParticipant, name },
      path: known?.path ?? (own.length === 1 ? (own[0]?.path ?? piece.path) : piece.path),
      pieces: [...(known?.pieces ?? []), ...own],
    });
  }
  return { submissions: [...byStudent.values()], leftOut: [] };
}
