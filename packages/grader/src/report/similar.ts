import type { ComparedFile } from '../similarity/fingerprint.ts';
import type { Lines } from '../similarity/passages.ts';
import type { SimilarPair, SimilarSide } from '../similarity/similar.ts';
import { numberedLines, revealed } from './code-lines.ts';
import { html, type Markup, named } from './page/markup.ts';

/** One side of a passage that two submissions share. */
export interface ShownPassage {
  readonly file: string;
  /** First and last line in the file. */
  readonly from: number;
  readonly to: number;
  /** Undefined if only the fingerprint of the code is kept. */
  readonly text?: string;
}

/** One of two similar submissions. */
export interface ShownSide {
  readonly student: string;
  /** The other class that it comes from: `2025 autumn`. */
  readonly of?: string;
  /** Share of it that is also in the other one, from 0 to 1. */
  readonly share: number;
}

/** Two similar submissions with their common passages. A person must judge them. */
export interface ShownPair {
  readonly one: ShownSide;
  readonly other: ShownSide;
  readonly passages: readonly { readonly one: ShownPassage; readonly other: ShownPassage }[];
}

/** Returns the files of a side; undefined if only its fingerprint is kept. */
export type FilesOfSide = (side: SimilarSide) => readonly ComparedFile[] | undefined;

/** Adds the text of passages and readable names to pairs. */
export function shownPairs(
  pairs: readonly SimilarPair[],
  filesOf: FilesOfSide,
  nameOf: (student: string) => string = (student) => student,
): readonly ShownPair[] {
  const side = ({ student, from, term, share }: SimilarSide): ShownSide => ({
    student: from === 'reference' ? `The lab’s ${student || 'own'} solution` : nameOf(student),
    ...(term === undefined ? {} : { of: term }),
    share,
  });
  return pairs.map(({ one, other, passages }) => {
    const [files, others] = [filesOf(one), filesOf(other)];
    return {
      one: side(one),
      other: side(other),
      passages: passages.map((passage) => ({
        one: withText(passage.one, files),
        other: withText(passage.other, others),
      })),
    };
  });
}

/** A sentence about the students whose code is mostly common; undefined if there are none. */
export function commonCodeNote(students: readonly string[] = []): string | undefined {
  if (students.length === 0) return undefined;
  return `These submissions consist mostly of code that many students have, or have a long passage of it, and pairs ignore such code. If you did not hand it out, compare them yourself: ${students.join('; ')}.`;
}

function withText(lines: Lines, files: readonly ComparedFile[] | undefined): ShownPassage {
  const { file, from, to } = lines;
  const text = files?.find(({ path }) => path === file)?.text;
  if (text === undefined) return { file, from, to };
  const own = text.split(/\r?\n/).slice(from - 1, to);
  return { file, from, to, text: own.join('\n') };
}

/** Pairs with their passages side by side, in sections that open. */
export function pairsMarkup(pairs: readonly ShownPair[], areOpen = false): Markup {
  return html`<p class="quiet">
      Judge each pair yourself: the lab may have given the common code, or there may be no other way
      to write it.
    </p>
    <div class="pairs">${pairs.map((pair, at) => pairMarkup(pair, at + 1, areOpen))}</div>`;
}

function pairMarkup({ one, other, passages }: ShownPair, number: number, isOpen: boolean): Markup {
  return html`<details id="pair-${number}" ${isOpen ? html`open` : undefined}>
    <summary>${sideMarkup(one)} <span>and</span> ${sideMarkup(other)}</summary>
    ${passages.map(
      (passage) =>
        html`<div class="side-by-side">
          ${passageMarkup(one, passage.one)} ${passageMarkup(other, passage.other)}
        </div>`,
    )}
  </details>`;
}

/** The student, and the share that is also in the other submission. */
export function sideMarkup({ student, share, of }: ShownSide): Markup {
  const more = of === undefined ? '' : `, ${of}`;
  return html`${named(student)} <span>(${Math.round(share * 100)}%${more})</span>`;
}

function passageMarkup({ student }: ShownSide, { file, from, to, text }: ShownPassage): Markup {
  const path = revealed(file);
  const code =
    text === undefined
      ? html`<p class="quiet">The text is not kept, only its fingerprint.</p>`
      : html`<pre tabindex="0" aria-label="Lines ${from} to ${to} of ${path}">
${numberedLines(text, from, to)}</pre>`;
  return html`<figure>
    <figcaption>${named(student)}, <code>${path}</code>, lines ${from}–${to}</figcaption>
    ${code}
  </figure>`;
}
