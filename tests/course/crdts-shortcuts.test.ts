// Shortcuts of designs from other papers: a list with two neighbours for each insert, and relays that send less.

import { runTests } from '@netsplit/harness';
import { expect, it } from 'vitest';
import { type Edit, editedReference, findingWith, testsOf } from './edited-reference.ts';

/** The second solution keeps its text in a list, as YATA does. */
async function reportOfList(id: string, edit: Edit): Promise<string> {
  const [result] = await runTests({
    tests: (await testsOf('crdts')).filter((test) => test.id === id),
    subject: await editedReference('crdts', [edit], 'replace', 'another-solution'),
    twice: false,
  });
  return `${result?.failure?.violation.sentence}. ${result?.failure?.advice}`;
}

it.for<readonly [name: string, id: string, said: RegExp, edit: Edit]>([
  [
    'takes the next visible character as the right neighbour',
    'E14',
    /the right one is not always the next visible character/,
    [
      'text.ts',
      'const operation: Insert = [id, left.id, linkAt(document, left.next).id, letter];',
      `let right = linkAt(document, left.next);
       while (right.id !== '' && right.letter === '') right = linkAt(document, right.next);
       const operation: Insert = [id, left.id, right.id, letter];
       integrate(document, operation); change.push(operation);
       left = linkAt(document, document.links.length - 1); continue;`,
    ],
  ],
  [
    'skips tombstones in its search',
    'E14',
    /treats a tombstone like any other character/,
    ['text.ts', 'passed.push(index);', "if (other.letter === '') continue; $&"],
  ],
  [
    'does not wait for the right neighbour',
    'E3',
    /e2 got change 2 before change 0, which its writer had: check that an insert waits for every/,
    ['text.ts', 'indexes.get(rightId);', 'indexes.get(rightId) ?? 0;'],
  ],
])('crdts explains a list that %s', async ([, id, said, edit]) => {
  expect(await reportOfList(id, edit)).toMatch(said);
});

it.for<readonly [name: string, id: string, said: RegExp, ...edits: Edit[]]>([
  [
    'a remove that is taken for a copy of the next insert',
    'E19',
    /must not take that change for a copy.*A change that only removes needs a number of its own/,
    [
      'text.ts',
      "['delete', idOf(document, target)]",
      "['delete', idOf(document, target), [replica, document.counter]]",
    ],
    [
      'text.ts',
      'hide(document.list, needed);',
      'if (itemOf(document, operation[2]) === undefined) $&',
    ],
  ],
  [
    'a key of a map that only one side has, and that stays whole',
    'B5',
    /a key that only one side has/,
    [
      'sets.ts',
      'merge = join<Pair>;',
      `merge(one, other) {
         const onlyIn = (a, b) => a.entries.filter(({ item }) => !b.entries.some((twin) => twin.item[0] === item[0]));
         const { entries, ...context } = join(one, other);
         return { ...context, entries: [...new Set([...entries, ...onlyIn(one, other), ...onlyIn(other, one)])] };
       }`,
    ],
  ],
  [
    'a relay that leaves out known elements, and keeps their dots in the context',
    'C4',
    /dropped it in #\d+.*leave its dot out of the context, too/,
    [
      'deltas.ts',
      'if (isNews(this.store, message.delta)) this.take(message.delta);',
      `const { upTo } = this.store;
       const entries = message.delta.entries.filter(({ replica, number }) => number > (upTo[replica] ?? 0));
       if (isNews(this.store, message.delta)) {
         this.take(message.delta);
         this.buffer.splice(-1, 1, { ...message.delta, entries });
       }`,
    ],
  ],
  [
    'a delta that does not go back to its sender, and so is never acknowledged',
    'C12',
    /If you send no delta back to its sender/,
    ['deltas.ts', 'sequence = 0;', '$& senders = [];'],
    ['deltas.ts', 'this.take(message.delta);', '{ this.senders[this.sequence] = from; $& }'],
    ['deltas.ts', 'this.buffer.push(delta);', '$& this.senders[this.sequence] ??= this.id;'],
    [
      'deltas.ts',
      'if (missing <= 0) continue;',
      '$& if (this.senders.slice(-missing).every((sender) => sender === peer)) continue;',
    ],
  ],
  [
    'a state that is not sent to a peer with the same value',
    'A24',
    /A peer that has your value may still lack your state/,
    ['state-replica.ts', 'abstract type()', 'heard = {}; $&'],
    ['state-replica.ts', 'const before =', 'this.heard[_from] = this.type().value(state); $&'],
    [
      'state-replica.ts',
      "this.broadcast({ kind: 'State', state: this.state });",
      `for (const peer of this.peers)
         if (this.heard[peer] !== this.type().value(this.state)) this.send(peer, { kind: 'State', state: this.state });`,
    ],
  ],
])('crdts explains %s', async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('crdts', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});
