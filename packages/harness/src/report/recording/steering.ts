// A property may use the requests of its case only as random numbers, to steer a scene that its `check` plays. The nodes get these
// requests too, but they are no part of the story.

import type { RequestId } from '@netsplit/simulator';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Violation } from '../../contract/violation.ts';
import type { SceneCase } from '../../property/arbitrary/scene.ts';

/** A case that lasts no longer than this leaves its requests no time. */
const NO_TIME_MS = 1;

/** The requests of a case without time, if no node did more than answer them. */
export function steeringRequests(
  { durationMs }: SceneCase,
  { acts, operations, nowMs }: Pick<Cluster, 'acts' | 'operations' | 'nowMs'>,
): ReadonlySet<RequestId> {
  // A run that ends within the case has failed on these very requests.
  if (durationMs > NO_TIME_MS || nowMs <= durationMs) return new Set();
  const early = acts.filter(({ atMs }) => atMs <= durationMs);
  const asked = new Set(early.filter(({ kind }) => kind === 'requested').map(({ event }) => event));
  const isIdle = early.every(
    ({ event, kind }) => !asked.has(event) || kind === 'requested' || kind === 'responded',
  );
  const ids = operations.filter(({ invokedAtMs }) => invokedAtMs < durationMs).map(({ id }) => id);
  return new Set(isIdle ? ids : []);
}

/** The violation, without these requests among those that wait for an answer. */
export function withoutRequests(violation: Violation, ids: ReadonlySet<RequestId>): Violation {
  if (violation.kind !== 'stalled') return violation;
  const { waitsFor, unanswered = [], waiting, ...rest } = violation;
  if (!unanswered.some((id) => ids.has(id))) return violation;
  const others = unanswered.filter((id) => !ids.has(id));
  // The list of requests may be cut short, and its count includes those that are left out here.
  const isKept = (line: string): boolean =>
    !ids.has(/^(?:request )?(\S+) \(/.exec(line)?.[1] ?? '') && !line.startsWith('… and ');
  const longest = waitsFor !== undefined && ids.has(waitsFor) ? others[0] : waitsFor;
  return {
    ...rest,
    unanswered: others,
    waiting: waiting.filter(isKept),
    ...(longest !== undefined && { waitsFor: longest }),
  };
}
