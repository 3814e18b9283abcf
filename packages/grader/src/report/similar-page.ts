import type { Similar } from '../similarity/similar.ts';
import { html, type Markup } from './page/markup.ts';
import { pageOf } from './page/page.ts';
import { columnHead, masthead, scrollingTable, section } from './page/parts.ts';
import {
  commonCodeNote,
  type FilesOfSide,
  pairsMarkup,
  type ShownPair,
  shownPairs,
  sideMarkup,
} from './similar.ts';

/** Most pairs with their passages. The others have only a row in the table. */
const MOST_SHOWN = 60;

const HEADS = [columnHead('Submission'), columnHead('Other'), columnHead('Longest passage', true)];

/** A page with similar pairs and their passages side by side, in one file. */
export function similarPage(similar: Similar, filesOf: FilesOfSide): string {
  const { lab, pairs, leftOff, past, partial } = similar;
  const compared = `${counted(similar.class, 'submission')} of this class${
    past === 0 ? '' : `, and ${past} of past terms`
  }`;
  const shown = shownPairs(pairs, filesOf);
  const common = commonCodeNote(similar.mostlyCommon);
  const found =
    pairs.length === 0 && common === undefined
      ? html`<p>No two submissions are alike. Compared: ${compared}.</p>`
      : html`<p>
          ${compared}. Code that the lab gives or that many students have is left out; names,
          comments and layout are ignored. A pair is a reason to compare the two yourself, and
          proves nothing.
        </p>`;
  return pageOf({
    title: `Similar submissions: ${lab}`,
    body: html`${masthead({ lab, name: 'similar submissions' })}
      <main>
        <div>
          <h1>Submissions that are alike</h1>
          ${found} ${partialNote(partial)}
          ${common === undefined ? undefined : html`<p class="notice">${common}</p>`}
        </div>
        ${
          pairs.length === 0
            ? undefined
            : [
                section('Pairs', [
                  scrollingTable('Pairs', HEADS, shown.map(row)),
                  leftOffNote(leftOff),
                ]),
                section('Passages', pairsMarkup(shown.slice(0, MOST_SHOWN), true)),
              ]
        }
      </main>`,
  });
}

function row({ one, other, passages }: ShownPair, at: number): Markup {
  const [longest] = passages;
  const lines = longest === undefined ? '' : counted(longest.one.to - longest.one.from + 1, 'line');
  return html`<tr>
    <th scope="row">
      ${at < MOST_SHOWN ? html`<a href="#pair-${at + 1}">${sideMarkup(one)}</a>` : sideMarkup(one)}
    </th>
    <td>${sideMarkup(other)}</td>
    <td class="number">${lines}</td>
  </tr>`;
}

function leftOffNote(leftOff: number): Markup {
  return leftOff === 0
    ? html``
    : html`<p class="quiet">${counted(leftOff, 'more pair')} not listed.</p>`;
}

function partialNote(partial: Similar['partial']): Markup | undefined {
  if (partial.length === 0) return undefined;
  const some = partial.slice(0, 10).map(({ student, file }) => `${student}: ${file}`);
  const more = partial.length > some.length ? `, and ${partial.length - some.length} more` : '';
  return html`<p class="notice">
    These files could be read only in part; compare them yourself: ${some.join(', ')}${more}.
  </p>`;
}

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? '' : 's'}`;
}
