// A class remembers who was on its rosters. After a student's line is removed, anonymous reports can still hide that student, and
// a deletion can still find them.

import { createHmac } from 'node:crypto';
import * as z from 'zod';
import { linesOfStudentSearch } from '../gradebook/id-change.ts';
import type { Student } from '../gradebook/roster.ts';
import { rosterLineSchema } from './records.ts';
import type { Sql } from './sql.ts';
import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

/** Two optional fields in the column of a round's settings. Earlier versions ignore them. */
const memorySchema = z.looseObject({
  /** Each different line that a roster had, the newest last. */
  seen: z.array(rosterLineSchema).default([]),
  /** Hashes of the ids of forgotten students, for as long as the roster has them. Their lines are not kept again. */
  barred: z.array(z.string()).default([]),
});

type Memory = z.infer<typeof memorySchema>;

/** The students of all rosters that a round was used with, the newest lines last. A student whose line has changed appears twice. */
export async function seenStudents(
  store: ClassStore,
  round: KeptRound,
): Promise<readonly Student[]> {
  return (await memoryOf(store, round)).seen;
}

/** Whether a round has forgotten the student with this id. It knows that for as long as the roster has the student. */
export async function wasForgottenIn(
  store: ClassStore,
  round: KeptRound,
  id: string,
): Promise<boolean> {
  return (await memoryOf(store, round)).barred.includes(hashOf(id, round));
}

async function memoryOf({ database }: ClassStore, { id }: KeptRound): Promise<Memory> {
  const [row] = await database.query('select settings from netsplit.round where id = $1', [id]);
  return memorySchema.parse(row?.['settings'] ?? {});
}

/** The same for all rounds of the class, with this round last: a student may have left before it began. */
export async function seenInClass(store: ClassStore, own: KeptRound): Promise<readonly Student[]> {
  const others = (await store.rounds()).filter(({ id }) => id !== own.id);
  const all: Student[] = [];
  for (const round of [...others, own]) all.push(...(await seenStudents(store, round)));
  return newestOnce(all);
}

/** Keeps the names of a roster's students in a round, except those of forgotten students. */
export async function rememberRoster(
  store: ClassStore,
  round: KeptRound,
  roster: readonly Student[],
): Promise<void> {
  const hashes = roster.map(({ id }) => hashOf(id, round));
  await store.database.transaction((sql) =>
    change(sql, round, ({ seen, barred }) => ({
      seen: newestOnce([...seen, ...roster.filter((_, at) => !barred.includes(hashes[at] ?? ''))]),
      barred: barred.filter((hash) => hashes.includes(hash)),
    })),
  );
}

/**
 * Returns a function that gives a roster's students the groups that they last had in a round. A student who joined later has
 * none. A round that knows none of the students changes nothing.
 */
export async function groupsOfRound(
  store: ClassStore,
  round: KeptRound,
): Promise<(roster: readonly Student[]) => readonly Student[]> {
  const seen = await seenStudents(store, round);
  return (roster) => {
    const linesOf = linesOfStudentSearch(roster, seen);
    if (roster.every((student) => linesOf(student).length === 0)) return roster;
    return roster.map((listed) => {
      const { group: _today, ...student } = listed;
      const { group } = linesOf(listed).at(-1) ?? {};
      return group === undefined ? student : { ...student, group };
    });
  };
}

/** Keeps some lines of another round's roster in this round, too. */
export async function rememberStudents(
  store: ClassStore,
  round: KeptRound,
  students: readonly Student[],
): Promise<void> {
  await store.database.transaction((sql) =>
    change(sql, round, ({ seen, barred }) => ({
      seen: newestOnce([...students, ...seen]),
      barred,
    })),
  );
}

/**
 * Deletes these lines from a round. A roster that still has them does not bring them back.
 *
 * @param passedOn the ids that other students have now
 */
export async function forgetSeen(
  sql: Sql,
  round: KeptRound,
  lines: readonly Student[],
  passedOn: readonly string[] = [],
): Promise<void> {
  const gone = new Set(lines.map(textOf));
  const ids = lines.map(({ id }) => id).filter((id) => !passedOn.includes(id));
  await change(sql, round, ({ seen, barred }) => ({
    seen: seen.filter((student) => !gone.has(textOf(student))),
    barred: [...new Set([...barred, ...ids.map((id) => hashOf(id, round))])],
  }));
}

async function change(
  sql: Sql,
  { id }: KeptRound,
  changed: (memory: Memory) => Memory,
): Promise<void> {
  const [row] = await sql.query('select settings from netsplit.round where id = $1 for update', [
    id,
  ]);
  const before = memorySchema.parse(row?.['settings'] ?? {});
  const after = JSON.stringify({ ...before, ...changed(before) });
  if (after === JSON.stringify(before)) return;
  await sql.query('update netsplit.round set settings = $2 where id = $1', [id, after]);
}

function newestOnce(students: readonly Student[]): Student[] {
  const byText = new Map<string, Student>();
  for (const student of students) {
    const text = textOf(student);
    byText.delete(text);
    byText.set(text, rosterLineSchema.parse(student));
  }
  return [...byText.values()];
}

const textOf = (student: Student): string => JSON.stringify(rosterLineSchema.parse(student));

function hashOf(id: string, { salt }: KeptRound): string {
  return createHmac('sha256', salt).update(id.trim().toLowerCase()).digest('hex');
}
