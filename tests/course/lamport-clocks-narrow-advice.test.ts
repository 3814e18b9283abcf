// Lab lamport-clocks tells mistakes apart that fail a test in the same way, and gives each only its own advice.

import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { editedReference, findingWith, testsOf, type Edit } from './edited-reference.ts';

type Row = readonly [id: string, mistake: string, edit: Edit, says: RegExp, omits: string];

const NOTE_THE_WORD = 'this.heard.set(from, time);';
const ADD_TO_THE_LISTS = 'channels.get(from)?.push(amount);';
const ANSWER = "this.respond(user.id, { kind: 'used' });";
const LEFT = "this.output('left', { time: this.removeFirstOf(this.id) });";

test.each<Row>([
  [
    'B3',
    'a count that is stored under the wrong name',
    ['endpoint.ts', 'this.deliveredFrom.set(from,', 'this.deliveredFrom.set(this.id,'],
    /same message as at #\d+.*under the name of the sender/,
    'A retry carries',
  ],
  [
    'B3',
    'a retry with a new number',
    [
      'endpoint.ts',
      'of this.waitingFor(to)) this.send(to, data);',
      'of this.waitingFor(to)) this.send(to, { ...data, number: data.number + 3 });',
    ],
    /differs from the one of #\d+.*A retry carries/,
    'under the name of the sender',
  ],
  [
    'B5',
    'an acknowledgement that lags behind the delivery',
    ['endpoint.ts', '(isDue ? number : delivered) + 1', 'delivered + 1'],
    /with 12 at #\d+, and its copy with 13.*before it counted/,
    'The sender takes out',
  ],
  [
    'B5',
    'a sender that keeps the last confirmed text',
    ['endpoint.ts', 'number >= below', 'number >= below - 1'],
    /both with 13.*The sender takes out/,
    'before it counted',
  ],
  [
    'B6',
    'a sender that goes on although it is answered',
    ['endpoint.ts', 'number >= below', 'number >= below - 1'],
    /p2 answered its retry of #\d+, and p1 got that answer.*the last one too/,
    'a copy too',
  ],
  [
    'B6',
    'a receiver that does not answer copies',
    ['endpoint.ts', "this.send(from, { kind: 'ack'", "if (isDue) this.send(from, { kind: 'ack'"],
    /has sent it nothing since.*a copy too/,
    'Forget a text',
  ],
  [
    'B7',
    'a timer that ends while an early text waits',
    ['endpoint.ts', 'if (left.length === 0) this.cancelTimer', 'if (true) this.cancelTimer'],
    /cancel the timer only when no text is left/,
    'never give up',
  ],
  [
    'C1',
    'a process that waits for its own word',
    ['contender.ts', 'this.peers.some', '[...this.peers, this.id].some'],
    /only process, p1 does not enter either.*none of itself/,
    'Note the time',
  ],
  [
    'C1',
    'words that are compared with the clock',
    ['contender.ts', '<= first.time', '<= this.time'],
    /only process, p1 does enter.*not with your clock/,
    'none of itself',
  ],
  [
    'C1',
    'a user that is answered twice',
    ['contender.ts', ANSWER, ANSWER + ANSWER],
    /answered already/,
    'Look at rule 5 last',
  ],
  [
    'C3',
    'a look at rule 5 before the output of the leaving',
    [
      'contender.ts',
      LEFT,
      "const time = this.removeFirstOf(this.id); this.enterIfGranted(); this.output('left', { time });",
    ],
    /when its timer 'leave' fired.*Look at rule 5 last/,
    'each message would let you in',
  ],
  [
    'C3',
    'acknowledgements that are counted',
    [
      'contender.ts',
      'this.peers.some((peer) => (this.heard.get(peer) ?? 0) <= first.time)',
      '[...this.links.values()].reduce((sum, link) => sum + link.delivered, 0) < this.peers.length',
    ],
    /nothing yet from p\d.*a number of messages/,
    'clock at its receipt',
  ],
  [
    'C4',
    'the own clock that is noted for the time of a message',
    ['contender.ts', NOTE_THE_WORD, 'this.heard.set(from, this.time);'],
    /arrived at #\d+, after the request was made.*clock at its receipt/,
    'first in your own queue',
  ],
  [
    'C4',
    'a word of an earlier turn that counts',
    ['contender.ts', '(this.heard.get(peer) ?? 0) <= first.time', '!this.heard.has(peer)'],
    /arrived at #\d+, before the request was made.*earlier turn/,
    'first in your own queue',
  ],
  [
    'C4',
    'own requests that are served from the latest',
    [
      'contender.ts',
      'const [first] = this.queue.sort(compare);',
      'const [head] = this.queue.sort(compare); const first = this.queue.findLast((one) => one.process === head.process);',
    ],
    /A later request of p\d.*also when you put in a request of your own/,
    'as texts',
  ],
  [
    'E2',
    'one delivery for each message',
    ['total-process.ts', 'number, text });', 'number, text }); return;'],
    /and stopped\. One message may settle several/,
    'while the queue is empty',
  ],
  [
    'F2',
    'a receipt that counts on from the wrong counter',
    ['hybrid-process.ts', 'Math.max(...counts) + 1', 'before.c + 1'],
    /Only the message has the new l, 1010.*2 \+ 1.*save the old l/,
    'greater of',
  ],
  [
    'F3',
    'a receipt that adds 1 to only one of two counters',
    [
      'hybrid-process.ts',
      'Math.max(...counts) + 1',
      'counts.length === 2 ? Math.max(before.c, sending.c + 1) : counts[0] + 1',
    ],
    /both have the new l, 5.*max\(2, 1\) \+ 1/,
    'save the old l',
  ],
  [
    'G3',
    'an amount that replaces the list',
    ['branch.ts', ADD_TO_THE_LISTS, 'if (channels.has(from)) channels.set(from, [amount]);'],
    /lacks the 30 of #\d+, and has the 5 of #\d+.*must not replace/,
    'marker closed',
  ],
  [
    'G4',
    'a payment that is added to a channel',
    [
      'branch.ts',
      'this.balance -= amount;',
      'this.balance -= amount; for (const channels of this.recordings.values()) channels.get(to)?.push(amount);',
    ],
    /p1 paid 30 itself, at #\d+.*only in onDelivery/,
    'shared array',
  ],
])('%s explains %s', async (id, _mistake, edit, says, omits) => {
  const { sentence, advice } = await findingWith('lamport-clocks', [edit], id);
  const report = `${sentence}. ${advice}`;
  expect(report).toMatch(says);
  expect(report).not.toContain(omits);
});

test('G3 explains a record that is output at the last marker', async () => {
  const record = "this.output('recorded', { snapshot, balance: this.balance });";
  const close = 'channels?.delete(from);';
  const edits: readonly Edit[] = [
    ['branch.ts', record, ''],
    ['branch.ts', close, `${close} if (channels.size === 0) ${record}`],
  ];
  const { sentence, advice } = await findingWith('lamport-clocks', edits, 'G3');
  expect(sentence).toMatch(/sent its marker at #\d+, and said 'recorded' only at/);
  expect(advice).not.toContain('empty lists');
});

test('B7 blames a timer that does not start again on a link that was used before', async () => {
  const edit: Edit = ['endpoint.ts', 'waiting.length === 1', 'number === 1'];
  const subject = await editedReference('lamport-clocks', [edit]);
  const tests = (await testsOf('lamport-clocks')).filter(({ id }) => id === 'B7');
  // A whole report shrinks the case, which takes seconds. This seed draws one that is simple already.
  const [result] = await runTests({ tests, subject, seed: 6, twice: false, briefAboveEvents: 0 });
  expect(result?.failure?.advice).toContain('has to start again with the next text');
});
