import { nearest } from '@netsplit/course';

/**
 * Titles of the roster's columns: ours first, then those of Canvas, Moodle, Blackboard, Brightspace, Gradescope and
 * GitHub Classroom, also in other languages. In lower case, without accents.
 */
export const COLUMNS = {
  id: [
    'student',
    'id',
    'student id',
    'sid',
    'student number',
    'identifier',
    'roster identifier',
    'matrikelnummer',
    'matrikelnr',
    'matrikel-nr.',
    'matriculation number',
    "numero d'etudiant",
    'numero etudiant',
    'matricule',
    'numero de estudiante',
    'matricula',
    'matricola',
    'studentnummer',
  ],
  name: [
    'name',
    'full name',
    'student name',
    'vollstandiger name',
    'nom complet',
    'nombre completo',
    'nome completo',
    'volledige naam',
  ],
  firstName: [
    'first name',
    'firstname',
    'given name',
    'vorname',
    'prenom',
    'nombre',
    'nome',
    'voornaam',
  ],
  lastName: [
    'last name',
    'lastname',
    'surname',
    'family name',
    'nachname',
    'nom',
    'nom de famille',
    'apellido(s)',
    'apellidos',
    'apellido',
    'cognome',
    'apelido',
    'sobrenome',
    'achternaam',
  ],
  email: [
    'email',
    'email address',
    'e-mail',
    'e-mail address',
    'mail',
    'e-mail-adresse',
    'adresse de courriel',
    'adresse e-mail',
    'courriel',
    'direccion de correo',
    'direccion email',
    'correo electronico',
    'indirizzo email',
    'endereco de email',
    'endereco de e-mail',
    'e-mailadres',
  ],
  section: ['section', 'sections', 'tutorial'],
  group: ['group', 'team'],
  /** Titles that usually mean a section of the class, and seldom a team that hands in together. */
  sectionOrGroup: ['groups', 'gruppe', 'gruppen', 'groupe', 'groupes', 'grupo', 'gruppo', 'groep'],
  extension: ['extension'],
  timeMultiplier: ['time multiplier'],
  lateDaysUsed: ['late days used'],
  canvasId: ['canvas', 'canvas id'],
  sisId: ['sis user id', 'sis id', 'orgdefinedid', 'org defined id'],
  login: [
    'login',
    'sis login id',
    'username',
    'user name',
    'netid',
    'benutzername',
    'anmeldename',
    "nom d'utilisateur",
    'nombre de usuario',
    'gebruikersnaam',
  ],
  moodleId: [
    'moodle',
    'moodle id',
    'id number',
    'id-nummer',
    "numero d'identification",
    'numero de id',
    'numero id',
    'codice identificativo',
  ],
  /** The number in "Participant 4711" of Moodle's grading worksheet, which is also in the names of downloads. */
  moodleParticipant: ['moodle participant'],
  gradescopeId: ['gradescope', 'gradescope id'],
  github: ['github', 'github user name', 'github username'],
  role: ['role', 'roles', 'rolle', 'rol', 'ruolo'],
} as const satisfies Record<string, readonly string[]>;

export type Column = keyof typeof COLUMNS;

const BY_NAME: ReadonlyMap<string, Column> = new Map(
  Object.entries(COLUMNS).flatMap(([column, names]) =>
    names.map((name) => [name as string, column as Column] as const),
  ),
);

/** Number of cells that are titles of known columns. */
export function columnsNamed(heads: readonly string[]): number {
  return new Set(heads.flatMap((head) => BY_NAME.get(head) ?? [])).size;
}

/** The meaning of each column; undefined for an unknown one. */
export interface Columns {
  readonly columns: readonly (Column | undefined)[];
  /** Titles of the unknown columns. */
  readonly unused: readonly string[];
  /** Unknown columns that seem to give a student more time, each with the title that is understood. */
  readonly misnamed: readonly { readonly title: string; readonly meant: string }[];
}

/**
 * Determines the meaning of each column.
 *
 * @param heads titles normalized by `headOf`
 * @param titles original titles
 * @param rows cells below the titles
 */
export function columnsOf(
  heads: readonly string[],
  titles: readonly string[],
  rows: readonly (readonly string[])[],
  complain: (message: string) => void,
): Columns {
  const fromPlatform = platformTitles(heads, rows);
  const seen = new Set<Column>();
  const unused: string[] = [];
  const misnamed: Columns['misnamed'][number][] = [];
  const columns = heads.map((head, at): Column | undefined => {
    // GitHub Classroom exports a number beside the GitHub name, but repositories have the name only.
    if (head === '' || head.startsWith('#') || head === 'github id') return undefined;
    const column = fromPlatform?.get(head) ?? BY_NAME.get(head);
    const title = titles[at] ?? head;
    if (column === undefined) {
      // Moodle's own column "Grade" is no misspelling of "gradescope".
      const meant = head === 'grade' ? undefined : nearest(head, OURS);
      const ours = meant === undefined ? timeColumnLike(head) : undefined;
      if (ours !== undefined) {
        misnamed.push({ title, meant: ours });
        return undefined;
      }
      // An export has many columns, and no one expects all to be used.
      if (fromPlatform !== undefined && meant === undefined) return undefined;
      if (fromPlatform !== undefined || meant === undefined) unused.push(title);
      else {
        complain(
          `"${title}" is an unknown column (did you mean "${meant}"?); columns of your own begin with #`,
        );
      }
      return undefined;
    }
    if (!seen.has(column)) {
      seen.add(column);
      return column;
    }
    // Instructors can add columns with any title to Canvas.
    if (fromPlatform === undefined) complain(`"${title}" means the same as another column`);
    return undefined;
  });
  return { columns, unused, misnamed };
}

const TIME_COLUMNS = [
  [/\bextensions?\b|\bextended\b|\bdue date\b|\bdeadline\b/, COLUMNS.extension[0]],
  [/\bmultiplier\b/, COLUMNS.timeMultiplier[0]],
  [/\blate days\b/, COLUMNS.lateDaysUsed[0]],
] as const;

function timeColumnLike(head: string): string | undefined {
  // Canvas ends the title of an assignment with its number.
  return /\(\d+\)$/.test(head) ? undefined : TIME_COLUMNS.find(([words]) => words.test(head))?.[1];
}

/** Columns that people type by hand. A misspelled title would lose their data. */
const OURS = [
  ...COLUMNS.extension,
  ...COLUMNS.timeMultiplier,
  ...COLUMNS.lateDaysUsed,
  ...COLUMNS.email,
  'student',
  'section',
  'github',
  'gradescope',
];

/** Titles that have another meaning in the exports of a platform. */
function platformTitles(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
): ReadonlyMap<string, Column> | undefined {
  // In Canvas' gradebook "Student" is the name, and "ID" the Canvas number.
  const hasLogins = heads.includes('id') && heads.includes('sis login id');
  const isWithoutLogins = heads[0] === 'student' && heads[1] === 'id' && heads.includes('section');
  if ((hasLogins || isWithoutLogins) && !heads.includes('name')) {
    return new Map([
      ['student', 'name'],
      ['id', 'canvasId'],
    ]);
  }
  const [head = ''] = heads;
  if (beginsWithParticipants(heads, rows)) return new Map([[head, 'moodleParticipant']]);
  return isEditedWorksheet(heads, rows)
    ? new Map([['identifier', 'moodleParticipant']])
    : undefined;
}

/** A spreadsheet may have moved the columns of Moodle's English worksheet, or added rows without a participant. */
function isEditedWorksheet(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
): boolean {
  const at = heads.indexOf('identifier');
  return (
    heads.includes('grade') && rows.some((cells) => /^participant ?\d+$/i.test(cells[at] ?? ''))
  );
}

/** The first column of Moodle's grading worksheet has "Participant 4711", in the exporter's language. */
export function beginsWithParticipants(
  [head]: readonly string[],
  rows: readonly (readonly string[])[],
): boolean {
  const words = new Set(rows.map(([first = '']) => PARTICIPANT.exec(first)?.[1]));
  // Other titles may stand above "Group 1" or "student01".
  const mayBeMoodle =
    head !== undefined && (['identifier', 'id'].includes(head) || !BY_NAME.has(head));
  return mayBeMoodle && words.size === 1 && !words.has(undefined);
}

/** "Participant 4711" in any language. The word has six letters or more, so a student number such as `ab123` does not match. */
const PARTICIPANT = /^(\p{L}[^\d@]{5,}?) ?(\d+)$/u;

/** The number in "Participant 4711". */
export function participantOf(cell: string): string | undefined {
  return /^\d+$/.test(cell) ? cell : PARTICIPANT.exec(cell)?.[2];
}
