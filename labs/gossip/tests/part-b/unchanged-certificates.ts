// Part B: a certificate stays as its deletion made it. Only an awakening changes it, and only its activation.

import type { SentAct } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { compareStamps, CYCLE_MS, type DeathCertificate } from '../../given.ts';
import { changes, stampText, type Replicas } from '../replicas.ts';

/** A site may round its clock to whole milliseconds. */
const ROUNDING_MS = 1;

const SET_IT_NOW =
  'A deletion and an awakening set activatedMs to this.now(): it is the time at which ACTIVE_MS begin. A site that gets the certificate leaves activatedMs as it is.';
const DO_NOT_ROUND =
  'A deletion and an awakening set activatedMs to this.now(). Do not round it to the start of a cycle: all sites count ACTIVE_MS from it.';

/** Checks the certificates in all updates of a run. */
export function expectUnchangedCertificates(cluster: Replicas, advice?: string): void {
  for (const act of cluster.sent()) {
    if (act.message.kind !== 'update') continue;
    for (const entry of act.message.entries) {
      if (entry.kind !== 'item') expectUnchanged(cluster, act, entry, advice);
    }
  }
}

function expectUnchanged(
  cluster: Replicas,
  act: SentAct<AntiEntropy>,
  { key, stamp, retainedBy, activatedMs }: DeathCertificate,
  advice: string | undefined,
): void {
  const made = cluster.operations.find(
    ({ request, response }) =>
      request.kind === 'delete' &&
      request.key === key &&
      response?.kind === 'deleted' &&
      compareStamps(response.stamp, stamp) === 0,
  )?.response;
  // The invariants report a stamp that no deletion got.
  if (made?.kind !== 'deleted') return;
  const deletion = `the deletion of "${key}" with the stamp ${stampText(stamp)}`;
  const [drawn, sent] = [made.retainedBy, retainedBy].map((sites) => sites.toSorted().join(', '));
  cluster.expect(
    sent === drawn,
    `${deletion} named the retention sites ${drawn}, and ${act.node} sent its certificate with ${sent || 'none'}`,
    act,
    advice,
  );
  const isOfIt = ({ data }: { data: Pick<DeathCertificate, 'key' | 'stamp'> }): boolean =>
    data.key === key && compareStamps(data.stamp, stamp) === 0;
  const deleted = changes(cluster).find(isOfIt);
  if (deleted === undefined) return;
  const awakenings = cluster
    .outputs('awakened')
    .filter((one) => isOfIt(one) && one.event <= act.event);
  const last = awakenings.at(-1);
  const offMs = Math.min(
    ...[deleted, ...awakenings].map(({ atMs }) => Math.abs(activatedMs - atMs)),
  );
  const isRounded = offMs < CYCLE_MS && activatedMs % CYCLE_MS === 0;
  cluster.expect(
    offMs <= ROUNDING_MS,
    `${deletion} was at ${deleted.atMs} ms, and its certificate ${last === undefined ? 'has not awakened' : `last awakened at ${last.atMs} ms`}. ${act.node} sent it with the activation ${activatedMs} ms`,
    act,
    isRounded ? DO_NOT_ROUND : offMs < CYCLE_MS ? SET_IT_NOW : (advice ?? SET_IT_NOW),
  );
}
