import * as z from 'zod';
import { LANGUAGES } from '@netsplit/languages/language';
import { scannablePython } from './python.ts';
import { type Tokens, tokensOf } from './tokens.ts';
import { gramsOf, GRAM_TOKENS, winnow } from './winnow.ts';

/** A file to compare. */
export interface ComparedFile {
  readonly path: string;
  readonly text: string;
}

const column = z.array(z.int().nonnegative());

/** The selected hashes of a file with their positions, as columns of a table. Contains no text. */
const filePrintSchema = z
  .object({
    path: z.string(),
    hashes: column,
    /** Index of each hash's first token. */
    tokens: column,
    fromLines: column,
    toLines: column,
  })
  .refine(
    ({ hashes, tokens, fromLines, toLines }) =>
      [tokens, fromLines, toLines].every(({ length }) => length === hashes.length),
    'the columns differ in length',
  );

export const fingerprintSchema = z.object({
  files: z.array(filePrintSchema),
  /** Files that could be read only in part. */
  partial: z.array(z.string()),
});

export type FilePrint = z.infer<typeof filePrintSchema>;
export type Fingerprint = z.infer<typeof fingerprintSchema>;

/** The libraries that `netsplit new` writes. Students with another version than the grader's would share its differences. */
const LIBRARIES = new Set(Object.values(LANGUAGES).map(({ library }) => library));

/** A line that only prints. A copy with many of them would have no passage in common with its source. */
const PRINTING =
  /^[ \t]*(console\.\w+|print|fmt\.Print\w*|n\.Logf|e?println!)\([^;\n]{0,200}\);?[ \t]*\r?$/gm;

/**
 * The fingerprint of a submission, without code that the lab gives.
 *
 * @param given all grams of the starter and the lab's given files, from {@link gramsIn}
 */
export function fingerprintOf(
  files: readonly ComparedFile[],
  given: ReadonlySet<number>,
): Fingerprint {
  const partial: string[] = [];
  const own = files.filter(({ path }) => !LIBRARIES.has(path));
  const prints = own.map(({ path, text }): FilePrint => {
    const { codes, fromLines, toLines, isPartial } = tokensIn({ path, text });
    if (isPartial) partial.push(path);
    const grams = gramsOf(codes);
    const kept = winnow(grams).filter((at) => !given.has(grams[at] ?? 0));
    return {
      path,
      hashes: kept.map((at) => grams[at] ?? 0),
      tokens: kept,
      fromLines: kept.map((at) => fromLines[at] ?? 1),
      toLines: kept.map((at) => toLines[at + GRAM_TOKENS - 1] ?? 1),
    };
  });
  return { files: prints, partial };
}

/** All grams of some files, not only those that winnowing selects, so that given code is subtracted completely. */
export function gramsIn(files: readonly ComparedFile[]): Set<number> {
  const grams = new Set<number>();
  for (const file of files) for (const gram of gramsOf(tokensIn(file).codes)) grams.add(gram);
  return grams;
}

function tokensIn({ path, text }: ComparedFile): Tokens {
  const code = LANGUAGES.python.sources.test(path) ? scannablePython(text) : text;
  return tokensOf(code.replace(PRINTING, ''));
}
