import { Writable } from 'node:stream';
import { Desk } from '../src/workspace/desk.ts';
import { runProgram } from '../src/program.ts';
import { type Streams, Terminal } from '../src/terminal/terminal.ts';
import { type Trouble, troubleOf } from '../src/errors.ts';
import { type Ended, LoneLab, type RunOptions } from './lone-lab.ts';

export interface Said {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** What the command gave up with. */
  readonly trouble?: Trouble;
}

/** A stream that keeps what was written to it. */
export class Kept extends Writable {
  text = '';
  readonly isTTY: boolean;

  constructor(isTTY = false) {
    super({
      write: (chunk: Buffer, _encoding, done) => {
        this.text += chunk.toString();
        done();
      },
    });
    this.isTTY = isTTY;
  }
}

export function streams(env: Streams['env'] = {}, isTTY = false) {
  return { stdout: new Kept(isTTY), stderr: new Kept(isTTY), stdin: { isTTY: false }, env };
}

/** A command in this process, as if typed in the lab's folder: for what does not take a process to see. */
export async function typed(lab: Pick<LoneLab, 'dir'>, ...args: readonly string[]): Promise<Said> {
  return typedOn(undefined, lab, ...args);
}

/** The same on a terminal so many columns wide. */
export async function typedOn(
  columns: number | undefined,
  lab: Pick<LoneLab, 'dir'>,
  ...args: readonly string[]
): Promise<Said> {
  const kept = streams();
  Object.assign(kept.stdout, { columns });
  return typedInto(kept, lab, args);
}

/** The same with a user at a terminal, not in a pipe. */
export function typedByHand(lab: Pick<LoneLab, 'dir'>, ...args: readonly string[]): Promise<Said> {
  return typedInto({ ...streams({ NO_COLOR: '1' }, true), stdin: { isTTY: true } }, lab, args);
}

async function typedInto(
  kept: ReturnType<typeof streams>,
  lab: Pick<LoneLab, 'dir'>,
  args: readonly string[],
): Promise<Said> {
  const json = args.includes('--json');
  const terminal = new Terminal(kept, { json });
  try {
    const desk = new Desk(lab.dir, terminal);
    const exitCode = await runProgram(args, { terminal, desk, env: process.env });
    return { exitCode, stdout: kept.stdout.text, stderr: kept.stderr.text };
  } catch (error) {
    const trouble = troubleOf(error);
    if (json) terminal.answer({ error: trouble });
    const { exitCode } = trouble;
    return { exitCode, stdout: kept.stdout.text, stderr: kept.stderr.text, trouble };
  }
}

/** A lab whose commands run in this process: to start one takes a second. What a new process alone shows wants a {@link LoneLab}. */
export class NearLab extends LoneLab {
  override async netsplit(
    args: readonly string[],
    { cwd = this.dir }: Pick<RunOptions, 'cwd'> = {},
  ): Promise<Ended> {
    const { trouble, ...said } = await typed({ dir: cwd }, ...args);
    const lines = [trouble?.message, trouble?.hint].filter((line) => line !== undefined);
    return { ...said, signal: null, stderr: [said.stderr, ...lines].join('\n').trim() };
  }
}

/** The same with `--json`: the one document on stdout, whatever its shape. */
export async function asked(
  lab: Pick<LoneLab, 'dir'>,
  ...args: readonly string[]
): Promise<AnyDocument> {
  const { stdout } = await typed(lab, ...args, '--json');
  return JSON.parse(stdout) as AnyDocument;
}

export type AnyDocument = Readonly<Record<string, unknown>>;
