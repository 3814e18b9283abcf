import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { fingerprintSchema } from './fingerprint.ts';
import type { Compared } from './shared-hashes.ts';
import { GRAM_TOKENS, WINDOW_GRAMS } from './winnow.ts';

const headSchema = z.object({
  netsplitFingerprints: z.literal(1),
  lab: z.string(),
  /** Name of the term: `2025-autumn`. */
  term: z.string(),
  gramTokens: z.int(),
  windowGrams: z.int(),
  /** Absent in files of earlier versions, which counted the lines that only print. */
  isWithoutPrints: z.boolean().optional(),
});

const lineSchema = z.object({
  student: z.string(),
  group: z.string().optional(),
  print: fingerprintSchema,
});

/** A file of fingerprints cannot be used; the message gives the reason. */
export class FingerprintsUnreadable extends Error {
  override readonly name = 'FingerprintsUnreadable';
}

/**
 * The fingerprints of a term as text, to compare later terms with: a line of JSON about the file, then one for each
 * submission. It contains hashes and positions, and no code.
 */
export function fingerprintsText(
  lab: string,
  term: string,
  submissions: readonly Compared[],
): string {
  const head = {
    netsplitFingerprints: 1,
    lab,
    term,
    gramTokens: GRAM_TOKENS,
    windowGrams: WINDOW_GRAMS,
    isWithoutPrints: true,
  };
  const lines = submissions.map(({ student, group, print }) => ({ student, group, print }));
  return [head, ...lines].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/**
 * @param onNote gets a sentence if the file is of an earlier version, and matches less well
 * @throws {FingerprintsUnreadable}
 */
export function readFingerprints(
  file: string,
  lab: string,
  onNote?: (note: string) => void,
): readonly Compared[] {
  const [first = '', ...rest] = readFileSync(file, 'utf8').trimEnd().split('\n');
  const head = headSchema.safeParse(jsonOf(first));
  if (!head.success) {
    throw new FingerprintsUnreadable(`${file} is no file of fingerprints.`);
  }
  const { term, gramTokens, windowGrams } = head.data;
  if (head.data.lab !== lab) {
    throw new FingerprintsUnreadable(
      `${file} has submissions of the lab ${head.data.lab}, not of ${lab}.`,
    );
  }
  if (gramTokens !== GRAM_TOKENS || windowGrams !== WINDOW_GRAMS) {
    throw new FingerprintsUnreadable(
      `${file} was made by another version of the grader and cannot be compared. Give the folder of that term’s submissions instead.`,
    );
  }
  if (head.data.isWithoutPrints !== true)
    onNote?.(
      `${file} is of an earlier version: code with many lines that print gets lower shares. If you can, give the folder of that term instead.`,
    );
  return rest.map((text, index) => {
    const line = lineSchema.safeParse(jsonOf(text));
    if (line.success) return { ...line.data, term };
    throw new FingerprintsUnreadable(`Line ${index + 2} of ${file} is damaged.`);
  });
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
