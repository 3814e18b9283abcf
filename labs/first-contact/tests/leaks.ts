// Finds a node that keeps something of each answered request, even if it is only a number.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact, Request } from '../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../given.ts';
import { ask, EVENTUALLY_MS, exchange, MANY_EVENTS, type Exchange } from './exchange.ts';
import { CONFIRM_WITHIN_MS } from './kept-answers.ts';
import { largestGrowth, sizeOf } from './memory.ts';

/** A node may keep a history of this length, such as the times of its latest answers. Each later request has a number of three digits. */
const REQUESTS = 300;

/** About half of the requests then need a retry. A node may leak only with those, or only with the others. */
const LOSS_PROBABILITY = 0.3;

/** Fails a client that keeps a mark for each answered request. */
export async function expectClientKeepsNoMarks(subject: Subject<FirstContact>): Promise<void> {
  await expectNoLeak(
    subject,
    'c1',
    (number) => ({ kind: 'echo', text: `text ${number}` }),
    'When the client responds, let it delete the request from all its fields. It needs no list of answered numbers: a reply whose number is not open is a second reply.',
  );
}

/** Fails a server that keeps a mark for each forgotten answer. */
export async function expectServerKeepsNoMarks(subject: Subject<FirstContact>): Promise<void> {
  await expectNoLeak(
    subject,
    SERVER,
    (number) => ({ kind: 'print', line: `line ${number}` }),
    'When the server forgets an answer, let it delete the request from all its fields. It needs no list of old numbers: one number for each client tells the old from the new.',
  );
}

async function expectNoLeak(
  subject: Subject<FirstContact>,
  node: NodeId,
  requestOf: (number: number) => Request,
  advice: string,
): Promise<void> {
  const cluster = exchange(subject, { maxEvents: MANY_EVENTS });
  await askOverBadLinks(cluster, requestOf);
  const before = cluster.inspect(node);
  await askOverBadLinks(cluster, requestOf);
  const after = cluster.inspect(node);
  const grownBy = sizeOf(after) - sizeOf(before);
  cluster.expect(
    grownBy < REQUESTS,
    `the fields of ${node} grew by ${grownBy} characters in the last ${REQUESTS} requests, though c1 has had each answer: ${largestGrowth(before, after)}`,
    cluster.delivered((act) => act.node === node).at(-1),
    advice,
  );
}

/** Ends on good links, with time for a confirmation and for a timer that clears up. */
async function askOverBadLinks(
  cluster: Exchange,
  requestOf: (number: number) => Request,
): Promise<void> {
  const next = (): Request => requestOf(cluster.operations.length + 1);
  const lossy = { kind: 'link', atMs: cluster.nowMs, lossProbability: LOSS_PROBABILITY } as const;
  cluster.inject({ ...lossy, from: 'c1', to: SERVER });
  cluster.inject({ ...lossy, from: SERVER, to: 'c1' });
  for (let made = 1; made < REQUESTS; made++) {
    const operation = cluster.request('c1', next());
    await cluster.runUntil(() => operation.answered, {
      withinMs: EVENTUALLY_MS,
      what: 'a request is answered on links that lose three messages in ten',
    });
  }
  cluster.heal();
  await ask(cluster, 'c1', next());
  await cluster.runFor(2 * CONFIRM_WITHIN_MS + ROUND_TRIP_MS);
}
