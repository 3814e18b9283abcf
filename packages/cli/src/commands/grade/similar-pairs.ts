import type { Lab } from '@netsplit/course';
import type { ClassStore, ComparedFile, Gradebook, KeptRound, ShownPair } from '@netsplit/grader';
import { publicCodeOf } from './public-code.ts';
import { shownName } from './shown-name.ts';

/** The page of the class shows at most this many pairs. */
const MOST_PAIRS = 50;

/**
 * Compares the submissions of a round, for each student the hand-in that counts. Returns similar pairs with
 * their passages, and sentences about what they leave out.
 */
export async function similarPairs(
  store: ClassStore,
  round: KeptRound,
  book: Gradebook,
  lab: Lab,
): Promise<{ readonly similar: readonly ShownPair[]; readonly similarNotes: readonly string[] }> {
  const { commonCodeNote, findSimilar, gradescopeFolder, shownPairs } =
    await import('@netsplit/grader');
  const code = await publicCodeOf(lab);
  const filesOf = new Map<string, readonly ComparedFile[]>();
  const submissions = [];
  for (const { student, attempt } of book.students) {
    const hash = attempt?.handIn.submission ?? '';
    const files = hash === '' ? undefined : (await store.submission(round, hash))?.files;
    if (files === undefined) continue;
    filesOf.set(student.id, files);
    const print = await code.printOf(files);
    // Partners on Gradescope need no group on the roster.
    const group = student.group ?? (attempt && gradescopeFolder(attempt.handIn));
    submissions.push({ student: student.id, print, ...(group && { group }) });
  }
  const found = findSimilar({
    lab: lab.name,
    submissions,
    ...code.references,
  });
  const names = new Map(book.students.map(({ student }) => [student.id, shownName(student, book)]));
  const nameOf = (student: string): string => names.get(student) ?? '';
  const similar = shownPairs(
    found.pairs.slice(0, MOST_PAIRS),
    (side) => (side.from === 'reference' ? code.solutionOf(side) : filesOf.get(side.student)),
    nameOf,
  );
  const more = found.pairs.length + found.leftOff - similar.length;
  const partial = new Set(found.partial.map(({ student }) => nameOf(student)));
  const similarNotes = [
    commonCodeNote(found.mostlyCommon?.map(nameOf)),
    more === 0
      ? undefined
      : `Pairs that are not shown: ${more}. For a longer list: npx netsplit grade similar`,
    partial.size === 0
      ? undefined
      : `These submissions could be compared only in part: ${[...partial].join('; ')}.`,
  ].filter((note) => note !== undefined);
  return { similar, similarNotes };
}
