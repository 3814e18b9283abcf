// Part B: finds an update that went the wrong way, or left no trace at its receiver.

import type { Explainer } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { lastChange } from '../replicas.ts';

/** A site answered a digest with an update that the direction of all sites rules out. */
export const wrongDirection: Explainer<AntiEntropy> = (cluster) => {
  const resolve = cluster.operations.find(({ request }) => request.kind === 'resolve');
  if (resolve?.request.kind !== 'resolve' || !resolve.answered) return undefined;
  const { direction } = resolve.request;
  if (direction === 'push-pull') return undefined;
  const digests = cluster.delivered(({ message }) => message.kind === 'digest');
  const [at] = cluster.sent(
    ({ event, message }) =>
      message.kind === 'update' &&
      (direction === 'push' ? message.wanted : message.entries).length > 0 &&
      digests.some((digest) => digest.event === event),
  );
  return (
    at && {
      sentence: `${at.node} ${direction === 'push' ? 'asked for' : 'sent'} entries in a ${direction} (#${at.event})`,
      at,
      advice:
        "The request 'resolve' sets your direction. Your compare carries it, and the digest repeats it. When you answer that digest, `wanted` is empty in a push, and `entries` is empty in a pull.",
    }
  );
};

/** A site got an entry, and has never output a version of its key. */
export const unshownEntry: Explainer<AntiEntropy> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const at of cluster.delivered()) {
    const entries = at.message.kind === 'update' ? at.message.entries : [];
    const entry = entries.find(({ key }) => lastChange(cluster, at.node, key) === undefined);
    if (entry === undefined) continue;
    return {
      sentence: `${at.node} got "${entry.key}" at #${at.event}, and has output no change of that key`,
      at,
      advice:
        "Take each entry of an update that is newer than yours, and call output('changed', { key, value, stamp }) for it, as for a write.",
    };
  }
  return undefined;
};

/** The last read found nothing at a site whose last output for that key is an item. */
export const vanishedItem: Explainer<AntiEntropy> = (cluster, { kind }) => {
  const read = cluster.operations.at(-1);
  if (kind !== 'expectation' || read?.request.kind !== 'read') return undefined;
  if (read.response?.kind !== 'found' || read.response.value !== null) return undefined;
  const at = lastChange(cluster, read.node, read.request.key);
  if (at === undefined || at.data.value === null) return undefined;
  return {
    sentence: `${at.node} took that item at #${at.event}, and has output no change since`,
    at,
    advice:
      'When an item replaces a certificate, delete that certificate, also a dormant one. Otherwise it may hide the item from a read, or remove the item when it awakens or when you check its age.',
  };
};

/** The rules learn a stamp from the answer, so the change of an unanswered request looks invented. */
export const unansweredChange: Explainer<AntiEntropy> = (cluster, { kind, event }) => {
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.event === event);
  if (kind !== 'invariant' || asked?.kind !== 'requested') return undefined;
  const { id, node, request } = asked;
  if (request.kind !== 'write' && request.kind !== 'delete') return undefined;
  if (cluster.responses((act) => act.id === id).length > 0) return undefined;
  const answer = request.kind === 'write' ? "'written', stamp" : "'deleted', stamp, retainedBy";
  return {
    sentence: `${node} has not answered the request ${id}, so no client knows the stamp of that change`,
    advice: `In onRequest, respond with { kind: ${answer} }.`,
  };
};

/** One update gives the entry of a key and wants it, too. */
export const wantedBack: Explainer<AntiEntropy> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  for (const at of cluster.sent()) {
    if (at.message.kind !== 'update') continue;
    const { entries, wanted } = at.message;
    const entry = entries.find(({ key }) => wanted.includes(key));
    if (entry === undefined) continue;
    return {
      sentence: `At #${at.event} ${at.node} wants "${entry.key}" in the update that gives it`,
      at,
      advice:
        'Want a key only if a digest shows a newer version than yours. The answer to an update has wanted: []. If it repeats the wanted keys, two sites answer each other for ever.',
    };
  }
  return undefined;
};
