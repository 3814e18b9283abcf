// Mistakes that only one scene shows for certain, and reports that once gave the advice of another mistake.

import { expect, it } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a remove that leaves one of three dots',
    'C13',
    /instead of \[\].*a remove must cancel every dot/,
    ['dot-store.ts', 'const loose = observed', '$&.slice(0, 2)'],
  ],
  [
    'a count that computes the value without the tokens',
    'D2',
    /may also contain counts that are in tokens/,
    [
      'handoff-counter.ts',
      'this.state.value += request.by;',
      'this.state.value = Math.max(this.state.value, this.state.below + this.state.held);',
    ],
  ],
  [
    'a gateway that replies only with news',
    'D3',
    /g1 has got \d+ messages from p1, and has sent it none.*Reply to every state/,
    [
      'handoff-counter.ts',
      'if (tierOf(from) > tierOf(this.id))',
      '$& if (JSON.stringify(this.state) !== before || state.value < this.state.value)',
    ],
  ],
  [
    'a slot that goes when its source holds 0',
    'D2',
    /even if the sender holds 0/,
    [
      'handoff.ts',
      'discardSlot(own, other);',
      '$& if (other.held === 0) own.slots = own.slots.filter(({ source }) => source !== other.id);',
    ],
  ],
  [
    'a merge that skips a state with the same sum',
    'A7',
    /has the value.*entry by entry/,
    [
      'counters.ts',
      'return maximum(one, other);',
      'if (Object.keys(one).length > 1 && total(one) === total(other)) return one; $&',
    ],
  ],
  [
    'a copy that shortens a range after a gap',
    'C2',
    /item3 arrives again.*greater end/,
    [
      'dot-store.ts',
      'return { entries: [...kept, ...news], upTo, loose };',
      `const [copy] = other.entries;
       const isInside = other.entries.length === 1 && isAmong(one.loose, copy);
       const rest = loose.filter((dot) => !isInside || dot.replica !== copy.replica || dot.number <= copy.number);
       return { entries: [...kept, ...news], upTo, loose: rest };`,
    ],
  ],
  [
    'a delta that is dropped because another peer has used its number',
    'C12',
    /d\d got a message of d\d in #\d+, and saved nothing new/,
    ['deltas.ts', 'sequence = 0;', '$& last = 0;'],
    [
      'deltas.ts',
      'if (isNews(this.store, message.delta)) this.take(message.delta);',
      'if (message.sequence !== this.last) { $& } this.last = message.sequence;',
    ],
  ],
  [
    'a delta that is passed on only if the size of the state changes',
    'C13',
    /d1 added milk twice.*size/,
    ['deltas.ts', 'this.take(message.delta)', 'this.take(message.delta, true)'],
    ['deltas.ts', 'take(delta: Elements)', 'take(delta, isReceived)'],
    [
      'deltas.ts',
      'this.store = join(this.store, delta);',
      'const size = JSON.stringify(this.store).length; $& const isSame = isReceived && JSON.stringify(this.store).length === size;',
    ],
    ['deltas.ts', 'this.buffer.push(delta);', 'this.buffer.push(isSame ? emptyStore() : delta);'],
  ],
  [
    'an interval that keeps a removed element',
    'C15',
    /After the remove of .*look at the buffer of d1/,
    [
      'deltas.ts',
      '.reduce(join)',
      '.reduce((one, other) => ({ ...join(one, other), entries: [...one.entries, ...other.entries] }))',
    ],
  ],
  [
    'a gateway that does not save its token',
    'D3',
    /g1 sent h1 different messages.*saved nothing new, and crashed/,
    ['handoff-counter.ts', 'mergeInto(this.state, state);', 'const { held } = this.state; $&'],
    [
      'handoff-counter.ts',
      '!== before)',
      '!== before && !(tierOf(this.id) === 1 && this.state.held < held))',
    ],
  ],
  [
    'a phone that retires once its first handoff has ended',
    'D4',
    /earlier handoff/,
    ['handoff-counter.ts', 'retiring: RequestId', 'hadToken = false; $&'],
    [
      'handoff-counter.ts',
      'private retireIfEmpty(): void {',
      '$& this.hadToken ||= this.state.tokens.length > 0;',
    ],
    ['handoff-counter.ts', 'this.state.held > 0', '($& && !this.hadToken)'],
  ],
  [
    'an early remove that replaces the one before it',
    'E15',
    /Several removes may wait/,
    [
      'text.ts',
      'const queue = [...change];',
      `$& const isEarly = (one) => one[0] === 'delete' && itemOf(document, one[1]) === undefined;
       if (change.some(isEarly))
         for (const [key, list] of waiting) waiting.set(key, list.filter((one) => !isEarly(one)));`,
    ],
  ],
  [
    'a label that waits for commits',
    'F10',
    /t3 has that write as a tentative one.*Leave commits out of the label/,
    [
      'todo-device.ts',
      'label: this.version()',
      'label: { ...this.version(), commits: this.log.committed.length }',
    ],
    [
      'todo-device.ts',
      'covers(this.version(), after)',
      'covers({ ...this.version(), commits: this.log.committed.length }, after)',
    ],
  ],
  [
    'an undo that cancels two equal writes',
    'F18',
    /exactly one write/,
    [
      'todo-list.ts',
      'standing.splice(latest, 1);',
      'standing.splice(0, Infinity, ...standing.filter((one) => JSON.stringify(one) !== JSON.stringify(standing[latest])));',
    ],
  ],
];

it.for(MISTAKES)('crdts reports %s in %s', async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('crdts', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});
