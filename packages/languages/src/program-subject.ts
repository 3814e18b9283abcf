import { setImmediate } from 'node:timers/promises';
import {
  type Contract,
  HandlerTimeout,
  type Hosting,
  type Subject,
  subjectFor,
} from '@netsplit/harness';
import { createValueCodec, messageOf, NodeError } from '@netsplit/simulator';
import type { NodeContext } from '@netsplit/simulator/host';
import { adviceIn, withErrorAdvice } from './advice.ts';
import type { Language } from './language.ts';
import { ProgramFailed, ThrownByProgram } from './program-failed.ts';
import { type NodeSettings, ProgramNode, type ProgramNodes } from './program-node.ts';
import { StateCheck } from './state-check.ts';

interface ProgramHost extends Pick<NodeSettings, 'isMuted' | 'onEffects'> {
  readonly name: string;
  readonly codeHash: string;
  readonly contract: Contract;
  readonly language?: Language | undefined;
  /** The time limit for one answer. */
  readonly limitMs: number;
  /** Whether clusters now advance together, so that a batch has an event of each. */
  readonly isTogether?: () => boolean;
  /** Chooses the process for a new life of a node or, without a context, for a call of a function. */
  readonly nodesFor: (context?: NodeContext) => ProgramNodes;
}

/** A cluster may take as long as this many of the slowest answers, so that more patience also lifts the cluster's limit. */
const SLOWEST_ANSWERS = 60;

/** Makes a subject whose nodes live in one or several processes of a program. */
export function programSubject(host: ProgramHost): Subject & { readonly hosting: Hosting } {
  const hosting = hostingOf(host, undefined);
  const subject = subjectFor(hosting);
  const wallMs = SLOWEST_ANSWERS * Math.max(host.limitMs, 10_000);
  return {
    ...subject,
    hosting,
    reword: (advice) => adviceIn(host.language, advice),
    cluster: (spec, place) => subject.cluster({ ...spec, wallMs: spec.wallMs ?? wallMs }, place),
    search: (exploration, options, start) => {
      const hasDraws = (exploration.draws ?? []).length > 0;
      const check = new StateCheck();
      const search = subjectFor(hostingOf(host, { hasDraws, check })).search(
        exploration,
        options,
        start,
      );
      return {
        ...search,
        get progress() {
          return search.progress;
        },
        result: () => check.judged(search.result()),
      };
    },
  };
}

function hostingOf(host: ProgramHost, search: NodeSettings['search']): Hosting {
  const { name, codeHash, contract, nodesFor, isMuted, onEffects } = host;
  let whereItHung = '';
  let allQueued: Promise<void> | undefined;
  // Every cluster queues its event before the first one needs an answer.
  const turn = (settle: () => void): Promise<void> => {
    allQueued ??= setImmediate().then(() => (allQueued = undefined));
    return allQueued.then(settle);
  };
  return {
    name,
    codeHash,
    contract,
    isRemote: true,
    factory: (role) => {
      if (!Object.hasOwn(contract.roles, role)) throw new RangeError(`there is no role '${role}'`);
      return (context) =>
        new ProgramNode(nodesFor(context), { role, search, isMuted, onEffects }, context);
    },
    call: (called, args, print) => {
      const { program } = nodesFor();
      const exchange = program.queue('call', { type: 'call', name: called, args });
      const answer = program.answerOf(exchange);
      for (const line of exchange.printed ?? []) print?.(line);
      if ('error' in answer) throw new ThrownByProgram(answer.error.message, answer.error.trace);
      return answer.result;
    },
    valueCodec: createValueCodec(),
    get turn() {
      return host.isTogether?.() === true ? turn : undefined;
    },
    guard: (run) => {
      try {
        return run();
      } catch (error) {
        const cause = error instanceof NodeError ? error.cause : error;
        if (cause instanceof ProgramFailed && cause.isHang) {
          whereItHung = cause.said;
          throw new HandlerTimeout(`did not return within ${host.limitMs} ms`);
        }
        throw error;
      }
    },
    // Asked for after a timeout only: no field of a program can be wrong.
    define: () => (whereItHung === '' ? undefined : { excerpt: whereItHung }),
    explain: (thrown) =>
      thrown instanceof ThrownByProgram
        ? {
            message: withErrorAdvice(thrown.message),
            ...(thrown.trace !== undefined && { excerpt: thrown.trace }),
          }
        : { message: messageOf(thrown) },
  };
}
