// How long a write and a read take in a chain, with the times of van Renesse and Schneider 2004, §5.1.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { chainOf } from '../chain.ts';
import { answerTo, get, put } from '../clients.ts';
import type { Asked, Service } from '../service.ts';

const MESSAGE_MS = 1;
const READ_MS = 5;
const WRITE_AT_HEAD_MS = 50;
const WRITE_ELSEWHERE_MS = 20;

/** One message to the head, the work of the head and of each other server, and one message from each server to the next or to the client. */
export function expectedUpdateMs(servers: number): number {
  return MESSAGE_MS + WRITE_AT_HEAD_MS + (servers - 1) * WRITE_ELSEWHERE_MS + servers * MESSAGE_MS;
}

/** One message to the tail, the work of the tail, and one message back. */
export function expectedReadMs(): number {
  return MESSAGE_MS + READ_MS + MESSAGE_MS;
}

interface Measured {
  readonly cluster: Service;
  readonly write: Asked;
  readonly writeMs: number;
  readonly read: Asked;
  readonly readMs: number;
}

/**
 * Measures a write and a read while nothing else happens. Simulated servers need no time for their work. So the time of the work is added to the
 * delay of the message that a server sends to the next server or to the client.
 */
export async function measuredMs(
  subject: Subject<PrimaryBackup>,
  servers: number,
): Promise<Measured> {
  const cluster = await chainOf(subject, {
    servers,
    clients: 1,
    network: { delayMs: MESSAGE_MS },
  });
  // With this request the client learns the chain. Otherwise the measured write would include that time.
  await answerTo(cluster, cluster.request('c1', put('x', 'a')));
  const chain = cluster.nodesOf('server-in-chain');
  const work = (writes: boolean): void => {
    for (const [at, from] of chain.entries()) {
      const workMs = writes ? (at === 0 ? WRITE_AT_HEAD_MS : WRITE_ELSEWHERE_MS) : READ_MS;
      const link = {
        kind: 'link',
        atMs: cluster.nowMs,
        from,
        delayMs: workMs + MESSAGE_MS,
      } as const;
      const next = chain[at + 1];
      // The tail confirms after its work, too. Otherwise the head could rightly answer a retry before the answer of the tail arrives.
      const receivers = next === undefined ? ['c1', ...chain.slice(0, at)] : [next];
      for (const to of receivers) cluster.inject({ ...link, to });
    }
  };
  const timed = async (asked: Asked): Promise<number> => {
    await answerTo(cluster, asked);
    return Math.round((asked.answeredAtMs ?? Infinity) - asked.invokedAtMs);
  };
  work(true);
  const write = cluster.request('c1', put('x', 'b'));
  const writeMs = await timed(write);
  await cluster.runFor(10 * WRITE_AT_HEAD_MS);
  work(false);
  const read = cluster.request('c1', get('x'));
  return { cluster, write, writeMs, read, readMs: await timed(read) };
}
