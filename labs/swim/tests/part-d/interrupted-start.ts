import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { noNameIsUsedTwice } from '../agreement.ts';
import { periods } from '../group.ts';
import { amongPuppets } from '../puppets.ts';

const MOST_EFFECTS = 12;

/** m1 restarts, and crashes after each effect of that start in turn. The crash loses all that is not synced. */
export async function crashWhileStarting(subject: Subject<Swim>): Promise<void> {
  for (let afterEffects = 1; afterEffects <= MOST_EFFECTS; afterEffects++) {
    const cluster = await amongPuppets(subject, 3, 'member', [noNameIsUsedTwice]);
    cluster.crash('m1');
    cluster.crash('m1', { afterEffects, evenIfDown: true, ignoreTimers: true });
    cluster.restart('m1');
    await cluster.runFor(1);
    if (cluster.isUp('m1')) return;
    cluster.restart('m1');
    await cluster.runFor(periods(1));
  }
}
