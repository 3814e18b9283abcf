/** Frames of Netsplit, of its bundle, of libraries and of Node.js. */
const FOREIGN =
  /node_modules[\\/]|[\\/](packages[\\/](harness|cli)|simulator)[\\/]src[\\/]|[\\/][\w-]+-[A-Z\d]{8}\.mjs:|[( ]node:|\(<anonymous>\)$/;
/** If a lab lies in `node_modules` itself, this many frames are shown. */
const FIRST_FRAMES = 3;

/** The lines of an error's stack that lead into a test: the message, and the frames in the lab's own files. */
export function testStack(stack: string): {
  readonly message: string[];
  readonly frames: string[];
} {
  const lines = stack.split('\n');
  const frames = lines.filter(isFrame);
  const own = frames.filter((frame) => !FOREIGN.test(frame));
  return {
    message: lines.filter((line) => !isFrame(line)),
    frames: own.length > 0 ? own : frames.slice(0, FIRST_FRAMES),
  };
}

function isFrame(line: string): boolean {
  return /^\s+at /.test(line);
}
