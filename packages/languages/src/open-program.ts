import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Contract, Hosting, Subject } from '@netsplit/harness';
import { mistranslationOf } from '@netsplit/harness/host';
import { adviceIn } from './advice.ts';
import { runnable } from './build.ts';
import { LifeRecord } from './flaws/life-record.ts';
import { machineTime } from './flaws/machine-time.ts';
import { misfitMessage } from './flaws/misfit-message.ts';
import { numberKey } from './flaws/number-key.ts';
import { outsideState } from './flaws/outside-state.ts';
import { type OwnCode, searchOwnCode } from './flaws/own-code.ts';
import { roundedNumber } from './flaws/rounded-number.ts';
import { slipIn } from './flaws/slips/slip.ts';
import { withUnrepeatableLines } from './flaws/unrepeatable-lines.ts';
import { givenFunctionReminder } from './given-functions.ts';
import { isLanguage, type Language } from './language.ts';
import { LIMIT_MS, type ProcessOptions, startProcess } from './local-process.ts';
import { ProcessSlots } from './process-slots.ts';
import { type Exchange, Program } from './program.ts';
import { ProgramNodes } from './program-node.ts';
import { programSubject } from './program-subject.ts';
import { outlineOf } from './starter/starter.ts';

/** A program as the code under test. */
export interface ProgramSubject extends Subject {
  /** Makes its nodes. `findRepair` takes this. */
  readonly hosting: Hosting;
  /** Whether its nodes can be copied, which exhaustive tests need. */
  readonly copies: boolean;
  /** The language of the library that it uses, if any. */
  readonly language: Language | undefined;
  close(): void;
}

/** Fewer than in grading, because each test that runs at the same time has processes of its own. */
const MOST_NODES_APART = 5;

/**
 * Starts a program that hosts the nodes of simulated clusters. If it ends, the next cluster starts it again.
 *
 * @param options.command as typed in a shell (`python3 node.py`), or the folder of a starter, which is built first
 * @param options.contract of the lab that the program solves
 * @param options.labDir that lab's folder: reports compare the program's messages with its types, and ask its `mistranslation.ts`
 * @param options.isOneProcess whether one process does all the work, so that a debugger can attach to it
 * @param options.limitMs how long it may take for an answer; default 10 s
 * @param options.isTogether whether clusters that run at the same time send their events in batches
 * @throws {ProgramFailed} if it does not compile or start, or its first answer is no answer
 */
export function openProgram(
  options: ProcessOptions & {
    readonly contract: Contract;
    readonly labDir?: string;
    readonly isTogether?: boolean;
    readonly isOneProcess?: boolean;
  },
): ProgramSubject {
  const {
    contract,
    cwd,
    labDir,
    limitMs = LIMIT_MS,
    isTogether = false,
    isOneProcess = false,
  } = options;
  const { command, codeHash = codeHashOf(command, cwd) } = runnable(options, isOneProcess);
  // The nodes of a folder are apart, as in grading. Any other command may take seconds to start.
  const isFolder = command !== options.command;
  const slots = isFolder && !isOneProcess ? new ProcessSlots(MOST_NODES_APART) : undefined;
  const processes = new Map<number, ProgramNodes>();
  let record: LifeRecord | undefined;
  const start = (onAnswer?: (exchange: Exchange) => void): Program =>
    new Program(startProcess({ command, cwd, limitMs }), contract, { onAnswer });
  const processAt = (slot: number): ProgramNodes => {
    const running = processes.get(slot);
    if (running !== undefined && running.program.ended === undefined) return running;
    const started = new ProgramNodes(start((exchange) => record?.add(slot, exchange)));
    processes.set(slot, started);
    return started;
  };
  const { copies, language: named } = processAt(0).program.hello;
  const language = isLanguage(named) ? named : undefined;
  const subject = programSubject({
    name: options.command,
    codeHash,
    contract,
    language,
    limitMs,
    isTogether: () => isTogether,
    nodesFor: (context) => processAt(slots?.next(context) ?? 0),
  });
  const remind = labDir === undefined ? undefined : givenFunctionReminder(labDir);
  const ownCode = (): OwnCode | undefined =>
    isFolder ? searchOwnCode(resolve(cwd, options.command)) : undefined;
  return {
    ...subject,
    reword: (advice) =>
      adviceIn(language, withUnrepeatableLines(remind?.(advice) ?? advice, ownCode)),
    copies,
    language,
    watchForFlaw: () => {
      record = new LifeRecord();
      const { lives } = record;
      return async () => {
        record = undefined;
        const code = ownCode();
        const waiting = code && machineTime(code, lives);
        if (waiting !== undefined) return adviceIn(language, waiting);
        const types = labDir === undefined ? [] : (await outlineOf(labDir)).definitions;
        return (
          misfitMessage(lives, types) ??
          (code && slipIn(code)) ??
          (isOneProcess ? undefined : outsideState(lives, start, language)) ??
          (labDir === undefined ? undefined : (await mistranslationOf(labDir))?.(lives)) ??
          roundedNumber(lives) ??
          (code && numberKey(code, lives))
        );
      };
    },
    close: () => processes.forEach(({ program }) => program.close()),
  };
}

/** Changes with the command and with the files that it names. */
function codeHashOf(command: string, cwd: string): string {
  const hash = createHash('sha256').update(command);
  for (const word of command.split(/\s+/)) {
    const file = resolve(cwd, word);
    if (existsSync(file) && statSync(file).isFile()) hash.update(readFileSync(file));
  }
  return hash.digest('hex');
}
