import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, toldLineUp } from './line-up.ts';

/** Finds the first view or chain that names a client. */
export function clientWithAPart(cluster: Service): Finding | undefined {
  for (const lineUp of lineUpsOf(cluster)) {
    const client = lineUp.servers.find(
      (node) => cluster.nodes.includes(node) && node.startsWith('c'),
    );
    if (client === undefined) continue;
    const { act, kind } = lineUp;
    return {
      sentence: `${act.node} began ${toldLineUp(lineUp)} at #${act.event}, and ${client} is a client`,
      at: act,
      advice: `Only a ping shows that its sender is a server. A client that asks for the ${kind} gets an answer, and ${act.node} does not note it as heard.`,
    };
  }
  return undefined;
}
