// A scene of paxos also fails for mistakes that it was not made for. Its report has to tell them apart.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';
import { EACH_COPY_TAKES_A_SLOT } from './paxos-edits.ts';

const REPLICA = 'replica.ts';
const ACCEPTOR = 'log-acceptor.ts';

test.each<[string, string, Edit[], RegExp]>([
  [
    'B2',
    'a deletion that leaves out silent replicas',
    [[REPLICA, 'this.has.get(replica) ?? 0', 'this.has.get(replica) ?? this.applied']],
    /off its disk at #\d+, before any message of r\d/,
  ],
  [
    'B72',
    'promises without the chosen slots behind a hole',
    [[ACCEPTOR, 'slot >= first', '$& && (slot <= this.applied || this.isOpen(slot))']],
    /no replica has accepted a no-op .* none of their messages/,
  ],
  [
    'B60',
    'votes that are loaded with the promised ballot',
    [[ACCEPTOR, '.length)), accepted)', '.length)), { ...accepted, ballot: this.promised })']],
    /After its restart it named that vote with ballot/,
  ],
  [
    'B42',
    'a leader that takes the last key for the highest slot',
    [EACH_COPY_TAKES_A_SLOT, [REPLICA, '...highest.keys()', '[...highest.keys()].at(-1) ?? 0']],
    // With a crash in the story, an extra sync would hide the mistake, and the report would recommend it.
    /^(?!.*crashed).*took over only up to slot/,
  ],
])('%s names %s', async (id, _, edits, sentence) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(sentence);
});
