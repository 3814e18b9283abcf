// Part B: stages that steer a search to a rare state of the logs.

import type { Allows, Exploration, Stages, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Done, ReplicatedLog } from '../../contract.ts';
import { appliedIn } from './every-log.ts';
import { resultsGoOn } from './results-go-on.ts';
import { append, expectResult, getDone, logCluster } from '../log-cluster.ts';
import { hasApplied, hasSaved, savedByAMajority } from './saved-commands.ts';
import { chosenByAMajority, WITH_VOTES } from '../vote-count.ts';

type State = Parameters<Allows>[1];

/** Values that occur on a disk only as a part of their command or of the store. */
export const [A, B, C, D] = ['(a)', '(b)', '(c)', '(d)'] as const;
export const VALUES: Readonly<Record<NodeId, readonly string[]>> = { c1: [A, C], c2: [B, D] };

export const THREE = { r1: 'replica', r2: 'replica', r3: 'replica', c1: 'client', c2: 'client' };
export const FIVE = { ...THREE, r4: 'replica', r5: 'replica' };

export function requests(each: number): Exploration<ReplicatedLog>['requests'] {
  return Object.entries(VALUES).flatMap(([node, values]) =>
    values.slice(0, each).map((value) => ({ node, request: append('x', value) })),
  );
}

export function mentions({ message }: State['messages'][number], value: string): boolean {
  return JSON.stringify([message]).includes(value);
}

export function answersOf({ histories }: State, client: NodeId): string[] {
  return (histories[client] ?? []).flatMap((event) =>
    event.kind === 'end' ? [(event.result as Done).result] : [],
  );
}

/** Allows each step but a request to a client that still waits. */
export const anything: Allows = (step, { histories }) =>
  step.kind !== 'request' || histories[step.node]?.at(-1)?.kind !== 'begin';

/** Allows the timers and requests of a node, its messages to and from `peers`, and those from `heard` to it. */
export function around(
  node: NodeId,
  peers: readonly NodeId[],
  heard: readonly NodeId[] = [],
): Allows {
  return (step, state) => {
    if (step.kind !== 'deliver')
      return 'node' in step && step.node === node && anything(step, state);
    if (step.from === node) return step.to === node || peers.includes(step.to);
    return step.to === node && (peers.includes(step.from) || heard.includes(step.from));
  };
}

const properties: Exploration['properties'] = [
  chosenByAMajority,
  {
    kind: 'always',
    name: 'all replicas apply the same sequence of commands',
    holds: resultsGoOn,
  },
  {
    kind: 'always',
    name: 'appends are answered as by one store',
    holds: (state) => {
      const all = Object.keys(VALUES).flatMap((client) => answersOf(state, client));
      for (const [client, values] of Object.entries(VALUES)) {
        for (const [at, answer] of answersOf(state, client).entries()) {
          const said = `${client} appended ${values[at]} and was answered '${answer}'`;
          const isRepeated = [A, B, C, D].some((value) => answer.split(value).length > 2);
          if (isRepeated || !answer.endsWith(values[at] ?? '')) return said;
          const other = all.find((one) => !one.startsWith(answer) && !answer.startsWith(one));
          if (other !== undefined) return `${said}, and another append was answered '${other}'`;
        }
      }
      return true;
    },
  },
];

/** A client gets its request number `count`, and tries replicas until it comes to this one. */
export function ask(stages: Stages, client: NodeId, replica: NodeId, count: number): void {
  stages.reach(
    `${client} asks ${replica}`,
    around(client, []),
    ({ messages, histories }) =>
      histories[client]?.at(-1)?.kind === 'begin' &&
      messages.filter(({ from, to }) => from === client && to === replica).length >= count,
  );
}

/** A client sends its first command to a replica, which saves it. It may ask the voters for promises first. */
export function propose(
  stages: Stages,
  client: NodeId,
  leader: NodeId,
  voters: readonly NodeId[],
): void {
  ask(stages, client, leader, 1);
  save(stages, leader, VALUES[client]?.[0] ?? '', around(leader, voters, [client]));
}

export function save(stages: Stages, replica: NodeId, value: string, allows: Allows): void {
  stages.reach(`${replica} saves ${value}`, allows, (state) => hasSaved(state, replica, value));
}

export function apply(stages: Stages, replica: NodeId, value: string, allows: Allows): void {
  stages.reach(`${replica} applies ${value}`, allows, (state) => hasApplied(state, replica, value));
}

/**
 * A leader and a voter have just saved a command. If nobody has applied anything, the disks of this design show what is
 * accepted. Only then can the later stages count who has accepted a command.
 */
export function countTheDisks(stages: Stages): void {
  const { state } = stages;
  if (state === undefined || appliedIn(state).length > 0) return;
  stages.alsoCheck(savedByAMajority(Object.keys(state.nodes), [A, B, C, D]));
}

/** r1 and r3 accept (a) in a first ballot. Then r2 and r3 accept (b) in a second one, for the same slot. */
export function twoBallots(stages: Stages): void {
  propose(stages, 'c1', 'r1', ['r3', 'r4']);
  save(stages, 'r3', A, around('r1', ['r3']));
  countTheDisks(stages);
  propose(stages, 'c2', 'r2', ['r4', 'r5']);
  save(stages, 'r3', B, around('r2', ['r3']));
  // r1 hears of the second ballot, but not of its command. Where acceptors refuse in silence, only r2 can tell it.
  stages.settle(
    (step) => 'to' in step && step.from === 'r2' && step.to === 'r1' && !mentions(step, B),
  );
}

/** r1 and r5 accept (a) in a third ballot. r4 has only promised it. */
export function thirdBallot(stages: Stages): void {
  const again = around('r1', ['r4', 'r5']);
  save(stages, 'r5', A, (step, state) => again(step, state) && !hasSaved(state, 'r4', A));
}

/** In a third ballot, r1 applies (a) before a majority has accepted it there. */
export function isTooEarly(state: State): boolean {
  return hasApplied(state, 'r1', A) && !hasSaved(state, 'r4', A);
}

/** No majority holds (a), so the other three can still choose (b). This convicts code whose disks keep replaced commands. */
export function chooseTheSecond(stages: Stages): void {
  save(stages, 'r4', B, around('r4', ['r2', 'r3']));
  apply(stages, 'r4', B, around('r4', ['r2', 'r3']));
}

/** r1 proposes (a) and then (b). Only (b) is chosen. */
export function leaveAHole(stages: Stages): void {
  propose(stages, 'c1', 'r1', ['r2']);
  propose(stages, 'c2', 'r1', ['r2']);
  // The shortest way leaves out (a), if the design allows a hole at all.
  save(stages, 'r2', B, around('r1', ['r2']));
  countTheDisks(stages);
  stages.settle(around('r1', [], ['r2']));
}

export async function inTime(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { replicas: 5, clients: 2 });
  await getDone(cluster, 'c1', append('x', A));
  cluster.crash('r1');
  await expectResult(cluster, 'c2', append('x', B), A + B);
}

export const SEARCHED = { ...WITH_VOTES, draws: [0], states: 10_000, properties };
