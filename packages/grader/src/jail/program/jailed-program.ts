import { closeSync } from 'node:fs';
import type { Contract, Subject } from '@netsplit/harness';
import { makePipes } from '@netsplit/harness/pipes';
import {
  ProcessSlots,
  Program,
  ProgramFailed,
  ProgramNodes,
  type ProgramProcess,
  programSubject,
} from '@netsplit/languages';
import type { NodeContext } from '@netsplit/simulator/host';
import { JailEnded, type WhyEnded } from '../jail-ended.ts';
import { type JailLimits, mostBytes } from '../limits.ts';
import { MOST_FRAME_BYTES } from '../protocol.ts';
import { Warden } from '../warden/warden.ts';
import type { BuiltProgram } from './build.ts';
import { errorAtStart, launchOf } from './launch.ts';

interface ProgramJailOptions {
  readonly built: BuiltProgram;
  readonly codeHash: string;
  readonly contract: Contract;
  readonly limits: JailLimits;
  readonly wardenScript: string;
  readonly keepsOutput: boolean;
}

/** In a larger cluster, each process hosts several nodes. */
const MOST_NODES_APART = 16;

/** A program that sleeps uses no processor time, so this share of the time spent waiting for it counts at least. */
const SHARE_OF_WAITING = 0.1;

/** A submitted program in jails, one for each of its processes. The end of one process ends all. */
export class JailedProgram {
  readonly kind = 'jail';
  readonly subject: Subject;
  readonly copies: boolean;
  readonly #options: ProgramJailOptions;
  readonly #processes = new Map<number, ProgramNodes>();
  readonly #wardens: Warden[] = [];
  readonly #slots = new ProcessSlots(MOST_NODES_APART);
  readonly #charactersSent = new WeakMap<object, number>();
  readonly #memory = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  #ended: JailEnded | undefined;
  #isTogether = false;
  #waitedMs = 0;
  #budgetFromMs = 0;

  /** @throws {JailEnded | ProgramFailed} if the program does not answer its first line */
  constructor(options: ProgramJailOptions) {
    this.#options = options;
    const { built, codeHash, contract, limits, keepsOutput } = options;
    this.subject = programSubject({
      name: 'src',
      codeHash,
      contract,
      language: built.toolchain.language,
      limitMs: limits.eventCpuMs,
      isMuted: !keepsOutput,
      isTogether: () => this.#isTogether,
      nodesFor: (context) => this.#process(this.#slots.next(context)),
      onEffects: (context, characters) => this.#count(context, characters),
    });
    try {
      this.copies = this.#process(0).program.hello.copies;
    } catch (error) {
      const said = this.#ended?.why === 'exit' ? errorAtStart(built, limits) : '';
      if (said === '') throw this.#ended ?? error;
      throw new ProgramFailed(
        `The program ended at its start. In grading, it has only the standard library, and no files to read or write.\n${said}`,
      );
    }
  }

  get ended(): JailEnded | undefined {
    return this.#ended;
  }

  get cpuMs(): number {
    const usedMs = this.#wardens.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
    return Math.max(usedMs, Math.round(this.#waitedMs * SHARE_OF_WAITING));
  }

  /** Resets the limits when a test begins, or several that advance together. */
  begin(areTogether: boolean): void {
    this.#isTogether = areTogether;
    this.#budgetFromMs = this.cpuMs;
  }

  close(): void {
    this.#end('closed');
  }

  #end(why: WhyEnded): ProgramFailed {
    const isFirst = this.#ended === undefined;
    this.#ended ??= new JailEnded(why);
    const failure = new ProgramFailed(this.#ended.message, { isHang: this.#ended.why === 'time' });
    if (isFirst) for (const { program } of this.#processes.values()) program.close(failure);
    return failure;
  }

  #count(context: NodeContext, characters: number): void {
    const cluster = context.cluster ?? context;
    const sent = (this.#charactersSent.get(cluster) ?? 0) + characters;
    this.#charactersSent.set(cluster, sent);
    if (sent > mostBytes(this.#options.limits, this.#isTogether)) throw this.#end('flood');
  }

  #process(slot: number): ProgramNodes {
    if (this.#ended !== undefined) throw this.#end(this.#ended.why);
    const nodes =
      this.#processes.get(slot) ??
      new ProgramNodes(new Program(this.#start(), this.#options.contract));
    this.#processes.set(slot, nodes);
    return nodes;
  }

  #start(): ProgramProcess {
    const { built, limits, wardenScript } = this.#options;
    const launch = launchOf(built, limits);
    const { toChild, fromChild } = makePipes();
    const warden = new Warden(wardenScript, {
      ...launch,
      standard: [toChild.read, fromChild.write],
      eventCpuMs: limits.eventCpuMs,
      eventWallMs: limits.eventWallMs,
      memory: { usedKiB: this.#memory, mostKiB: limits.heapMiB * 1024 },
    });
    warden.started();
    this.#wardens.push(warden);
    for (const fd of [toChild.read, fromChild.write, ...launch.fds]) closeSync(fd);
    let waitingSinceMs: number | undefined;
    const countWait = (): void => {
      if (waitingSinceMs !== undefined) this.#waitedMs += performance.now() - waitingSinceMs;
      waitingSinceMs = undefined;
    };
    return {
      input: toChild.write,
      output: fromChild.read,
      mostLineBytes: MOST_FRAME_BYTES,
      beginWait: () => {
        warden.begin();
        waitingSinceMs = performance.now();
      },
      endWait: () => {
        warden.end();
        countWait();
        if (this.cpuMs - this.#budgetFromMs > limits.testCpuMs) throw this.#end('budget');
      },
      whyEnded: () => this.#end(warden.why().why),
      close: () => {
        countWait();
        warden.kill();
        for (const fd of [toChild.write, fromChild.read]) closeSync(fd);
        // Every other reason is recorded before its process is closed.
        this.#end('stray-line');
      },
    };
  }
}
