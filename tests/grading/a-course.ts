import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { handedOutLabHash } from '@netsplit/harness/host';
import { applyPatch } from 'diff';

export const LAB = 'first-contact';
const LAB_DIR = resolve(import.meta.dirname, '../../labs', LAB);
/** The tests that the class is graded by, and their points; the cheapest of the lab. */
export const POINTS = { A1: 2, A2: 3 } as const;

/** A student, with the names and numbers that universities and their platforms use. */
export interface Member {
  readonly id: string;
  readonly first: string;
  readonly last: string;
  /** The university's number, which begins with zeros. */
  readonly sid: string;
  readonly email: string;
  readonly canvasId: string;
  readonly participant: string;
  readonly github: string;
  readonly handedIn: HandedIn;
  /** The right score; undefined for a student without a readable hand-in. */
  readonly points: number | undefined;
}

/** The code that a student hands in, and the form in which it is packed. */
type HandedIn = {
  readonly code: 'right' | 'half' | 'starter' | 'none';
  readonly packed:
    | 'submit'
    | 'folder'
    | 'zip'
    | 'loose'
    | 'with a report'
    | 'rar'
    | 'empty'
    | 'nothing';
  readonly isLate: boolean;
};

const FIRST = ['Ada', 'Chloé', 'José', 'Søren', 'Zoë', 'Jean-Luc', 'Mary Ann', 'Björn'];
const LAST = ['Müller', 'O’Neill', 'van der Berg', 'Nuñez', 'Weiß'];
const PACKED = ['submit', 'zip', 'loose', 'with a report', 'submit', 'submit'] as const;
const CODES = ['right', 'right', 'half', 'starter'] as const;
const WORTH = { right: POINTS.A1 + POINTS.A2, half: POINTS.A1, starter: 0 } as const;

const STUDENTS = 20;

/**
 * Enough students for each code in each form that it comes in. The last three have handed in a RAR archive, an empty file, and
 * nothing.
 */
export const CLASS: readonly Member[] = Array.from({ length: STUDENTS }, (_, at): Member => {
  const first = FIRST[at % FIRST.length] ?? '';
  const last = LAST[at % LAST.length] ?? '';
  const unread = (['rar', 'empty', 'nothing'] as const)[at - STUDENTS + 3];
  const code = CODES[at % CODES.length] ?? 'right';
  const plain = `${first[0]}${last}`.normalize('NFKD').replaceAll(/[^a-z]/gi, '');
  const id = `${plain.toLowerCase()}${at}`;
  return {
    id,
    first,
    last,
    sid: `00${12_345 + at}`,
    email: `${id}@uni.example`,
    canvasId: String(4_700 + at),
    participant: String(880_000 + at),
    github: `${id}-gh`,
    handedIn:
      unread === undefined
        ? { code, packed: PACKED[at % PACKED.length] ?? 'submit', isLate: at % 10 === 9 }
        : { code: 'none', packed: unread, isLate: false },
    points: unread === undefined ? WORTH[code] : undefined,
  };
});

/** The name on the last student's hand-in, which no roster has. */
export const STRANGER = { name: 'Kim Unknown', canvasId: '9999', participant: '999999' } as const;

export type Platform = 'canvas' | 'moodle' | 'moodle-flat' | 'gradescope' | 'github';

/** The files that one student uploads, by name. */
type Uploaded = ReadonlyMap<string, Buffer>;

/** Submissions by their quality. However it is packed and encoded, the same text is graded once. */
type Codes = Readonly<Record<'right' | 'half' | 'starter', string>>;

/** Writes the download of each platform for the class, and the roster that it exports. */
export class Course {
  readonly #folder: string;
  readonly #code: Codes;

  private constructor(folder: string, code: Codes) {
    this.#folder = folder;
    this.#code = code;
  }

  static in(folder: string): Course {
    const written = (text: string): string => `// für die Übung\n${text}`;
    const right = readFileSync(join(LAB_DIR, 'solution/index.ts'), 'utf8');
    const mistake = readFileSync(join(LAB_DIR, 'mutants/never-retries.diff'), 'utf8');
    const half = applyPatch(right, mistake.replace(/^(#.*\n)+/, ''));
    if (half === false) throw new Error('never-retries.diff does not fit the solution');
    const starter = readFileSync(join(LAB_DIR, 'starter/index.ts'), 'utf8');
    return new Course(folder, {
      right: written(right),
      half: written(half),
      starter: written(starter),
    });
  }

  /** @returns the archive that the platform gives, or for GitHub the folder of clones */
  download(platform: Platform): string {
    const folder = join(this.#folder, platform);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const uploads = CLASS.map((member) => ({ member, files: this.#uploaded(member) }));
    for (const [at, { member, files }] of uploads.entries()) {
      if (files.size === 0) continue;
      if (platform === 'github') write(join(folder, pathOn(platform, member, at, '.git/HEAD')), '');
      for (const [name, content] of files) {
        write(join(folder, pathOn(platform, member, at, name)), content);
      }
    }
    const strange = this.#submitted('right');
    switch (platform) {
      case 'canvas':
        write(join(folder, `unknownkim_${STRANGER.canvasId}_1_${LAB}.tar.gz`), strange);
        break;
      case 'moodle':
      case 'moodle-flat': {
        const begin = `${STRANGER.name}_${STRANGER.participant}_assignsubmission_file_`;
        const between = platform === 'moodle' ? '/' : '';
        write(join(folder, `${begin}${between}${LAB}.tar.gz`), strange);
        break;
      }
      case 'gradescope':
        write(join(folder, 'submission_999', `${LAB}.tar.gz`), strange);
        write(join(folder, 'submission_metadata.yml'), gradescopeList());
        break;
      case 'github':
        write(join(folder, `lab-unknown-kim/.git/HEAD`), '');
        write(join(folder, `lab-unknown-kim/labs/${LAB}/src/index.ts`), this.#code.right);
        return folder;
    }
    const zip = `${folder}.zip`;
    rmSync(zip, { force: true });
    execFileSync('zip', ['-qr', zip, '.'], { cwd: folder });
    return zip;
  }

  /** The roster as the platform, or a spreadsheet after it, saves it. */
  roster(platform: Platform): Buffer {
    const name = ({ first, last }: Member): string => `${last}, ${first}`;
    switch (platform) {
      case 'canvas':
        return table([
          ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Lab 1 (77)'],
          ['    Points Possible', '', '', '', '', '5'],
          ...CLASS.map((one) => [name(one), one.canvasId, one.sid, one.id, 'CS 1', '']),
          ['Student, Test', '1', '', 'a8f7c2', 'CS 1', ''],
        ]);
      case 'moodle':
        // In Excel of a European country, and saved as "CSV".
        return Buffer.from(
          table(
            [
              ['Vorname', 'Nachname', 'ID-Nummer', 'E-Mail-Adresse'],
              ...CLASS.map((one) => [
                one.first.replace('’', "'"),
                one.last.replace('’', "'"),
                one.sid,
                one.email,
              ]),
            ],
            ';',
          ).toString('utf8'),
          'latin1',
        );
      case 'moodle-flat':
        return table([
          ['Identifier', 'Full name', 'Email address', 'Status', 'Grade'],
          ...CLASS.map((one) => [
            `Participant ${one.participant}`,
            `${one.first} ${one.last}`,
            one.email,
            'Submitted',
            '',
          ]),
        ]);
      case 'gradescope':
        return table([
          ['First Name', 'Last Name', 'SID', 'Email', 'Role'],
          ...CLASS.map((one) => [one.first, one.last, one.sid, one.email, 'Student']),
          ['Grace', 'Hopper', '', 'hopper@uni.example', 'Instructor'],
        ]);
      case 'github':
        return Buffer.from(
          `\uFEFF${table(
            [
              ['identifier', 'github_username', 'github_id', 'name'],
              ...CLASS.map((one) => [one.id, one.github, '', '']),
            ],
            '\t',
          ).toString('utf8')}`,
          'utf16le',
        );
    }
  }

  #uploaded({ handedIn: { code, packed } }: Member): Uploaded {
    if (code === 'none') {
      if (packed === 'nothing') return new Map();
      return packed === 'rar'
        ? new Map([[`${LAB}.rar`, Buffer.from('Rar!\u001a\u0007\u0001\u0000', 'latin1')]])
        : new Map([[`${LAB}.zip`, Buffer.alloc(0)]]);
    }
    switch (packed) {
      case 'loose':
        // Saved in Windows-1252: what passes at home passes here.
        return new Map([['index.ts', Buffer.from(this.#code[code], 'latin1')]]);
      case 'zip':
        return new Map([['work.zip', this.#pack({ 'src/index.ts': this.#code[code] }, 'zip')]]);
      case 'with a report':
        return new Map([
          [`${LAB}.tar.gz`, this.#submitted(code)],
          ['report.pdf', Buffer.from('%PDF-1.7')],
        ]);
      default:
        return new Map([[`${LAB}.tar.gz`, this.#submitted(code)]]);
    }
  }

  /** As `netsplit submit` packs it in a handout. */
  #submitted(code: keyof Codes): Buffer {
    const about = {
      netsplitSubmission: 1,
      lab: LAB,
      labHash: handedOutLabHash(LAB_DIR),
      files: [],
    };
    const manifest = JSON.stringify(about);
    return this.#pack({ 'submission.json': manifest, 'src/index.ts': this.#code[code] }, 'tar.gz');
  }

  #pack(files: Readonly<Record<string, string>>, kind: 'zip' | 'tar.gz'): Buffer {
    const from = join(this.#folder, 'packing');
    rmSync(from, { recursive: true, force: true });
    for (const [path, text] of Object.entries(files)) write(join(from, path), text);
    const archive = join(this.#folder, `packed.${kind}`);
    rmSync(archive, { force: true });
    const names = Object.keys(files).map((path) => path.split('/')[0] ?? path);
    if (kind === 'zip') execFileSync('zip', ['-qr', archive, ...names], { cwd: from });
    else execFileSync('tar', ['-czf', archive, ...names], { cwd: from });
    return readFileSync(archive);
  }
}

/** The path of a student's file in the platform's download. */
function pathOn(platform: Platform, member: Member, at: number, file: string): string {
  const { first, last, canvasId, participant, github, handedIn } = member;
  const moodle = `${first} ${last}_${participant}_assignsubmission_file_`;
  switch (platform) {
    case 'canvas': {
      const letters = `${last}${first}`.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
      return `${letters}${handedIn.isLate ? '_LATE' : ''}_${canvasId}_${1000 + at}_${file}`;
    }
    case 'moodle':
      return `${moodle}/${file}`;
    case 'moodle-flat':
      return `${moodle}${file}`;
    case 'gradescope':
      return `submission_${100 + at}/${file}`;
    case 'github':
      return `lab-${github}/${file}`;
  }
}

function gradescopeList(): string {
  const entries = CLASS.flatMap((one, at) =>
    one.handedIn.packed === 'nothing'
      ? []
      : `submission_${100 + at}:
  :submitters:
  - :name: ${one.first} ${one.last}
    :sid: '${one.sid}'
    :email: ${one.email}
  :created_at: ${at === 0 ? '&1 2026-10-05 20:10:11.123456000 Z' : '*1'}
  :history: []
`,
  );
  return `---\n${entries.join('')}`;
}

function table(rows: readonly (readonly string[])[], separator = ','): Buffer {
  const cell = (text: string): string =>
    text.includes(separator) ? `"${text.replaceAll('"', '""')}"` : text;
  return Buffer.from(rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join(''));
}

function write(file: string, content: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}
