/** Why a text is no time. */
export type TimeProblem = 'no-time' | 'no-zone' | 'day-or-month';

const TIME = String.raw`(\d{1,2})[:.h](\d\d)(?:[:.](\d\d)(?:[.,](\d+))?)? *(a\.?m\.?|p\.?m\.?)?`;
const ZONE = String.raw` *(?:(Z|UTC|GMT)|(?:UTC|GMT)? ?([+-]\d\d?):?(\d\d)?)?`;
const YEAR_FIRST = new RegExp(
  String.raw`^(\d{4})([-/.])(\d\d?)\2(\d\d?)(?:T| *,? +)${TIME}${ZONE}$`,
  'i',
);
const YEAR_LAST = new RegExp(
  String.raw`^(\d\d?)([-/.])(\d\d?)\2(\d{4})(?:T| *,? +)${TIME}${ZONE}$`,
  'i',
);
/** `Monday, 5 October 2026, 11:48 PM`, as Moodle writes it, and `October 5, 2026 at 11:48 PM`. */
const DAY_FIRST = new RegExp(
  String.raw`^(?:\p{L}+(?:-feira)?\.?,? +)?(\d\d?)\.? +(?:de +)?(\p{L}+)\.?,? +(?:de +)?(\d{4})(?: *,)?(?: +(?:at|um|às?|a las))? +${TIME}${ZONE}$`,
  'iu',
);
const MONTH_FIRST = new RegExp(
  String.raw`^(?:\p{L}+\.?,? +)?(\p{L}+)\.? +(\d\d?),? +(\d{4})(?: *,)?(?: +at)? +${TIME}${ZONE}$`,
  'iu',
);

/**
 * Reads a time as people, spreadsheets and other systems write it: `2026-10-05 22:10:00.123456789 -07:00`, `5.10.2026 22:10`.
 *
 * @param timeZone for a time without one: `Europe/Berlin`
 * @returns ISO 8601 in UTC, or the reason why the text is no time. An ambiguous date is never guessed.
 */
export function readTime(text: string, timeZone?: string): { at: string } | { why: TimeProblem } {
  const plain = text.normalize('NFKC').replaceAll('\u2212', '-').replaceAll(/\s+/g, ' ').trim();
  const found = dateAndTime(plain);
  if ('why' in found) return found;
  const { date, rest } = found;
  const [hour = '', minute = '', second = '0', fraction = '0', half, utc, hours, minutes = '0'] =
    rest;
  let hourOfDay = Number(hour);
  if (half !== undefined) {
    if (hourOfDay < 1 || hourOfDay > 12) return { why: 'no-time' };
    hourOfDay = (hourOfDay % 12) + (/^p/i.test(half) ? 12 : 0);
  }
  const [year, month, day] = date;
  const ms = Number(`0.${fraction}`) * 1000;
  const localMs = Date.UTC(
    year,
    month - 1,
    day,
    hourOfDay,
    Number(minute),
    Number(second),
    Math.floor(ms),
  );
  const normalized = new Date(localMs);
  // Date turns 31 February into 3 March, and 25:00 into the next day.
  const isReal =
    normalized.getUTCMonth() === month - 1 &&
    normalized.getUTCDate() === day &&
    normalized.getUTCHours() === hourOfDay;
  if (!isReal || Number(minute) > 59 || Number(second) > 59) return { why: 'no-time' };
  if (utc !== undefined) return { at: normalized.toISOString() };
  if (hours !== undefined) {
    const sign = hours.startsWith('-') ? -1 : 1;
    const offset = Number(hours) * 60 + sign * Number(minutes);
    return { at: new Date(localMs - offset * 60_000).toISOString() };
  }
  if (timeZone === undefined) return { why: 'no-zone' };
  return { at: new Date(instantOfLocalTime(localMs, timeZone)).toISOString() };
}

/** Reads a time like {@link readTime}; undefined if the text is no time. */
export function isoOf(text: string, timeZone?: string): string | undefined {
  const read = readTime(text, timeZone);
  return 'at' in read ? read.at : undefined;
}

interface Parts {
  readonly date: readonly [year: number, month: number, day: number];
  readonly rest: readonly (string | undefined)[];
}

function dateAndTime(text: string): Parts | { why: TimeProblem } {
  const yearFirst = YEAR_FIRST.exec(text);
  if (yearFirst !== null) {
    const [, year, , month, day, ...rest] = yearFirst;
    return { date: [Number(year), Number(month), Number(day)], rest };
  }
  const yearLast = YEAR_LAST.exec(text);
  if (yearLast !== null) {
    const [, one, separator, other, year, ...rest] = yearLast;
    const [first, second] = [Number(one), Number(other)];
    // With points the day comes first everywhere. Otherwise only a number above 12 tells day and month apart.
    if (separator === '.' || first > 12) return { date: [Number(year), second, first], rest };
    if (second > 12 || first === second) return { date: [Number(year), first, second], rest };
    return { why: 'day-or-month' };
  }
  const dayFirst = DAY_FIRST.exec(text);
  const [, day, month = '', year, ...rest] =
    dayFirst ??
    [...(MONTH_FIRST.exec(text) ?? [])].map((_, at, all) => all[at === 1 ? 2 : at === 2 ? 1 : at]);
  const number = monthOf(month);
  if (day === undefined || number === undefined) return { why: 'no-time' };
  return { date: [Number(year), number, Number(day)], rest };
}

let months: ReadonlyMap<string, number> | undefined;

/** The number of a month by its long or short name, in the languages in which Moodle is used most. */
function monthOf(word: string): number | undefined {
  if (word === '') return undefined;
  months ??= new Map(
    ['en', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'pl', 'sv', 'da'].flatMap((language) =>
      ['long', 'short'].flatMap((length) => {
        const format = new Intl.DateTimeFormat(language, {
          month: length as 'long' | 'short',
          day: 'numeric',
          timeZone: 'UTC',
        });
        return Array.from({ length: 12 }, (_, at): [string, number] => {
          const parts = format.formatToParts(Date.UTC(2026, at, 5));
          const name = parts.find(({ type }) => type === 'month')?.value ?? '';
          return [name.toLowerCase().replace('.', ''), at + 1];
        });
      }),
    ),
  );
  return months.get(word.toLowerCase());
}

/** The instant at which clocks in a zone show a time; of an hour that comes twice, the first. */
function instantOfLocalTime(localMs: number, timeZone: string): number {
  const offsetAt = (instant: number): number => localTimeMs(instant, timeZone) - instant;
  const early = localMs - offsetAt(localMs - 86_400_000);
  return localTimeMs(early, timeZone) === localMs
    ? early
    : localMs - offsetAt(localMs + 86_400_000);
}

/** The time that clocks in a zone show at an instant, as milliseconds since 1970 on a clock without a zone. */
export function localTimeMs(instant: number, timeZone: string): number {
  const parts = new Intl.DateTimeFormat('en-US', {
    timeZone,
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
    second: 'numeric',
  }).formatToParts(instant);
  const of = (type: string): number => Number(parts.find((part) => part.type === type)?.value);
  const ms = ((instant % 1000) + 1000) % 1000;
  return (
    Date.UTC(of('year'), of('month') - 1, of('day'), of('hour'), of('minute'), of('second')) + ms
  );
}

/** Whether a time zone has this name. */
export function isTimeZone(name: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}
