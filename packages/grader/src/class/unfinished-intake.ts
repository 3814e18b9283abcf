// While hand-ins are read, their paths count as ignored files. After an interruption these rows show that students may be missing.
import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

const UNFINISHED = 'it is being read';
const ABANDONED = 'its reading was stopped, so some hand-ins in it may be missing';

/** Some hand-ins of a round have not been read yet. */
class UnfinishedIntake extends Error {
  override readonly name = 'InputError';
  readonly hint =
    'Students whose files were not read would get 0. If the grading was stopped, run its command again, with the hand-ins.';
}

export async function beginIntake(
  store: ClassStore,
  round: KeptRound,
  paths: readonly string[],
): Promise<void> {
  await store.leaveOut(
    round,
    paths.map((path) => ({ path, why: UNFINISHED })),
  );
}

/** Other paths whose reading was stopped no longer hold the reports back: they may have been the wrong ones. */
export async function endIntake(
  store: ClassStore,
  round: KeptRound,
  paths: readonly string[],
): Promise<void> {
  if (paths.length === 0) return;
  await store.database.query(
    `delete from netsplit.left_out where round = $1 and why in ($2, $3)
       and path in (select json_array_elements_text($4::json))`,
    [round.id, UNFINISHED, ABANDONED, JSON.stringify(paths)],
  );
  const others = await unfinishedPaths(store, round);
  await store.leaveOut(
    round,
    others.map((path) => ({ path, why: ABANDONED })),
  );
}

/** @throws {UnfinishedIntake} */
export async function expectWholeIntake(store: ClassStore, round: KeptRound): Promise<void> {
  const [path] = await unfinishedPaths(store, round);
  if (path !== undefined)
    throw new UnfinishedIntake(`No reports are written, because ${path} is not read to its end.`);
}

/** Names the paths that may hold hand-ins which the round lacks; undefined if there are none. */
export async function intakeWarning(
  store: ClassStore,
  round: KeptRound,
): Promise<string | undefined> {
  const stopped = (await store.leftOut(round)).filter(({ why }) =>
    [UNFINISHED, ABANDONED].includes(why),
  );
  if (stopped.length === 0) return undefined;
  return `The reading of ${stopped.map(({ path }) => path).join(', ')} was stopped. Until you grade that again, a student who "handed in nothing" may have handed in.`;
}

async function unfinishedPaths(store: ClassStore, round: KeptRound): Promise<readonly string[]> {
  return (await store.leftOut(round)).flatMap(({ path, why }) => (why === UNFINISHED ? path : []));
}
