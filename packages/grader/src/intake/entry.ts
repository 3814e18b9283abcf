import { LANGUAGES } from '@netsplit/languages/language';
import { HAND_IN_LESS, type IntakeLimits } from './limits.ts';
import { IntakeRefused, shownName } from './refusal.ts';

/** A file found in a submission. */
export interface FoundFile {
  /** Path from the top of the submission, with forward slashes. */
  readonly path: string;
  readonly content: Buffer;
}

/** The content of a submission: files that may belong to a solution, and the names of all others. */
export interface Found {
  /** Its TypeScript files. */
  readonly files: readonly FoundFile[];
  /** Its source files in other languages. `others` names them too. */
  readonly programFiles: readonly FoundFile[];
  /** Files such as `.js` and `.mts`, which belong to a solution if it imports them. `others` names them too. */
  readonly scripts: readonly FoundFile[];
  /** Archives within it: students pack archives again. */
  readonly archives: readonly FoundFile[];
  /** `submission.json`, as `netsplit submit` packs it, and the marker of a handout. */
  readonly manifests: readonly FoundFile[];
  readonly others: readonly string[];
  /** Total bytes, unpacked. */
  readonly unpacked: number;
}

/** An archive's data about an entry. */
export interface EntryInfo {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link' | 'device';
  readonly bytes: number;
  /** Only a zip has this size. */
  readonly packedBytes?: number;
}

/** Folders that tools make. The grader reads no file in them. */
export const TOOL_FOLDERS: ReadonlySet<string> = new Set([
  '.git',
  'node_modules',
  '__MACOSX',
  '.turbo',
  '.netsplit',
  '.idea',
  '.vscode',
]);

const MEBIBYTE = 1024 * 1024;
const SOURCE = /\.ts$/;
const SCRIPT = /\.([cm]?js|[cm]ts|[jt]sx)$/;
const ODD_CHARACTER = /[\p{Cc}\u2028\u2029\ufffd]/u;
const isProgramFile = (path: string): boolean =>
  Object.values(LANGUAGES).some(({ sources }) => sources.test(path));
export const isSourceFile = (path: string): boolean =>
  SOURCE.test(path) || SCRIPT.test(path) || isProgramFile(path);
/** Also archives that are not supported: their first bytes tell the format for the message. */
const PACKED = /\.(zip|tar|tgz|gz|rar|7z|bz2|xz)$/i;
const MANIFEST = /^([^/]+\/)?submission\.json$|(^|\/)netsplit-handout\.json$/;

/**
 * Checks every entry of a submission before it is read, and chooses the ones to read. It counts entries and
 * bytes, so each submission needs its own.
 */
export class Gatekeeper {
  readonly #limits: IntakeLimits;
  readonly #seen = new Set<string>();
  readonly #others: string[] = [];
  #entries = 0;
  #unpacked = 0;

  constructor(limits: IntakeLimits) {
    this.#limits = limits;
  }

  /** Sorts the files that were read. */
  found(read: readonly FoundFile[]): Found {
    const filesNamed = (test: RegExp): readonly FoundFile[] =>
      read.filter(({ path }) => test.test(path));
    return {
      files: filesNamed(SOURCE),
      programFiles: read.filter(({ path }) => isProgramFile(path)),
      scripts: filesNamed(SCRIPT),
      archives: filesNamed(PACKED),
      manifests: filesNamed(MANIFEST),
      others: this.#others,
      unpacked: this.#unpacked,
    };
  }

  /**
   * Returns the path of a file to read; undefined for an entry to skip.
   *
   * @throws {IntakeRefused}
   */
  admit({ name, kind, bytes, packedBytes }: EntryInfo): string | undefined {
    const { entries, fileBytes, ratio } = this.#limits;
    this.#entries += 1;
    if (this.#entries > entries) {
      throw new IntakeRefused(
        'too-many',
        `The submission holds more than ${entries} files. ${HAND_IN_LESS}`,
      );
    }
    const path = this.#cleanPath(name);
    if (path === '') return undefined;
    const parts = path.split('/');
    const isHidden = (parts.at(-1) ?? '').startsWith('.');
    if (parts.some((part) => TOOL_FOLDERS.has(part))) return this.#skip(path);
    if (kind === 'file' && (isProgramFile(path) || SCRIPT.test(path)))
      return this.#admitIfFit(path, bytes);
    // Files outside the solution may be of any kind.
    const isRead = !isHidden && [SOURCE, PACKED, MANIFEST].some((test) => test.test(path));
    if (kind !== 'folder' && !isRead) return this.#skip(path);
    if (kind === 'link') {
      throw new IntakeRefused(
        'link',
        `${shownName(path)} is a link. Put the file itself in its place, and hand in again.`,
      );
    }
    if (kind === 'device') {
      throw new IntakeRefused('device', `${shownName(path)} is neither a file nor a folder.`);
    }
    if (kind === 'folder') return undefined;
    // With two entries of one name, it would be unclear which one is graded.
    if (this.#seen.has(path)) {
      throw new IntakeRefused('twice', `The submission holds ${shownName(path)} twice.`);
    }
    this.#seen.add(path);
    if (packedBytes !== undefined && bytes >= MEBIBYTE && bytes > packedBytes * ratio) {
      throw new IntakeRefused(
        'bomb',
        `${shownName(name)} would unpack to ${bytes} bytes from ${packedBytes}: no file of a solution does.`,
      );
    }
    this.countUnpacked(bytes);
    if (PACKED.test(path)) return path;
    if (bytes > fileBytes) {
      throw new IntakeRefused(
        'too-large',
        `${shownName(path)} has ${bytes} bytes; a file may have ${fileBytes}.`,
      );
    }
    return path;
  }

  /** Counts unpacked bytes. @throws {IntakeRefused} over the limit */
  countUnpacked(bytes: number): void {
    this.#unpacked += bytes;
    const { unpackedBytes } = this.#limits;
    if (this.#unpacked <= unpackedBytes) return;
    const most = Math.round(unpackedBytes / MEBIBYTE);
    throw new IntakeRefused(
      'bomb',
      `Unpacked, the submission would be larger than ${most} MiB. ${HAND_IN_LESS}`,
    );
  }

  /** An unfit file is skipped and refuses nothing, because it may be a script beside a solution in TypeScript. */
  #admitIfFit(path: string, bytes: number): string | undefined {
    const { fileBytes, pathLength } = this.#limits;
    this.#others.push(path);
    if (
      this.#seen.has(path) ||
      bytes > fileBytes ||
      path.length > pathLength ||
      ODD_CHARACTER.test(path)
    )
      return undefined;
    this.#seen.add(path);
    this.countUnpacked(bytes);
    return path;
  }

  #skip(path: string): undefined {
    this.#others.push(path);
    return undefined;
  }

  #cleanPath(name: string): string {
    const { pathLength, pathDepth } = this.#limits;
    // Odd names of other files do no harm.
    const isSource = /\.ts$/i.test(name);
    if (isSource && ODD_CHARACTER.test(name)) {
      throw new IntakeRefused(
        'odd-name',
        `The name ${shownName(name)} has characters that no file of a solution has (line breaks, control codes).`,
      );
    }
    if (isSource && name.length > pathLength) {
      throw new IntakeRefused('odd-name', `The name ${shownName(name)} is too long.`);
    }
    const slashed = name.replaceAll('\\', '/');
    if (slashed.startsWith('/') || /^[a-zA-Z]:/.test(slashed)) {
      throw new IntakeRefused(
        'escapes',
        `${shownName(name)} is an absolute path, which a submission must not have.`,
      );
    }
    const parts = slashed.split('/').filter((part) => part !== '' && part !== '.');
    if (parts.includes('..')) {
      throw new IntakeRefused('escapes', `${shownName(name)} leads out of the submission.`);
    }
    if (isSource && parts.length > pathDepth) {
      throw new IntakeRefused('odd-name', `${shownName(name)} is nested too deep.`);
    }
    return parts.join('/');
  }
}
