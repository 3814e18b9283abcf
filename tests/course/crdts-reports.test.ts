import { expect, it } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a remove of another replica that is not applied',
    'E1',
    /apply has to hide each character/,
    ['text.ts', 'hide(document.list, needed);', ''],
  ],
  [
    'dots that stay beside the version vector',
    'B7',
    /`loose`, which does not name milk/,
    ['dot-store.ts', 'dot.number > next && ', ''],
  ],
  [
    'an add that keeps older dots',
    'B7',
    /`entries`, which holds milk/,
    [
      'sets.ts',
      'join(removed, addition(store, replica, element))',
      'addition(store, replica, element)',
    ],
  ],
  [
    'a value that begins at 1',
    'D1',
    /Nothing has been counted yet/,
    ['handoff.ts', 'value: 0,', 'value: 1,'],
  ],
  [
    'an empty token',
    'D1',
    /p1 shows a count, but g1 still shows 0/,
    ['handoff.ts', 'amount: own.held', 'amount: 0'],
  ],
  [
    'hubs that do not merge',
    'D1',
    /Each hub shows only the count of its own phone/,
    ['handoff.ts', '...own.hubs, ', ''],
  ],
  [
    'a token that is not saved',
    'D3',
    /p1 sent g1 different messages in #\d+ and #\d+, saved nothing new, and crashed/,
    [
      'handoff-counter.ts',
      'const before = JSON.stringify(this.state);',
      'const before = this.state.value;',
    ],
    ['handoff-counter.ts', 'JSON.stringify(this.state) !==', 'this.state.value !=='],
  ],
  [
    'a slot that stays when it is filled',
    'D5',
    /a cached token was counted again/,
    ['handoff.ts', 'own.slots = own.slots.filter((slot) => slot !== filled);', ''],
  ],
];

it.for(MISTAKES)('crdts reports %s in %s', async ([, id, said, ...edits]) => {
  const [failure] = await failuresWith('crdts', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

it('shows the merge that returned a wrong value', async () => {
  const keepsAll: Edit = ['dot-store.ts', '!hasRemoved(other, entry)', 'entry !== undefined'];
  const [failure] = await failuresWith('crdts', [keepsAll], 'B3');
  expect(failure?.text).toMatch(
    /Call \d+ of \d+\n +addWinsSet\(.*\n +returned .*value: \[ 'milk' \]/,
  );
});
