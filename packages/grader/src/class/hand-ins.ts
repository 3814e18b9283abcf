import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { type Download, openDownload } from '../intake/download.ts';
import type { Handed, LeftOut } from '../intake/class-files.ts';
import { takeIn } from '../intake/intake.ts';
import { ARCHIVE, isSystemFile, numberedName } from '../intake/kinds.ts';
import { INTAKE_LIMITS } from '../intake/limits.ts';
import { whyNoUpload } from '../intake/no-upload.ts';
import { type Piece, pieceOnDisk } from '../intake/piece.ts';
import { languageOf, LANGUAGES } from '@netsplit/languages/language';
import { IntakeRefused } from '../intake/refusal.ts';
import { findSubmissions, isPlatformDownload } from '../intake/submissions.ts';
import type { FoundHandIn } from './kept.ts';

/** The submissions that were found. Their archives stay open until `close` is called. */
export interface FoundClass {
  readonly submissions: readonly Handed[];
  readonly leftOut: readonly LeftOut[];
  close(): void;
}

/**
 * Finds the submissions at some paths. An archive or folder with a solution in it is one submission. Any other is a class: a platform's
 * download, or an archive or folder for each student, perhaps within another folder.
 */
export async function findClass(paths: readonly string[], lab: string): Promise<FoundClass> {
  const submissions: Handed[] = [];
  const leftOut: LeftOut[] = [];
  const downloads: Download[] = [];
  for (const path of paths) {
    const isFolder = statSync(path).isDirectory();
    const download = isFolder ? undefined : await openClassArchive(path, lab);
    const name = numberedName(basename(path)).name.replace(ARCHIVE, '');
    if (download instanceof IntakeRefused) {
      submissions.push({ name, path, refusal: download });
      continue;
    }
    if (download !== undefined) downloads.push(download);
    const top = download?.piece ?? (await pieceOnDisk(path));
    const folder = top.kind === 'folder' ? await classFolder(top, lab, !isFolder) : undefined;
    if (folder === undefined) {
      submissions.push({ name, path });
    } else {
      const found = await findSubmissions(folder);
      submissions.push(...found.submissions);
      leftOut.push(...found.leftOut);
    }
  }
  return {
    submissions,
    leftOut,
    close: () => {
      for (const download of downloads) download.close();
    },
  };
}

/** The submissions alone. An archive of a whole class stays open until this process ends: {@link findClass} can close it. */
export async function findHandIns(
  paths: readonly string[],
  lab: string,
): Promise<readonly Handed[]> {
  return (await findClass(paths, lab)).submissions;
}

/** An archive, if it holds a class. */
async function openClassArchive(
  path: string,
  lab: string,
): Promise<Download | IntakeRefused | undefined> {
  let download: Download;
  try {
    download = await openDownload(path);
  } catch (error) {
    if (!(error instanceof IntakeRefused)) throw error;
    // Treat a small file as one student's submission. Reading that tells the student what is wrong.
    return statSync(path).size > INTAKE_LIMITS.archiveBytes ? error : undefined;
  }
  if ((await classFolder(download.piece, lab, true)) !== undefined) return download;
  download.close();
  return undefined;
}

/** Most folders around the folder of a class. */
const MOST_AROUND = 3;

/**
 * The folder with the class: this one, or the only folder in it. Undefined if it is one student's submission.
 *
 * @param isArchive if unclear, an archive counts as one student's submission, and a folder as a class
 */
async function classFolder(
  top: Piece,
  lab: string,
  isArchive: boolean,
  depth = 0,
): Promise<Piece | undefined> {
  const within = (await top.children()).filter(({ name }) => !isSystemFile(name));
  const solution = await solutionIn(top, lab);
  if (isPlatformDownload(within, solution !== 'none')) return top;
  const archives = archivesIn(within);
  switch (solution) {
    case 'tree':
      return undefined;
    case 'files':
      // A loose index.ts beside several archives does not make them one submission.
      return archives > (isArchive ? 1 : 0) ? top : undefined;
    case 'none':
  }
  const [only, other] = within;
  if (only?.kind === 'folder' && other === undefined && depth < MOST_AROUND) {
    const inner = await classFolder(only, lab, true, depth + 1);
    if (inner !== undefined) return inner;
  }
  if (!isArchive) return top;
  let solutions = archives;
  for (const piece of within) {
    const isOne =
      (await solutionIn(piece, lab)) !== 'none' || archivesIn(await piece.children()) > 0;
    if (isOne) solutions += 1;
  }
  return solutions > 1 ? top : undefined;
}

function archivesIn(pieces: readonly Piece[]): number {
  return pieces.filter(({ kind, name }) => kind === 'file' && ARCHIVE.test(name)).length;
}

/** Whether a folder is one student's: the files of `src/`, the lab's folder, or a clone of the course. */
async function solutionIn(folder: Piece, lab: string): Promise<'files' | 'tree' | 'none'> {
  const within = await folder.children();
  const has = async (parent: string, name: string): Promise<boolean> => {
    const found = within.find((piece) => piece.name === parent);
    return ((await found?.children()) ?? []).some((piece) => piece.name === name);
  };
  const isTree = within.some(({ name }) => name === '.git');
  if (isTree || (await has('src', 'index.ts')) || (await has('labs', lab))) return 'tree';
  for (const { main } of Object.values(LANGUAGES)) if (await has('src', main)) return 'tree';
  const names = within.map(({ name }) => name);
  return names.includes('index.ts') || languageOf(names) !== undefined ? 'files' : 'none';
}

/** Takes in the files of one student. A refused hand-in is no error: its `problem` gives the reason. */
export async function takeInHandIn(
  { name: student, pieces, refusal, ...found }: Handed,
  lab: string,
): Promise<FoundHandIn> {
  try {
    if (refusal !== undefined) throw refusal;
    const submission = await takeIn(pieces ?? found.path, lab);
    // Files beside the archive with the solution are not part of it.
    const files = pieces?.filter(({ name }) => !submission.ignored.includes(name));
    const several =
      files === undefined || (pieces?.length ?? 0) < 2 ? {} : { files: pathsOf(files) };
    const doubts = submission.passedOver && { passedOver: [...submission.passedOver] };
    return { student, ...found, ...several, ...doubts, submission, digest: submission.hash };
  } catch (error) {
    if (!(error instanceof IntakeRefused)) throw error;
    const { message } = error;
    const all = pieces ?? [await pieceOnDisk(found.path)];
    const seen = all.map(({ name, bytes }) => [name, bytes]);
    // The file may be huge, so names and sizes identify it instead of its content.
    const digest = createHash('sha256')
      .update(JSON.stringify([message, seen]))
      .digest('hex');
    const several = pieces === undefined || pieces.length < 2 ? {} : { files: pathsOf(pieces) };
    const problem = whyNoUpload(all) ?? message;
    return { student, ...found, ...several, submission: undefined, digest, problem };
  }
}

function pathsOf(pieces: readonly Piece[]): string[] {
  return pieces.map(({ path }) => path);
}
