import { invariant, type Act, type DeliveredAct, type OutputAct } from '@netsplit/harness';
import { ACTIVE_MS, compareStamps, CYCLE_MS, DORMANT_MS } from '../given.ts';
import type { ReplicaMessage, Stamp, Update } from '../given.ts';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy, ReplicaOutputs } from '../contract.ts';
import { whyDeletionLost } from './causes/lost-deletion.ts';
import { whyAwakened } from './causes/needless-awakening.ts';
import { stampText, text } from './replicas.ts';

interface Deletion {
  readonly atMs: number;
  readonly retainedBy: readonly NodeId[];
}

/** The deletions of a run. A stamp alone names none: a site may delete two keys at the same moment. */
class Deletions {
  readonly #keys = new Map<string, string>();
  readonly #answered = new Map<string, Deletion>();

  add(act: Act<AntiEntropy>): void {
    if (act.kind === 'requested' && act.request.kind === 'delete') {
      this.#keys.set(act.id, act.request.key);
    }
    if (act.kind !== 'responded' || act.response.kind !== 'deleted') return;
    const { stamp, retainedBy } = act.response;
    this.#answered.set(`${this.#keys.get(act.id)} ${stamp.time} ${stamp.site}`, {
      atMs: act.atMs,
      retainedBy,
    });
  }

  of(key: string, { time, site }: Stamp): Deletion | undefined {
    return this.#answered.get(`${key} ${time} ${site}`);
  }
}

const OWN_VALUE =
  "output('changed', …) gives the value and the stamp of the same entry. The value is null only for a death certificate: the empty text is a value like any other. Each write and each deletion makes an entry with a stamp of its own.";

/** No site invents a version: each goes back to a request. */
const writtenBySomebody = invariant<AntiEntropy>(
  'what a site has of a key was written or deleted with this stamp by a client',
  (report) => {
    const written = new Map<string, string | null>();
    const waiting = new Map<string, { key: string; value: string | null }>();
    const claimed: OutputAct<AntiEntropy, 'changed'>[] = [];
    return (act) => {
      if (act.kind === 'requested') {
        const { request } = act;
        if (request.kind === 'write') waiting.set(act.id, request);
        if (request.kind === 'delete') waiting.set(act.id, { key: request.key, value: null });
      }
      if (act.kind === 'responded' && 'stamp' in act.response) {
        const asked = waiting.get(act.id);
        const { time, site } = act.response.stamp;
        if (asked === undefined) return;
        const it = `${asked.key} ${time} ${site}`;
        if (written.has(it)) {
          report(
            `${act.node} gave the stamp (${time}, ${site}) to a second version of "${asked.key}"`,
          );
        }
        written.set(it, asked.value);
      }
      if (act.kind === 'output' && act.output === 'changed') {
        claimed.push(act);
      }
      // A site may output a change before it responds with the stamp. So outputs are compared at the next response or delivery.
      if (act.kind !== 'delivered' && act.kind !== 'responded') return;
      for (const change of claimed.splice(0)) {
        const { node, data } = change;
        const { key, stamp, value } = data;
        const its = written.get(`${key} ${stamp.time} ${stamp.site}`);
        if (its === value) continue;
        const was =
          its === undefined
            ? 'no write or deletion got that stamp'
            : `that stamp belongs to ${text(its)}`;
        report(
          `${node} has ${text(value)} for "${key}" with the stamp (${stamp.time}, ${stamp.site}): ${was}`,
          change,
          its === undefined ? undefined : OWN_VALUE,
        );
      }
    };
  },
  {
    advice:
      'Each write and each deletion makes an entry with a stamp of its own, also if the value stays the same, or there is no item to delete. The stamp is greater than that of the entry that it replaces. A death certificate is such an entry, too. Never change the stamp of an entry that exists, not even when a certificate awakens.',
  },
);

/** The paper's algorithms work with any unique stamps, but only stamps near the real time let the last change win. */
const stampsKeepUp = invariant<AntiEntropy>(
  'the stamp of a change is not behind the clock',
  (report) => (act) => {
    if (act.kind !== 'responded' || !('stamp' in act.response)) return;
    const { time } = act.response.stamp;
    // A site may round the time down.
    if (time >= Math.floor(act.atMs)) return;
    report(
      `at ${act.atMs} ms ${act.node} stamped a change with the time ${time}: a stamp must not be behind the clock, or the change loses against earlier ones at other sites`,
      act,
    );
  },
  {
    advice:
      'The time of a stamp is this.now(), unless the entry that it replaces needs a greater one. A counter is not enough: a site that has forgotten a death certificate would count from 1 again, and the dormant certificate would cancel its new item.',
  },
);

const RETAINS =
  'After ACTIVE_MS, the sites in retainedBy keep a certificate dormant for DORMANT_MS, and still refuse older items. An awakened certificate keeps its retainedBy, and becomes dormant there again.';

/** The advice for a site that replaced a certificate of this age by an older version with this value. */
function adviceAfterDeletion(value: string | null, ageMs: number): string | undefined {
  if (value === null) {
    return 'Compare the stamps first, also between two certificates, and also if yours is dormant. The activation timestamps decide only if the stamps are equal.';
  }
  return ageMs >= ACTIVE_MS ? RETAINS : undefined;
}

const OWN_STAMP =
  'The site made this stamp itself, for a request. For a write and for a deletion, the time is this.now(), or one more than the time of the entry that it replaces, if that is greater. A death certificate is such an entry, too. So is an entry from another site: its stamp may be ahead of your clock.';

/** A site's stamp of a key only grows, until the site may forget a death certificate. */
const nothingOlderComesBack = invariant<AntiEntropy>(
  'a site never takes an older version for a newer one, nor an item for its death certificate',
  (report, cluster) => {
    const held = new Map<string, ReplicaOutputs['changed'] & { event: number }>();
    const deletions = new Deletions();
    const awakenedMs = new Map<string, number>();
    let lastRequest: number | undefined;
    return (act) => {
      deletions.add(act);
      if (act.kind === 'requested') lastRequest = act.event;
      if (act.kind === 'output' && act.output === 'awakened') {
        awakenedMs.set(`${act.node} ${act.data.key}`, act.atMs);
      }
      if (act.kind !== 'output' || act.output !== 'changed') return;
      const { node, data, atMs } = act;
      const it = `${node} ${data.key}`;
      const before = held.get(it);
      held.set(it, { ...data, event: act.event });
      if (before === undefined || compareStamps(data.stamp, before.stamp) >= 0) return;
      const { time } = before.stamp;
      const retains = deletions.of(data.key, before.stamp)?.retainedBy.includes(node) ?? false;
      const forgottenMs = time + ACTIVE_MS + (retains ? DORMANT_MS : 0);
      if (before.value === null && atMs >= forgottenMs) return;
      const had =
        before.value === null
          ? `its deletion at ${time} ms${retains ? ', whose certificate it retains' : ''}`
          : `${text(before.value)} of ${time} ms`;
      const ageMs = atMs - Math.max(time, awakenedMs.get(it) ?? 0);
      const advice = before.value === null ? adviceAfterDeletion(data.value, ageMs) : undefined;
      const isItemBack = before.value === null && data.value !== null && act.event !== lastRequest;
      const why = isItemBack ? whyDeletionLost(cluster, act, before) : undefined;
      report(
        `at ${atMs} ms ${node} took ${data.value === null ? 'the deletion' : text(data.value)} of ${data.stamp.time} ms for "${data.key}": it had ${had} (#${before.event})${why === undefined ? '' : `. ${why.sentence}`}`,
        act,
        act.event === lastRequest ? OWN_STAMP : (why?.advice ?? advice),
      );
    };
  },
  {
    advice:
      'Replace an entry only by one with a greater stamp: check with compareStamps when it arrives. A deletion is an entry, too: keep a death certificate in the place of the item.',
  },
);

/** Certificates must be dropped in time, or digests grow for ever. A late message may bring one back for up to a cycle. */
const certificatesGoRoundForAWhile = invariant<AntiEntropy>(
  'a death certificate goes round until its time is over, and no longer',
  (report) => (act) => {
    if (act.kind !== 'sent' || act.message.kind === 'compare') return;
    const entries = act.message.kind === 'digest' ? act.message.versions : act.message.entries;
    for (const entry of entries) {
      const { key, activatedMs = null } = entry as typeof entry & { activatedMs?: number | null };
      if (activatedMs === null || act.atMs < activatedMs + ACTIVE_MS + CYCLE_MS) continue;
      const how = act.message.kind === 'digest' ? 'a digest with ' : '';
      report(
        `at ${act.atMs} ms ${act.node} sent ${how}the death certificate of "${key}", which was activated at ${activatedMs} ms: it is to go round for ${ACTIVE_MS} ms`,
      );
    }
  },
  {
    isTimed: true,
    advice:
      'Put a certificate aside when ACTIVE_MS have passed since its activation, also one that arrives after that. Check every entry in each cycle: do not leave that loop early. A dormant certificate is in no checksum, no digest and no update.',
  },
);

/** A contact sends a checksum first, then versions, and only then the entries that differ. */
const onlyWhatDiffers = invariant<AntiEntropy>(
  'a contact compares checksums, then versions, and sends only the entries that differ',
  (report) => {
    let arrived: DeliveredAct<AntiEntropy> | undefined;
    return (act) => {
      if (act.kind === 'delivered') arrived = act;
      if (act.kind !== 'sent' || act.message.kind === 'compare') return;
      const cause = arrived?.event === act.event ? arrived.message : undefined;
      if (act.message.kind === 'digest') {
        if (cause?.kind === 'compare') return;
        return report(`${act.node} sent ${act.to} a digest, and no checksum had just arrived`);
      }
      for (const { key, stamp } of act.message.entries) {
        if (cause?.kind === 'digest') {
          const theirs = cause.versions.find((version) => version.key === key);
          if (theirs === undefined || compareStamps(stamp, theirs.stamp) >= 0) continue;
          report(
            `${act.node} sent ${act.to} "${key}", though the digest of ${act.to} shows a newer version`,
            act,
            'Compare the two stamps of each key with compareStamps: the times as numbers, then the sites. Send only entries that are newer here.',
          );
        } else if (cause?.kind !== 'update' || !showsLack(cause, key, stamp)) {
          report(
            `${act.node} sent ${act.to} "${key}", and did not know whether ${act.to} lacks it`,
          );
        }
      }
    };
  },
  {
    advice:
      'Begin with a checksum. Answer one that differs with the versions that you have, and those with the entries that are newer here, and with the keys that are newer there. Send each answer at once, in onMessage.',
  },
);

/** The sender of an update lacks a version if it wants the key, or sends an older version of it. */
function showsLack({ entries, wanted }: Update, key: string, stamp: Stamp): boolean {
  return (
    wanted.includes(key) ||
    entries.some((one) => one.key === key && compareStamps(one.stamp, stamp) < 0)
  );
}

/** A site that pulls gets newer entries only if the other site sends the entries that it wants. */
const wantedIsSent = invariant<AntiEntropy>(
  'a site sends the items that another site wants',
  (report) => {
    const values = new Map<string, string | null>();
    let asked:
      | {
          event: number;
          node: NodeId;
          from: NodeId;
          keys: Set<string>;
          act: DeliveredAct<AntiEntropy>;
        }
      | undefined;
    return (act) => {
      if (asked !== undefined && act.event !== asked.event) {
        const [key] = asked.keys;
        const { node, from } = asked;
        if (key !== undefined) {
          report(`${node} did not send "${key}", which ${from} wanted`, asked.act);
        }
        asked = undefined;
      }
      if (act.kind === 'output' && act.output === 'changed') {
        values.set(`${act.node} ${act.data.key}`, act.data.value);
      }
      if (act.kind === 'sent' && act.message.kind === 'update' && act.node === asked?.node) {
        for (const { key } of act.message.entries) asked.keys.delete(key);
      }
      if (act.kind !== 'delivered' || act.message.kind !== 'update') return;
      const { event, node, from, message } = act;
      // A wanted certificate may have become dormant meanwhile, and then need not be sent. An item must be sent.
      const items = message.wanted.filter((key) => (values.get(`${node} ${key}`) ?? null) !== null);
      asked = { event, node, from, keys: new Set(items), act };
    };
  },
  {
    advice:
      'Answer an update that wants keys with an update that has these entries. Send it at once, in onMessage, whatever your own direction is: the site that began the contact has decided. If you have no entry for one of the keys, go on with the others.',
  },
);

/** An item written after the deletion is valid. A dormant certificate must not cancel it. */
const awakensForWhatItCancels = invariant<AntiEntropy>(
  'a death certificate awakens when an older item comes to it, and for nothing else',
  (report) => {
    let arrived: DeliveredAct<AntiEntropy> | undefined;
    const deletions = new Deletions();
    return (act) => {
      deletions.add(act);
      if (act.kind === 'delivered') arrived = act;
      if (act.kind !== 'output' || act.output !== 'awakened') return;
      const { key, stamp } = act.data;
      const cause = arrived?.event === act.event ? arrived.message : undefined;
      const came =
        cause?.kind === 'digest' ? cause.versions : cause?.kind === 'update' ? cause.entries : [];
      if (came.some((one) => one.key === key && compareStamps(one.stamp, stamp) < 0)) return;
      if (deletions.of(key, stamp) === undefined) {
        return report(
          `${act.node} output that a certificate of "${key}" awakened with the stamp ${stampText(stamp)}: no deletion of that key got this stamp`,
          act,
          "output('awakened', …) gives the stamp of the certificate, not that of the old item.",
        );
      }
      const why = whyAwakened(cause, act.data);
      report(
        `${act.node} awakened its death certificate of "${key}", and no item came to it that is older than ${stamp.time} ms. ${why.sentence}`,
        act,
        why.advice,
      );
    };
  },
  {
    advice:
      'Compare the item that came with the ordinary stamp of the certificate: only an older item is cancelled. The stamp never changes; the activation timestamp does.',
  },
);

function namesAsRetentionSite(
  message: ReplicaMessage,
  site: NodeId,
  { key, stamp }: ReplicaOutputs['awakened'],
): boolean {
  return (
    message.kind === 'update' &&
    message.entries.some(
      (entry) =>
        entry.kind !== 'item' &&
        entry.key === key &&
        compareStamps(entry.stamp, stamp) === 0 &&
        entry.retainedBy.includes(site),
    )
  );
}

/** All other sites forget a certificate when it is no longer active: that is what makes it cheap to keep for long. */
const onlyItsSitesRetainIt = invariant<AntiEntropy>(
  'a dormant death certificate awakens at its retention sites only',
  (report, cluster) => {
    const deletions = new Deletions();
    return (act) => {
      deletions.add(act);
      if (act.kind !== 'output' || act.output !== 'awakened') return;
      const { key, stamp } = act.data;
      const deletion = deletions.of(key, stamp);
      if (deletion === undefined || deletion.retainedBy.includes(act.node)) return;
      if (act.atMs < deletion.atMs + ACTIVE_MS) {
        return report(
          `${act.node} awakened the death certificate of "${key}", which is active until ${deletion.atMs + ACTIVE_MS} ms`,
          act,
          'Only a dormant certificate awakens. An active one cancels an older item like any newer entry, and keeps its activation timestamp.',
        );
      }
      const sentence = `${act.node} awakened the death certificate of "${key}", and only ${deletion.retainedBy.join(', ')} had to retain it`;
      const [named] = cluster.delivered(
        ({ node, message }) => node === act.node && namesAsRetentionSite(message, node, act.data),
      );
      if (named === undefined) return report(sentence);
      report(
        `${sentence}, by the answer to the deletion. The certificate that came at #${named.event} names ${act.node} as a retention site`,
        act,
        'Draw retainedBy once, at the deletion. Put that list into the certificate and into the response, and keep it when the certificate spreads or awakens.',
      );
    };
  },
  {
    advice:
      'When a certificate has been active for ACTIVE_MS, look whether this site is in its `retainedBy`. If not, delete the certificate.',
  },
);

/** The invariants of part B, checked after every event. */
export const RULES_OF_REPLICAS = [
  writtenBySomebody,
  stampsKeepUp,
  nothingOlderComesBack,
  certificatesGoRoundForAWhile,
  onlyWhatDiffers,
  wantedIsSent,
  awakensForWhatItCancels,
  onlyItsSitesRetainIt,
];
