import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import type { Member } from '../../given.ts';
import { expectLists } from './expect-lists.ts';

const KEYS = Array.from({ length: 40 }, (_, index) => `k${index + 1}`);
const COPIES = 2;

const CASES: readonly { members: readonly Member[]; rule: string; advice?: string }[] = [
  {
    members: [{ name: 'a' }, { name: 'b' }, { name: 'c', zone: 'x' }],
    rule: 'a and b name no zone, so each is a zone of its own',
  },
  {
    members: [
      { name: 'a', zone: '' },
      { name: 'b', zone: '' },
      { name: 'c', zone: 'x' },
    ],
    rule: "a and b share the zone '', which is a name like any other",
  },
  {
    members: [
      { name: 'a', zone: 'constructor' },
      { name: 'b', zone: 'constructor' },
      { name: 'c', zone: 'x' },
    ],
    rule: "a and b share the zone 'constructor'",
    advice:
      'A zone may be any text, also one that every plain object seems to have. Keep the zones in a Set.',
  },
  {
    members: [
      { name: 'a', zone: '', weight: 500 },
      { name: 'b', zone: '' },
      { name: 'c', zone: 'x' },
    ],
    rule: "a has the weight 500, so a walk may pass more than a thousand points. a and b share the zone ''",
    advice:
      'Set no limit on the walk, except one whole round of the ring. Give each member the points of its weight.',
  },
  {
    members: [
      ...Array.from({ length: 40 }, (_, index) => ({ name: `n${index + 1}`, zone: 'y' })),
      { name: 'c', zone: 'x' },
    ],
    rule: 'n1 to n40 share the zone y',
    advice:
      'A walk may pass over dozens of members before it meets another zone. Do not end it after some number of members, but when the list is complete or the ring ends.',
  },
];

export const onlyAMissingZoneIsNone = labTest<ConsistentHashing>({
  id: 'B7',
  title:
    'members without a zone share none, and members of the empty zone share one, also on a long walk',
  reading: { work: 'decandia-2007', section: '4.3 Replication' },
  guide:
    "First make B2 to B4 pass. Never pass over a member whose zone is undefined. Test that with === undefined: `if (zone)` and `zone ?? ''` both confuse no zone with the zone ''.",
  run: async (subject) => {
    const functions = subject.functions();
    for (const { members, rule, advice } of CASES) {
      const zones = `${rule}, and c is in the zone x`;
      expectLists(functions, { members, copies: COPIES, keys: KEYS, zones, advice });
    }
  },
});
