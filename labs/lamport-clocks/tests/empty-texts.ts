// Parts A, D and F: an event counts whatever its text is.

import type { Subject } from '@netsplit/harness';
import type { Clocks } from './event-outputs.ts';
import { numbered } from './many-peers.ts';

/** Expects a stamp for an act, a sending and a receipt with an empty text. For the end of a test that has tried other texts. */
export async function expectEmptyTextsStamped<P extends Clocks>(
  subject: Subject<P>,
  role: string,
): Promise<void> {
  const cluster = subject.cluster({ nodes: numbered(2, role) });
  cluster.request('p1', { kind: 'act', what: '' });
  const told = cluster.request('p1', { kind: 'tell', to: 'p2', what: '' });
  await cluster.runFor(100);
  const count = cluster.outputs('stamped').length;
  cluster.expect(
    count === 3,
    `p1 was asked to act and to tell p2 something, both with an empty \`what\`. With the receipt these are 3 events, and the processes stamped ${count}`,
    cluster.delivered()[0] ?? told,
    'An empty text is a text, but `if (what)` takes it for none. Let `kind` alone decide what a request means, and stamp every message that arrives.',
  );
}
