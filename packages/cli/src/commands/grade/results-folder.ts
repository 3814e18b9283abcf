// Keeps a folder of results and the database of its class together. Reports from another database would give every student 0.
import { join } from 'node:path';
import type { ClassStore, KeptRound, Round } from '@netsplit/grader';
import { writeWhole } from '@netsplit/course/durable';
import { shellWord } from '@netsplit/harness/shell-word';
import { InputError } from '../../errors.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';

const COMMITMENT = 'seeds-commitment.txt';
/** Present if a round of the folder is on a server. */
const SERVER = 'database.txt';

/** The round that began last, with its time. It stays if that round is deleted. */
const LATEST = 'latest-round.txt';

/** These files have one line: the name of a round, and a word. */
function readLine(file: string): { readonly round: string; readonly word: string } | undefined {
  const [, round, word] = /^(.*) (\S+)\r?\n$/.exec(textIfThere(file) ?? '') ?? [];
  return round === undefined || word === undefined ? undefined : { round, word };
}

const asWord = (address: string): string => address.replaceAll(' ', '%20');

/** The name of the round that was last graded into a folder. */
export function lastRoundIn(out: string): string | undefined {
  return readLine(join(out, COMMITMENT))?.round;
}

/** The time by which a round is ordered. A new round for an old assignment does not become the latest. */
export function orderedAt({ round, settings }: KeptRound): string {
  return settings.orderedAt ?? round.startedAt;
}

/** The round of a folder that began last; `own` if none began later. A server also has the rounds of other folders. */
export async function latestRoundIn(
  out: string,
  store: ClassStore,
  own: KeptRound,
): Promise<Pick<Round, 'name' | 'startedAt'>> {
  const placed = (kept: KeptRound) => ({ name: kept.round.name, startedAt: orderedAt(kept) });
  const [noted, last] = [readLine(join(out, LATEST)), lastRoundIn(out)];
  const rounds = (await store.rounds())
    .map(placed)
    .filter(({ name }) => store.database.kind !== 'server' || name === last);
  return [...rounds, ...(noted ? [{ name: noted.round, startedAt: noted.word }] : [])].reduce(
    (latest, one) => (one.startedAt > latest.startedAt ? one : latest),
    placed(own),
  );
}

/** The name that `noteLatestRound` has written. */
export function notedLatestRound(out: string): string | undefined {
  return readLine(join(out, LATEST))?.round;
}

export async function noteLatestRound(
  out: string,
  store: ClassStore,
  own: KeptRound,
): Promise<void> {
  const { name, startedAt } = await latestRoundIn(out, store, own);
  writeWhole(join(out, LATEST), `${name} ${startedAt}\n`);
}

/** Writes the commitment to a round's seeds, and the address of its server, which must have no password. */
export function noteRound(out: string, { round, commitment }: KeptRound, server?: string): void {
  writeWhole(join(out, COMMITMENT), `${round.name} ${commitment}\n`);
  if (server !== undefined) writeWhole(join(out, SERVER), `${round.name} ${asWord(server)}\n`);
}

/** @throws {InputError} if the folder's class is on a server, unless another round is named */
export function expectNoServer(out: string, round: string | undefined): void {
  const server = readLine(join(out, SERVER));
  if (server === undefined || (round !== undefined && round !== server.round)) return;
  throw new InputError(
    `The class of ${out} is kept on a server.`,
    `Add --database ${shellWord(server.word)} --round ${shellWord(server.round)}. If the folder is no longer for that class, delete its ${SERVER}.`,
  );
}

/** @throws {InputError} if the folder has a round of this name that is not the server's */
export function expectSameRound(
  out: string,
  name: string,
  onServer: KeptRound | undefined,
  server: string,
): void {
  // `forget --whole-round` has deleted it there.
  if (onServer === undefined && readLine(join(out, SERVER))?.word === asWord(server)) return;
  const last = readLine(join(out, COMMITMENT));
  if (last?.round !== name || last.word === onServer?.commitment) return;
  throw new InputError(
    `The round ${name} of ${out} was begun in another database, and a round cannot move.`,
    'Name that database, or none if the class is kept in the folder. To begin anew, take another --round or --out.',
  );
}
