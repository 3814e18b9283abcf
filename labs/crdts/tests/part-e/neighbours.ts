// Part E: a text may keep runs of characters, and place each between two neighbours. Random sessions rarely show its mistakes.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { FUGUE } from '../readings.ts';
import { expectRightSession, SYNC_ALL, type TextStep, WRITERS } from '../text-rules.ts';
import { edits, gets } from './text-cases.ts';

interface Session {
  readonly steps: readonly TextStep[];
  readonly advice: string;
}

const EARLY_CHANGES: readonly Session[] = [
  {
    steps: [edits('e1', 0, 'ab'), ...gets('e2', 0), edits('e2', 0, 'x'), ...gets('e3', 1, 0)],
    advice:
      'An insert waits for every character that it names: a right neighbour, too, or the parent of a left child.',
  },
  {
    steps: [edits('e1', 0, 'a'), edits('e1', 1, 'b'), edits('e1', 0, 'c'), ...gets('e2', 0, 2, 1)],
    advice:
      'A change may overtake an earlier one of its writer that it does not need. If you tell copies by the greatest number of each writer, hold a change back until all smaller numbers have come.',
  },
  {
    steps: [
      edits('e1', 0, 'a'),
      edits('e1', 0, '', 1),
      edits('e1', 0, 'b'),
      ...gets('e2', 0, 2, 1),
    ],
    advice:
      'A change that only removes needs a number of its own, if you tell copies by their numbers. The number of the next character does not do: that character may arrive first. Or apply every copy of a remove, which does no harm.',
  },
];

const SPLIT_TOMBSTONE: Session = {
  steps: [
    edits('e1', 0, 'abc'),
    ...gets('e2', 0),
    edits('e1', 0, '', 2),
    edits('e2', 1, 'x'),
    ...gets('e1', 2),
    edits('e1', 2, 'y'),
  ],
  advice:
    'An insert may arrive between two removed characters, and positions count neither of them. If you split a removed run, both halves stay removed.',
};

const SIBLINGS = 'Order siblings by their ids, each with its whole subtree.';
const SPLIT = `${SIBLINGS} If you split a run, its second half follows the last character of the first, and not the left neighbour of the run.`;
const SEARCH = `${SIBLINGS} If you search between two neighbours, a greater sibling ends the search only if it has your right neighbour, and you pass a descendant only with its ancestor.`;
const JOIN = `${SIBLINGS} If you keep runs, join two only if the second was typed behind the first, and before the same right neighbour. That holds for removed runs, too.`;

function concurrentInserts(one: string, two: string, three: string): readonly Session[] {
  const shared = [edits(one, 0, 'a'), ...SYNC_ALL];
  // The ids of a and b are consecutive, but only b was typed before x.
  const resumed = [...shared, edits(two, 1, 'x'), ...gets(one, 1), edits(one, 1, 'b')];
  return [
    { steps: [...shared, edits(one, 1, 'b'), edits(two, 1, 'x')], advice: SPLIT },
    {
      steps: [
        edits(one, 0, 'a'),
        ...gets(two, 0),
        edits(two, 0, 'xz'),
        edits(two, 1, 'y'),
        edits(three, 0, 'b'),
      ],
      advice: SEARCH,
    },
    { steps: [...resumed, edits(three, 1, 'y')], advice: JOIN },
    { steps: [...resumed, edits(one, 0, '', 2), edits(three, 1, 'y')], advice: JOIN },
  ];
}

/** The names decide between siblings, so a mistake may show with only one order of the writers. */
function inEveryOrder(): readonly Session[] {
  const sessions = WRITERS.flatMap((one) => {
    const [two = '', three = ''] = WRITERS.filter((name) => name !== one);
    return [...concurrentInserts(one, two, three), ...concurrentInserts(one, three, two)];
  });
  // A wrong split or search also fails the later sessions, whose advice would mislead.
  return [SPLIT, SEARCH, JOIN].flatMap((kind) => sessions.filter(({ advice }) => advice === kind));
}

export const changedNeighbours = labTest<Crdts>({
  id: 'E19',
  title: 'an insert keeps its place when its neighbours are late, removed or no longer adjacent',
  reading: FUGUE,
  guide: 'First make E2 and E3 pass.',
  run: async (subject) => {
    for (const { steps, advice } of [...EARLY_CHANGES, SPLIT_TOMBSTONE, ...inEveryOrder()])
      expectRightSession(subject.functions(), [...steps, ...SYNC_ALL], [], advice);
  },
});
