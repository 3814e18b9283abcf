import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { contractOf, importLabFile } from '@netsplit/harness/host';
import { adviceIn } from '../advice.ts';
import { type Language, LANGUAGES } from '../language.ts';
import { libraryFile } from '../libraries.ts';
import { declarationsOf } from './declarations.ts';
import { goStarter } from './go.ts';
import { pythonStarter } from './python.ts';
import { rustStarter } from './rust.ts';
import type { LabOutline } from './shape.ts';
import { TypeReader } from './type-reader.ts';

const STARTERS = { python: pythonStarter, go: goStarter, rust: rustStarter };

/** Writes a program into a folder: the library, the lab's types and constants, and empty handlers for each role. */
export async function writeStarter(
  language: Language,
  labDir: string,
  folder: string,
): Promise<void> {
  for (const [path, text] of Object.entries(await starterFiles(language, labDir))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** The texts of a starter, by their paths. */
export async function starterFiles(
  language: Language,
  labDir: string,
): Promise<Readonly<Record<string, string>>> {
  const own = Object.entries(STARTERS[language](await outlineOf(labDir))).map(
    ([path, text]) =>
      [path, text.replace(/^\s*(\/\/|# ).*/gm, (comment) => adviceIn(language, comment))] as const,
  );
  return {
    ...Object.fromEntries(own),
    [LANGUAGES[language].library]: readFileSync(libraryFile(language), 'utf8'),
  };
}

/** The types, constants, roles and functions of a lab. */
export async function outlineOf(labDir: string): Promise<LabOutline> {
  const { lab, roles, functions = [] } = await contractOf(labDir);
  const declarations = declarationsOf(labDir);
  const reader = new TypeReader(declarations, Object.values(roles));
  const signatures = functions.map((name) => reader.signature(name));
  const file = join(labDir, 'given.ts');
  const given = existsSync(file) ? await importLabFile<Record<string, unknown>>(file) : {};
  const constants = declarations.flatMap(({ name, doc, isExported }) => {
    const value = given[name];
    const isPlain =
      typeof value === 'string' || (typeof value === 'number' && Number.isFinite(value));
    return isExported && isPlain ? [{ name, doc, value }] : [];
  });
  // A lab may ask for a class of that name itself.
  const replicas = Object.values(roles).includes('Replica')
    ? []
    : replicasIn(join(labDir, 'starter'));
  return {
    lab,
    roles,
    replicas,
    definitions: reader.definitions,
    functions: signatures,
    constants,
  };
}

function replicasIn(folder: string): readonly string[] {
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((file) => file.endsWith('.ts'))
    .flatMap(
      (file) =>
        readFileSync(join(folder, file), 'utf8').match(/(?<=class )\w+(?= extends Replica\b)/g) ??
        [],
    );
}
