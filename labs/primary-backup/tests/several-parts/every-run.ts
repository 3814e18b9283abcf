// These tests try every run of a small cluster, within small bounds on timers, faults and time.
//
// Time is not modelled: a timer may fire at any moment once it is set, and all clocks jump forward at a tick. A message may stay under
// way for ever, which is the same as its loss.

import {
  clusterExploration,
  type Exploration,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Outputs, PrimaryBackup, Response } from '../../contract.ts';
import { DEAD_AFTER_MS, VIEW_SERVICE } from '../../given.ts';
import { answerTo, append, done, get } from '../clients.ts';
import { cutOff, primaryAndBackup, reachView, service } from '../service.ts';

type Property = Exploration<PrimaryBackup>['properties'][number];
type State = Parameters<Property['holds']>[0];
type Step = Parameters<NonNullable<Exploration<PrimaryBackup>['allows']>>[0];

/** The reference has fewer states. For a solution with more, the test tries only the shorter runs, and still takes a few seconds. */
const MOST_STATES = 30_000;

/** A tenth of these states is enough to find an idle server that becomes primary. All runs together have four times as many. */
const MOST_STATES_OF_VIEWS = 10_000;

export const SERVERS = { [VIEW_SERVICE]: 'view-service', s1: 'server', s2: 'server' };

/** The outputs of one kind that a node has made so far. */
export function outputsIn<Kind extends keyof Outputs>(
  { histories }: State,
  node: NodeId,
  output: Kind,
): readonly Outputs[Kind][] {
  return (histories[node] ?? []).flatMap((event) =>
    event.kind === 'output' && event.output === output ? [event.data as Outputs[Kind]] : [],
  );
}

/** The result of a client's request. Undefined until the client has answered. */
export function answerOf({ histories }: State, client: NodeId): string | undefined {
  const end = (histories[client] ?? []).find(({ kind }) => kind === 'end');
  return end?.kind === 'end' ? (end.result as Response).result : undefined;
}

/** Whether the request to client `later` was made after client `earlier` had answered. */
function isAfter({ histories }: State, later: NodeId, earlier: NodeId): boolean {
  const begin = (histories[later] ?? []).find(({ kind }) => kind === 'begin');
  return begin?.kind === 'begin' && (begin.seen[earlier] ?? 0) > 0;
}

/** c1 appends a and c2 appends b to the same key. The result of the second append contains both. */
export const asOneServer: Property = {
  kind: 'always',
  name: 'two clients that append to a key are answered as by one server',
  holds: (state) => {
    const [a, b] = [answerOf(state, 'c1'), answerOf(state, 'c2')];
    const said = `c1 appended a and was answered ${quoted(a)}, c2 appended b and was answered ${quoted(b)}`;
    if (a !== undefined && a !== 'a' && a !== 'ba') return said;
    if (b !== undefined && b !== 'b' && b !== 'ab') return said;
    if (a === undefined || b === undefined) return true;
    if (a.length === b.length) return said;
    if (isAfter(state, 'c2', 'c1') && b !== 'ab')
      return `${said}, and c2 asked after c1 was answered`;
    if (isAfter(state, 'c1', 'c2') && a !== 'ba')
      return `${said}, and c1 asked after c2 was answered`;
    return true;
  },
};

export const bothAreAnswered: Property = {
  kind: 'sometimes',
  name: 'both clients are answered',
  holds: (state) => answerOf(state, 'c1') !== undefined && answerOf(state, 'c2') !== undefined,
};

export const twoClients = [
  { node: 'c1', request: append('x', 'a') },
  { node: 'c2', request: append('x', 'b') },
];

const oneServer = clusterExploration<PrimaryBackup>({
  id: 'B14',
  title:
    'in every run of one server and two clients with a retry and a copy, each command takes effect once',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide:
    'This test knows no time, only order. First make B1 pass. Then ask what the server does with a command that arrives twice.',
  violates: 'each operation appears to take effect once',
  explore: {
    nodes: { [VIEW_SERVICE]: 'view-service', s1: 'server', c1: 'client', c2: 'client' },
    requests: twoClients,
    faults: { duplicates: 1 },
    timers: 1,
    draws: [0.5],
    states: MOST_STATES,
    outputs: ['view'],
    allows: (step, state) =>
      outputsIn(state, VIEW_SERVICE, 'view').length > 0 || isSetUp(step, state),
    properties: [asOneServer, bothAreAnswered],
  },
  inTime: async (subject) => {
    const cluster = service(subject, { servers: 1, clients: 2 });
    for (const { node, request } of twoClients) await done(cluster, node, request);
  },
});

const aFailOver = clusterExploration<PrimaryBackup>({
  id: 'B15',
  title:
    'in every run in which the backup takes over from a primary that is alive, clients see one server',
  reading: { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' },
  guide:
    'First make B5, B6 and B7 pass. Which of the two servers answered which client, and what did the other one know of it?',
  violates: 'at any time, at most one server answers as primary',
  explore: {
    nodes: { ...SERVERS, c1: 'client', c2: 'client' },
    requests: twoClients,
    timers: 3,
    ticks: 1,
    tickMs: 2 * DEAD_AFTER_MS,
    draws: [0.5],
    states: MOST_STATES,
    outputs: ['view', 'copied'],
    network: 'fifo',
    allows: isFailOver,
    properties: [
      asOneServer,
      {
        kind: 'sometimes',
        name: 'both clients are answered, and the backup has taken over',
        holds: (state) =>
          bothAreAnswered.holds(state) === true &&
          outputsIn(state, VIEW_SERVICE, 'view').at(-1)?.primary === 's2',
      },
    ],
  },
  inTime: failOverInTime,
});

export async function failOverInTime(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await primaryAndBackup(subject, { clients: 2 });
  const first = cluster.request('c1', append('x', 'a'));
  cutOff(cluster, 's1');
  await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
  await done(cluster, 'c2', append('x', 'b'));
  await answerTo(cluster, first);
}

const sameOrder = clusterExploration<PrimaryBackup>({
  id: 'B17',
  title:
    'in every order of the messages of two writes, the backup takes over with the value of the primary',
  reading: { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' },
  guide:
    'First make B10 pass. Two commands are on their way to the backup, and one overtakes the other. In which order does each server perform them?',
  violates: 'primary and backup perform the same commands in the same order',
  explore: {
    nodes: { ...SERVERS, c1: 'client', c2: 'client', c3: 'client' },
    requests: [...twoClients, { node: 'c3', request: get('x') }],
    timers: 3,
    ticks: 1,
    tickMs: 2 * DEAD_AFTER_MS,
    draws: [0.5],
    states: MOST_STATES_OF_VIEWS,
    outputs: ['view', 'copied'],
    // The way to the first views waits until no message is under way.
    countsNoOps: true,
    allows: (step, state) => {
      if ((state.histories['c1'] ?? []).length === 0) return isFailOver(step, state);
      if (bothAreAnswered.holds(state) === true) return isFailOver(step, state);
      return step.kind === 'deliver' || (step.kind === 'request' && step.node === 'c2');
    },
    properties: [
      asOneServer,
      {
        kind: 'always',
        name: 'a read after the fail-over returns the result of the last write',
        holds: (state) => {
          const last = answerOf(state, 'c1') === 'a' ? 'ab' : 'ba';
          const read = answerOf(state, 'c3') ?? last;
          return (
            read === last ||
            `s1 answered '${last}' to the last write, and c3 read '${read}' after the fail-over`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'a read is answered after the fail-over',
        holds: (state) => answerOf(state, 'c3') !== undefined,
      },
    ],
  },
  inTime: failOverInTime,
});

/** A server that is neither primary nor backup is idle, and has no data. */
const everyView = clusterExploration<PrimaryBackup>({
  id: 'A10',
  title:
    'in every short run of three servers and a silence, who becomes primary had a part in the view before',
  reading: { work: 'liskov-cowling-2012', section: '4.2 View Changes' },
  guide:
    'This test knows no time, only order. First make A1 to A6 pass. Then look at the places where the view service chooses a primary: may it be a server that was idle?',
  violates: 'the next primary is the primary or the backup of the view before',
  explore: {
    nodes: { ...SERVERS, s3: 'server' },
    network: 'fifo',
    timers: 2,
    ticks: 1,
    tickMs: 2 * DEAD_AFTER_MS,
    draws: [0.5],
    states: MOST_STATES_OF_VIEWS,
    outputs: ['view'],
    // First s1 becomes primary, then s2 its backup. After that any server may fall silent and be heard again, until the next view.
    allows: (step, state) => {
      const views = outputsIn(state, VIEW_SERVICE, 'view').length;
      if (views >= 2) return step.kind !== 'deliver' || (step.to !== 's3' && views === 2);
      return step.kind === 'deliver' && step.from !== 's3' && (views === 1 || step.from === 's1');
    },
    properties: [
      {
        kind: 'always',
        name: 'who becomes primary had a part in the view before',
        holds: (state) => {
          const views = outputsIn(state, VIEW_SERVICE, 'view');
          for (const [at, { number, primary }] of views.entries()) {
            const before = views[at - 1];
            if (before === undefined || [before.primary, before.backup].includes(primary)) continue;
            return `${primary} is the primary of view ${number}, and had no part in view ${before.number} (primary ${before.primary}, backup ${before.backup ?? 'none'})`;
          }
          return true;
        },
      },
      {
        kind: 'sometimes',
        name: 'a view has a primary and a backup',
        holds: (state) =>
          outputsIn(state, VIEW_SERVICE, 'view').some(({ backup }) => backup !== null),
      },
    ],
  },
  inTime: async (subject) => {
    await primaryAndBackup(subject);
  },
});

/** Allows few ways to reach a view: messages arrive in order, those of s2 last. Timers fire only when no message is under way, and never at s2. */
export function isSetUp(step: Step, { messages }: State): boolean {
  if (step.kind === 'timer') return messages.length === 0 && step.node !== 's2';
  if (step.kind !== 'deliver') return step.kind === 'start';
  const next = messages.find(({ from }) => from !== 's2') ?? messages[0];
  return step.from === next?.from && step.to === next.to;
}

/**
 * First s1 becomes primary, and s2 copies its state. Then c1 makes its request. From that moment the view service hears nothing from s1,
 * which still handles messages, though none of its timers fires. c2 makes its request when the next view has begun.
 */
function isFailOver(step: Step, state: State): boolean {
  const isAsked = ['c1', 'c2'].some((client) => (state.histories[client] ?? []).length > 0);
  if (!isAsked) {
    const isReady = outputsIn(state, 's2', 'copied').length > 0 && state.messages.length === 0;
    return isReady ? step.kind === 'request' && step.node === 'c1' : isSetUp(step, state);
  }
  if (step.kind === 'deliver') return !(step.from === 's1' && step.to === VIEW_SERVICE);
  if (step.kind === 'request')
    return step.node === 'c1' || outputsIn(state, VIEW_SERVICE, 'view').length > 2;
  return step.kind !== 'timer' || step.node !== 's1';
}

function quoted(answer: string | undefined): string {
  return answer === undefined ? 'nothing' : `'${answer}'`;
}

/** The tests of this file, by part. */
export const everyRun: Readonly<Record<'A' | 'B', readonly LabTest[]>> = {
  A: [everyView],
  B: [oneServer, aFailOver, sameOrder],
};
