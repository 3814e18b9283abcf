import type { Language } from '../language.ts';
import type { Life } from './life-record.ts';
import type { OwnCode } from './own-code.ts';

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

/** One millisecond as a `time.Duration` of Go. */
const NANOSECONDS = 1_000_000;

/** Names the first line of a folder's program that uses the machine's threads or timers in place of the simulator's. */
export function machineTime(
  { language, placeOf }: OwnCode,
  lives: readonly Life[],
): string | undefined {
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

function delaysOf(lives: readonly Life[]): number[] {
  return lives
    .flatMap(({ events }) => events.flatMap(({ answer }) => answer.effects))
    .flatMap((effect) => (effect.do === 'timer' ? [effect.delayMs] : []));
}
