import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { programIn } from '../build.ts';
import { type Language, LANGUAGES } from '../language.ts';
import type { Life } from './life-record.ts';

const THREAD =
  'Work outside of a handler is no part of the simulated run. Send in the handler itself: this.send does not wait, and a reply comes to onMessage. For later work, call this.setTimer and go on in onTimer.';

const WAIT =
  'The tests have a virtual clock, which stands still meanwhile. Call this.setTimer, return, and go on in onTimer.';

type Construct = readonly [code: RegExp, does: string, advice: string];

/** Code that cannot work in a node, whatever it is meant for. */
const CONSTRUCTS: Readonly<Record<Language, readonly Construct[]>> = {
  python: [
    [/\b(threading|_thread)\.(Thread|Timer|start_new_thread)\(/, 'starts a thread', THREAD],
    [/^from threading import .*\b(Thread|Timer)\b/, 'imports threads', THREAD],
    [/\b(time|asyncio)\.sleep\(|^from time import .*\bsleep\b/, 'waits in real time', WAIT],
  ],
  go: [
    [/(?<![.\w])go\s+[\w(]/, 'starts a goroutine', THREAD],
    [/\btime\.(Sleep|After|AfterFunc|NewTimer|NewTicker|Tick)\(/, 'waits in real time', WAIT],
  ],
  rust: [
    [/\bthread::spawn\(/, 'starts a thread', THREAD],
    [/\bthread::sleep\(/, 'waits in real time', WAIT],
  ],
};

/** Comments and strings. An unfinished one matches too, so no text is read twice. */
const NO_CODE: Readonly<Record<Language, RegExp>> = {
  python: /#.*|("""|''')[^]*?(?:\1|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/g,
  go: /\/\/.*|\/\*[^]*?(?:\*\/|$)|`[^`]*`?|'\\?"'|"(?:\\.|[^"\\\n])*"?/g,
  rust: /\/\/.*|\/\*[^]*?(?:\*\/|$)|'\\?"'|"(?:\\[^]|[^"\\])*"?/g,
};

/** One millisecond as a `time.Duration` of Go. */
const NANOSECONDS = 1_000_000;

/** Names the first line of a folder's program that uses the machine's threads or timers in place of the simulator's. */
export function machineTime(folder: string, lives: readonly Life[]): string | undefined {
  const { language, paths } = programIn(folder);
  const files = ownCode(folder, language, paths);
  const placeOf = (code: RegExp): string | undefined => {
    for (const [path, lines] of files) {
      const at = lines.findIndex((line) => code.test(line));
      if (at >= 0) return `${path}:${at + 1}`;
    }
    return undefined;
  };
  for (const [code, does, advice] of CONSTRUCTS[language]) {
    const place = placeOf(code);
    if (place !== undefined) return `First change ${place}, which ${does}. ${advice}`;
  }
  const unit = language === 'go' ? placeOf(/\btime\.(Millisecond|Second)\b/) : undefined;
  const delayMs = unit === undefined ? undefined : delaysOf(lives).find((ms) => ms >= NANOSECONDS);
  return delayMs === undefined
    ? undefined
    : `First look at ${unit}: a timer was set to ${delayMs} ms. A time.Duration counts nanoseconds, and this.setTimer takes milliseconds.`;
}

/** The lines of the student's files that belong to the program, without comments and strings. */
function ownCode(
  folder: string,
  language: Language,
  paths: readonly string[],
): (readonly [path: string, lines: readonly string[]])[] {
  const { main, library, contract } = LANGUAGES[language];
  const read = (path: string): string =>
    readFileSync(join(folder, path), 'utf8').replace(NO_CODE[language], (text) =>
      text.replaceAll(/[^\n]/g, ''),
    );
  // Go compiles a whole folder. Elsewhere, a file that the main one does not name may be a script of its own.
  const words = new Set(read(main).match(/\w+/g));
  const isUsed = (path: string): boolean =>
    language === 'go'
      ? /^[^/\\]+(?<!_test)\.go$/.test(path)
      : path === main || words.has(basename(path).replace(/\.\w+$/, ''));
  return paths
    .filter((path) => path !== library && path !== contract && isUsed(path))
    .map((path) => [path, read(path).split('\n')]);
}

function delaysOf(lives: readonly Life[]): number[] {
  return lives
    .flatMap(({ events }) => events.flatMap(({ answer }) => answer.effects))
    .flatMap((effect) => (effect.do === 'timer' ? [effect.delayMs] : []));
}
