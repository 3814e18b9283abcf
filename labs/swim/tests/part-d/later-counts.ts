// A scene of D17: a later life passes news on as often as a first life does, its own departure too.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { names } from '../group.ts';
import { howOften } from '../how-often.ts';
import {
  amongPuppets,
  carries,
  deliver,
  inWords,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';
import { untilLeft } from './departure.ts';

/** The count is the same whether a member that leaves counts itself or not. */
const SIZE = 5;

export async function spreadInALaterLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const times = spreadRounds(SIZE);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  const { to } = await nextSent(cluster, 'hello');
  const updates = names(SIZE)
    .slice(1)
    .map((node) => news(node, 'alive'));
  const welcome = await deliver(cluster, { kind: 'welcome', from: to, updates });

  const refutation = news('m4', 'alive', 1);
  const heard = await tell(cluster, [refutation]);
  for (let ping = 0; ping < times; ping++) await tell(cluster, [], 'm3');
  const carriers = sentSince(cluster, heard).filter((act) => carries(act, refutation));
  cluster.expect(
    carriers.length >= times,
    `m1 restarted, and was welcomed into a group of ${SIZE} (#${welcome.event}). Then it heard ${inWords(refutation)}, and passed that on ${howOften(carriers.length)} instead of ${times} times`,
    carriers.at(-1) ?? heard,
    'First make B7 and C8 pass. The n of spreadRounds(n) is the group as it is now. After a restart it is 1, and it grows with each member that you hear of.',
  );

  const leave = cluster.request('m1', { kind: 'leave' });
  await untilLeft(cluster, leave);
  const departure = news('m1#2', 'left');
  const { length } = sentSince(cluster, heard).filter((act) => carries(act, departure));
  cluster.expect(
    length >= times,
    `m1 restarted, and was asked to leave. It answered when it had passed ${inWords(departure)} on ${howOften(length)} instead of ${times} times`,
    cluster.responses(({ id }) => id === leave.id)[0],
    'First make D9 pass. Spread your departure under your present name, and answer when that update has been passed on often enough. If you look it up by name, this.id names only your first life.',
  );
}
