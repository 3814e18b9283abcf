// Part B: a client that always has a request open.

import { labTest } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { answered, exchange } from '../exchange.ts';
import { MOST_REMEMBERED } from '../memory.ts';

/** The limit for each of the two open requests, and as much again to spare. */
const MOST_WHILE_BUSY = 4 * MOST_REMEMBERED;

export const aBusyClientConfirms = labTest<FirstContact>({
  id: 'B11',
  title: 'the server forgets answers while their client has other requests open',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide: 'First make B5 and B7 pass: this test is like B7, with two requests open at a time.',
  run: async (subject) => {
    const cluster = exchange(subject);
    let older = cluster.request('c1', { kind: 'print', line: 'line 1' });
    await cluster.runFor(5);
    for (let number = 2; number <= 2 * MOST_WHILE_BUSY; number++) {
      const newer = cluster.request('c1', { kind: 'print', line: `line ${number}` });
      await answered(cluster, 'a line is answered while the next one is open', older);
      older = newer;
    }
    cluster.expect(
      cluster.outputs('remembers').some(({ data }) => data.answers > 0),
      `${SERVER} never said that it remembers an answer, so the test cannot see whether it forgets one`,
      cluster.outputs('printed')[0],
      "First make B7 pass: the server says how many answers it keeps with output('remembers', { answers }).",
    );
    const over = cluster.outputs('remembers').find(({ data }) => data.answers > MOST_WHILE_BUSY);
    cluster.expect(
      over === undefined,
      `${SERVER} remembers ${over?.data.answers} answers, though nothing was lost and c1 never had more than two requests open: the limit is ${MOST_WHILE_BUSY}`,
      over,
      'If B7 passes, check whether your code forgets only when the client has no other request open. A busy client never gets there. A confirmation that waits for a long timer is too late here, too. Let each message carry the smallest open number, and let the server delete all answers below it.',
    );
  },
});
