import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds a new write that the head has not passed on. For scenes whose head stays, and in which writes are in the wrong order. */
export function skippedWrite(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const head = lineUpsOf(cluster).at(-1)?.servers[0];
  if (kind !== 'expectation' || !sentence.includes('the head had')) return undefined;
  for (const asked of cluster.acts) {
    if (asked.kind !== 'requested' || asked.request.kind === 'get') continue;
    const [command] = cluster.delivered(
      ({ from, node, sentBy }) => from === asked.node && node === head && sentBy >= asked.event,
    );
    if (!command || cluster.sent(({ event }) => event === command.event).length > 0) continue;
    return {
      sentence: `${head} got ${told(asked.request)} at #${command.event}, and sent nothing then`,
      advice:
        'The head passes each new write on at once, also while others are under way. Only a write with the same client and the same number is a repeated one.',
    };
  }
  return undefined;
}
