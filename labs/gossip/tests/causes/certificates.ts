// Part B: finds the step in the life of a death certificate that a site lacks. For runs that delete one key.

import type { Explainer } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, checksum, CYCLE_MS, DORMANT_MS, versionOf } from '../../given.ts';
import type { ReplicaMessage, Version } from '../../given.ts';
import { changes } from '../replicas.ts';

/** The first request without an answer is a deletion. */
export const noDeletion: Explainer<AntiEntropy> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'expectation' || open?.request.kind !== 'delete') return undefined;
  return {
    advice:
      "A deletion is a write of a death certificate, also if the key has no item. Stamp and keep it like an item, output 'changed' with the value null, and respond with { kind: 'deleted', stamp, retainedBy }. Until certificates end, retainedBy may be [this.id].",
  };
};

/** No certificate has awakened, although the old item reached a retention site after ACTIVE_MS. */
export const missedAwakening: Explainer<AntiEntropy> = (cluster, { kind, advice }) => {
  if (kind !== 'stalled' || advice !== undefined || cluster.outputs('awakened').length > 0)
    return undefined;
  const deleted = cluster.operations.find(({ request }) => request.kind === 'delete')?.response;
  if (deleted?.kind !== 'deleted') return undefined;
  const dormantMs = deleted.stamp.time + ACTIVE_MS;
  const retainers = changes(cluster)
    .filter(
      ({ node, data, atMs }) =>
        data.value === null && atMs < dormantMs && deleted.retainedBy.includes(node),
    )
    .map(({ node }) => node);
  const [at] = cluster.delivered(
    ({ node, atMs, message }) =>
      retainers.includes(node) &&
      atMs > dormantMs + CYCLE_MS &&
      message.kind === 'update' &&
      message.entries.some((entry) => entry.kind === 'item'),
  );
  return (
    at && {
      sentence: `${at.node} retains the certificate, and got the old item at #${at.event}`,
      at,
      advice:
        "Compare each item that arrives with your dormant certificates. If the item is older, make the certificate an entry again, with this.now() as activatedMs, and call output('awakened', { key, stamp }).",
    }
  );
};

/** Soon after the first awakening, its site sent the old activation, or the checksum of an empty database. */
export const shortAwakening: Explainer<AntiEntropy> = (cluster) => {
  const [awakened] = cluster.outputs('awakened');
  if (awakened === undefined) return undefined;
  const { node, event, atMs } = awakened;
  const soon = cluster.sent(
    (act) => act.node === node && act.event >= event && act.atMs < atMs + ACTIVE_MS / 2,
  );
  const stale = soon.find(({ message }) =>
    versionsIn(message).some(
      ({ activatedMs }) => activatedMs !== null && activatedMs <= atMs - ACTIVE_MS,
    ),
  );
  const advice =
    'When a certificate awakens, set its activatedMs to this.now(), and keep its stamp.';
  if (stale !== undefined) {
    const deletedMs = changes(cluster).find(({ data }) => data.value === null)?.atMs;
    const isOld = versionsIn(stale.message).some(({ activatedMs }) => activatedMs === deletedMs);
    return {
      sentence: `${node} awakened the certificate at #${event}, and sent it with ${isOld ? 'its old activation' : `an activation far behind the clock, which showed ${atMs} ms`}`,
      at: stale,
      advice,
    };
  }
  const at = soon.find(
    ({ message }) => message.kind === 'compare' && message.checksum === checksum([]),
  );
  return (
    at && {
      sentence: `${node} awakened the certificate at #${event}, and ${Math.round(at.atMs - atMs)} ms later it sent the checksum of an empty database`,
      at,
      advice: `${advice} Take it out of your dormant certificates: it is an entry again for ACTIVE_MS. Count that time from its activatedMs, not from its stamp.`,
    }
  );
};

/** Soon after the deletion, its site sent the checksum of an empty database. */
export const uncountedCertificate: Explainer<AntiEntropy> = (cluster) => {
  const deleted = changes(cluster).find(({ data }) => data.value === null);
  if (deleted === undefined) return undefined;
  const [at] = cluster.sent(
    ({ node, event, atMs, message }) =>
      node === deleted.node &&
      event > deleted.event &&
      atMs < deleted.atMs + ACTIVE_MS / 2 &&
      message.kind === 'compare' &&
      message.checksum === checksum([]),
  );
  return (
    at && {
      sentence: `${at.node} made the certificate at #${deleted.event}, and ${Math.round(at.atMs - deleted.atMs)} ms later it sent the checksum of an empty database`,
      at,
      advice:
        'For ACTIVE_MS a certificate is an entry like any other, also in the checksum. Otherwise it never reaches a site that lacks the item.',
    }
  );
};

/** A site was asked for the certificate that it had just awakened, and sent nothing. */
export const withheldCertificate: Explainer<AntiEntropy> = (cluster, { kind }) => {
  const [awakened] = cluster.outputs('awakened');
  if (kind !== 'stalled' || awakened === undefined) return undefined;
  const [at] = cluster.delivered(
    ({ node, event, atMs, message }) =>
      node === awakened.node &&
      event > awakened.event &&
      atMs < awakened.atMs + ACTIVE_MS - CYCLE_MS &&
      message.kind === 'update' &&
      message.wanted.includes(awakened.data.key),
  );
  if (at === undefined || cluster.sent(({ event }) => event === at.event).length > 0)
    return undefined;
  return {
    sentence: `${at.node} awakened the certificate at #${awakened.event}. ${at.from} wanted it, and ${at.node} did not answer`,
    at,
    advice: 'Answer a wanted key with its entry, whether that is an item or an active certificate.',
  };
};

/** While the first activation still spread, a site that had got it sent a later one. */
export const activatedOnArrival: Explainer<AntiEntropy> = (cluster) => {
  const activationIn = ({ message }: { message: ReplicaMessage }): number | undefined =>
    versionsIn(message)[0]?.activatedMs ?? undefined;
  for (const got of cluster.delivered(({ message }) => message.kind === 'update')) {
    const gotMs = activationIn(got);
    if (gotMs === undefined || got.atMs >= gotMs + ACTIVE_MS) continue;
    if (cluster.outputs('awakened').some(({ event }) => event <= got.event)) return undefined;
    const [at] = cluster.sent((act) => act.node === got.node && activationIn(act) === got.atMs);
    if (at === undefined) continue;
    return {
      sentence: `${at.node} got the certificate with the activation ${gotMs} ms (#${got.event}), and passed it on with ${got.atMs} ms`,
      at,
      advice:
        'Keep a certificate as it arrives. Only a deletion and an awakening set activatedMs. Otherwise each site starts its time anew, and it never ends.',
    };
  }
  return undefined;
};

/** A site took an item again that it had deleted itself, late in the time for which it retains the certificate. */
export const forgottenEarly: Explainer<AntiEntropy> = (cluster, { kind, event }) => {
  const at = changes(cluster).at(-1);
  if (kind !== 'invariant' || at === undefined || at.event !== event || at.data.value === null)
    return undefined;
  const deleted = changes(cluster).findLast(
    ({ node, data }) => node === at.node && data.key === at.data.key && data.value === null,
  );
  if (deleted === undefined || at.atMs < deleted.atMs + DORMANT_MS) return undefined;
  return {
    sentence: `The deletion was ${Math.round(at.atMs - deleted.atMs)} ms ago, and ${at.node} has to keep the certificate for ${ACTIVE_MS + DORMANT_MS} ms`,
    at,
    advice:
      'If B6 passes, check when you forget a dormant certificate: at its own activatedMs + ACTIVE_MS + DORMANT_MS, with both times added. A new certificate has this.now() as its activatedMs: a time in ms, not 0 and not the number of a cycle. Until then, compare each item of an update with it.',
  };
};

function versionsIn(message: ReplicaMessage): readonly Version[] {
  if (message.kind === 'compare') return [];
  return message.kind === 'digest' ? message.versions : message.entries.map(versionOf);
}
