import { join } from 'node:path';
import * as z from 'zod';
import { check, type Complaint, CourseFileError, pathText, readJson } from './course-file.ts';
import { idSchema, sentenceSchema } from './text-schemas.ts';

/** The glossary of the course: `docs/glossary/terms.json`. */

const termSchema = z.strictObject({
  id: idSchema,
  term: sentenceSchema,
  /** Other forms of the term: plurals, verbs, abbreviations. */
  also: z.array(sentenceSchema).default([]),
  /** The definition, in one sentence of our own. */
  meaning: sentenceSchema,
  /** The names of labs in which the term matters. */
  labs: z.array(idSchema).default([]),
  /** The ids of works that define the term or explain it best. */
  works: z.array(idSchema).default([]),
});

const glossaryFileSchema = z.strictObject({ terms: z.array(termSchema) });

/** An entry of the glossary. */
export type Term = z.output<typeof termSchema>;

/** An occurrence of a term in a text. */
export interface TermUse {
  readonly term: Term;
  readonly from: number;
  readonly to: number;
}

/** Reads the glossary in `folder`. @throws CourseFileError if two entries share an id or a form */
export function readGlossary(folder: string): readonly Term[] {
  const file = join(folder, 'terms.json');
  const { terms } = check(glossaryFileSchema, file, readJson(file));
  const complaints: Complaint[] = [];
  const owners = new Map<string, string>();
  for (const [index, term] of terms.entries()) {
    for (const form of [`id ${term.id}`, ...formsOf(term)]) {
      const owner = owners.get(form.toLowerCase());
      if (owner !== undefined) {
        const message = `"${form}" is already a form of "${owner}"`;
        complaints.push({ path: pathText(['terms', index]), message });
      }
      owners.set(form.toLowerCase(), term.term);
    }
  }
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
  return terms;
}

/**
 * Finds the terms in a text, in their order there. Of overlapping terms the longest wins (`virtual
 * node`, not `node`). Case is ignored, except for terms with several capitals (`CAP`, `FIFO`): a cap is
 * not a theorem.
 */
export function termsIn(text: string, terms: readonly Term[]): TermUse[] {
  const forms = terms.flatMap(patternsOf).sort((a, b) => b.form.length - a.form.length);
  const uses: TermUse[] = [];
  for (const { term, form, pattern } of forms) {
    for (const { index } of text.matchAll(pattern)) {
      const to = index + form.length;
      if (!isWholeWord(text, index, to)) continue;
      if (uses.every((use) => use.to <= index || use.from >= to)) {
        uses.push({ term, from: index, to });
      }
    }
  }
  return uses.sort((a, b) => a.from - b.from);
}

/** A form of a term, with the expression that finds it. */
interface Pattern {
  readonly term: Term;
  readonly form: string;
  readonly pattern: RegExp;
}

/** Kept, because a page asks for the same terms in each of its sentences. */
const patterns = new WeakMap<Term, readonly Pattern[]>();

function patternsOf(term: Term): readonly Pattern[] {
  let known = patterns.get(term);
  if (known === undefined) {
    known = formsOf(term).map((form) => ({ term, form, pattern: patternFor(form) }));
    patterns.set(term, known);
  }
  return known;
}

function patternFor(form: string): RegExp {
  return new RegExp(escaped(form), /\p{Lu}.*\p{Lu}/u.test(form) ? 'g' : 'gi');
}

/** Not a part of each pattern: an expression with all letters of Unicode takes milliseconds to compile. */
function isWholeWord(text: string, from: number, to: number): boolean {
  return (
    !/[\p{L}\p{N}-]$/u.test(text.slice(Math.max(0, from - 2), from)) &&
    !/^([\p{L}\p{N}]|-\p{L})/u.test(text.slice(to, to + 3))
  );
}

const formsOf = ({ term, also }: Term): string[] => [term, ...also];

const escaped = (form: string): string =>
  form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/ /g, '\\s');
