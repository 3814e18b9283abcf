// Mistakes in paxos that break the same rule in the same scene. Each report names its own step.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const LEADER = 'replica.ts';
const VOTER = 'log-acceptor.ts';

test.each<[string, string, Edit, RegExp, RegExp]>([
  [
    'A2',
    'a promise that counts as an acceptance',
    ['proposer.ts', 'this.promises.set(from, accepted);', '$& this.acceptances.add(from);'],
    /when it had Accepted for ballot \d+ only from/,
    /A promise does not count/,
  ],
  [
    'A21',
    'a second vote that is not saved',
    [
      'acceptor.ts',
      'this.remember({ promised: ballot, accepted: { ballot, value } });',
      'if (accepted) this.memory = { promised: ballot, accepted: { ballot, value } }; else $&',
    ],
    /sent Accepted at #\d+, and crashed at #\d+/,
    /save the new proposal/,
  ],
  [
    'B15',
    'a promise that is not loaded',
    [VOTER, "load(this.disk, 'promised')", 'undefined'],
    /and crashed at #\d+\. At #\d+ it accepted .* in the lower ballot/,
    /^Save each promise/,
  ],
  [
    'B42',
    'a candidate that leaves out its own votes',
    [
      LEADER,
      'this.promises.set(from, accepted);',
      'this.promises.set(from, from === this.id ? [] : accepted);',
    ],
    /It had itself accepted/,
    /also counts its own votes/,
  ],
  [
    'B87',
    'a leader that takes the first vote',
    [LEADER, 'proposal.ballot > (highest.get(slot)?.ballot ?? 0)', '!highest.has(slot)'],
    /so it is chosen\..* its answer to the new ballot brought r\d that command/,
    /keep the vote with the highest ballot/,
  ],
  [
    'B87',
    'a promise without its first slot',
    [VOTER, 'slot >= first', 'slot > first'],
    /no message since then brought r\d that command/,
    /Check that bound on both sides\./,
  ],
  [
    'B87',
    'a leader that needs two promises of five',
    [LEADER, '!this.isMajority(this.promises.keys())', 'this.promises.size < 2'],
    /It had answers with that ballot from r\d, and needs the promises of 3/,
    /when a majority has promised this very ballot/,
  ],
  [
    'B15',
    'a chosen slot that is confirmed to a lower ballot',
    [
      VOTER,
      'slot: Slot, entry: Entry): void {',
      "$& if (!this.isOpen(slot)) return this.tell(from, { kind: 'accepted', ballot, slot });",
    ],
    /it answered the lower ballot \d+, and at that answer/,
    /for a slot that it knows to be chosen/,
  ],
])('%s names the cause of %s', async (id, _mistake, edit, sentence, advice) => {
  const finding = await findingWith('paxos', [edit], id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
