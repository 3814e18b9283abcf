// Part D: a leader collects a command while a change is collected or open.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { append } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { nodesWith, OLD } from './nodes.ts';

const spec = { nodes: nodesWith({ clients: 2 }), network: { delayMs: 5 } };

const ADVICE =
  'In this scene r1 gets a change and a command at the same time. A leader of part D proposes for a slot only when it has applied all slots before it. That also holds for each slot of a batch: the change may be in the same one.';

function commandBehindAChange(subject: Subject<ReplicatedLog>, isReversed: boolean): void {
  const cluster = subject.cluster({ ...spec, invariants: lawsWith(ADVICE), isByHand: true });
  const hand = new ByHand(cluster);
  hand.wakeUntilSent('r1');
  for (let trip = 0; trip < 2; trip++) hand.roundTrip('r1', 'r2', 'r3');
  hand.askThrough('c1', 'r1', { kind: 'members', replicas: ['r4'] });
  hand.askThrough('c2', 'r1', append('x', 'a'));
  hand.wake('r1', ROUND_TRIP_MS);
  hand.deliverFirst('r1', 'r2', Infinity);
  if (isReversed) hand.deliverInReverse('r2', 'r1');
  else hand.deliverFirst('r2', 'r1', Infinity);
  const claims = [...cluster.outputs('chosen'), ...cluster.outputs('applied')];
  const change = cluster.outputs('applied').find(({ data }) => data.command.kind === 'members');
  const early = claims.find(({ data }) => data.slot > (change?.data.slot ?? Infinity));
  cluster.expect(
    early === undefined,
    `slot ${change?.data.slot} has made r4 the only member. No message has reached r4, and ${early?.node} has taken slot ${early?.data.slot} for chosen`,
    early,
    ADVICE,
  );
}

/** Links are fast here, so a change is chosen and the next ballot has its promises before the timer of a batch ends. */
function commandOfTheLastBallot(subject: Subject<ReplicatedLog>, count: number): void {
  const invariants = lawsWith(
    'In this scene r1 gets a while a change is open. It applies the change, leads in a new ballot, and gets b, all before the timer of a batch ends. A slot that you gave out in the last ballot is not valid in this one: drop the collected commands, or give them new slots.',
  );
  const nodes = nodesWith({ clients: 3 });
  const network = { delayMs: 0.5 };
  const hand = new ByHand(subject.cluster({ nodes, network, invariants, isByHand: true }));
  for (const [client, value] of [
    ['c2', 'a'],
    ['c3', 'b'],
  ] as const) {
    hand.ask(client, append('x', value));
    hand.wake(client, 2 * ALONE_MS);
  }
  hand.ask('c1', { kind: 'members', replicas: OLD });
  hand.wake('c1', 2 * ALONE_MS);
  hand.wakeUntilSent('r1');
  for (let trip = 0; trip < 2; trip++) hand.roundTrip('r1', 'r2', 'r3');
  hand.deliverFirst('c1', 'r1', 1);
  hand.wake('r1', ROUND_TRIP_MS);
  hand.deliverFirst('c2', 'r1', 1);
  hand.roundTrip('r1', 'r2');
  hand.wake('r1', 0);
  for (let trip = 0; trip < 2; trip++) hand.roundTrip('r1', 'r2');
  hand.deliverFirst('c3', 'r1', 1);
  hand.wake('r1', ROUND_TRIP_MS);
  // Only the first requests reach r2. Then r2 and r3 go on without r1.
  hand.deliverFirst('r1', 'r2', count);
  hand.deliverFirst('r2', 'r1', Infinity);
  for (let ballot = 0; ballot < 2; ballot++) {
    hand.wake('r2');
    for (let trip = 0; trip < 3; trip++) hand.roundTrip('r2', 'r3');
  }
}

export const collectedChange: LabTest = labTest<ReplicatedLog>({
  id: 'D37',
  title: 'a command that is collected beside a change waits for the new members and a new slot',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: 'First make D2 pass.',
  run: async (subject) => {
    await expectAnAnswer(subject.cluster({ ...spec, invariants: logLaws }));
    for (const isReversed of [false, true]) commandBehindAChange(subject, isReversed);
    // The first message may be a heartbeat.
    for (const count of [1, 2]) commandOfTheLastBallot(subject, count);
  },
});
