import type { MemberId } from '../../given.ts';
import { beliefs, type Group } from '../group.ts';
import { news, tell } from '../puppets.ts';

export const WORST_HEALTH = 8;

/** Makes m1, whose present name is `name`, refute one suspicion more than the worst health needs. */
export async function ruinHealth(cluster: Group, name: MemberId): Promise<void> {
  for (let count = 0; count <= WORST_HEALTH; count++) {
    const held = beliefs(cluster).of('m1', 'm1');
    const { incarnation } = held?.member === name ? held : news(name, 'alive');
    await tell(cluster, [{ ...news(name, 'suspect'), incarnation }]);
  }
}
