import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failuresWith, testsOf, type Edit } from './edited-reference.ts';

async function reportOf(id: string, file: string, was: string, now: string): Promise<string> {
  const [failure] = await failuresWith('lamport-clocks', [[`${file}.ts`, was, now]], id);
  return failure?.text ?? '';
}

test.each([
  [
    'A4',
    'process',
    'this.send(request.to, ',
    'this.broadcast(',
    /R was asked to tell Q something, and sent a message to P/,
  ],
  [
    'C4',
    'contender',
    'this.queue.splice(at, 1);',
    'this.queue.splice(at, 1); if (process === this.id) this.queue = this.queue.filter(({ time }) => time !== first.time);',
    /leaving took both requests out/,
  ],
  [
    'F2',
    'hybrid-process',
    'this.clock = { l, c };',
    "if (event !== 'receive') this.clock = { l, c };",
    /the event before stored its l/,
  ],
  [
    'A7',
    'process',
    "case 'tell':",
    "case 'tell': if (request.to === this.id) return;",
    /was\s+asked\s+to\s+tell\s+itself[^]*like\s+any\s+other/,
  ],
  [
    'B9',
    'endpoint',
    'number >= below',
    'number !== below - 1 || number !== waiting[0].number',
    /p1\s+still\s+sends[^]*confirms\s+all\s+earlier\s+texts/,
  ],
  [
    'F2',
    'hybrid-process',
    "this.tick('receive', time);",
    "if (time.l < this.now() + 500) this.tick('receive', time);",
    /Do\s+not\s+refuse\s+a\s+message/,
  ],
  [
    'D4',
    'vector-process',
    'relate(request.a, request.b)',
    "JSON.stringify(request.a) === JSON.stringify(request.b) ? 'equal' : relate(request.a, request.b).replace('equal', 'concurrent')",
    /Do\s+not\s+compare\s+their\s+JSON/,
  ],
  ['G1', 'branch', 'amount > this.balance', 'amount >= this.balance', /may\s+pay\s+all\s+that/],
  [
    'C1',
    'contender',
    "this.output('left', { time: this.removeFirstOf(this.id) });",
    "this.respond(user.id, { kind: 'used' }); return;",
    /responded\s+before\s+its\s+output/,
  ],
  ['A1', 'process', "this.tick('act');", '', /p1 was asked to act, and that event has 0 outputs/],
  ['B1', 'endpoint', "this.output('delivered', { from, text });", '', /at #4 arrived at #10/],
  ['B2', 'endpoint', 'this.unconfirmed.set(to, waiting);', '', /fired at #9, and p1 sent nothing/],
  [
    'B2',
    'endpoint',
    'left.length === 0',
    'true',
    /cancelled its timer[^]*cancel the timer only when no text is left/,
  ],
  [
    'B4',
    'endpoint',
    'of this.waitingFor(to)',
    'of this.waitingFor(to).slice(-1)',
    /p1 sends later texts again, and has not sent this one since #/,
  ],
  [
    'B4',
    'endpoint',
    'this.waitingFor(to)) this.send(to, data)',
    'this.waitingFor(to)) this.send(to, { ...data, number: 0 })',
    /A retry with this text arrived at #/,
  ],
  [
    'B5',
    'endpoint',
    '(this.sentTo.get(to) ?? 0)',
    'this.waitingFor(to).length',
    /never uses a number twice/,
  ],
  ['D3', 'process', "this.output('stamped',", 'void (', /First make part A pass/],
  ['D5', 'vector-process', 'this.send(', 'void (', /and sent it no message/],
  [
    'D6',
    'causal-process',
    'lacks !== 1',
    'lacks > 0',
    /'question' of p1[^]*its vector is ⟨p1 1, p2 0, p3 0⟩/,
  ],
  ['D6', 'causal-process', '[...this.held, {', '[{', /came too early[^]*Keep a broadcast/],
  [
    'E2',
    'total-process',
    'number, text });',
    'number, text }); return;',
    /delivered another broadcast, and stopped/,
  ],
  [
    'E9',
    'total-process',
    '}\n    this.deliverWhatIsSettled();',
    '} else this.deliverWhatIsSettled();',
    /A broadcast settled it/,
  ],
  ['D1', 'vector-process', 'this.send(', 'void (', /asked to tell p2 something, and sent it 0/],
  [
    'D2',
    'vector-process',
    'merge(this.vector, message.vector)',
    '{ ...merge(this.vector, message.vector), [_from]: message.vector[_from] }',
    /for the sender's entry too/,
  ],
  [
    'D6',
    'causal-process',
    'deliver(delivered)',
    'deliver({ ...delivered, text: message.text })',
    /Keep the sender and the text/,
  ],
  [
    'D9',
    'causal-process',
    '...this.delivered, [this.id]',
    '[this.id]',
    /count every broadcast that its sender/,
  ],
  ['D3', 'vector-process', 'this.respond(', 'void (', /for 'relate': compare request.a/],
  ['D6', 'causal-process', ', [from]: number', '', /The vector that p2 sent at #9 counts 0/],
  ['E2', 'total-process', ' || !this.isSettled(first)', '', /and had heard nothing from p1/],
  ['E2', 'total-process', 'this.waiting.sort(compare);', '', /Only broadcasts with equal times/],
  [
    'E1',
    'total-process',
    "this.transmitToAll({ kind: 'ack",
    "void ({ kind: 'ack",
    /no acknowledgement since/,
  ],
  ['F2', 'hybrid-process', "this.tick('send');", '', /In onRequest, for 'tell'/],
  ['G1', 'branch', 'this.transmit(to,', 'void (to,', /p1 paid 70, and transmitted nothing to p2/],
  ['G3', 'branch', '?.push(amount)', '', /the snapshot 'on its way' has nothing/],
  [
    'A9',
    'process',
    'a.process === b.process',
    'a.process[1] === b.process[1]',
    /Compare whole names/,
  ],
  [
    'B2',
    'endpoint',
    'this.send(to, data);\n    this.setTimer(to, RESEND_AFTER_MS);',
    'this.send(to, data); this.setTimer(to, 99 * this.now());',
    /is set for \d+ ms[^]*at most double/,
  ],
  ['B1', 'endpoint', "this.output('delivered', { from, text });", '$& $&', /twice in one event/],
  [
    'C4',
    'contender',
    "'leave', user.forMs",
    "'leave', this.users.at(-1).forMs * 100",
    /set its timer for \d+ ms[^]*not that of the latest user/,
  ],
  ['E1', 'total-process', 'peers.every(', 'peers.some(', /some\(\) is false/],
  ['E2', 'total-process', 'waiting.shift()', 'waiting.pop()', /take out the one that you deliver/i],
  [
    'E2',
    'total-process',
    'this.waiting.shift();',
    'this.waiting = this.waiting.filter(({ time }) => time !== first.time);',
    /which has the same time/,
  ],
  ['G3', 'branch', '?.push(amount)', '?.unshift(amount)', /only their order is wrong/],
  ['G3', 'branch', '[peer, []]', '[peer, (this.none ??= [])]', /got 2 from p3/],
  [
    'G5',
    'branch',
    'this.recordings.values()',
    '[...this.recordings.values()].slice(0, 1)',
    /for the snapshot 'two'/,
  ],
])('%s explains a mistake in %s: %s', async (id, file, was, now, words) => {
  expect((await reportOf(id, file, was, now)).replaceAll(/\s+/g, ' ')).toMatch(words);
});

test('the fields of the given links leave room for those of the student', async () => {
  const text = await reportOf('C1', 'contender', "this.setTimer('leave', user.forMs);", '');
  expect(text).toContain(
    'as r1: time 0 → 1, queue 0 → 1 items, users 0 → 1 items, 3 more; sent data',
  );
});

test('an error names onDelivery, and not the onMessage of the given links', async () => {
  const text = await reportOf('G1', 'branch', 'from, message.amount)', 'from, message.a.b)');
  expect(text).toMatch(/p2 failed in onDelivery: TypeError/);
});

test('the report of a search gives the network no delay', async () => {
  const text = await reportOf('B8', 'endpoint', 'number === delivered + 1', 'true');
  expect(text).toContain('What the test did');
  expect(text).not.toContain('takes 0 ms');
});

test.each([
  ['B2', 'new-texts-put-the-resend-off', /Each new text puts the retry off/],
  ['B2', 'any-word-puts-the-resend-off', /Each reply of p2 puts the retry off/],
  ['B2', 'one-timer-for-all-links', /Give each receiver a timer of its own/],
  ['B9', 'numbers-in-one-byte', /The two texts are 256 apart/],
  ['C5', 'keeps-a-request-while-inside', /p1 kept that request to itself/],
  ['C9', 'release-does-not-move-the-clock', /p3 got a release with the time \d+ at #/],
  ['E1', 'acknowledges-to-the-sender-only', /a word to p1, and none to p2/],
  ['G1', 'pays-a-refused-transfer-later', /refused to pay 40 to p3 at #\d+, and paid it later/],
  ['B5', 'resends-on-every-link', /only the texts of its own link/],
  ['B5', 'later-retries-come-too-early', /10 ms after the previous attempt/],
  ['C1', 'most-peers-will-do', /A majority is not enough/],
  ['C11', 'a-request-forgets-what-was-heard', /Keep what you have heard/],
  ['D2', 'sends-only-what-changed', /send the whole vector: an earlier message may be late/],
  ['F2', 'sends-the-wall', /its message carries \(50, 5\)/],
  ['G5', 'stops-at-a-closed-channel', /the snapshot 'two' has nothing/],
  ['G10', 'snapshot-expires', /p2's timer slow fired/],
  ['B11', 'forgets-an-idle-link', /also while the link is idle/],
  ['B12', 'text-ends-at-a-colon', /neither split nor trim/],
  ['D10', 'held-broadcasts-expire', /The cut lasted a minute/],
  ['E7', 'delivers-ten-at-a-time', /70 broadcasts of p1 are settled/],
  ['E9', 'broadcasts-put-the-word-off', /never set that timer anew/],
  ['G10', 'channel-of-64', /got 70 amounts[^]*recorded 64/],
  ['B12', 'empty-text-is-not-sent-again', /An empty text is a text/],
  ['B12', 'empty-text-is-never-confirmed', /An empty text is a text/],
  ['G8', 'name-ends-at-a-colon', /do not split a key/],
  ['G2', 'no-money-is-no-record', /A balance of 0 is a balance/],
])('%s explains the mutant %s', async (id, mutant, words) => {
  const labDir = join(import.meta.dirname, '../../labs/lamport-clocks');
  const tests = (await testsOf('lamport-clocks')).filter((one) => one.id === id);
  const subject = await loadSubject({ labDir, source: { mutant } });
  const [result] = await runTests({ tests, subject, twice: false });
  expect(result?.failure?.text).toMatch(words);
});

test('E4 lets a process deliver during the cut what it knows to be settled', async () => {
  const failures = await failuresWith(
    'lamport-clocks',
    [
      [
        'total-process.ts',
        'this.time = Math',
        "if (message.kind === 'broadcast') this.time = Math",
      ],
      ['total-process.ts', '?? 0) > time', '?? 0) >= time'],
    ],
    'E4',
  );
  expect(failures).toEqual([]);
});

test('B5 blames no timer while the receiver sends no acknowledgements', async () => {
  const ack = "this.send(from, { kind: 'ack', below: (isDue ? number : delivered) + 1 });";
  const report = await reportOf('B5', 'endpoint', ack, '');
  expect(report).toContain('p2 has sent p1 no acknowledgement');
  expect(report).not.toContain('The timer measures silence');
});

test('D4 shows which entries a vector leaves out', async () => {
  const report = await reportOf(
    'D4',
    'vector-clock',
    'isWithin && contains',
    'JSON.stringify(a) === JSON.stringify(b)',
  );
  expect(report).toContain('⟨p1 1, p2 0⟩ to ⟨p1 1⟩');
});

const endpoint = (was: string, now: string): Edit => ['endpoint.ts', was, now];
const ACKNOWLEDGE = "this.send(from, { kind: 'ack', below: (isDue ? number : delivered) + 1 });";

test.each<readonly [id: string, says: string, edits: readonly Edit[]]>([
  [
    'A6',
    'do not key them by time',
    [
      [
        'process.ts',
        '[...request.stamps]',
        '[...new Map(request.stamps.map((one) => [one.time, one])).values()]',
      ],
    ],
  ],
  [
    'B1',
    'who was asked to send that to p2',
    [endpoint('this.send(to, data);', 'this.broadcast(data);')],
  ],
  [
    'B5',
    'because no answer had come',
    [
      endpoint(ACKNOWLEDGE, "this.setTimer('answer', 10);"),
      endpoint(
        'onTimer(to: TimerName): void {',
        "onTimer(to) { if (to === 'answer') return this.send('p1', { kind: 'ack', below: this.deliveredFrom.get('p1') + 1 });",
      ),
    ],
  ],
  ['B5', 'before it counted the text', [endpoint('(isDue ? number : delivered)', 'delivered')]],
  [
    'B9',
    'do not add this.now()',
    [endpoint('1) this.setTimer(to, ', '1) this.setTimer(to, this.now() + ')],
  ],
  [
    'C4',
    'compares times as numbers',
    [
      [
        'contender.ts',
        '(this.heard.get(peer) ?? 0) <= first.time',
        'String(this.heard.get(peer) ?? 0) <= String(first.time)',
      ],
    ],
  ],
  [
    'E2',
    'if that is not settled, stop',
    [
      [
        'total-process.ts',
        'const [first] = this.waiting;',
        'const first = this.waiting.find((one) => this.isSettled(one));',
      ],
      [
        'total-process.ts',
        'this.waiting.shift();',
        'this.waiting.splice(this.waiting.indexOf(first), 1);',
      ],
    ],
  ],
  [
    'E10',
    "startsWith('p1') also finds p10",
    [
      [
        'total-process.ts',
        'this.delivered.get(process)',
        'this.delivered.get(process.slice(0, 2))',
      ],
    ],
  ],
  [
    'F2',
    'the event before stored its c',
    [
      [
        'hybrid-process.ts',
        'this.clock = { l, c };',
        "this.clock = { l, c: event === 'receive' ? before.c : c };",
      ],
    ],
  ],
])('%s says: %s', async (id, says, edits) => {
  const [failure] = await failuresWith('lamport-clocks', edits, id);
  expect(failure?.text.replaceAll(/\s+/g, ' ')).toContain(says);
});

test.each([
  [
    'A2',
    'process',
    "this.tick('receive');",
    "this.tick('receive'); this.time = 1;",
    /store in the clock the same time/,
  ],
  [
    'B1',
    'endpoint',
    'this.cancelTimer(to);',
    '{ this.cancelTimer(to); this.sentTo.delete(to); }',
    /Keep it also when all texts are confirmed/,
  ],
  [
    'B2',
    'endpoint',
    'const isDue =',
    'this.cancelTimer(from); const isDue =',
    /No timer of p1 has fired.*Leave the timer alone/,
  ],
  [
    'B5',
    'endpoint',
    'this.send(to, data);',
    'for (const one of waiting) this.send(to, one);',
    /when it was given a text.*send only the new text/,
  ],
  [
    'B5',
    'endpoint',
    'this.unconfirmed.set(to, left);',
    'this.unconfirmed.set(to, left); for (const one of left) this.send(to, one);',
    /when a reply arrived.*leave the retries to the timer/,
  ],
  [
    'B5',
    'endpoint',
    'of this.waitingFor(to))',
    'of [...this.waitingFor(to), ...this.waitingFor(to)])',
    /more than one message in one event/,
  ],
  [
    'F1',
    'hybrid-process',
    'counts.length === 0',
    'counts.length === 0 || this.now() > l',
    /Round the wall down before you compare/,
  ],
  [
    'F2',
    'hybrid-process',
    '{ event, physical, l, c }',
    "{ event, physical: event === 'receive' ? l : physical, l, c }",
    /its wall showed 1010 at 15 ms, and it showed 15/,
  ],
  [
    'G3',
    'branch',
    'channels.get(from)?.push(amount)',
    'channels.get(from)?.push(amount + (channels.get(from).pop() ?? 0))',
    /not a sum or a Set/,
  ],
  [
    'G3',
    'branch',
    'channels?.delete(from);',
    'channels?.delete([...channels.keys()][0]);',
    /p2 got a marker of p3 at #\d+.*which list that marker closed/,
  ],
  ['G3', 'branch', '?.push(amount)', '?.push(this.balance)', /p2 has received no payment of 130/],
])('%s names the wrong step in %s.ts, case %#', async (id, file, was, now, said) => {
  expect((await reportOf(id, file, was, now)).replaceAll(/\s+/g, ' ')).toMatch(said);
});

test('B2 blames a reply that confirms too much, also if an idle timer fires', async () => {
  const edits: Edit[] = [
    ['endpoint.ts', '(isDue ? number : delivered) + 1', 'number + 1'],
    [
      'endpoint.ts',
      'if (waiting.length === 1)',
      "if (number === 1) this.setTimer('idle', 50); if (waiting.length === 1)",
    ],
  ];
  const [failure] = await failuresWith('lamport-clocks', edits, 'B2');
  expect(failure?.advice).toContain('the reply confirmed too much');
});

test('C6 says how long a request had waited when a process passed it over', async () => {
  const heard = 'this.heard.set(from, time);';
  const expire =
    'if (this.now() > 30_000) this.queue = this.queue.filter(({ process }) => [this.id, from].includes(process));';
  expect(await reportOf('C6', 'contender', heard, heard + expire)).toMatch(
    /No\s+request\s+may\s+expire/,
  );
});

test.each([
  ['A2', 'uses-physical-time', /That time is too great/],
  ['B1', 'one-count-for-all-links', /text no\. 1 on the link from p1/],
  ['G4', 'waits-for-all-markers', /p2 had got the marker of p1 at #.*at the first marker/],
  ['G5', 'stops-at-a-closed-channel', /received 10 on that channel at #/],
  ['B4', 'forgets-texts-behind-a-second-gap', /keep those behind the next gap/],
  ['B10', 'resends-on-the-first-link', /A link that is cut must not hold up another/],
  ['B16', 'deadline-after-an-acknowledgement', /since #\d+ its timer 'p2' is set for 100\d\d ms/],
  ['B16', 'one-pause-for-all-links', /more than double.*keep one for each receiver/],
  ['C12', 'release-by-part-of-a-name', /one process is p1 and another p11/],
  ['A9', 'ties-by-the-number-in-a-name', /need not have a number in it/],
  [
    'B16',
    'long-pause-for-a-new-text',
    /for only 40 ms in the first cut.*that of the first cut, set it back/,
  ],
  ['B16', 'first-pause-of-a-second', /paused for 1000 ms.*a few round trips/],
  ['B16', 'long-pause-on-a-busy-link', /always had a text that waited.*also if other texts/],
  ['A9', 'ties-by-names-in-lower-case', /P and p are different names/],
  ['E11', 'only-broadcasts-move-the-clock', /its broadcast with the time 1.*before you look/],
  ['C12', 'request-key-runs-together', /put a separator into a key/],
  ['E10', 'broadcasts-tie-by-a-number', /need not have a number in it/],
  ['G8', 'second-request-empties-channels', /asked for the snapshot again/],
  ['G4', 'channel-open-to-the-end', /after the marker of that channel/],
  ['D10', 'sender-by-part-of-a-name', /one process is p1 and another p11/],
  ['E10', 'needs-no-word-of-a-similar-name', /one process is p1 and another p11/],
  ['A9', 'stamp-key-runs-together', /needs a separator/],
  ['B5', 'one-text-for-each-acknowledgement', /sent that text again.*may confirm several texts/],
  ['B5', 'a-text-of-the-peer-causes-retries', /when a message of p2 came.*retries to the timer/],
  ['B5', 'acknowledges-the-latest-sender', /both sent texts to p2.*not only the latest/],
  ['B16', 'pause-doubles-for-each-text', /of 26 waiting texts.*not for each text/],
  ['B16', 'pause-doubles-for-a-text-in-a-cut', /more than double.*not for each text/],
  ['A7', 'time-not-sent-to-itself', /sent itself no message.*like any other/],
  ['A9', 'ties-by-the-sum-of-a-name', /ab, ba change places.*sums of their characters/],
  ['C12', 'requests-tie-by-equal-numbers', /a1, b1.*not their numbers/],
  ['B2', 'repeated-word-puts-the-resend-off', /had exchanged texts.*Each reply of p2 puts/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/lamport-clocks');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('lamport-clocks')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
