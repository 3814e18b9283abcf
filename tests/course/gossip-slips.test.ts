import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

// Slips of a first solution. The report has to tell each one from the others that break the same rule.

const SITE = 'rumour-site.ts';
const LEARN = 'this.learn(rumour, message.manner);';
const STORE = "state.contact = message.knew ? 'unnecessary' : 'useful';";
const IS_STALE = "state?.contact !== 'unanswered' || cycle !== cycleAt(this.now())";
const DRAW = 'const [partner] = sample(this.random, this.peers, 1);';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a counter that has to exceed k',
    'A3',
    /No site has lost interest yet.*counter >= k/,
    [SITE, 'state.counter >= manner.k', 'state.counter > manner.k'],
  ],
  [
    'a counter that a known rumour sets back',
    'A3',
    /also heard the rumour again \(#\d+\).*must not set the counter back/,
    [SITE, LEARN, '$& const hot = this.hot.get(rumour); if (hot) hot.counter = 0;'],
  ],
  [
    'a late answer that replaces a useful one',
    'A15',
    /Then s1 got the late answer to its contact of cycle 1.*whatever it says/,
    [SITE, IS_STALE, 'state === undefined || (cycle !== cycleAt(this.now()) && !message.knew)'],
  ],
  [
    'one counter for all rumours',
    'A4',
    /also spread "[^"]+".*one counter for all/,
    [SITE, 'hot = new Map<string, HotRumour>();', '$& counter = 0;'],
    [SITE, 'state.counter = 0', 'this.counter = 0'],
    [SITE, 'state.counter += 1', 'this.counter += 1'],
    [SITE, 'state.counter >=', 'this.counter >='],
  ],
  [
    'a useless answer that counts for all hot rumours',
    'A4',
    /^(?!.*Check the manner).*also got an answer about "[^"]+".*by message\.rumour/,
    [
      SITE,
      STORE,
      "$& for (const one of this.hot.values()) if (message.knew && one.contact === 'useful') one.contact = 'unnecessary';",
    ],
  ],
  [
    'a counter that is never set back',
    'A4',
    /^(?!.*one counter for all).*sets the counter back to 0/,
    [SITE, 'state.counter = 0;', ''],
  ],
  [
    'a site that judges by the manner of its latest rumour',
    'A4',
    /Check the manner, too/,
    [
      SITE,
      'const { manner, contact } = state;',
      'const { contact } = state; const { manner } = [...this.hot.values()].at(-1) ?? state;',
    ],
  ],
  [
    'a site that removes another rumour than the one that ends',
    'A6',
    /had lost interest.*remove that very rumour/,
    [SITE, 'this.hot.delete(rumour);', "this.hot.delete([...this.hot.keys()][0] ?? '');"],
  ],
  [
    'a half that is rounded',
    'D1',
    /It rounded half of the sum.*Do not round/,
    ['aggregator.ts', 'this.sum /= 2;', 'this.sum = Math.floor(this.sum / 2);'],
  ],
  [
    'no output after a transfer has left',
    'D1',
    /sent a transfer at #\d+, and output nothing then.*also when you give/,
    ['aggregator.ts', 'this.send(to, transfer);\n    this.show();', 'this.send(to, transfer);'],
  ],
  [
    'a site that tries a silent partner once more',
    'A10',
    /each time chose s4 again.*do not repeat a contact/,
    [SITE, 'counter: number;', '$& again?: string | undefined;'],
    [
      SITE,
      DRAW,
      "const again = state.contact === 'unanswered' ? state.again : undefined; const partner = again ?? this.random.pick(this.peers); state.again = again ? undefined : partner;",
    ],
  ],
  [
    'a site that avoids a silent partner for one cycle',
    'A10',
    /never chose s4 again in the next cycle.*also from those that did not answer/,
    [SITE, 'counter: number;', '$& to?: string | undefined;'],
    [
      SITE,
      DRAW,
      "const partner = this.random.pick(this.peers.filter((to) => state.contact !== 'unanswered' || to !== state.to)); state.to = partner;",
    ],
  ],
];

it.for(MISTAKES)('gossip reports %s in %s', async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('gossip', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});

// The paper allows both, and neither changes the contacts that a rumour gets.
const ALLOWED: readonly (readonly [name: string, ids: string, ...edits: Edit[]])[] = [
  [
    'draws one partner for all rumours of a cycle',
    'A3 A7 A10',
    [SITE, 'override onTimer(): void {', "to = ''; $& this.to = this.random.pick(this.peers);"],
    [SITE, DRAW, 'const partner = this.to;'],
  ],
  [
    'judges a contact as soon as its answer comes',
    'A3 A10 A15',
    [
      SITE,
      STORE,
      "$& if (this.isTired(state)) { this.hot.delete(rumour); this.output('tired', { rumour }); } state.contact = 'none';",
    ],
  ],
];

it.for(ALLOWED)('gossip passes a site that %s', async ([, ids, ...edits]) => {
  expect(sentencesOf(await failuresWith('gossip', edits, ids))).toEqual([]);
});
