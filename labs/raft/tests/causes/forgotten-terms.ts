// Says at which step a term was lost on its way to the disk and back.

import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import type { Explanation } from './evidence.ts';
import { actsOf } from './steps.ts';

/** @param source the act in which the server first saw the term. It has crashed since */
export function forgottenTerm(cluster: RaftCluster, source: RaftAct): Explanation {
  const { acts } = actsOf(cluster, source.node, source.event);
  const crash = acts.findIndex(({ kind }) => kind === 'crashed');
  const life = acts.slice(0, crash);
  const write = life.find((act) => act.kind === 'wrote' && act.value !== undefined);
  if (write === undefined) return { words: ', and wrote nothing from then to its crash' };
  if (!life.slice(life.indexOf(write)).some(({ kind }) => kind === 'synced')) {
    return {
      words: `, and no sync followed its next write (#${write.event})`,
      advice:
        'Call this.disk.sync() after you write a term, and before the reply leaves: also if you give no vote and take no entry.',
    };
  }
  return {
    words: `. It wrote to its disk (#${write.event}), and synced before its crash`,
    advice:
      'Check that the server writes the new term, and not the one before it. If it does, the mistake is in onStart: the last term on the disk counts. A request for votes or pre-votes then names the next term.',
  };
}
