import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const NO_REPAIR: Edit = ['member.ts', 'this.compareWithSomebody();', ''];
const COUNTS_ANEW: Edit = [
  'member.ts',
  'this.setMember(true);',
  'this.setMember(true); this.requests = 0;',
];

describe('without the repair of part G, F10', { timeout: 120_000 }, () => {
  test('accepts a right member', async () => {
    expect(sentencesOf(await failuresWith('consistent-hashing', [NO_REPAIR], 'F10'))).toEqual([]);
  });

  test('rejects a member that counts its writes anew after a join', async () => {
    const failures = await failuresWith('consistent-hashing', [NO_REPAIR, COUNTS_ANEW], 'F10');
    expect(sentencesOf(failures)).toEqual([expect.stringMatching(/left, joined again/)]);
  });
});

test('the tests of the steps before repair need no repair', { timeout: 120_000 }, async () => {
  const failures = await failuresWith('consistent-hashing', [NO_REPAIR], 'G1 G2 G7 G8 G10');
  expect(sentencesOf(failures)).toEqual([]);
});

const retryAfter = (delay: string): Edit => ['member.ts', 'name, RETRY_AFTER_MS', `name, ${delay}`];

const DESIGNS: readonly (readonly [name: string, ids: string, ...edits: Edit[]])[] = [
  [
    'members in another order',
    'E3',
    ['member.ts', 'members: this.membersNow()', '$&.toReversed()'],
  ],
  [
    'a member that hands a new key on at once',
    'E4',
    NO_REPAIR,
    [
      'member.ts',
      'this.kept.set(key, after);',
      '$& if (before.length === 0) this.setTimer(SETTLE, 0);',
    ],
  ],
  [
    'repairs that wait for the next round',
    'F5',
    NO_REPAIR,
    ['member.ts', 'requests = 0;', '$& repairs = [];'],
    [
      'member.ts',
      'this.store(node, key, standing, REPAIR)',
      'this.repairs.push([node, key, standing])',
    ],
    [
      'member.ts',
      'private settle(): void {',
      '$& for (const repair of this.repairs.splice(0)) this.store(...repair, REPAIR);',
    ],
  ],
  [
    'a read that asks for the names of the versions first',
    'F5',
    NO_REPAIR,
    [
      'member.ts',
      "case 'fetch': {",
      `case 'names': {
        const own = this.allOf(message.key);
        if (isSame(own, message.names)) this.answered(message.purpose, from, own);
        else this.send(from, { ...message, kind: 'fetch' });
        return;
      }
      $& if (message.names === undefined) {
        const names = this.allOf(message.key).map(({ dot }) => ({ dot }));
        return this.send(from, { ...message, kind: 'names', names });
      }`,
    ],
  ],
  ['retries on a common tick', 'G1', retryAfter('20 - (this.now() % 20)')],
  ['a retry each second', 'G1', retryAfter('1000')],
  [
    'a keeper that holds a further hint, and does not count it',
    'G1',
    [
      'member.ts',
      'if (standIn !== undefined)',
      'this.keepFor(keeper, request.key, request.versions); $&',
    ],
  ],
];

test.for(DESIGNS)(
  'consistent-hashing accepts %s in %s',
  { timeout: 120_000 },
  async ([, ids, ...edits]) => {
    expect(sentencesOf(await failuresWith('consistent-hashing', edits, ids))).toEqual([]);
  },
);

const MISTAKES: readonly (readonly [
  name: string,
  id: string,
  said: RegExp,
  was: string,
  now: string,
])[] = [
  ['names without a separator', 'F10', /separator/, 'dot: name,', "dot: name.replace(':', ''),"],
  [
    'a new name for a waiting write',
    'F10',
    /Name a write once/,
    '...request, tries: 0,',
    '$& versions: request.versions.map((one) => ({ ...one, dot: newName })),',
  ],
  [
    'stand-ins for every request once there is a hint',
    'G3',
    /not sloppy/,
    'if (request.sloppy &&',
    'if ((request.sloppy || this.hints.size > 0) &&',
  ],
  [
    'a sloppy quorum that shrinks with the ring',
    'G3',
    /only two members/,
    'key, needed, sloppy,',
    'key, needed: sloppy ? Math.min(needed, this.membersNow().length) : needed, sloppy,',
  ],
  [
    'no repair of a copy with more versions',
    'G4',
    /more versions may be the stale/,
    'hasAll(known ?? [], versions)',
    '$& || known?.length > versions.length',
  ],
  [
    'a handover that deletes hints',
    'G8',
    /does not cover the hint/,
    'this.kept.delete(key);',
    '$& this.hints.get(keeper)?.delete(key);',
  ],
  [
    'a delivered hint that deletes the copy',
    'G8',
    /does not cover the copy/,
    'forKeeper.delete(key);',
    '$& if (this.handovers.has(key)) this.kept.delete(key);',
  ],
  [
    'a former member that confirms a hint and drops it',
    'G8',
    /former keeper confirms a hint/,
    'if (keeper === this.id) this.keep(key, versions);',
    'if (purpose === HINT && !this.isMember()) {} else $&',
  ],
  [
    'a hint that joins a handover under way',
    'G8',
    /earlier confirmations count no more/,
    'else this.keep(key, versions);',
    'else this.kept.set(key, this.allOf(key));',
  ],
];

test.for(MISTAKES)(
  'consistent-hashing rejects %s in %s',
  { timeout: 120_000 },
  async ([, id, said, was, now]) => {
    const [failure] = await failuresWith('consistent-hashing', [['member.ts', was, now]], id);
    expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
  },
);

const RARE_MISTAKES: readonly (readonly [
  name: string,
  id: string,
  said: RegExp,
  ...edits: Edit[],
])[] = [
  [
    'a tie that the names of the points decide',
    'A3',
    /not those of their points/,
    ['ring.ts', 'a.name < b.name', 'pointName(a.name, 0) < pointName(b.name, 0)'],
  ],
  [
    'a store whose ring is not closed',
    'E2',
    /after the last point/,
    ['ring.ts', 'index === places.length ? 0 : index', 'Math.min(index, places.length - 1)'],
  ],
  [
    'a leaver that stops asking',
    'E12',
    /still answers the requests that it took/,
    [
      'member.ts',
      '} else {\n      this.ask(name);',
      '} else if (this.isMember()) {\n      this.ask(name);',
    ],
  ],
  [
    'a handover of one of two values',
    'F8',
    /every version/,
    [
      'member.ts',
      'this.store(keeper, key, versions, purpose)',
      'this.store(keeper, key, versions.slice(-1), purpose)',
    ],
    NO_REPAIR,
  ],
  [
    'a quorum that only an answer completes',
    'F13',
    /count the answers again/,
    ['member.ts', 'this.askAnew();', ''],
    [
      'member.ts',
      'request.answers.size < request.needed',
      'this.membersNow().filter((one) => request.answers.has(one)).length < request.needed',
    ],
  ],
  [
    'a member that never stands in itself',
    'G2',
    /count its own answer/,
    [
      'member.ts',
      'if (standIn !== undefined)',
      'if (standIn !== undefined && standIn !== this.id)',
    ],
  ],
  [
    'a hint that is sent once when its keeper has left',
    'G2',
    /Hand such a hint over like a key/,
    [
      'member.ts',
      'else this.keep(key, versions);',
      'else for (const to of preferences.listFor(key, this.copies)) this.store(to, key, versions, REPAIR);',
    ],
  ],
  [
    'a leave that waits for an empty table of hints',
    'G6',
    /empty entry/,
    ['member.ts', 'if (forKeeper.size === 0) this.hints.delete(keeper);', ''],
  ],
  [
    'a look that lists the hints of other keys',
    'G10',
    /nobody wrote/,
    [
      'member.ts',
      'if (forKeeper.has(key)) hints[keeper] = valuesOf(forKeeper.get(key));',
      'hints[keeper] = valuesOf([...forKeeper.values()].flat());',
    ],
  ],
  [
    'a new keeper that still counts as a stand-in',
    'G11',
    /stands in for nobody any more/,
    [
      'member.ts',
      'if (standIn !== undefined)',
      'if (standIn === this.id) request.covered ??= keeper; else if (request.covered === keeper) continue; $&',
    ],
  ],
];

test.for(RARE_MISTAKES)(
  'consistent-hashing explains %s in %s',
  { timeout: 120_000 },
  async ([, id, said, ...edits]) => {
    const { sentence, advice } = await findingWith('consistent-hashing', edits, id);
    expect(`${sentence}. ${advice}`).toMatch(said);
  },
);
