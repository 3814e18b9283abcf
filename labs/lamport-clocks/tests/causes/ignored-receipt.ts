// Part C: explains a request whose time is too small by the receipt that did not move a clock.

import type { Cluster } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import type { MutexMessage } from '../../given.ts';
import { handedOver, transmitted } from './payloads.ts';

const NAMES: Readonly<Record<MutexMessage['kind'], string>> = {
  request: 'a request',
  acknowledge: 'an acknowledgement',
  release: 'a release',
};

/** Finds the first message whose time is not greater than one that its sender had got. A request goes before other kinds. */
export function ignoredReceipt({
  acts,
  nodes,
}: Cluster<Mutex>): { readonly why: string; readonly advice: string } | undefined {
  const pairs = nodes.flatMap((node) => {
    const receipts = nodes
      .flatMap((peer) => handedOver(acts, peer, node))
      .toSorted((a, b) => a.act.event - b.act.event);
    return nodes
      .flatMap((peer) => transmitted(acts, node, peer))
      .flatMap((sent) => {
        const got = receipts.find(
          ({ act, payload }) => act.event <= sent.act.event && payload.time >= sent.payload.time,
        );
        return got === undefined ? [] : [{ node, got, sent }];
      });
  });
  pairs.sort((a, b) => a.sent.act.event - b.sent.act.event);
  const first = pairs.find(({ sent }) => sent.payload.kind === 'request') ?? pairs[0];
  if (first === undefined) return undefined;
  const { node, got, sent } = first;
  return {
    why: `${node} got ${NAMES[got.payload.kind]} with the time ${got.payload.time} at #${got.act.event}, and then sent ${NAMES[sent.payload.kind]} with the time ${sent.payload.time}, at #${sent.act.event}`,
    advice:
      "IR2 holds for requests, acknowledgements and releases alike. In onDelivery, take the greater of your time and the message's, and add 1, before you look at its kind or at your own state. Each message that you send carries the time of your clock.",
  };
}
