// Two runs that differ show the event, but not the line. These lines may make them differ.

import type { Language } from '../language.ts';
import { type CodeLine, linesInside, type OwnCode } from './own-code.ts';

/** The advice of the harness on runs that differ, and that of `outsideState`. */
const LOOK_OUTSIDE =
  /Look for (?:state outside the simulation|a global variable|a range over a map|a loop over a HashMap)/;

const SOURCES: Readonly<Record<Language, readonly (readonly [code: RegExp, does: string])[]>> = {
  python: [
    [/\buuid[14]\(/, 'uses uuid'],
    [/\bdatetime\.(now|utcnow|today)\(/, 'reads the clock of the machine'],
    [
      /\bRandom\(\)|\bSystemRandom\(|\bsecrets\.\w+\(|\bos\.urandom\(|\brandom\.seed\(\)/,
      'takes random numbers from the machine',
    ],
    [/^\w+ *=.*\brandom\.[a-z]+\(/, 'draws a number outside of a handler'],
    [/^\s+global \w/, 'uses a global variable'],
    [/^\w+ *= *(itertools\.)?count\(/, 'makes a global counter'],
  ],
  go: [
    [/(?<![.\w])rand\.[A-Z]\w*\(/, 'uses the package rand'],
    [/\btime\.(Now|Since)\(/, 'reads the clock of the machine'],
  ],
  rust: [
    [/\b(Instant|SystemTime)::now\(/, 'reads the clock of the machine'],
    [/^(?!\s*use\b).*\bHash(Map|Set)\b/, 'has a HashMap or HashSet'],
    [/\bstatic +(mut\b|\w+: *(Atomic|Mutex|Cell|RefCell))/, 'has a static variable'],
  ],
};

const MOST_LINES = 3;

/** Adds the suspect lines of a program to advice that asks for a search for them. */
export function withUnrepeatableLines(advice: string, read: () => OwnCode | undefined): string {
  const at = advice.search(LOOK_OUTSIDE);
  const program = at === -1 ? undefined : read();
  if (program === undefined) return advice;
  const suspects = program.lines.flatMap((line) => {
    const does =
      SOURCES[program.language].find(([code]) => code.test(line.code))?.[1] ??
      (actsInMapOrder(line, program) ? 'ranges over a map without netsplit.SortedKeys' : undefined);
    return does === undefined ? [] : [`${line.place} ${does}`];
  });
  if (suspects.length === 0) return advice;
  const list = suspects.slice(0, MOST_LINES).join('; ');
  return `${advice.slice(0, at)}This may be the cause: ${list}. ${advice.slice(at)}`;
}

/** A loop that only counts or deletes does the same in any order. */
function actsInMapOrder(line: CodeLine, program: OwnCode): boolean {
  const [, name, rest = ''] = /\brange (?:[\w.[\]]+\.)?(\w+) \{(.*)/.exec(line.code) ?? [];
  if (program.language !== 'go' || name === undefined) return false;
  if (program.placeOf(new RegExp(`\\b${name}(\\s+|\\s*:?=\\s*(make\\()?)map\\[`)) === undefined)
    return false;
  const body = [rest, ...linesInside(line, program).map(({ code }) => code)].join('\n');
  return /\b(?!(len|delete|min|max)\()\w+\(|\b(break|return)\b/.test(body);
}
