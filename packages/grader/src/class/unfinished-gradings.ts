import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

/** The numbers of submissions that wait for a grading, or are being graded. */
export interface UnfinishedGradings {
  readonly all: number;
  /** Those of them that are graded again. Their earlier verdicts count meanwhile. */
  readonly again: number;
}

export async function unfinishedGradings(
  store: ClassStore,
  { id }: KeptRound,
): Promise<UnfinishedGradings> {
  const [row] = await store.database.query(
    `select count(distinct submission)::integer as waiting,
       count(distinct submission) filter (where number > 0)::integer as again
     from netsplit.grading where round = $1 and finished_at is null`,
    [id],
  );
  return { all: Number(row?.['waiting']), again: Number(row?.['again']) };
}
