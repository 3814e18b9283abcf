import { runTests } from '@netsplit/harness';
import { expect, it } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

// In these mistakes a node leaves out a step. The report has to name that step, and not a later one.

const HEAR_OF = 'if (!isMissingSome(this.texts, digest)) return;';
const ANSWER = 'unknownTo(this.texts, message.digest)';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a graft timer that is not set again after a partition',
    'C4',
    /has not asked b\d+ for it/,
    ['broadcaster.ts', 'if (this.richer.size === 0)', '$& if (this.now() < 60_000)'],
  ],
  [
    'a graft timer that only half of the nodes set again',
    'C4',
    /has not asked b\d+ for it/,
    [
      'broadcaster.ts',
      'if (this.richer.size === 0)',
      '$& if (this.now() < 60_000 || Number(this.id.slice(1)) < 13)',
    ],
  ],
  [
    'digests that are ignored on the links of the tree',
    'C5',
    /has not asked.*also on a link of the tree/,
    ['broadcaster.ts', HEAR_OF, `if (this.eager.has(from)) return; ${HEAR_OF}`],
  ],
  [
    'a graft timer that each digest sets back',
    'C9',
    /timer 'graft' of \w+ is set, and has not fired.*replaces/,
    ['broadcaster.ts', HEAR_OF, `${HEAR_OF} this.setTimer('graft', 1500);`],
  ],
  [
    'an answer without the texts of the asker',
    'C6',
    /got graft from \w+, and has not sent the text/,
    ['broadcaster.ts', ANSWER, `${ANSWER}.filter((one) => !one.source.startsWith(from))`],
  ],
  [
    'no contact while a site has only dormant certificates',
    'B12',
    /s\d has begun no contact since/,
    [
      'replica.ts',
      'if (partner !== undefined) {',
      'if (partner !== undefined && (this.entries.size > 0 || this.dormant.size === 0)) {',
    ],
  ],
  [
    'a dormant certificate in the checksum',
    'B6',
    /Leave dormant certificates out of both checksums/,
    [
      'replica.ts',
      'checksum(this.versions())',
      'checksum([...this.versions(), ...[...this.dormant.values()].map(versionOf)])',
    ],
  ],
  [
    'no output for a certificate that replaces another',
    'B10',
    /got a newer certificate, and did not output that change/,
    [
      'replica.ts',
      'this.keep(entry);',
      "{ const old = this.entries.get(entry.key); if (entry.kind !== 'item' && old?.kind === entry.kind) { this.entries.set(entry.key, entry); this.retire(); } else this.keep(entry); }",
    ],
  ],
  [
    'an activation at the time of the deleted item',
    'B10',
    /activation \d ms, long before the deletion/,
    [
      'replica.ts',
      'peers, random, nowMs });',
      'peers, random, nowMs: this.versionOf(request.key)?.stamp.time ?? nowMs });',
    ],
  ],
  [
    'no output after a restart',
    'D5',
    /has not output its mass since its restart/,
    [
      'aggregator.ts',
      'this.added.clear();\n    this.show();',
      'this.added.clear(); if (epoch === 1) this.show();',
    ],
  ],
  [
    'feedback that counts for another rumour',
    'A4',
    /the partner s\d+ also answered about/,
    [
      'rumour-site.ts',
      "state.contact = message.knew ? 'unnecessary' : 'useful';",
      "$& for (const one of this.hot.values()) if (!message.knew && one.to === from) one.contact = 'useful';",
    ],
    ['rumour-site.ts', "state.contact = 'unanswered';", '$& state.to = partner;'],
    ['rumour-site.ts', 'counter: number;', '$& to?: string;'],
  ],
];

it.for(MISTAKES)('gossip reports %s in %s', async ([, id, said, ...edits]) => {
  const tests = (await testsOf('gossip')).filter((one) => one.id === id);
  const subject = await editedReference('gossip', edits);
  // Few cases of B10 delete a key twice, so this runs as many as a student does.
  const failure = (await runTests({ tests, subject, runs: 100, twice: false }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
