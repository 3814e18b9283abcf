import { basename } from 'node:path';
import type { Unclaimed } from '../gradebook/attribution.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';

/** Returns a function that finds a waiting file with the id, a login or the whole name of a student who has a score already. */
export function waitingFiles(
  unclaimed: readonly Unclaimed[],
): (grade: StudentGrade) => string | undefined {
  const waiting = unclaimed
    .filter(({ isDecided }) => !isDecided)
    .map(({ handIn }) => ({
      file: basename(handIn.path),
      words: new Set(wordsOf([handIn.student, handIn.who?.name, handIn.who?.sid].join(' '))),
    }));
  return ({ student: { id, login, github, name }, isOpen }) => {
    if (isOpen) return undefined;
    const names = [id, login ?? '', github ?? '', name].filter(isTelling).map(wordsOf);
    const found = waiting.find(({ words }) =>
      names.some((own) => own.every((word) => words.has(word))),
    );
    return found && `${found.file} waits in whose.csv, and may be theirs`;
  };
}

/** A short number is more likely that of a lab or a version. */
function isTelling(name: string): boolean {
  return /\p{L}|\d{4}/u.test(name);
}

function wordsOf(name: string): readonly string[] {
  return (
    name
      .normalize('NFC')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}
