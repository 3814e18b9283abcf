// Lab lamport-clocks explains mistakes that show only in one state of a process.

import { expect, test } from 'vitest';
import { findingWith, type Edit } from './edited-reference.ts';

async function reportOf(id: string, edit: Edit): Promise<string> {
  const { sentence, advice } = await findingWith('lamport-clocks', [edit], id);
  return `${sentence}. ${advice}`;
}

const NOTE_THE_WORD = 'this.heard.set(from, message.time);';
const EVERY_ENTRY = 'for (const process in vector) {';

test.each<readonly [id: string, mistake: string, edit: Edit, says: RegExp]>([
  [
    'E9',
    'an acknowledgement that is dropped while the queue is empty',
    [
      'total-process.ts',
      NOTE_THE_WORD,
      `if (message.kind === 'acknowledge' && this.waiting.length === 0) return; ${NOTE_THE_WORD}`,
    ],
    /word of p\d came at #\d+, before the broadcast itself.*also while the queue is empty/,
  ],
  [
    'E3',
    'words that are forgotten when the queue runs empty',
    [
      'total-process.ts',
      'number, text });',
      'number, text }); if (this.waiting.length === 0) this.heard.clear();',
    ],
    /before the broadcast itself.*keep it when the queue runs empty/,
  ],
  [
    'D5',
    'a receipt that is not counted if the process sent the message',
    [
      'vector-process.ts',
      'VectorMessage): void {',
      "VectorMessage): void { if (arguments[0] === this.id) return this.output('stamped', { event: 'receive', vector: this.vector });",
    ],
    /sent this message to itself/,
  ],
  [
    'F6',
    'a message to the process itself that sets its counter back',
    [
      'hybrid-process.ts',
      "this.tick('receive', time);",
      "if (arguments[0] === this.id) this.clock = time; this.tick('receive', time);",
    ],
    /sent this message to itself/,
  ],
  [
    'C4',
    "a peer's requests that are sorted as texts",
    [
      'contender.ts',
      'const [first] = this.queue.sort(compare);',
      `const firstOf = (process) => this.queue.filter((one) => one.process === process).map(({ time }) => time).sort()[0];
       const heads = this.queue.filter(({ time, process }) => process === this.id || time === firstOf(process));
       const [first] = heads.sort(compare);`,
    ],
    /as texts, 1\d comes before \d\b/,
  ],
  [
    'D9',
    'an own broadcast that a timer delivers',
    [
      'causal-process.ts',
      'this.deliver({ from: this.id, vector, text });',
      `this.delivered = vector; this.own = { from: this.id, number: vector[this.id], text }; this.setTimer('own', 0); }
       onAlarm() { this.output('delivered', this.own);`,
    ],
    /before its own.*delivers its own broadcast at once/,
  ],
])('%s explains %s', async (id, _mistake, edit, says) => {
  expect(await reportOf(id, edit)).toMatch(says);
});

test('D6 blames a missing entry only if the receiver never waited for one', async () => {
  const checking = (entries: string): Edit => [
    'causal-process.ts',
    EVERY_ENTRY,
    `for (const process of [from, ...${entries}]) {`,
  ];
  const firstTwo =
    'Object.keys(vector).filter((one) => one !== from && one !== this.id).slice(0, 2)';
  const report = await reportOf('D6', checking(firstTwo));
  expect(report).toContain('all of them have to fit');
  expect(report).not.toContain('undefined');
  expect(await reportOf('D6', checking('Object.keys(this.delivered)'))).toContain('undefined');
});
