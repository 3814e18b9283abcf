// Part B: at the end of a random run, all copies have the last change of each key.

import { checkConvergence, type History } from '@netsplit/checkers';
import type { Liveness } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { allAgree, lastChange, text, winners, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';

export const KEYS = ['tea', 'milk'] as const;

/** Reads every key at every site. Fails the test unless all sites find the value of the last change. */
export async function expectAgreement(cluster: Replicas): Promise<void> {
  // In the very moment of an agreement, an old item may reach a site that has forgotten its certificate.
  // The reads would come after it, so the sites get time to cancel it.
  await cluster.runFor(0);
  while (!allAgree(cluster)) {
    const { withinMs, what } = allCopiesAgree;
    await cluster.runUntil(() => allAgree(cluster), { withinMs, what });
    await cluster.runFor(0);
  }
  const fromMs = cluster.nowMs;
  for (const key of KEYS) {
    for (const node of cluster.nodes) cluster.request(node, { kind: 'read', key });
  }
  await cluster.runFor(1);
  // First check that the sites agree at all. The checker knows no stamps, so it cannot say which value is right.
  const agreement = checkConvergence(historyOf(cluster), 0);
  cluster.expect(
    agreement.verdict !== 'violated',
    agreement.verdict === 'violated' ? agreement.why : 'all copies agree',
  );
  for (const operation of cluster.operations) {
    const { node, request, response, invokedAtMs } = operation;
    if (request.kind !== 'read' || invokedAtMs < fromMs) continue;
    const last = winners(cluster).get(request.key)?.value ?? null;
    const value = response?.kind === 'found' ? response.value : undefined;
    cluster.expect(
      value === last,
      value === undefined
        ? `${node} was asked for "${request.key}" and has not found anything`
        : `${node} finds ${text(value)} for "${request.key}", and the last change of it left ${text(last)}`,
      operation,
    );
  }
}

function historyOf(cluster: Replicas): History {
  return cluster.operations.flatMap((operation, id) => {
    const { node, request, response, invokedAtMs } = operation;
    if (request.kind === 'resolve') return [];
    const value = request.kind === 'write' ? request.value : null;
    const input =
      request.kind === 'read'
        ? { kind: 'read', key: request.key }
        : { kind: 'write', key: request.key, value };
    return [
      {
        id,
        process: node,
        input,
        output: response?.kind === 'found' ? response.value : null,
        invokedAt: invokedAtMs,
        returnedAt: invokedAtMs,
        outcome: 'ok' as const,
      },
    ];
  });
}

export const allCopiesAgree: Liveness<AntiEntropy> = {
  goal: allAgree,
  withinMs: cycles(100),
  what: 'all copies agree',
  cause: (cluster) => {
    for (const [key, { value, stamp }] of winners(cluster)) {
      for (const node of cluster.nodes) {
        const has = lastChange(cluster, node, key)?.data.value ?? null;
        if (has === value) continue;
        const change = cluster.operations.findLast(
          ({ node: site, request }) =>
            site === stamp.site &&
            request.kind !== 'read' &&
            'key' in request &&
            request.key === key,
        );
        return {
          sentence: `${node} has ${text(has)} for "${key}", and the last change, (${stamp.time}, ${stamp.site}), left ${text(value)}`,
          at: change,
        };
      }
    }
    return undefined;
  },
};
