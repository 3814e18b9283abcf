// Part B: finds the attempts for a text. Students design the messages, so a text that they encode has no attempts here.

import type { Cluster, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';

/** The messages of a link that contain this text. No other text of the link may contain it. */
export function attemptsFor(
  cluster: Cluster<FifoLinks>,
  from: NodeId,
  to: NodeId,
  text: string,
): readonly SentAct<FifoLinks>[] {
  return cluster.sent(
    (act) => act.node === from && act.to === to && JSON.stringify(act.message).includes(text),
  );
}
