import { isoOf, readTime } from '../intake/written-time.ts';

/** The expected form of a time. Without its zone, a time would depend on the machine. */
const INSTANT_EXPECTED = 'expected a time with its zone, as "2026-10-05T23:59+02:00"';

/** Spreadsheets count days from 1900, so these are the years 2009 to 2064. As hours, they would be more than four years. */
export const DATE_AS_NUMBER: RegExp = /^[45]\d{4}([.,]\d+)?$/;

/** In `10/11/12`, each number may be the year. */
const SHORT_YEAR = /^\s*\d\d?([-/.])\d\d?\1\d\d(?!\d)/;

/** Milliseconds since 1970; undefined if the text is no time. */
export function instantMs(text: string): number | undefined {
  const at = isoOf(text);
  return at === undefined ? undefined : Date.parse(at);
}

/** Why a text is no time, and what to write instead; undefined if it is one. */
export function instantProblem(text: string, timeZone: string | undefined): string | undefined {
  const read = readTime(text, timeZone);
  if ('at' in read) return undefined;
  switch (read.why) {
    case 'no-zone':
      return `${INSTANT_EXPECTED}, or a "timeZone" in the rubric`;
    case 'day-or-month':
      return 'day and month cannot be told apart: write the year first, as "2026-10-05T23:59+02:00"';
    case 'no-time':
      if (DATE_AS_NUMBER.test(text))
        return 'a spreadsheet may have turned a date into this number: format the column as dates, or write "2026-10-05T23:59"';
      if (isDate(text)) return `the date has no time of day: write "${text.trim()} 23:59"`;
      if (SHORT_YEAR.test(text)) return 'the year needs four digits, as in "2026-10-05T23:59"';
      return 'expected a time, as "2026-10-05T23:59+02:00"';
  }
}

function isDate(text: string): boolean {
  const read = readTime(`${text} 23:59`, 'UTC');
  return 'at' in read || read.why !== 'no-time';
}

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** `2 d 3 h`, `40 min` or `less than a minute`. */
export function durationText(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  const hours = Math.floor((ms % DAY_MS) / HOUR_MS);
  const minutes = Math.floor((ms % HOUR_MS) / MINUTE_MS);
  if (days > 0) return hours > 0 ? `${days} d ${hours} h` : `${days} d`;
  if (hours > 0) return minutes > 0 ? `${hours} h ${minutes} min` : `${hours} h`;
  return minutes > 0 ? `${minutes} min` : 'less than a minute';
}
