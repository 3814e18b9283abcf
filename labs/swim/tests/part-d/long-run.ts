import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { names, periods, type Group } from '../group.ts';

/** A member may look at its deadlines every 10 ms. In an hour, that makes 360,000 events. */
const MAX_EVENTS = 500_000;

/** Like `amongPuppets`, for a scene that lasts up to an hour. */
export async function longAmongPuppets(subject: Subject<Swim>, size: number): Promise<Group> {
  const nodes = Object.fromEntries(
    names(size).map((name) => [name, name === 'm1' ? 'member' : 'puppet']),
  );
  const cluster = subject.cluster({ nodes, network: { delayMs: 5 }, maxEvents: MAX_EVENTS });
  await cluster.runFor(periods(0.5));
  return cluster;
}
