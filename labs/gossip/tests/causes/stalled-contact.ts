// Part B: the step at which a contact of s1 with s2 stopped. This chooses a report and its advice, never a verdict.

import type { StallCause } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import type { Direction } from '../../given.ts';
import type { Replicas } from '../replicas.ts';

/** For two sites whose databases differ, so that s1 has to send an update. Undefined if it has sent one. */
export function whyNoUpdate(
  cluster: Replicas,
  direction: Direction,
): StallCause<AntiEntropy> | undefined {
  const arrived = (node: string, kind: string) =>
    cluster.delivered((act) => act.node === node && act.message.kind === kind)[0];
  const compare = arrived('s2', 'compare');
  if (compare === undefined) {
    return {
      sentence: 's1 has sent no compare',
      at: cluster.acts.findLast((act) => act.kind === 'timer' && act.node === 's1'),
      advice:
        'Send compare to one peer in each cycle, also if your database is empty. Set the timer in onStart, and again each time it fires.',
    };
  }
  const digest = arrived('s1', 'digest');
  if (digest === undefined) {
    return {
      sentence: 's2 has not answered the compare of s1',
      at: compare,
      advice:
        'Answer a checksum that differs from yours with a digest, also if your database is empty.',
    };
  }
  if ('direction' in digest.message && digest.message.direction !== direction) {
    return { sentence: `The digest of s2 names ${digest.message.direction}`, at: digest };
  }
  if (arrived('s2', 'update') !== undefined) return undefined;
  return {
    sentence: 's1 got the digest of s2, and sent no update',
    at: digest,
    advice:
      'Answer a digest with an update if you have newer entries to give (unless you pull) or keys that you want (unless you push). One of the two lists is enough.',
  };
}

/** For a site that lacks a value. Undefined unless the other site has written it. */
export function whyLacking(
  cluster: Replicas,
  direction: Direction,
  { node, key, value }: { node: string; key: string; value: string | null },
): StallCause<AntiEntropy> | undefined {
  const isIt = (one: object): boolean =>
    'key' in one && one.key === key && 'value' in one && one.value === value;
  const written = cluster.operations.find((one) => one.node !== node && isIt(one.request));
  if (written === undefined) return undefined;
  const updates = cluster.delivered(({ message }) => message.kind === 'update');
  const ignored = updates.find(
    (act) => act.node === node && 'entries' in act.message && act.message.entries.some(isIt),
  );
  if (ignored !== undefined) {
    return {
      sentence: `${node} got that entry in an update`,
      at: ignored,
      advice:
        'Keep each entry of an update whose key you lack, or that is newer than yours. Compare with compareStamps: at equal times the site decides.',
    };
  }
  return (
    whyNoUpdate(cluster, direction) ?? {
      sentence: `No update has brought ${node} the entry of ${written.node}`,
      at: updates[0],
      advice:
        'Compare the digest with your entries key by key, with compareStamps: at equal times the site decides. An update gives your newer entries (unless you pull) and wants the newer ones of the other site (unless you push). An entry is also newer if the other list lacks its key, so go through both lists. Answer the wanted keys with their entries.',
    }
  );
}
