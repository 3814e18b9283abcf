// A language prints its whole stack when it fails. The frames of libraries would push the student's own out of a report.

/** The student's places in the stack that Go or Python printed at its end, the innermost first. Undefined if there is no such stack. */
export function ownFrames(lines: readonly string[]): readonly string[] | undefined {
  const frames = goFrames(lines) ?? pythonFrames(lines);
  return frames
    ?.map((frame, at) =>
      frame === frames[at + 2] && frame === frames[at + 1]
        ? `${frame}, again and again: the function calls itself`
        : frame,
    )
    .filter((_, at) => frames[at] !== frames[at - 1]);
}

/** Go names a function on one line, and its place on the next. */
function goFrames(lines: readonly string[]): readonly string[] | undefined {
  const main = lines.findIndex((line) => line.startsWith('goroutine 1 '));
  if (main === -1) return undefined;
  const reasons = lines.filter((line) => /^(panic|fatal error): /.test(line));
  const frames = lines.slice(main).flatMap((line, at, stack) => {
    const place = /^\t(.*\.go:\d+)/.exec(line)?.[1];
    if (place === undefined || /\/runtime\/|\/netsplit\.go:/.test(place)) return [];
    return [{ place, isOwn: /^(main\.|lab\/)/.test(stack[at - 1] ?? '') }];
  });
  const own = frames.filter(({ isOwn }) => isOwn);
  // A module with another name than the starter's may have done all the work.
  return [...reasons, ...(own.length > 1 ? own : frames).map(({ place }) => place)];
}

function pythonFrames(lines: readonly string[]): readonly string[] | undefined {
  const top = lines.findLastIndex((line) => line.startsWith('Current thread 0x'));
  if (top === -1 || !lines.includes('Fatal Python error: Aborted')) return undefined;
  const own = lines
    .slice(top)
    .filter((line) => line.startsWith('  File "'))
    .filter((line) => !/\/netsplit\.py"|\/lib\/python3[.\d]*\/|"<frozen /.test(line));
  // The outermost frame only calls `run`.
  const inner = own.filter((line) => !line.endsWith(' in <module>'));
  return inner.length === 0 ? undefined : inner;
}

const RUST_FRAME = /^ +\d+: \S/;
const RUST_PLACE = /^ {10,}at \S/;
const NOT_OWN = /^ +\d+: <?(std::|core::|alloc::|_*rust|\w+::netsplit::|T as |\w+::main$)/;

/** Drops the frames of the libraries from a backtrace, which Rust prints if RUST_BACKTRACE is set. */
export function withoutRustFrames(lines: readonly string[]): readonly string[] {
  const top = lines.indexOf('stack backtrace:');
  if (top === -1) return lines;
  return lines.filter((line, at) => {
    if (at <= top) return true;
    const frame = RUST_PLACE.test(line) ? (lines[at - 1] ?? '') : line;
    if (RUST_FRAME.test(frame)) return !NOT_OWN.test(frame);
    return !line.startsWith('note: Some details are omitted');
  });
}
