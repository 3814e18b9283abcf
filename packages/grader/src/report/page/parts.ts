// Parts that several pages share.

import type { Round } from '../../class/records.ts';
import { localTimeMs } from '../../intake/written-time.ts';
import { html, type Markup } from './markup.ts';

/** Titles of a lab and its parts. */
export interface Titles {
  readonly lab: string;
  readonly parts: Readonly<Record<string, string>>;
}

export type Mark = 'passed' | 'failed' | 'waiting' | 'not-run' | 'void';

const MARK_TEXT: Readonly<Record<Mark, string>> = {
  passed: 'passed',
  failed: 'failed',
  waiting: 'no verdict yet',
  'not-run': 'not run',
  void: 'counts for all',
};

/** Marks differ in shape as well as in colour. */
const MARK_SHAPE: Readonly<Record<Mark, Markup>> = {
  passed: html`<circle cx="8" cy="8" r="7" /><path d="M4.6 8.3 7 10.6l4.4-5" />`,
  failed: html`<rect x="1" y="1" width="14" height="14" rx="3" /><path d="m5 5 6 6m0-6-6 6" />`,
  waiting: html`<circle cx="8" cy="8" r="6.3" /><path d="M8 4.6V8l2.4 1.6" />`,
  'not-run': html`<rect x="1.7" y="1.7" width="12.6" height="12.6" rx="3" /><path d="M5 8h6" />`,
  void: html`<circle cx="8" cy="8" r="7" /><path d="M5 6.4h6M5 9.6h6" />`,
};

export function mark(kind: Mark, isLabelled = false): Markup {
  const label = isLabelled ? html`<span class="unseen">${MARK_TEXT[kind]}</span>` : undefined;
  return html`<svg class="mark ${kind}" viewBox="0 0 16 16" aria-hidden="true">
      ${MARK_SHAPE[kind]}</svg
    >${label}`;
}

export function masthead({ lab, name }: Pick<Round, 'lab' | 'name'>, titles?: Titles): Markup {
  return html`<header class="top">
    <span class="brand"
      ><svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M4 6h6m4 0h6M4 18h6m4 0h6M7 6v12m10-12v12" /></svg
      >netsplit</span
    >
    <span class="where">${titles?.lab ?? lab}<small>${name}</small></span>
  </header>`;
}

/** A share as a bar. Always show the number beside it, too. */
export function bar(share: number, kind: 'good' | 'bad' | 'plain' = 'plain'): Markup {
  const width = Math.round(Math.min(1, Math.max(0, share)) * 1000) / 10;
  return html`<svg
    class="bar ${kind}"
    viewBox="0 0 100 6"
    preserveAspectRatio="none"
    aria-hidden="true"
  >
    <rect class="ground" width="100" height="6" />
    <rect class="filling" width="${width}" height="6" />
  </svg>`;
}

/** A moment with the name of its time zone: `2026-10-26 23:59 Berlin time`. */
export function moment(at: string | undefined, timeZone: string | undefined): Markup {
  const short = momentShort(at, timeZone);
  return short === undefined ? html`at an unknown time` : html`${short} ${timeZoneName(timeZone)}`;
}

/** A moment without its time zone, which the head of the column names. Undefined if no time is known. */
export function momentShort(
  at: string | undefined,
  timeZone: string | undefined,
): Markup | undefined {
  const ms = at === undefined ? Number.NaN : Date.parse(at);
  if (Number.isNaN(ms)) return undefined;
  const shown = new Date(localTimeMs(ms, timeZone ?? 'UTC')).toISOString();
  // Seconds can make a hand-in late in the minute of its deadline.
  const text = `${shown.slice(0, 10)} ${shown.slice(11, 19).replace(/:00$/, '')}`;
  return html`<time datetime="${new Date(ms).toISOString()}">${text}</time>`;
}

/** `Berlin time` for `Europe/Berlin`. */
export function timeZoneName(timeZone = 'UTC'): string {
  const [, city] = /\/([^/]+)$/.exec(timeZone) ?? [];
  return city === undefined ? timeZone : `${city.replaceAll('_', ' ')} time`;
}

export function section(title: string, body: Markup | readonly Markup[], id?: string): Markup {
  const name = id ?? title.toLowerCase().replace(/[^a-z]+/g, '-');
  return html`<section aria-labelledby="h-${name}">
    <h2 id="h-${name}">${title}</h2>
    ${body}
  </section>`;
}

/** The head of a column, aligned like its cells. */
export function columnHead(title: string | Markup, isOfNumbers = false): Markup {
  return html`<th scope="col" ${isOfNumbers ? html` class="number"` : undefined}>${title}</th>`;
}

/** A table that scrolls if it is too wide, also with the keyboard. */
export function scrollingTable(
  label: string,
  heads: readonly Markup[],
  rows: readonly Markup[],
  where: 'panel' | 'page' = 'panel',
): Markup {
  const classes = where === 'panel' ? 'scroll panel' : 'scroll';
  return html`<div class="${classes}" tabindex="0" role="region" aria-label="${label}">
    <table>
      <thead>
        <tr>
          ${heads}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>
  </div>`;
}
