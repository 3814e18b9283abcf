import type { Contract, Scenario } from '@netsplit/harness';
import { answerDifference } from './answer-difference.ts';
import { runnable } from './build.ts';
import { LIMIT_MS, type ProcessOptions, startProcess } from './local-process.ts';
import { ProgramFailed } from './program-failed.ts';
import { ProgramNodes } from './program-node.ts';
import { programSubject } from './program-subject.ts';
import { type Exchange, Program, shown } from './program.ts';
import type { Answer, Line } from './protocol.ts';

/** The result of one check of a program. */
export interface ConformanceCheck {
  readonly title: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  /** The first wrong line, or the reason for skipping. */
  readonly detail?: string;
}

interface ConformOptions extends ProcessOptions {
  readonly contract: Contract;
  /** The lab's scenarios supply the events. */
  readonly scenarios: readonly Scenario[];
}

/** An event of the first run, with its answer. */
interface Recorded {
  /** The line's number in the program's input, from 1. */
  readonly number: number;
  readonly nodeName: string;
  readonly line: Extract<Line, { nowMs: number }>;
  readonly answer: Answer<'event'>;
}

/** A scenario is cut off after this many events. */
const MOST_EVENTS = 500;

/**
 * Checks that a program speaks the protocol, whether or not it solves the lab. It records the program's answers in the lab's
 * scenarios, and sends the same events to new processes in other ways. The list ends with the first failed check.
 *
 * @throws {ProgramFailed} if the program does not compile
 */
export async function checkConformance(
  options: ConformOptions,
): Promise<readonly ConformanceCheck[]> {
  const built = { ...options, ...runnable(options) };
  const checks: ConformanceCheck[] = [];
  let title = 'answers hello and the events of the lab’s scenarios';
  try {
    const { events, copies } = await record(built);
    checks.push({ title, status: 'passed', detail: `${events.length} events` });
    for (const [name, replay] of REPLAYS) {
      title = name;
      if (replay === onCopies && !copies) {
        checks.push({
          title,
          status: 'skipped',
          detail: 'optional; explore and exhaustive tests need it',
        });
        continue;
      }
      const program = new Program(startProcess(built), options.contract, { isNumbered: true });
      try {
        replay(program, events);
      } finally {
        program.close();
      }
      checks.push({ title, status: 'passed' });
    }
  } catch (error) {
    if (!(error instanceof ProgramFailed)) throw error;
    const advice = error.isHang
      ? `\nAnswer every line, and flush the output before waiting for more input.\n${error.said}`
      : '';
    checks.push({ title, status: 'failed', detail: (error.message + advice).trimEnd() });
  }
  return checks;
}

async function record(
  options: ConformOptions,
): Promise<{ readonly events: readonly Recorded[]; readonly copies: boolean }> {
  const { command: name, contract, limitMs = LIMIT_MS } = options;
  const events: Recorded[] = [];
  const names = new Map<number, string>();
  let number = 1;
  const onAnswer = ({ type, text, answer }: Exchange): void => {
    number += 1;
    if (type !== 'event') return;
    // Replays change the order of the lines, so they must not forget nodes.
    const line = { ...(JSON.parse(text) as Recorded['line']), forget: undefined };
    if (line.type === 'start') names.set(line.node, line.id);
    events.push({
      number,
      nodeName: names.get(line.node) ?? '',
      line,
      answer: answer as Answer<'event'>,
    });
  };
  const program = new Program(startProcess(options), contract, { onAnswer, isNumbered: true });
  const nodes = new ProgramNodes(program);
  const subject = programSubject({ name, codeHash: '', contract, limitMs, nodesFor: () => nodes });
  try {
    for (const scenario of options.scenarios) {
      const { violation } = await scenario.run({
        ...subject,
        cluster: (spec, place) => subject.cluster({ ...spec, maxEvents: MOST_EVENTS }, place),
      });
      if (program.ended !== undefined) throw program.ended;
      const last = events.at(-1);
      // The protocol allows a handler to report an error. Without one, the simulator has refused an effect.
      if (
        violation?.kind === 'code' &&
        last?.number === number &&
        last.answer.error === undefined
      ) {
        throw new ProgramFailed(
          `${told(last)}\nwhich the simulator refuses: ${violation.sentence}`,
        );
      }
    }
  } finally {
    program.close();
  }
  return { events, copies: program.hello.copies };
}

type Replay = (program: Program, events: readonly Recorded[]) => void;

const again: Replay = (program, events) => {
  for (const event of events) {
    expectSame(
      event,
      program.ask('event', event.line),
      'in a second run',
      'Take the time and random numbers from the node, and do not depend on the order of a hash map.',
    );
  }
};

const withStates: Replay = (program, events) => {
  for (const { line } of events) {
    if (program.ask('event', line).error === undefined)
      program.ask('state', { type: 'state', node: line.node });
  }
};

const inBatches: Replay = (program, events) => {
  const queued = events.map((event) => [event, program.queue('event', event.line)] as const);
  for (const [event, exchange] of queued) {
    expectSame(
      event,
      program.answerOf(exchange),
      'in a batch',
      'Answer the lines one by one, in their order.',
    );
  }
};

const nodeByNode: Replay = (program, events) => {
  for (const event of events.toSorted((one, other) => other.line.node - one.line.node)) {
    expectSame(
      event,
      program.ask('event', event.line),
      'when other nodes ran in another order',
      'Keep all state in the node: nodes must not share a global, static or class variable.',
    );
  }
};

const onCopies: Replay = (program, events) => {
  const advice =
    'A copy needs all of the node’s state, its random numbers included, and must share none of it.';
  let node = events.reduce((most, { line }) => Math.max(most, line.node), 0);
  for (const event of events) {
    let { line } = event;
    if (line.type !== 'start') {
      node += 1;
      program.ask('copy', { type: 'copy', node, of: line.node });
      expectSame(event, program.ask('event', { ...line, node }), 'as a copy', advice);
      line = { ...line, forget: [node] };
    }
    expectSame(event, program.ask('event', line), 'after its copy had run', advice);
  }
};

const REPLAYS: readonly (readonly [title: string, Replay])[] = [
  ['answers the same in a second run', again],
  ['shows the state of its nodes', withStates],
  ['answers a batch of lines', inBatches],
  ['keeps its nodes apart', nodeByNode],
  ['copies its nodes', onCopies],
];

function expectSame(
  event: Recorded,
  { effects, error }: Answer<'event'>,
  when: string,
  advice: string,
): void {
  const difference = answerDifference(event.answer, { effects, error });
  if (difference === undefined) return;
  const [first, second] = difference;
  throw new ProgramFailed(`${told(event, first)}\nbut ${when}\nwith ${shown(second)}\n${advice}`);
}

function told({ number, nodeName, line, answer }: Recorded, part: unknown = answer): string {
  return `Node ${nodeName} answered line ${number}, ${shown(line)}\nwith ${shown(part)}`;
}
