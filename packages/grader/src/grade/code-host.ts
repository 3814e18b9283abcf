import { loadSubject, type Subject } from '@netsplit/harness';
import { type BundledSubject, bundleCode, contractOf } from '@netsplit/harness/host';
import { completed, ProgramFailed } from '@netsplit/languages';
import type { Language } from '@netsplit/languages/language';
import type { Submission } from '../intake/intake.ts';
import type { JailEnded, JailUnavailable } from '../jail/jail-ended.ts';
import { JailedSubject, type JailOptions } from '../jail/jailed-subject.ts';
import type { JailLimits } from '../jail/limits.ts';
import { buildInJail, type BuiltProgram } from '../jail/program/build.ts';
import { JailedProgram } from '../jail/program/jailed-program.ts';
import { jailScripts, type JailScripts } from '../jail/scripts.ts';
import type { Stage } from './stage.ts';

/** A host for a submission's code. */
export interface CodeHost {
  readonly kind: 'jail' | 'direct';
  readonly subject: Subject;
  /** Why the code's process ended; undefined while it runs. */
  readonly ended: JailEnded | undefined;
  /** Set if the machine could not start the process of a node. */
  readonly unavailable?: JailUnavailable | undefined;
  /** False for a program that cannot copy its nodes. */
  readonly copies?: boolean;
  readonly cpuMs: number;
  /** Resets the limits. Call it before each test, or before each group of tests that advance together. */
  begin(areTogether: boolean): void;
  close(): void;
}

/** Starts a host for a submission. If the code ends its process, call it again for a new host. */
export type OpenHost = (options?: JailOptions) => Promise<CodeHost>;

/**
 * Checks and bundles a staged submission, and returns a function that opens jails with it.
 *
 * @param realLabDir the course's folder of the lab, of which the stage is a copy
 * @throws {SubjectError} for code that cannot be loaded
 */
export async function jailHosts(
  stage: Stage,
  realLabDir: string,
  limits: JailLimits,
  programs?: JailScripts,
): Promise<OpenHost> {
  const contract = await contractOf(realLabDir);
  const [bundled, scripts]: [BundledSubject, JailScripts] = await Promise.all([
    bundleCode({ labDir: stage.labDir, source: 'src', contract }),
    programs ?? jailScripts(),
  ]);
  return async (options) => {
    const jailed = await JailedSubject.open(bundled, scripts, limits, options);
    return {
      kind: 'jail',
      subject: jailed.subject,
      get ended() {
        return jailed.ended;
      },
      get unavailable() {
        return jailed.unavailable;
      },
      get cpuMs() {
        return jailed.cpuMs;
      },
      begin: (areTogether) => {
        jailed.releaseNodes();
        jailed.runTogether(areTogether);
        jailed.beginBudget();
      },
      close: () => jailed.close(),
    };
  };
}

/** Builds a program in another language, and returns a function that opens jails with it. @throws {ProgramFailed} */
export async function programHosts(
  { files, hash }: Submission,
  language: Language,
  labDir: string,
  limits: JailLimits,
): Promise<OpenHost> {
  const [contract, { warden }] = await Promise.all([contractOf(labDir), jailScripts()]);
  const program = {
    built: await built(language, labDir, files),
    codeHash: hash,
    contract,
    limits,
    wardenScript: warden,
  };
  return async ({ keepsOutput = false } = {}) => new JailedProgram({ ...program, keepsOutput });
}

async function built(
  language: Language,
  labDir: string,
  submitted: Submission['files'],
): Promise<BuiltProgram> {
  const { files, types } = await completed(language, labDir, submitted);
  try {
    return buildInJail(language, files);
  } catch (error) {
    if (types === undefined || !says(error, 'undefined: ')) throw error;
    try {
      return buildInJail(language, [...files, types]);
    } catch (withTypes) {
      // The program declares the lab's types in a file of another name, so its mistake is the first one.
      throw says(withTypes, ' redeclared ') ? error : withTypes;
    }
  }
}

function says(error: unknown, words: string): boolean {
  return error instanceof ProgramFailed && error.message.includes(words);
}

/** Returns a function that gives a host in this process, without a jail. Only for `--unsafe-no-jail`. */
export async function directHosts(stage: Stage, realLabDir: string): Promise<OpenHost> {
  const contract = await contractOf(realLabDir);
  const subject = await loadSubject({ labDir: stage.labDir, source: 'src', contract });
  const host: CodeHost = {
    kind: 'direct',
    subject,
    ended: undefined,
    cpuMs: 0,
    begin: () => {},
    close: () => {},
  };
  return () => Promise.resolve(host);
}
