// Explains a lost write by a primary or a head that answered it when it had lost its part.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, toldLineUp } from './line-up.ts';

const ADVICE = {
  view: 'A primary that loses its part drops the commands that wait: it neither performs nor answers them. Their clients send them to the next primary.',
  chain:
    'A head that loses its place answers none of the writes in Sent. A server answers writes only as the tail, and only when it has the state for that place.',
};

/** Finds an answer that its server sent after it had lost its part, and before it took a state again. */
export function answerOfADeposedServer(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  for (const response of cluster.responses()) {
    const [answer] = cluster.delivered(({ event }) => event === response.event);
    if (answer === undefined) continue;
    const { from: server, sentBy, node: client } = answer;
    const earlier = lineUpsOf(cluster).filter(({ act }) => act.event < sentBy);
    const loss = earlier.findLast(
      ({ servers }, at) => !servers.includes(server) && earlier[at - 1]?.servers[0] === server,
    );
    if (loss === undefined) continue;
    const hasCopied = [...cluster.outputs('copied'), ...cluster.outputs('joined')].some(
      ({ node, event }) => node === server && event > loss.act.event && event <= sentBy,
    );
    if (hasCopied) continue;
    return {
      sentence: `${server} lost its part in ${toldLineUp(loss)}, at #${loss.act.event}. It answered ${client} at #${sentBy}, and had not copied a state since`,
      advice: ADVICE[loss.kind],
    };
  }
  return undefined;
}
