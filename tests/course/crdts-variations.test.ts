// Designs that the handout allows, in the scenes that depend most on timing and buffers.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const roundsOf = (file: string, delayMs: number): Edit[] => {
  const timer: Edit = [file, "'gossip', GOSSIP_MS", `'gossip', ${delayMs}`];
  // One for onStart, and one for onTimer.
  return [timer, timer];
};
const slowRounds = (file: string): Edit[] => roundsOf(file, 500);

const DESIGNS: readonly (readonly [name: string, ids: string, ...edits: Edit[]])[] = [
  [
    'rounds of half a second',
    'A23 A24 A26 A27 A28 C4 C23 C24 C26 C28 C29 D9 D11 D13 D14 D23 D24 D25 D29 D30 D31 D32 D33 F12 F19 F20 F22 F27 F29 F31 F32',
    ...['state-replica.ts', 'deltas.ts', 'handoff-counter.ts', 'todo-device.ts'].flatMap(
      slowRounds,
    ),
  ],
  [
    'a message with only the oldest 20 writes that its peer lacks',
    'F32',
    [
      'todo-device.ts',
      'this.log.committed.slice(commits)',
      'this.log.committed.slice(commits, commits + 20)',
    ],
    ['todo-device.ts', 'newerThan(message.version, this.log.tentative)', '$&.slice(0, 20)'],
  ],
  ['a first round after the last random cut', 'A10 B9', ...roundsOf('state-replica.ts', 1400)],
  [
    'news that is sent at once',
    'A23 A24 A26 A27 A28 C4 C23 C24 C26 C28 C29 D9 D11 D13 D14 D23 D24 D25 D29 D30 D31 D32 D33 F12 F19 F20 F22 F27 F29 F31 F32',
    ['state-replica.ts', "this.respond(id, { kind: 'done' });", '$& this.onTimer();'],
    ['deltas.ts', 'this.disk.sync();', '$& this.onTimer();'],
    ['handoff-counter.ts', 'this.disk.sync();', '$& this.onTimer();'],
    [
      'todo-device.ts',
      'time, update });\n    this.reorder();',
      "$& this.broadcast({ kind: 'Writes', commits: 0, ...this.log });",
    ],
  ],
  [
    'a buffer of one delta',
    'C4 C16 C23 C24 C26 C28 C29',
    ['deltas.ts', 'this.buffer.push(delta);', 'this.buffer = [delta];'],
  ],
  [
    'a phone that stays with one gateway until it is silent',
    'D9 D11 D13 D14 D23 D24 D25 D29 D30 D31 D32 D33',
    ['handoff-counter.ts', 'override onStart', 'gateway = 0; silence = 0; $&'],
    ['handoff-counter.ts', 'mergeInto(this.state, state);', '$& this.silence = 0;'],
    [
      'handoff-counter.ts',
      'for (const peer of this.peers) {',
      `if (++this.silence % 5 === 0) this.gateway += 1;
      const gateways = this.peers.filter((peer) => tierOf(peer) === 1);
      $&
      const isChosen = peer === gateways[this.gateway % gateways.length];
      const hasToken = this.state.tokens.some(({ destination }) => destination === peer);
      if (tier === PHONE_TIER && !isChosen && !hasToken) continue;`,
    ],
  ],
  [
    'a phone that retires when a gateway has saved copies of its tokens',
    'D23 D29',
    [
      'handoff-counter.ts',
      'this.sendState(from);',
      `$&
      const copies = JSON.stringify(state.tokens);
      const isCached = this.state.tokens.every((token) => copies.includes(JSON.stringify(token)));
      if (this.retiring !== undefined && this.state.held === 0 && isCached) {
        this.respond(this.retiring, { kind: 'done' });
        this.retiring = undefined;
      }`,
    ],
  ],
  [
    'a phone that stops its rounds when it has retired',
    'D11 D14 D23 D29',
    ['handoff-counter.ts', 'this.retiring = undefined;', "$& this.cancelTimer('gossip');"],
  ],
  [
    'a buffer of two deltas, and acknowledgements that wait for a slow round',
    'C4 C10 C28 C29',
    ...slowRounds('deltas.ts'),
    ['deltas.ts', 'this.buffer.push(delta);', 'this.buffer = [...this.buffer, delta].slice(-2);'],
    ['deltas.ts', 'override onStart', 'due = []; $&'],
    [
      'deltas.ts',
      "this.send(from, { kind: 'Ack', sequence: message.sequence });",
      'this.due.push([from, message.sequence]);',
    ],
    [
      'deltas.ts',
      'onTimer(): void {',
      "$& for (const [to, sequence] of this.due.splice(0)) this.send(to, { kind: 'Ack', sequence });",
    ],
  ],
  [
    'null as the delta of a remove without an effect',
    'C1',
    [
      'deltas.ts',
      'delta = setDelta;',
      `delta = (store, update, writer) =>
        update.kind === 'add' || itemsOf(store).includes(update.element) ? setDelta(store, update, writer) : null;`,
    ],
    [
      'deltas.ts',
      'join<string>',
      '(one, other) => join(one ?? emptyStore(), other ?? emptyStore())',
    ],
    ['deltas.ts', 'value = itemsOf', 'value = (store) => itemsOf(store ?? emptyStore())'],
  ],
];

it.for(DESIGNS)('crdts accepts %s in %s', { timeout: 120_000 }, async ([, ids, ...edits]) => {
  expect(sentencesOf(await failuresWith('crdts', edits, ids))).toEqual([]);
});
