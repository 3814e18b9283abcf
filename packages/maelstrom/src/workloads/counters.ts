import * as z from 'zod';
import { shown } from '../protocol/message.ts';
import {
  type Call,
  type Finding,
  INDEFINITE_ERRORS,
  integer,
  invalid,
  ofType,
  succeeded,
  withRefusalsOpen,
  type Workload,
} from './workload.ts';

/** Each final read is the sum of all acknowledged additions and of some whose outcome is unknown. Deltas go up to 4. */
export function counter(leastDelta: number): Workload {
  return {
    replies: { add: z.object({}), read: z.object({ value: integer }) },
    client: (ask, draws) => () =>
      ask(
        draws.below(2) === 0
          ? { type: 'read' }
          : { type: 'add', delta: leastDelta + draws.below(5 - leastDelta) },
      ),
    lastWrite: { type: 'add', delta: 1 },
    finish: (ask) => ask({ type: 'read' }),
    check(history) {
      const finding = checkSums(history);
      if (finding === undefined || !fitsRefusedAdditions(history)) return finding;
      const { lack: _, ...own } = finding;
      const advice = `All reads are right if some additions took effect although they got a definite error. ${INDEFINITE_ERRORS}`;
      return { ...own, advice };
    },
  };
}

/** Many refused additions can make up any sum. They do not explain nodes that differ in the end. */
function fitsRefusedAdditions(history: readonly Call[]): boolean {
  const finals = succeeded(history, 'read').filter(({ isFinal }) => isFinal);
  return (
    new Set(finals.map(valueOf)).size <= 1 && checkSums(withRefusalsOpen(history)) === undefined
  );
}

function checkSums(history: readonly Call[]): Finding | undefined {
  return checkFinalReads(history) ?? checkBounds(history);
}

const deltaOf = ({ request }: Call): number => Number(request['delta']);
const valueOf = ({ reply }: Call): bigint => integer.parse(reply?.['value']);

function checkFinalReads(history: readonly Call[]): Finding | undefined {
  const sum = succeeded(history, 'add').reduce((total, call) => total + deltaOf(call), 0);
  const open = ofType(history, 'add')
    .filter(({ outcome }) => outcome === 'info')
    .map(deltaOf);
  const least = open.reduce((total, delta) => total + Math.min(0, delta), sum);
  // Bit i is set if the counter may be `least + i`.
  const possible = open.reduce((bits, delta) => bits | (bits << BigInt(Math.abs(delta))), 1n);
  const finals = succeeded(history, 'read').filter(({ isFinal }) => isFinal);
  const isPossible = (read: Call): boolean => {
    const above = valueOf(read) - BigInt(least);
    return above >= 0n && ((possible >> above) & 1n) === 1n;
  };
  const wrong = finals.find((read) => !isPossible(read));
  if (wrong === undefined) return undefined;
  const finding = invalid(
    `The final read of ${wrong.node} is ${valueOf(wrong)}, but the acknowledged additions sum to ${sum}.`,
    [wrong],
    [
      `All final reads: ${finals.map((read) => `${read.node} has ${valueOf(read)}`).join(', ')}.`,
      ...(open.length === 0
        ? []
        : [
            `No subset of the additions with an unknown outcome makes up the difference: ${shown(open)}`,
          ]),
    ],
  );
  const right = finals.find(isPossible);
  if (right !== undefined) {
    const advice = `${right.node} has the right sum, but ${wrong.node} has not learnt it within --recovery-time. A node has to learn of additions at other nodes, also when its own clients add nothing more.`;
    return { ...finding, advice, lack: { nodes: [wrong.node], writes: [] } };
  }
  const isAgreed = finals.every((read) => valueOf(read) === valueOf(wrong));
  const fact = isAgreed ? 'The nodes agree on a wrong sum.' : 'No node has the right sum.';
  const mayDropNegatives =
    isAgreed && valueOf(wrong) > sum && succeeded(history, 'add').some((add) => deltaOf(add) < 0);
  const advice = mayDropNegatives
    ? `${fact} It is too high. A merge that takes the larger total drops negative additions: keep a second total for them.`
    : `${fact} A node has to send an addition, or its total, again until it is confirmed. Each addition has to count once, even if it arrives twice.`;
  const withService = `${fact} Additions to a shared key overwrite each other, unless each is a cas that the node tries again after error 22. In lww-kv even a cas can be lost.`;
  // The node that got the last addition has no reason for a stale read.
  return { ...finding, advice, lack: { nodes: [], writes: [], withService } };
}

/** An earlier read may miss any addition, but it counts none twice, and none before its request. */
function checkBounds(history: readonly Call[]): Finding | undefined {
  const timeOf = (call: Call) => (call.request.type === 'add' ? call.invokedAtMs : call.endedAtMs);
  const adds = ofType(history, 'add').filter(({ outcome }) => outcome !== 'fail');
  const calls = [...adds, ...succeeded(history, 'read')];
  let least = 0;
  let most = 0;
  for (const call of calls.toSorted((one, other) => timeOf(one) - timeOf(other))) {
    if (call.request.type === 'add') {
      least += Math.min(0, deltaOf(call));
      most += Math.max(0, deltaOf(call));
      continue;
    }
    const value = valueOf(call);
    if (value >= least && value <= most) continue;
    const bound = value > most ? `at most ${most}` : `at least ${least}`;
    return invalid(
      `${call.node} read ${value}, but all additions up to then give ${bound}. A read may miss an addition, but must not count one twice.`,
      [call],
    );
  }
  return undefined;
}
