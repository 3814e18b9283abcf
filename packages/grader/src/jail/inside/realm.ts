// The script that runs in the jail's realm before the student's code. Only text crosses the border: lines from the
// grader and lines to it. All of it is strict code: otherwise a node's getter could reach our functions as its `caller`.

import {
  consoleFor,
  createValueCodec,
  type Evaluated,
  factsOf,
  harden,
  ValueError,
} from '@netsplit/harness/realm';
import {
  checkFields,
  EffectRefused,
  encodeFields,
  type HostedNode,
  type NodeClass,
} from '@netsplit/simulator/host';
import type { Command, Question, Reply, StateReply, Thrown } from '../protocol.ts';
import { JailedContext, refusedBy } from './context.ts';

/** Functions of the surrounding process, which student code must never get. */
interface Outside {
  /** Sends the waiting lines and this one, and returns the grader's answer. */
  ask(line: string): string;
  compile(source: string, filename?: string): unknown;
  isError(value: unknown): boolean;
  describe(value: unknown): string;
}

interface RunningNode {
  readonly hosted: HostedNode;
  readonly context: JailedContext;
}

const MOST_CHARACTERS = 20_000;

/**
 * Prepares this realm, and returns the function that receives the grader's lines.
 *
 * @param stackTraceLimit frames of an error's stack
 */
export function open(outside: Outside, stackTraceLimit: number): (line: string) => string {
  const codec = createValueCodec((source) => outside.compile(`'use strict'; ${source}`));
  const nodes = new Map<number, RunningNode>();
  const clusters = new Map<number, readonly string[]>();
  let evaluate: ((console: unknown) => Evaluated) | undefined;
  let tag = 0;
  /** The node whose handler runs. Output belongs to it. */
  let currentNode: JailedContext | undefined;
  const nodeConsole = consoleFor((text) => currentNode?.log(text));
  harden(stackTraceLimit, [nodeConsole, JailedContext, EffectRefused, ValueError]);

  const takeValue = (value: unknown, what: string): unknown => codec.take(value, what);

  const ask = (context: JailedContext, question: Question): unknown => {
    const askingTag = tag;
    const { effects, drawn } = context;
    context.effects = [];
    context.drawn = 0;
    const reply: Reply = [askingTag, 'ask', effects, drawn, question];
    const op = JSON.parse(outside.ask(JSON.stringify(reply))) as Command;
    tag = askingTag;
    if (op[1] !== 'answer') throw new Error('no answer came');
    if (op[4] === 'error') throw refusedBy(op[5][0], op[5][1]);
    // JSON has no undefined, so an answer without a value stands for it.
    return op.length === 5 ? undefined : op[5];
  };

  const start = (
    node: number,
    classIndex: number,
    cluster: number,
    position: number,
  ): RunningNode => {
    codec.begin();
    const names = clusters.get(cluster) ?? [];
    const context = new JailedContext(position, names, takeValue, ask);
    if (evaluate === undefined) throw new Error('nothing is loaded');
    const { classes, hostNode } = evaluate(nodeConsole);
    const hosted = hostNode(classes[classIndex] as NodeClass, context, (own) => own);
    const running = { hosted, context };
    nodes.set(node, running);
    return running;
  };

  const nodeNumbered = (node: number): RunningNode => {
    const running = nodes.get(node);
    if (running === undefined) throw new Error(`there is no node ${node}`);
    return running;
  };

  const stateOf = ({ hosted }: RunningNode, how: 1 | 2): StateReply => {
    try {
      return how === 1
        ? ['plain', checkFields(hosted.fields)]
        : ['fields', encodeFields(hosted.fields)];
    } catch (thrown) {
      const { path, message } = thrown as { readonly path?: string; readonly message?: string };
      return ['refused', String(path), String(message)];
    }
  };

  const run = (op: Command & { readonly 1: 'start' | 'message' | 'timer' | 'request' }): Reply => {
    let running: RunningNode | undefined;
    let thrown: Thrown | null = null;
    try {
      if (op[1] === 'start') running = start(op[2], op[4], op[5], op[6]);
      else running = nodeNumbered(op[2]);
    } catch (error) {
      return [op[0], 'threw', thrownReply(error, outside)];
    }
    const { hosted, context } = running;
    context.begin(op[3], op[1] === 'request' ? op[4] : undefined);
    currentNode = context;
    try {
      switch (op[1]) {
        case 'start':
          hosted.start();
          break;
        case 'message':
          hosted.message(op[4], op[5]);
          break;
        case 'timer':
          hosted.timer(op[4]);
          break;
        case 'request':
          hosted.request(op[4], op[5]);
          break;
      }
    } catch (error) {
      thrown = thrownReply(error, outside);
    }
    context.end();
    currentNode = undefined;
    const how = op[3][3];
    const state = how === 0 || thrown !== null ? null : stateOf(running, how);
    return [op[0], 'done', context.effects, context.drawn, thrown, state];
  };

  const copy = (node: number, from: number): void => {
    const { hosted, context } = nodeNumbered(from);
    const own = context.copy();
    nodes.set(node, { hosted: hosted.copy(own), context: own });
  };

  const call = (index: number, args: readonly unknown[]): Reply => {
    try {
      if (evaluate === undefined) throw new Error('nothing is loaded');
      codec.begin();
      const called = evaluate(nodeConsole).functions[index] as (
        ...args: readonly unknown[]
      ) => unknown;
      return [tag, 'value', codec.take(called(...args), 'result')];
    } catch (error) {
      return [tag, 'threw', thrownReply(error, outside)];
    }
  };

  const load = (filename: string, code: string): Reply => {
    try {
      evaluate = outside.compile(code, filename) as (console: unknown) => Evaluated;
      return [tag, 'value', factsOf(evaluate(nodeConsole))];
    } catch (error) {
      return [tag, 'threw', thrownReply(error, outside)];
    }
  };

  const serve = (op: Command): Reply => {
    tag = op[0];
    switch (op[1]) {
      case 'load':
        return load(op[4], op[5]);
      case 'copy':
        try {
          copy(op[2], op[4]);
          return [tag, 'value', null];
        } catch (error) {
          return [tag, 'threw', thrownReply(error, outside)];
        }
      case 'cluster':
        clusters.set(op[2], op[4]);
        return [tag, 'value', null];
      case 'release':
        for (const node of op[4]) nodes.delete(node);
        return [tag, 'value', null];
      case 'release-all':
        nodes.clear();
        return [tag, 'value', null];
      case 'state': {
        const reply = stateOf(nodeNumbered(op[2]), op[4]);
        return [tag, 'value', reply];
      }
      case 'call':
        return call(op[4], op[5]);
      case 'answer':
        throw new Error('nothing was asked');
      default:
        return run(op);
    }
  };

  return (line) => JSON.stringify(serve(JSON.parse(line) as Command));
}

/** Describes a thrown value. Reading it may run the student's code or throw again. */
function thrownReply(thrown: unknown, { isError, describe }: Outside): Thrown {
  if (!isError(thrown)) {
    return [0, '', messageOf(thrown), '', describe(thrown)];
  }
  const read = (key: 'name' | 'message' | 'stack'): string => {
    try {
      const text: unknown = (thrown as Partial<Error>)[key];
      return typeof text === 'string' ? text.slice(0, MOST_CHARACTERS) : '';
    } catch {
      return '';
    }
  };
  return [1, read('name'), read('message'), read('stack'), ''];
}

/** The message that the kernel gives for a node without a jail. */
function messageOf(thrown: unknown): string {
  try {
    if (thrown !== null && typeof thrown === 'object' && 'message' in thrown) {
      return String(thrown.message).slice(0, MOST_CHARACTERS);
    }
    return `threw ${String(thrown)}`.slice(0, MOST_CHARACTERS);
  } catch {
    return 'threw something that cannot be shown';
  }
}
