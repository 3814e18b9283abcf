import { createHash } from 'node:crypto';
import {
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  mkdirSync,
  renameSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { HandoutMarker, Lab } from '@netsplit/course';
import { testsHash } from '@netsplit/harness/tests-hash';
import { ownCode } from '../../workspace/own-code.ts';
import { InputError } from '../../errors.ts';
import { refuseToOverwrite } from './mix-ups.ts';

/** A file of a submission: its path in the archive with forward slashes, its size and hash. */
export interface SubmittedFile {
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string;
}

/** The archive's `submission.json`. It holds no dates: packing the same code twice gives the same bytes. */
export interface SubmissionManifest {
  readonly netsplitSubmission: 1;
  readonly lab: string;
  /** The term whose variant of the lab it was written for. */
  readonly variant?: string;
  readonly variantKey?: string;
  /** SHA-256 of the lab's tests, contract and given files, as the student had them. */
  readonly labHash: string;
  /** A hash of only those of these files that are imported. */
  readonly testsHash?: string;
  readonly files: readonly SubmittedFile[];
}

export interface Packed {
  readonly archive: string;
  readonly sha256: string;
  readonly bytes: number;
  readonly manifest: SubmissionManifest;
}

const MAX_BYTES = 1_000_000;

/**
 * Packs the student's code of a lab: `submission.json`, then `src/…` in the order of its names. The same code gives the
 * same bytes on every machine and day, so that a receipt's hash says which code was handed in.
 *
 * @param handout names the variant of the lab that this course has
 * @param program the folder of a program in another language, whose sources are packed instead
 */
export async function pack(
  lab: Lab,
  archive: string,
  handout: HandoutMarker | undefined,
  program?: string,
): Promise<Packed> {
  const { labHash } = await import('@netsplit/harness');
  const found = program === undefined ? typeScriptFiles(lab) : await programFiles(program);
  if (found.some(({ file }) => file === archive)) {
    throw new InputError(
      `${archive} is a file of your code, and the archive would replace it.`,
      '--out names the archive: --out mine.tar.gz',
    );
  }
  refuseToOverwrite(archive);
  refuseTooLarge(found);
  // Read once: an editor may save while the archive is written, and its files must match their hashes.
  const files = found.map(({ path, file }) => ({ path, content: readFileSync(file) }));
  const { variant, variantKey } = handout ?? {};
  const manifest: SubmissionManifest = {
    netsplitSubmission: 1,
    lab: lab.name,
    ...(variant === undefined ? {} : { variant }),
    ...(variantKey === undefined ? {} : { variantKey }),
    labHash: labHash(lab.dir),
    testsHash: testsHash(lab.dir),
    files: files.map(({ path, content }) => ({
      path,
      bytes: content.length,
      sha256: sha256(content),
    })),
  };
  const { create, WriteEntry } = await import('tar');
  const entries = [
    { path: 'submission.json', content: `${JSON.stringify(manifest, undefined, 2)}\n` },
    ...files,
  ].map(({ path, content }) => new WriteEntry({ path, mode: 0o644 }, content));
  mkdirSync(dirname(archive), { recursive: true });
  const temporary = join(dirname(archive), `.${basename(archive)}.${process.pid}`);
  try {
    // Leaves out the owner and the times of this machine.
    await create({ file: temporary, gzip: { level: 9 }, portable: true, noMtime: true }, entries);
    const content = readFileSync(temporary);
    renameSync(temporary, archive);
    return { archive, sha256: sha256(content), bytes: content.length, manifest };
  } finally {
    rmSync(temporary, { force: true });
  }
}

interface FoundFile {
  readonly path: string;
  readonly file: string;
  readonly bytes: number;
}

/** What git, macOS, editors and an earlier `submit` leave among the code. */
const NO_CODE = /^\.(git|DS_Store|#.*|.*\.sw[a-p])$|\.(tar\.gz|tgz|receipt\.json)$/;

function listFiles(folder: string, path: string): FoundFile[] {
  const found: FoundFile[] = [];
  // By code unit, not by locale: the order must be the same everywhere.
  for (const name of readdirSync(folder).sort()) {
    if (NO_CODE.test(name)) continue;
    const file = join(folder, name);
    const inside = `${path}/${name}`;
    const stat = lstatSync(file);
    if (stat.isSymbolicLink()) {
      throw new InputError(
        `${inside} is a symbolic link, which cannot be handed in.`,
        'Put the file itself in its place.',
      );
    }
    if (stat.isDirectory()) found.push(...listFiles(file, inside));
    else if (stat.isFile()) found.push({ path: inside, file, bytes: stat.size });
    else
      throw new InputError(
        `${inside} is neither a file nor a folder.`,
        'Remove it and submit again.',
      );
  }
  return found;
}

async function programFiles(folder: string): Promise<readonly FoundFile[]> {
  const { programIn } = await import('@netsplit/languages');
  return programIn(folder).paths.map((path) => {
    const file = join(folder, path);
    return { path: `src/${path}`, file, bytes: statSync(file).size };
  });
}

function typeScriptFiles(lab: Lab): readonly FoundFile[] {
  const files = listFiles(ownCode(lab), 'src');
  if (!files.some(({ path }) => path === 'src/index.ts')) {
    throw new InputError(
      `${lab.name} has no src/index.ts to hand in.`,
      `Begin with: npx netsplit test ${lab.name}`,
    );
  }
  return files;
}

function refuseTooLarge(files: readonly FoundFile[]): void {
  const total = files.reduce((sum, { bytes }) => sum + bytes, 0);
  if (total > MAX_BYTES) {
    const largest = [...files].sort((a, b) => b.bytes - a.bytes)[0];
    throw new InputError(
      `src/ is too large to hand in: ${total} bytes, of at most ${MAX_BYTES}.`,
      `The largest file is ${largest?.path} (${largest?.bytes} bytes). Remove it if it does not belong there.`,
    );
  }
}

function sha256(content: Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
