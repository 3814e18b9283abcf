// A scene of D12: welcomes that bring no news change no turn.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { names, periods } from '../group.ts';
import { amongPuppets, deliver, news, nextSent } from '../puppets.ts';
import { expectRecentTurns, roundRobinBound } from '../turns.ts';

const SIZE = 6;
/** A member that shuffles anew in each period keeps the bound for so long in less than one of a thousand runs. */
const WELCOMES = 90;

export async function keepTurnsAmidWelcomes(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  const { to: from } = await nextSent(cluster, 'hello');
  const updates = names(SIZE)
    .slice(1)
    .map((node) => news(node, 'alive'));
  for (let count = 1; count <= WELCOMES; count++) {
    const heard = await deliver(cluster, { kind: 'welcome', from, updates });
    await cluster.runFor(periods(1));
    if (count <= roundRobinBound(SIZE)) continue;
    expectRecentTurns(cluster, {
      heard,
      story: "m1 restarted, and got the same 'welcome' in each period",
      advice:
        "A 'welcome' may come late or twice. Do not begin a new round for it: only the members that are new to you need a place in the round.",
    });
  }
}
