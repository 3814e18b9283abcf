// Brings the answers of `whose.csv` into the class.

import { join, resolve } from 'node:path';
import type { ClassStore, HandIn, KeptRound, Student, Whose } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import type { RulesOptions } from './gradebook.ts';

/** The table in which a person names the student of each hand-in that could not be matched. */
export const WHOSE = 'whose.csv';

/** The lines of `whose.csv`, of all rounds. Without a roster there are none. */
export async function namedStudents(
  store: ClassStore | undefined,
  roster: readonly Student[] | undefined,
  { out, forgottenNames = [] }: RulesOptions & { readonly forgottenNames?: readonly string[] },
  { desk }: Context,
): Promise<readonly Whose[]> {
  if (out === undefined || roster === undefined) return [];
  const { readWhose, seenStudents } = await import('@netsplit/grader');
  const answered = new Set<string | undefined>(forgottenNames);
  const seen: Student[] = [];
  if (store !== undefined) {
    for (const round of await store.rounds()) {
      for (const { belongsTo } of await store.handIns(round)) answered.add(belongsTo);
      seen.push(...(await seenStudents(store, round)));
    }
  }
  return readWhose(join(resolve(desk.cwd, out), WHOSE), roster, { answered, seen });
}

/** Stores each line in its round, or else in this one. Every later command uses the answers. */
export async function storeNamedStudents(
  store: ClassStore,
  round: KeptRound,
  lines: readonly Whose[],
  { terminal }: Context,
): Promise<void> {
  const rounds = await store.rounds();
  for (const { name, student, round: named = round.round.name } of lines) {
    const own = rounds.find((one) => one.round.name === named);
    if (own !== undefined) await store.assign(own, name, student === '' ? undefined : student);
    else if (student !== '') {
      const warning = `${WHOSE} gives ${name} to ${student} in round ${named}, and the class has no such round. That line is not used.`;
      terminal.aside(terminal.asideColours.yellow(warning));
    }
  }
}

/** The hand-ins of a round as they would be with these lines. */
export function withNamedStudents<Kept extends HandIn>(
  handIns: readonly Kept[],
  { round }: { readonly round: { readonly name: string } },
  lines: readonly Whose[],
): readonly Kept[] {
  const own = lines.filter((line) => (line.round ?? round.name) === round.name);
  const answers = new Map(own.map(({ name, student }) => [name, student]));
  return handIns.map((handIn) => {
    const student = answers.get(handIn.student);
    return student === undefined ? handIn : { ...handIn, belongsTo: student || undefined };
  });
}
