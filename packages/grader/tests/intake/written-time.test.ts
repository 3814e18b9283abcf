import { describe, expect, it } from 'vitest';
import { readTime } from '../../src/intake/written-time.ts';

const AT = '2026-10-05T20:10:00.000Z';

describe('a time is read', () => {
  it.each([
    '2026-10-05T22:10+02:00',
    '2026-10-05 22:10:00 +0200',
    '2026-10-05 20:10:00.000123456 Z',
    '2026-10-05 20:10 UTC',
    '2026/10/05 13:10 -07',
    '２０２６-10-05 20:10Z',
    '5.10.2026 22:10',
    '05.10.2026, 22:10:00',
    '2026-10-05 22:10',
    'Monday, 5 October 2026, 10:10 PM',
    'Montag, 5. Oktober 2026, 22:10',
    'lundi 5 octobre 2026, 22:10',
    'segunda-feira, 5 de outubro de 2026 às 22:10',
    'segunda-feira, 5 out. 2026, 22:10',
    'October 5, 2026 at 10:10 p.m.',
  ])('%s', (text) => {
    expect(readTime(text, 'Europe/Berlin')).toEqual({ at: AT });
  });

  it('in a zone whose clocks were set back later', () => {
    expect(readTime('2026-10-25 12:00', 'Europe/Berlin')).toEqual({
      at: '2026-10-25T11:00:00.000Z',
    });
    expect(readTime('2026-10-24 12:00', 'Europe/Berlin')).toEqual({
      at: '2026-10-24T10:00:00.000Z',
    });
  });
});

describe('a time is not guessed', () => {
  it.each([
    ['2026-10-05 22:10', 'no-zone'],
    ['5/10/2026 22:10 Z', 'day-or-month'],
    ['2026-10-05', 'no-time'],
    ['2026-02-30 10:00 Z', 'no-time'],
    ['2026-10-05 25:00 Z', 'no-time'],
    ['46300.5', 'no-time'],
    ['soon', 'no-time'],
  ])('%s', (text, why) => {
    expect(readTime(text)).toEqual({ why });
  });

  it('if only one order of day and month gives a date, that one is taken', () => {
    expect(readTime('25/10/2026 20:10 Z')).toEqual({ at: '2026-10-25T20:10:00.000Z' });
    expect(readTime('10/25/2026 20:10 Z')).toEqual({ at: '2026-10-25T20:10:00.000Z' });
  });
});
