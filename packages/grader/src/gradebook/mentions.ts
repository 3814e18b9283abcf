// Takes the names of a forgotten student out of the decisions about others.

import type { Decision } from '../class/records.ts';
import { changeOutside } from './name-search.ts';
import { replaceNames } from './redaction.ts';
import type { Student } from './roster.ts';
import { commentDataSchema } from './rulings.ts';

const DELETED = '[name deleted]';
/** Only such a name can be an ordinary word. */
const ONE_WORD = /^[\p{L}\p{M}]+$/u;

/** A decision whose comment or reason names a student. */
export interface Mention {
  /** The decision without the student's names. */
  readonly decision: Decision;
  /** Its comment and reason, if they have changed. */
  readonly texts: readonly string[];
  /** Names that stay in it, because other students have them, too. */
  readonly shared: readonly string[];
}

/**
 * @param lines all that is known of one student
 * @param keep passages in which a name of one word stays
 */
export function mentionsOf(
  lines: readonly Student[],
  others: readonly Student[],
  decisions: readonly Decision[],
  keep: readonly string[] = [],
): readonly Mention[] {
  const alone = ({ group: _group, ...student }: Student): Student => student;
  // The name of a file, such as "final version", may have ordinary words. In capitals, they do not match those in small letters.
  const own = lines.map((line) =>
    alone(line.name === line.id ? { ...line, name: line.name.toUpperCase() } : line),
  );
  const ownNames = replaceNames(own);
  // Of equal spellings the last one counts.
  const allNames = replaceNames([...own, ...others.map(alone)]);
  return decisions.flatMap((decision) => {
    const texts: string[] = [];
    const shared = new Set<string>();
    const withoutNames = (part: string): string =>
      allNames(part, (found, student) => {
        if (student !== undefined && own.includes(student)) return DELETED;
        if (ownNames(found, () => '') === '') shared.add(found);
        return found;
      });
    const withoutFullNames = (text: string): string =>
      allNames(text, (found) => (ONE_WORD.test(found) ? found : withoutNames(found)));
    const without = (text: string): string => {
      const after = changeOutside(
        keep,
        keep.length === 0 ? text : withoutFullNames(text),
        withoutNames,
      );
      if (after !== text) texts.push(after);
      return after;
    };
    const comment = commentDataSchema.safeParse(decision.data).data;
    const changed = {
      ...decision,
      ...(comment && { data: { text: without(comment.text) } }),
      why: without(decision.why),
    };
    return texts.length + shared.size === 0
      ? []
      : { decision: changed, texts, shared: [...shared] };
  });
}

/** The lines of those students whom a comment or a reason names. */
export function studentsMentioned(
  lines: readonly Student[],
  decisions: readonly Decision[],
): readonly Student[] {
  return lines.filter((line) => mentionsOf([line], [], decisions).length > 0);
}
