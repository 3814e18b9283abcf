import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { Sql } from './sql.ts';

/**
 * One action on a class. The log names students by the numbers of their hand-ins, which stand for nobody
 * once a student's data is deleted. The log itself is never deleted.
 */
export const auditEntrySchema = z.object({
  /** ISO 8601 in UTC, by the writer's clock. */
  at: z.string(),
  round: z.string(),
  what: z.enum([
    'round-began',
    'handed-in',
    /** A later download of a platform had another late mark for a hand-in. */
    'late-mark-changed',
    /** A later export of Gradescope took a hand-in back, restored it, or had other data about its student. */
    'export-changed',
    /** A person named the student of some hand-ins. */
    'assigned',
    'grading-asked',
    'graded',
    'decided',
    'seeds-told',
    'forgotten',
  ]),
  /** Details of the action: hashes, numbers, counts. */
  details: z.record(z.string(), z.json()),
});
export type AuditEntry = z.infer<typeof auditEntrySchema>;

/** An entry with its place in the chain. */
export interface KeptEntry {
  readonly number: number;
  readonly entry: AuditEntry;
  /** SHA-256 of the entry's number, the hash before it and its text, in hexadecimal. */
  readonly hash: string;
}

/** The result of checking the log. */
export interface AuditCheck {
  readonly entries: readonly KeptEntry[];
  /** Hash of the last entry. A copy kept elsewhere shows later whether entries at the end were removed. */
  readonly head: string;
  /** Sentences; empty if the log is sound. */
  readonly problems: readonly string[];
}

export async function appendToAudit(sql: Sql, entry: AuditEntry): Promise<void> {
  // The database sets the number and the hashes: see `netsplit.chain` in the schema.
  await sql.query(
    `insert into netsplit.audit (number, entry, previous, hash) values (0, $1, '', '')`,
    [JSON.stringify(entry)],
  );
}

/**
 * Reads the log, and checks its chain and that every verdict was logged.
 *
 * @param expected an earlier head, which the chain must still contain
 */
export async function checkAudit(sql: Sql, expected?: string): Promise<AuditCheck> {
  const rows = await sql.query(
    'select number, entry, previous, hash from netsplit.audit order by number',
  );
  const problems: string[] = [];
  const entries: KeptEntry[] = [];
  let head = '';
  for (const [at, row] of rows.entries()) {
    const { number, entry, previous, hash } = keptSchema.parse(row);
    if (number !== at + 1) problems.push(`Entry ${at + 1} is missing: entry ${number} follows.`);
    if (previous !== head) problems.push(`Entry ${number} does not follow the entry before it.`);
    if (hash !== hashOf(number, previous, entry)) problems.push(`Entry ${number} was changed.`);
    head = hash;
    entries.push({ number, entry: auditEntrySchema.parse(JSON.parse(entry)), hash });
    if (problems.length >= MOST_PROBLEMS) break;
  }
  if (expected !== undefined && expected !== '' && !entries.some(({ hash }) => hash === expected)) {
    problems.push(`The log once ended with ${expected}, and no longer holds that entry.`);
  }
  problems.push(...(await checkVerdicts(sql, entries)));
  return { entries, head, problems };
}

/** Keeps one problem of each kind: a broken log may be broken in every entry. */
const MOST_PROBLEMS = 20;

const keptSchema = z.object({
  number: z.int(),
  entry: z.string(),
  previous: z.string(),
  hash: z.string(),
});

function hashOf(number: number, previous: string, entry: string): string {
  return createHash('sha256').update(`${number}\n${previous}\n${entry}`).digest('hex');
}

/** Hash of a grading's verdicts, in the order and form in which they were written. */
export function digestOf(verdicts: readonly string[]): string {
  const hash = createHash('sha256');
  for (const verdict of verdicts) hash.update(`${verdict}\n`);
  return hash.digest('hex');
}

async function checkVerdicts(sql: Sql, entries: readonly KeptEntry[]): Promise<readonly string[]> {
  const logged = new Map<string, string>();
  for (const { entry } of entries) {
    if (entry.what !== 'graded') continue;
    const { submission, grading, digest } = entry.details;
    logged.set(`${entry.round} ${String(submission)} ${String(grading)}`, String(digest));
  }
  const rows = await sql.query(`
    select round.name, submission, grading, verdict.record::text as record
    from netsplit.verdict join netsplit.round on round.id = verdict.round
    order by round.id, submission, grading, place`);
  const kept = new Map<string, string[]>();
  for (const { name, submission, grading, record } of rows) {
    const key = `${String(name)} ${String(submission)} ${String(grading)}`;
    const verdicts = kept.get(key) ?? [];
    verdicts.push(String(record));
    kept.set(key, verdicts);
  }
  return [...kept]
    .filter(([key, verdicts]) => logged.get(key) !== digestOf(verdicts))
    .map(([key]) => {
      const [round, submission = '', grading] = key.split(' ');
      return `The verdicts of submission ${submission.slice(0, 12)} (round ${round}, grading ${grading}) are not those that were logged.`;
    });
}
