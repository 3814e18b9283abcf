import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { manifestJsonSchema } from '@netsplit/course';
import { InputError, UsageError } from '../../errors.ts';

/** The small, complete lab that new labs are copied from. It is checked with everything else. */
const TEMPLATE = fileURLToPath(new URL('../../../templates/lab', import.meta.url));
/** The repository that this command comes from. */
const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url));

export interface NewLab {
  readonly name: string;
  readonly dir: string;
  /** Its position among the labs of the course. */
  readonly order: number;
  /** Whether it is a workspace of the course, and not in a folder elsewhere. */
  readonly isInCourse: boolean;
}

/**
 * Makes a lab from the template. Returns the paths of the files written, relative to the lab's folder.
 *
 * @throws {UsageError} for a name that no lab can have
 * @throws {InputError} if the folder is not empty
 */
export function makeLab({ name, dir, order, isInCourse }: NewLab): readonly string[] {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) {
    throw new UsageError(
      `"${name}" cannot be the name of a lab.`,
      'Lower case with hyphens will do: leader-election.',
    );
  }
  if (existsSync(dir) && readdirSync(dir).length > 0) {
    throw new InputError(`${dir} is not empty.`, 'Choose another place with --dir.');
  }
  const words = name.split('-');
  const named = (text: string): string =>
    text
      .replaceAll('new-lab', name)
      .replaceAll('NewLab', words.map(capital).join(''))
      .replaceAll('New lab', capital(words.join(' ')));
  // `npm test` of the course runs it. Outside of the course, `netsplit verify` does the same.
  const paths = filesOf(TEMPLATE, '').filter((path) => isInCourse || path !== 'tests/lab.test.ts');
  for (const path of paths) {
    const text = named(readFileSync(join(TEMPLATE, path), 'utf8'));
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), adjusted(path, text, { dir, order, isInCourse }));
  }
  const schema = schemaPath(isInCourse);
  if (existsSync(join(dir, schema))) return paths;
  writeFileSync(join(dir, schema), manifestJsonSchema());
  return [...paths, schema];
}

/** The labs of a course share one schema. */
const schemaPath = (isInCourse: boolean): string =>
  isInCourse ? '../lab.schema.json' : 'lab.schema.json';

function filesOf(folder: string, below: string): string[] {
  return readdirSync(join(folder, below), { withFileTypes: true })
    .filter(({ name }) => !['src', 'node_modules'].includes(name) && !name.startsWith('.'))
    .flatMap((entry) => {
      const path = below === '' ? entry.name : `${below}/${entry.name}`;
      return entry.isDirectory() ? filesOf(folder, path) : [path];
    })
    .toSorted();
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Fills in paths that depend on the lab's folder. */
function adjusted(
  path: string,
  text: string,
  { dir, order, isInCourse }: Pick<NewLab, 'dir' | 'order' | 'isInCourse'>,
): string {
  if (path === 'lab.json') {
    return text
      .replace('{', () => `{\n  "$schema": "${schemaPath(isInCourse)}",`)
      .replace('"order": 100', `"order": ${order}`);
  }
  if (path === 'tsconfig.json') return json(isInCourse ? IN_COURSE : outside(dir));
  if (path !== 'package.json' || isInCourse) return text;
  // Outside a course there is nothing to install: the lab imports the packages of this netsplit.
  const { dependencies: _, scripts: __, ...manifest } = JSON.parse(text) as Record<string, unknown>;
  return json(manifest);
}

/** Students' code is compiled, so it may have enums. */
const FOR_STUDENTS = { erasableSyntaxOnly: false };

const IN_COURSE = {
  extends: '../../tsconfig.base.json',
  compilerOptions: FOR_STUDENTS,
  include: ['**/*.ts'],
};

/** Tells an editor where the packages are. The command finds them without this. */
function outside(dir: string): object {
  const to = (...names: string[]): string =>
    relative(dir, join(ROOT, ...names))
      .split(sep)
      .join('/');
  const base = JSON.parse(readFileSync(join(ROOT, 'tsconfig.base.json'), 'utf8')) as {
    compilerOptions: Record<string, unknown>;
  };
  const { tsBuildInfoFile: _, ...options } = base.compilerOptions;
  return {
    compilerOptions: {
      ...options,
      ...FOR_STUDENTS,
      typeRoots: [to('node_modules/@types')],
      paths: {
        '@netsplit/simulator/node': [to('simulator/src/node/index.ts')],
        '@netsplit/simulator': [to('simulator/src/index.ts')],
        '@netsplit/harness': [to('packages/harness/src/index.ts')],
        '@netsplit/checkers': [to('packages/checkers/src/index.ts')],
        'fast-check': [to('node_modules/fast-check/lib/fast-check.d.ts')],
      },
    },
    include: ['**/*.ts'],
  };
}

/** A list of one text stays on one line, as the course's formatter writes it. */
function json(value: unknown): string {
  return `${JSON.stringify(value, undefined, 2).replaceAll(/\[\n +(".*")\n +\]/g, '[$1]')}\n`;
}
