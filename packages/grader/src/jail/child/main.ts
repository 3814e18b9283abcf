// The process in the jail: reads the grader's lines from one pipe, passes them to the realm with the
// student's code, and writes the answers to the other pipe. Bundled into one file, the only one that this
// process can see.

import { types } from 'node:util';
import { constants, createContext, Script } from 'node:vm';
import { hardenOuterRealm } from '@netsplit/harness/realm';
import { describeThrown } from '@netsplit/harness/thrown';
import type { open } from '../inside/realm.ts';
import { FrameReader, FrameWriter } from '../frames.ts';

const FROM_GRADER = 3;
const TO_GRADER = 4;

const reader = new FrameReader(FROM_GRADER);
const writer = new FrameWriter(TO_GRADER);

/** The first frame: the depth of stacks, then the realm's script. */
const first = reader.read();
const stackTraceLimit = Number(first.slice(0, first.indexOf('\n')));
const script = first.slice(first.indexOf('\n') + 1);

const context = createContext(constants.DONT_CONTEXTIFY, {
  codeGeneration: { strings: false, wasm: false },
});
const compile = (source: string, filename = 'netsplit:compiled'): unknown =>
  new Script(source, { filename }).runInContext(context);
const realm = (compile(script, 'netsplit:realm') as () => { open: typeof open })();

/** Lines that wait to be sent with the next frame. */
let outgoing: string[] = [];

const send = (): void => {
  if (outgoing.length === 0) return;
  const frame = outgoing.join('\n');
  outgoing = [];
  writer.write(frame);
};

const serve = realm.open(
  {
    ask: (line) => {
      outgoing.push(line);
      send();
      const tag = Number.parseInt(line.slice(1), 10);
      // Lines for other nodes may come before the answer.
      for (;;) {
        const frame = reader.read();
        if (frame.startsWith(`[${tag},"answer"`)) return frame;
        serveAll(frame);
      }
    },
    compile,
    isError: (value) => types.isNativeError(value),
    describe: (value) => describeThrown(value),
  },
  stackTraceLimit,
);

const serveAll = (frame: string): void => {
  for (const line of frame.split('\n')) {
    // Two statements, because `serve` may send `outgoing` and replace it with a new list.
    const reply = serve(line);
    outgoing.push(reply);
  }
  send();
};

hardenOuterRealm();

// The first message tells the grader that the process is ready.
writer.write('ready');
for (;;) serveAll(reader.read());
