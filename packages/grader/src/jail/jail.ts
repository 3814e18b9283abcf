import { closeSync } from 'node:fs';
import { makePipes } from '@netsplit/harness/pipes';
import { confine } from './confinement.ts';
import { JailEnded, JailUnavailable, type WhyEnded } from './jail-ended.ts';
import { FrameReader, FrameWriter } from './frames.ts';
import { type JailLimits, sizeOf } from './limits.ts';
import type { Command, Reply } from './protocol.ts';
import { readReply } from './read-reply.ts';
import type { JailScripts } from './scripts.ts';
import { unnamedFile } from './unnamed-file.ts';
import { Warden } from './warden/warden.ts';

type WithoutTag<O> = O extends readonly [tag: number, ...rest: infer Rest] ? Rest : never;
/** A line to the jail, before it has its tag. */
export type Request = WithoutTag<Exclude<Command, { readonly 1: 'answer' }>>;
export type AnswerTo = WithoutTag<Extract<Command, { readonly 1: 'answer' }>>;

/** Counts of sent and received data, for benchmarks. */
export interface Traffic {
  readonly frames: number;
  readonly lines: number;
}

/** Frames of an error's stack, as many as when code runs without the jail. */
const STACK_TRACE_LIMIT = 200;

/**
 * One jailed process and the connection to it. `exchange`, `answer` and `flush` block the thread until the replies
 * have come.
 */
export class Jail {
  readonly #warden: Warden;
  readonly #reader: FrameReader;
  readonly #writer: FrameWriter;
  readonly #fds: readonly number[];
  readonly #expected = new Map<number, (reply: Reply) => void>();
  #outgoing: string[] = [];
  #incoming: string[] = [];
  #incomingAt = 0;
  #tag = 0;
  #ended: JailEnded | undefined;
  #frames = 0;
  #lines = 0;
  /** The size of the last line that was read, as the limit of a cluster counts it. */
  lineSize = 0;

  /**
   * Starts the process, and waits until it is ready.
   *
   * @throws {JailUnavailable} if it cannot start
   */
  constructor(scripts: JailScripts, limits: JailLimits) {
    const { toChild, fromChild } = makePipes();
    const program = unnamedFile(scripts.child);
    this.#fds = [toChild.write, fromChild.read];
    this.#warden = new Warden(scripts.warden, {
      ...confine(limits),
      fds: [toChild.read, fromChild.write, program],
      eventCpuMs: limits.eventCpuMs,
      eventWallMs: limits.eventWallMs,
    });
    this.#reader = new FrameReader(fromChild.read);
    this.#writer = new FrameWriter(toChild.write);
    this.#warden.started();
    for (const fd of [toChild.read, fromChild.write, program]) closeSync(fd);
    try {
      this.#guarded(() => {
        this.#writer.write(`${STACK_TRACE_LIMIT}\n${scripts.inside}`);
        if (this.#reader.read() !== 'ready') throw new Error('its first message is not "ready"');
      });
    } catch {
      this.close();
      throw new JailUnavailable(
        'The jail could not be started. To see why: npx netsplit doctor --grading',
      );
    }
  }

  /** Why the process ended; undefined while it runs. */
  get ended(): JailEnded | undefined {
    return this.#ended;
  }

  get cpuMs(): number {
    return this.#warden.cpuMs;
  }

  get traffic(): Traffic {
    return { frames: this.#frames, lines: this.#lines };
  }

  /** Sends a line and waits for its reply. @throws {JailEnded} */
  exchange(request: Request): Reply {
    let reply: Reply | undefined;
    const tag = this.send(request, (came) => (reply = came));
    this.#pump(() => reply !== undefined);
    return reply ?? this.#noReply(tag);
  }

  /** Queues a line for the next frame, with a callback for its reply. */
  send(request: Request, onReply: (reply: Reply) => void): number {
    const tag = (this.#tag += 1);
    this.#expected.set(tag, onReply);
    this.#outgoing.push(JSON.stringify([tag, ...request]));
    return tag;
  }

  /** Sends the queued lines, and waits for all replies. @throws {JailEnded} */
  flush(): void {
    this.#pump(() => this.#expected.size === 0);
  }

  /** Answers a question in a reply, and waits for the next reply. @throws {JailEnded} */
  answer(tag: number, answer: AnswerTo): Reply {
    let reply: Reply | undefined;
    this.#expected.set(tag, (came) => (reply = came));
    this.#guarded(() => {
      this.#frames += 1;
      this.#writer.write(JSON.stringify([tag, ...answer]));
    });
    this.#pump(() => reply !== undefined);
    return reply ?? this.#noReply(tag);
  }

  /** Ends the process. */
  close(why: WhyEnded = 'closed'): JailEnded {
    if (this.#ended !== undefined) return this.#ended;
    this.#ended = new JailEnded(why);
    this.#warden.kill();
    for (const fd of this.#fds) closeSync(fd);
    return this.#ended;
  }

  /** Reads replies and passes them to their callbacks until `isOver`. A callback may call this again. */
  #pump(isOver: () => boolean): void {
    if (this.#ended !== undefined) throw this.#ended;
    if (this.#outgoing.length > 0) {
      const frame = this.#outgoing.join('\n');
      this.#outgoing = [];
      this.#frames += 1;
      this.#guarded(() => this.#writer.write(frame));
    }
    while (!isOver()) {
      if (this.#incomingAt === this.#incoming.length) {
        this.#guarded(() => {
          this.#incoming = this.#reader.read().split('\n');
          this.#incomingAt = 0;
        });
      }
      const line = this.#incoming[this.#incomingAt++] as string;
      this.lineSize = sizeOf(line);
      const reply = readReply(line);
      const onReply = reply === undefined ? undefined : this.#expected.get(reply[0]);
      if (reply === undefined || onReply === undefined) throw this.close('protocol');
      this.#lines += 1;
      this.#expected.delete(reply[0]);
      onReply(reply);
      if (this.#ended !== undefined) throw this.#ended;
    }
  }

  /** Waits for a reply. The warden may end the process meanwhile. */
  #guarded(wait: () => void): void {
    if (this.#ended !== undefined) throw this.#ended;
    this.#warden.begin();
    try {
      wait();
    } catch (error) {
      throw this.#fail(error);
    } finally {
      this.#warden.end();
    }
  }

  #fail(error: unknown): JailEnded {
    if (this.#ended !== undefined) return this.#ended;
    if ((error as Error).name === 'PipeEnded') {
      this.#ended = this.#warden.why();
      for (const fd of this.#fds) closeSync(fd);
      return this.#ended;
    }
    return this.close((error as Error).name === 'FrameRefused' ? 'flood' : 'protocol');
  }

  #noReply(tag: number): never {
    throw this.#ended ?? new Error(`no reply came to ${tag}`);
  }
}
