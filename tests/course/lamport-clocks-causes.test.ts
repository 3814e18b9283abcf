// Lab lamport-clocks tells mistakes apart that fail the same check.

import { expect, test } from 'vitest';
import { findingWith, type Edit } from './edited-reference.ts';

const ACKNOWLEDGE = "this.send(from, { kind: 'ack', below: (isDue ? number : delivered) + 1 });";
const CLOSE = 'channels?.delete(from);';
const endpoint = (was: string, now: string): Edit => ['endpoint.ts', was, now];
const contender = (was: string, now: string): Edit => ['contender.ts', was, now];
const branch = (was: string, now: string): Edit => ['branch.ts', was, now];
const total = (was: string, now: string): Edit => ['total-process.ts', was, now];

test.each<readonly [id: string, says: string, edits: readonly Edit[]]>([
  [
    'A7',
    'a message of the process itself',
    [
      [
        'process.ts',
        'message: Message): void {',
        'message: Message): void { if (_from === this.id) return;',
      ],
    ],
  ],
  [
    'B1',
    'keeps that count for good',
    [endpoint('this.cancelTimer(to);', '{ this.cancelTimer(to); this.deliveredFrom.delete(to); }')],
  ],
  [
    'B2',
    'Without these texts p2 does deliver it',
    [
      endpoint(
        ACKNOWLEDGE,
        `${ACKNOWLEDGE} this.unconfirmed.set(from, this.waitingFor(from).filter((own) => own.number > number));`,
      ),
    ],
  ],
  [
    'B4',
    "sends only 'a' again, which p2 has delivered",
    [
      endpoint('of this.waitingFor(to))', 'of this.waitingFor(to).slice(0, 1))'),
      endpoint(ACKNOWLEDGE, ''),
    ],
  ],
  [
    'B4',
    'p2 has not answered the last',
    [
      endpoint('of this.waitingFor(to))', 'of this.waitingFor(to).slice(0, 1))'),
      endpoint(
        'data);\n    this.setTimer(to, RESEND_AFTER_MS)',
        'data); this.setTimer(to, this.now())',
      ),
      endpoint(ACKNOWLEDGE, ''),
    ],
  ],
  ['B5', 'got one message, and sent 2, to p1', [endpoint(ACKNOWLEDGE, ACKNOWLEDGE + ACKNOWLEDGE)]],
  ['B5', 'only to its sender', [endpoint('this.send(from, ', 'this.broadcast(')]],
  [
    'B5',
    'p2 sent that when all texts had arrived',
    [endpoint('number >= below', 'number >= below - 1')],
  ],
  [
    'B5',
    'also while it sends texts of its own',
    [
      endpoint(
        ACKNOWLEDGE,
        "if (!this.owed?.has(from)) this.setTimer('ack' + from, 10); (this.owed ??= new Set()).add(from);",
      ),
      endpoint(
        'onTimer(to: TimerName): void {',
        `onTimer(to) { if (to.startsWith('ack')) { const from = to.slice(3); this.owed.delete(from);
          return this.send(from, { kind: 'ack', below: (this.deliveredFrom.get(from) ?? 0) + 1 }); }`,
      ),
      endpoint(
        'this.send(to, data);',
        "this.send(to, data); this.owed?.delete(to); this.cancelTimer('ack' + to);",
      ),
    ],
  ],
  [
    'B13',
    'again after an acknowledgement',
    [endpoint('else this.setTimer(to, RESEND_AFTER_MS)', 'else this.setTimer(to, 10)')],
  ],
  [
    'B16',
    'not for each repeated acknowledgement',
    [
      endpoint(
        '=== waiting.length) return;',
        '=== waiting.length) { this.repeats = (this.repeats ?? 0) + 1; return; }',
      ),
      endpoint(
        'data);\n    this.setTimer(to, RESEND_AFTER_MS);',
        'data); this.setTimer(to, RESEND_AFTER_MS * (1 + (this.repeats ?? 0)));',
      ),
    ],
  ],
  [
    'C2',
    'Keep the latest time of each process when its release comes',
    [contender('this.removeFirstOf(from);', 'this.removeFirstOf(from); this.heard.delete(from);')],
  ],
  [
    'C10',
    'for a user that asked for 0 ms',
    [contender("this.setTimer('leave'", "if (user.forMs > 0) this.setTimer('leave'")],
  ],
  [
    'E1',
    'leave 50 to 100 ms',
    [
      total("this.transmitToAll({ kind: 'acknowledge', time: this.time });", ''),
      total(
        'override onRequest',
        `onStart() { this.setTimer('beat', 200); }
        onAlarm() { this.transmitToAll({ kind: 'acknowledge', time: ++this.time }); this.onStart(); } onRequest`,
      ),
    ],
  ],
  [
    'G5',
    "the marker of another snapshot, 'two'",
    [
      branch(CLOSE, 'for (const open of this.recordings.values()) open.delete(from);'),
      branch("this.output('channel'", "if (channels.has(from)) this.output('channel'"),
    ],
  ],
  [
    'G5',
    "p3 had also recorded itself for the snapshot 'one'",
    [
      branch(
        'channels.get(from)?.push(amount);',
        '{ if (!channels.has(from)) break; channels.get(from).push(amount); }',
      ),
    ],
  ],
  [
    'G6',
    'A refused transfer leaves the balance as it is',
    [
      branch(' || to === this.id', ''),
      branch('this.balance -= amount;', 'this.balance -= amount; if (to === this.id) return;'),
    ],
  ],
])('%s says: %s', async (id, says, edits) => {
  const { sentence, advice } = await findingWith('lamport-clocks', edits, id);
  expect(`${sentence}. ${advice}`).toContain(says);
});
