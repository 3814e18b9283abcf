// Situations that runs over links must reach. Students design the messages, so these checks do not read them.

import type { Cluster, Need } from '@netsplit/harness';
import type { FifoLinks } from '../contract.ts';

type Mark = Need<FifoLinks>;

export const aTextWasCutOff: Mark = {
  mark: 'a cut kept a message from arriving while a text was under way',
  when: ({ acts }) => acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
};

/** A message that an endpoint sends when a timer fires counts as a retry. New texts are sent when they are requested. */
export const aTextWasSentAgain: Mark = {
  mark: 'a text was sent again',
  when: ({ acts }) => acts.some((act, at) => act.kind === 'timer' && sendsIn({ acts }, at)),
};

export const aMessageOvertookAnother: Mark = {
  mark: 'a message overtook an earlier one',
  when: (cluster) => overtakes(cluster),
};

/** Whether the event that begins with the act at this index sends a message. */
export function sendsIn({ acts }: Pick<Cluster<FifoLinks>, 'acts'>, at: number): boolean {
  const event = acts[at]?.event;
  for (let next = at + 1; next < acts.length && acts[next]?.event === event; next++) {
    if (acts[next]?.kind === 'sent') return true;
  }
  return false;
}

function overtakes(cluster: Cluster<FifoLinks>): boolean {
  const latest = new Map<string, number>();
  return cluster.delivered().some(({ from, node, sentBy }) => {
    const link = `${from}>${node}`;
    const before = latest.get(link) ?? 0;
    latest.set(link, Math.max(before, sentBy));
    return sentBy < before;
  });
}
