// Scenes of the searches in which each command is made after the answer to the one before.

import type { AnsweredCommand, PlannedRequest, Subject } from '@netsplit/harness';
import type { Done, MasterRequest, ShardedStore } from '../../contract.ts';
import { type Command, LOG, perform } from '../../given.ts';
import { ask, done, store } from '../store.ts';
import { told } from '../told.ts';

type Planned = PlannedRequest<ShardedStore>;

/** Each group has one server. */
export const NODES = {
  [LOG]: 'log',
  m1: 'master',
  s1: 'server',
  s3: 'server',
  c1: 'client',
  c2: 'client',
};

export const change = (request: MasterRequest): Planned => ({ node: 'm1', request });
export const first = (request: Command): Planned => ({ node: 'c1', request });
export const second = (request: Command): Planned => ({ node: 'c2', request });

/** No two commands overlap, so each has only one right answer. */
export function wrongAnswer(answers: readonly AnsweredCommand<ShardedStore>[]): string | undefined {
  const values = new Map<string, string>();
  for (const { node, request, response } of answers) {
    if (!('key' in request)) continue;
    const [result, due] = [(response as Done | null)?.result, perform(values, request)];
    if (result !== due)
      return `${node} answers '${result}' to ${told(request)}, and one server would answer '${due}'`;
  }
  return undefined;
}

/** Plays the requests in virtual time, without faults. */
export async function inTurn(
  subject: Subject<ShardedStore>,
  requests: readonly Planned[],
): Promise<void> {
  const cluster = store(subject, { groups: 2, clients: 2 });
  for (const { node, request } of requests)
    await ('key' in request ? done(cluster, request, { client: node }) : ask(cluster, request));
}
