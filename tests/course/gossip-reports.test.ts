import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Edit, failuresWith, findingWith, testsOf } from './edited-reference.ts';

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a certificate without an output',
    'B1',
    /did not output a change.*output\('changed', …\).*no entry before/,
    [
      'replica.ts',
      'if (before?.time !== stamp.time ||',
      "if (before === undefined ? entry.kind === 'item' : before.time !== stamp.time ||",
    ],
  ],
  [
    'a stamp that ignores a certificate',
    'B1',
    /a second version.*A death certificate is such an entry/,
    ['version.ts', 'held?.stamp.time ?? 0', 'held?.activatedMs === null ? held.stamp.time : -1'],
    [
      'replica.ts',
      "this.keep({ kind: 'item'",
      'if (stamp.time > (this.versionOf(key)?.stamp.time ?? -1)) $&',
    ],
  ],
  [
    'digests to all peers',
    'C8',
    /which is not its neighbour/,
    ['broadcaster.ts', 'neighboursOf(this.id, this.peers)', '[...this.peers]'],
  ],
  ...(
    [
      ['B2', 'the site of a stamp', "stamp: { ...one.stamp, site: '' }"],
      ['B13', 'the activation of a certificate', 'activatedMs: null'],
    ] as const
  ).map(
    ([id, part, field]) =>
      [
        `a checksum without ${part}`,
        id,
        new RegExp(`sent no digest.*must change with ${part}`),
        ['replica.ts', 'import { checksum,', 'import { checksum as sumOf,'],
        [
          'replica.ts',
          '/**',
          `const checksum = (all: Version[]) => sumOf(all.map((one) => ({ ...one, ${field} })));\n/**`,
        ],
      ] as const,
  ),
  [
    'a rumour that is cut at a colon',
    'A9',
    /spread "news", but no request or message.*do not split/,
    [
      'rumour-site.ts',
      "kind: 'rumour',\n      rumour,",
      "kind: 'rumour', rumour: rumour.split(':')[0] ?? '',",
    ],
  ],
  [
    'a text that goes back',
    'C8',
    /and sent it back there in #\d+/,
    ['thrifty-broadcaster.ts', '(it.from === neighbour ? [] : it.texts)', 'it.texts'],
  ],
  [
    'too many digests',
    'C8',
    /messages without a text in \d+ ms.*once a second/,
    ['broadcaster.ts', 'ANNOUNCE_EVERY_MS = 1000', 'ANNOUNCE_EVERY_MS = 200'],
  ],
  [
    'one number for all texts',
    'C2',
    /not even the node.*a new number/,
    ['broadcaster.ts', 'this.broadcasts += 1;', ''],
  ],
  [
    'no output of a text',
    'C1',
    /not even b25/,
    ['broadcaster.ts', "this.output('delivered', { text })", 'void text'],
  ],
  [
    'a thrifty node that takes all timers',
    'C15',
    /super\.onTimer/,
    ['thrifty-broadcaster.ts', "timer === 'batch'", 'timer.length > 0'],
  ],
  [
    'a checksum without certificates',
    'B17',
    /checksum covers active certificates/,
    [
      'replica.ts',
      'checksum(this.versions())',
      'checksum(this.versions().filter((one) => one.activatedMs === null))',
    ],
    [
      'replica.ts',
      'checksum(versions)',
      'checksum(versions.filter((one) => one.activatedMs === null))',
    ],
  ],
  [
    'an ignored update',
    'B2',
    /s2 got that entry in an update/,
    ['replica.ts', 'return this.update(from, message);', 'return;'],
  ],
  [
    'stamps that are never newer',
    'B2',
    /No update has brought s2/,
    ['version.ts', 'return order > 0;', 'return false;'],
  ],
  [
    'a silent awakening',
    'B6',
    /sent the certificate again/,
    ['replica.ts', "this.output('awakened', { key, stamp: certificate.stamp });", ''],
  ],
  [
    'a dormant time that counts from the stamp',
    'B13',
    /its checksum changed\. Count ACTIVE_MS/,
    [
      'replica.ts',
      "stageOf(certificate, this.now()) === 'over'",
      'this.now() >= certificate.stamp.time + 220_000',
    ],
  ],
  [
    'an ignored activation',
    'B13',
    /its checksum stayed the same\. At equal stamps, take/,
    ['version.ts', '(version.activatedMs ?? 0) > (held.activatedMs ?? 0)', 'false'],
  ],
  [
    'an old item that is taken in silence',
    'B11',
    /stands for two values.*take only a newer one/,
    [
      'replica.ts',
      'this.keep(entry);',
      "this.keep(entry); else if (entry.kind === 'item' && this.entries.get(entry.key)?.kind === 'item') this.entries.set(entry.key, entry);",
    ],
  ],
  [
    'a timer that is not set again',
    'A2',
    /only once.*set it again/,
    ['rumour-site.ts', 'this.hot.size > 0', 'false'],
  ],
  [
    'a wrong coin',
    'A3',
    /Check that probability/,
    ['rumour-site.ts', '1 / manner.k', '2 / manner.k'],
  ],

  [
    'a rumour that is not learned',
    'A1',
    /got "tea" at #\d+, and has not output/,
    ['rumour-site.ts', 'this.learn(rumour, message.manner);', ''],
  ],
  [
    'a judgement before the first contact',
    'A3',
    /had not spread it yet/,
    ['rumour-site.ts', "if (contact === 'none') return false;", ''],
  ],
  [
    'the wrong side of the coin',
    'A3',
    /k = 1.*probability to stop/,
    ['rumour-site.ts', '1 / manner.k', '1 - 1 / manner.k'],
  ],
  [
    'no deletion',
    'B1',
    /death certificate/,
    ['replica.ts', "case 'delete': {", "case 'delete': { if (request.key) return;"],
  ],
  [
    'a push that pulls',
    'B2',
    /asked for entries in a push/,
    ['replica.ts', "direction === 'push' ? [] : ", ''],
  ],
  [
    'a pull that pushes',
    'B2',
    /sent entries in a pull/,
    ['replica.ts', "direction === 'pull' ? [] : ", ''],
  ],
  [
    'no output for the entry of another site',
    'B3',
    /has output no change of that key/,
    ['replica.ts', "this.output('changed'", "if (stamp.site === this.id) this.output('changed'"],
  ],
  [
    'a certificate that never awakens',
    'B6',
    /retains the certificate, and got the old item/,
    ['replica.ts', '|| activatedMs !== null', '|| key'],
  ],
  [
    'an awakening with the old activation',
    'B6',
    /set its activatedMs to this\.now/,
    [
      'replica.ts',
      'this.keep(activate(certificate, this.now()));',
      'this.entries.set(key, certificate);',
    ],
  ],
  [
    'an age that counts from the stamp',
    'B12',
    /not from its stamp/,
    ['death-certificate.ts', '{ activatedMs }: Death', '{ stamp: { time: activatedMs } }: Death'],
  ],
  [
    'no receipts',
    'D1',
    /got that transfer at #\d+, and sent no receipt/,
    ['aggregator.ts', "this.send(from, { kind: 'receipt', epoch, number });", ''],
    ['aggregator.ts', 'unacknowledged.set(to, transfer);', ''],
  ],
  [
    'a retry after the receipt',
    'D1',
    /although its receipt had come at #\d+/,
    ['aggregator.ts', 'this.unacknowledged.delete(from)', 'void from'],
    ['aggregator.ts', 'this.random, ready', 'this.random, peers'],
  ],
  [
    'one number for all senders',
    'D1',
    /Each sender counts for itself/,
    ['aggregator.ts', 'added.get(from)', "added.get('')"],
    ['aggregator.ts', 'added.set(from', "added.set(''"],
  ],
  [
    'a text that is not passed on',
    'C1',
    /and has sent it to no other node/,
    [
      'broadcaster.ts',
      '  override onStart(',
      '  override send(to: NodeId, message: TreeMessage): void { if (this.broadcasts > 0) super.send(to, message); }\n  override onStart(',
    ],
  ],
  [
    'an early graft',
    'C2',
    /after asking it got that text along the tree.*came too soon/,
    ['broadcaster.ts', 'patienceMs = 500', 'patienceMs = 10'],
  ],
  [
    'a graft that does not wait for batches',
    'C8',
    /That graft came too soon/,
    ['thrifty-broadcaster.ts', 'patienceMs = 2000', 'patienceMs = 300'],
  ],
  [
    'a long wait for a batch',
    'C8',
    /a text waited \d+ ms or longer.*Send texts on sooner/,
    ['thrifty-broadcaster.ts', 'BATCH_MS = 200', 'BATCH_MS = 800'],
  ],
  [
    'a short wait for a batch',
    'C8',
    /the batches are too small/,
    ['thrifty-broadcaster.ts', 'BATCH_MS = 200', 'BATCH_MS = 10'],
  ],
  [
    'a text that replaces its batch',
    'C8',
    /sent only the later one/,
    [
      'thrifty-broadcaster.ts',
      'this.waiting.push({ texts, from })',
      'this.waiting = [{ texts, from }]',
    ],
  ],
  [
    'one source for all lives',
    'C17',
    /each broadcast number 1 of a life of b1.*its own source/,
    ['broadcaster.ts', 'integer(0, 0xffff_ffff)', 'integer(0, 0)'],
  ],
  [
    'a node that ignores its earlier lives',
    'C6',
    /had broadcast it before its crash/,
    [
      'broadcaster.ts',
      'this.take(message.texts,',
      'this.take(message.texts.filter(({ source }) => !source.startsWith(this.id)),',
    ],
  ],
  [
    'feedback for another rumour',
    'A4',
    /The last contact was.*for each rumour/,
    ['rumour-site.ts', 'this.hot.get(rumour)', '[...this.hot.values()][0]'],
  ],
  [
    'a checksum without certificates',
    'B13',
    /made the certificate at #\d+.*also in the checksum/,
    [
      'replica.ts',
      'checksum(this.versions())',
      'checksum(this.versions().filter((one) => one.activatedMs === null))',
    ],
    [
      'replica.ts',
      'checksum(versions)',
      'checksum(versions.filter((one) => one.activatedMs === null))',
    ],
  ],
  [
    'a wanted certificate that is not sent',
    'B12',
    /s4 wanted it, and s1 did not answer/,
    [
      'replica.ts',
      'this.entries.get(key) ?? [])',
      "this.entries.get(key) ?? []).filter(({ kind }) => kind === 'item')",
    ],
  ],
  [
    'a batch timer that begins anew',
    'C8',
    /sent it on only \d+ ms later.*only for the first of them/,
    ['thrifty-broadcaster.ts', 'if (this.waiting.length === 0) ', ''],
  ],
  [
    'a certificate that is activated when it arrives',
    'B6',
    /and passed it on with.*as it arrives/,
    [
      'replica.ts',
      'this.keep(entry);',
      "this.keep(entry.kind === 'item' ? entry : activate(entry, this.now()));",
    ],
  ],
  [
    'a dormant certificate that hides a newer item',
    'B7',
    /has output no change since.*also a dormant one/,
    [
      'replica.ts',
      'this.dormant.delete(key);',
      "if (entry.kind !== 'item') this.dormant.delete(key);",
    ],
    [
      'replica.ts',
      'this.entries.get(request.key)',
      'this.dormant.get(request.key) ?? this.entries.get(request.key)',
    ],
  ],
  [
    'an entry that is taken without a comparison',
    'B23',
    /only by one with a greater stamp/,
    [
      'replica.ts',
      'if (isNewer(versionOf(entry), this.versionOf(entry.key))) this.keep(entry);',
      'this.keep(entry);',
    ],
  ],
  [
    'an earlier activation that wins',
    'B13',
    /digest of s1 shows the earlier activation/,
    ['version.ts', '0) > (held', '0) !== (held'],
  ],
  [
    'a turn that never moves on',
    'C11',
    /no message from b2 or b3.*move on to the next/,
    ['broadcaster.ts', 'this.turn += 1;', ''],
  ],
  [
    'a batch that is never emptied',
    'C8',
    /unasked.*empty the batch/,
    ['thrifty-broadcaster.ts', 'this.waiting = [];', ''],
  ],
  [
    'numbers with gaps',
    'C7',
    /each gap adds a range/,
    ['broadcaster.ts', 'this.broadcasts += 1;', 'this.broadcasts = this.texts.list.length + 1;'],
  ],
  [
    'a deletion without an answer',
    'B1',
    /s1 has not answered .*r3.*respond/,
    ['replica.ts', "this.respond(id, { kind: 'deleted'", "void ({ kind: 'deleted'"],
  ],
  [
    'a timer that is set only at the start',
    'B3',
    /s\d has no timer: its last one fired at #/,
    ['replica.ts', "gone.\n    this.setTimer('cycle', untilNextCycle(this.now()));", ''],
  ],
  [
    'digests that are sent only once',
    'C3',
    /b\d+ has no timer: its last one fired at #/,
    ['broadcaster.ts', "clear();\n    this.setTimer('announce', ANNOUNCE_EVERY_MS);", 'clear();'],
  ],
  [
    'a restart without a timer',
    'D5',
    /n3 has no timer: it restarted at #.*onStart/,
    ['aggregator.ts', "this.setTimer('round'", "if (this.epoch === 1) this.setTimer('round'"],
  ],
  [
    'a late receipt that is ignored',
    'D4',
    /again at #\d+, although its receipt had come/,
    [
      'aggregator.ts',
      '?.number === number)',
      '?.number === number && this.unacknowledged.size === 1)',
    ],
  ],
  [
    'a rumour that does not wake a quiet site',
    'A4',
    /learned .* has no timer/,
    [
      'rumour-site.ts',
      '{ rumour });\n    this.setTimer(',
      '{ rumour });\n    if (this.learnedIn.size === 1) this.setTimer(',
    ],
  ],
  [
    'a known text that is delivered with a new one',
    'C4',
    /at #\d+ and again at #\d+.*only the new ones/,
    ['broadcaster.ts', '{ text } of news', '{ text } of texts'],
    ['broadcaster.ts', 'unknownTo(this.texts, message.digest)', 'this.texts.list'],
  ],
  [
    'a text that is dropped after a later one',
    'C18',
    /did not deliver it.*a greater number/,
    [
      'broadcaster.ts',
      'keep(this.texts, text)',
      'text.number > (this.texts.numbers[text.source]?.at(-1)?.[1] ?? 0) && $&',
    ],
  ],
  [
    'a batch that is sent again',
    'C8',
    /again unasked.*empty the batch/,
    [
      'thrifty-broadcaster.ts',
      'this.waiting.length === 0',
      'this.waiting.length === (this.sent ?? 0)',
    ],
    ['thrifty-broadcaster.ts', 'this.waiting = [];', 'this.sent = this.waiting.length;'],
  ],
  [
    'a timer that ends with the first cold rumour',
    'A4',
    /has not output that it is tired of it, and has no timer.*any rumour is hot/,
    ['rumour-site.ts', 'this.hot.size > 0', 'this.hot.size === this.learnedIn.size'],
  ],
  [
    'a blind site that minds the answers',
    'A3',
    /With blind, every contact counts/,
    ['rumour-site.ts', "manner.counts === 'feedback' && ", ''],
  ],
  [
    'a useful answer that is not kept',
    'A3',
    /Store that answer/,
    ['rumour-site.ts', "message.knew ? 'unnecessary' : 'useful'", "'unnecessary'"],
  ],
  [
    'an answer that repeats the wanted keys',
    'B3',
    /wants "k0" in the update that gives it.*wanted: \[\]/,
    ['replica.ts', 'entries: answer, wanted: []', 'entries: answer, wanted'],
  ],
  [
    'a loop over the entries that ends at an item',
    'B10',
    /do not leave that loop early/,
    ['replica.ts', "=== 'active') continue;", "=== 'active') return;"],
  ],
  [
    'a graft with the digest of the neighbour',
    'C3',
    /the digest of b\d+ itself/,
    ['broadcaster.ts', "kind: 'graft', digest: digestOf(this.texts)", "kind: 'graft', digest"],
  ],
  [
    'a text that replaces its batch, with a copy before the first graft is answered',
    'C8',
    /sent only the later one.*add a new text to those that wait/,
    ['thrifty-broadcaster.ts', 'BATCH_MS = 200', 'BATCH_MS = 150'],
    [
      'thrifty-broadcaster.ts',
      'this.waiting.push({ texts, from })',
      'this.waiting = [{ texts, from }]',
    ],
  ],
  [
    'a receipt that does not free its sender',
    'D4',
    /has a receipt for each of its transfers.*undefined/,
    [
      'aggregator.ts',
      'this.unacknowledged.delete(from)',
      'this.unacknowledged.set(from, undefined)',
    ],
    [
      'aggregator.ts',
      'of this.unacknowledged) this.send',
      'of this.unacknowledged) if (transfer) this.send',
    ],
  ],
  [
    'an empty site that begins no contact',
    'B2',
    /s1 has sent no compare.*also if your database is empty/,
    ['replica.ts', 'partner !== undefined', '$& && this.entries.size > 0'],
  ],
  [
    'an empty site that sends no digest',
    'B2',
    /s2 has not answered the compare.*also if your database is empty/,
    ['replica.ts', '=== theirs', '$& || versions.length === 0'],
  ],
  [
    'certificates that wait for the end of the youngest',
    'B8',
    /s1 has had it since #\d+.*Each certificate has an end of its own/,
    [
      'replica.ts',
      'private retire(): void {',
      "$& const last = [...this.entries.values()].at(-1); if (last?.kind === 'death certificate' && stageOf(last, this.now()) === 'active') return;",
    ],
  ],
  [
    'a batch timer that an empty batch ends for good',
    'C8',
    /was asked to broadcast.*sent no text unasked.*even if the batch was empty/,
    ['thrifty-broadcaster.ts', 'this.waiting.length === 0', '!this.isSet && (this.isSet = true)'],
    ['thrifty-broadcaster.ts', 'if (texts.length > 0) ', '$& (this.isSet = false), '],
  ],
  [
    'transfers that are counted for each receiver',
    'D1',
    /gave the number \d+ to two transfers.*one counter for all receivers/,
    [
      'aggregator.ts',
      'this.lastNumber += 1;',
      'this.counts ??= {}; this.lastNumber = this.counts[to] = (this.counts[to] ?? 0) + 1;',
    ],
  ],
  [
    'a receipt that confirms all earlier transfers',
    'D4',
    /last sent that transfer at #\d+, and got a receipt from n\d.*only one transfer/,
    [
      'aggregator.ts',
      'if (this.unacknowledged.get(from)?.number === number) this.unacknowledged.delete(from);',
      'for (const [to, one] of this.unacknowledged) if (one.number <= number) this.unacknowledged.delete(to);',
    ],
  ],
  [
    'a copy that is known only by the last number',
    'D12',
    /greatest number.*a smaller one is a copy/,
    ['aggregator.ts', 'number > (this.added', 'number !== (this.added'],
  ],
  [
    'a timer of a whole cycle',
    'A1',
    /cycle \d+ began at .*not to CYCLE_MS/,
    [
      'rumour-site.ts',
      "{ rumour });\n    this.setTimer('cycle', untilNextCycle(this.now()))",
      "{ rumour });\n    this.setTimer('cycle', 1000)",
    ],
  ],
  [
    'the manner of another rumour',
    'A4',
    /and spread it with .*a manner for each rumour/,
    [
      'rumour-site.ts',
      'manner: state.manner,',
      'manner: [...this.hot.values()].at(-1)?.manner ?? state.manner,',
    ],
  ],
  [
    'a rumour that stays hot after tired',
    'A9',
    /a second time that it is tired/,
    ['rumour-site.ts', 'this.hot.delete(rumour);', ''],
  ],
  [
    'a counter that must pass k',
    'A3',
    /as soon as it has reached k/,
    ['rumour-site.ts', 'state.counter >= manner.k', 'state.counter > manner.k'],
  ],
  [
    'an output only for another value',
    'B1',
    /once more, and did not output a change/,
    [
      'replica.ts',
      'const before = this.versionOf(key)?.stamp;',
      "const held = this.entries.get(key); const before = held?.kind === 'item' && entry.kind === 'item' && held.value === entry.value ? stamp : undefined;",
    ],
  ],
  [
    'null for the empty value',
    'B1',
    /null only for a death certificate/,
    [
      'replica.ts',
      "entry.kind === 'item' ? entry.value : null, stamp",
      "entry.kind === 'item' ? entry.value || null : null, stamp",
    ],
  ],
  [
    'a comparison with 1',
    'B3',
    /got a digest.*any positive number/,
    ['version.ts', 'return order > 0;', 'return order === 1;'],
  ],
  [
    'the stamp of the item in awakened',
    'B6',
    /no deletion of that key got this stamp/,
    ['replica.ts', '{ key, stamp: certificate.stamp }', '{ key, stamp }'],
  ],
  [
    'other retention sites in the response',
    'B6',
    /names s\d as a retention site.*Draw retainedBy once/,
    [
      'replica.ts',
      'retainedBy: certificate.retainedBy }',
      'retainedBy: [site, ...sample(random, peers, 2)] }',
    ],
  ],
  [
    'a dormant certificate in an update',
    'B8',
    /A dormant certificate is in no digest and no update/,
    [
      'replica.ts',
      'const newer = [...this.entries.values()]',
      'const newer = [...this.entries.values(), ...this.dormant.values()]',
    ],
  ],
  [
    'an awakened certificate that stays dormant, too',
    'B12',
    /Take it out of your dormant certificates/,
    [
      'replica.ts',
      'this.keep(activate(certificate, this.now()));',
      'this.entries.set(key, activate(certificate, this.now()));',
    ],
    [
      'replica.ts',
      '    this.retire();\n    const [partner]',
      'for (const key of this.dormant.keys()) this.entries.delete(key); this.retire(); const [partner]',
    ],
  ],
  [
    'a stamp that ignores those of other sites',
    'B11',
    /whichever site made that entry/,
    [
      'version.ts',
      '(held?.stamp.time ?? 0) + 1',
      'held?.stamp.site === site ? held.stamp.time + 1 : 0',
    ],
  ],
  [
    'one source for all nodes',
    'C1',
    /put this\.id into the source/,
    [
      'broadcaster.ts',
      '`${this.id}/${this.random.integer(0, 0xffff_ffff).toString(36)}`',
      '`${this.now()}`',
    ],
  ],
  [
    'a batch that waits until it is full',
    'C8',
    /also if it has only one text/,
    ['thrifty-broadcaster.ts', 'this.waiting.length === 0', 'this.waiting.length === 3'],
  ],
  [
    'one text for each graft',
    'C13',
    /each graft brings too few texts/,
    [
      'broadcaster.ts',
      'unknownTo(this.texts, message.digest);',
      'unknownTo(this.texts, message.digest).slice(0, 1);',
    ],
  ],
  [
    'a digest that each text puts off',
    'C15',
    /A new text must not set it back/,
    [
      'broadcaster.ts',
      'this.push(news, from);',
      "this.push(news, from); this.setTimer('announce', ANNOUNCE_EVERY_MS);",
    ],
  ],
  [
    'a retry with a new number',
    'D3',
    /A retry keeps the number/,
    [
      'aggregator.ts',
      'this.unacknowledged) this.send(to, transfer);',
      'this.unacknowledged) this.send(to, { ...transfer, number: ++this.lastNumber });',
    ],
  ],
  [
    'a retry only in some rounds',
    'D4',
    /has no receipt for its transfer.*whichever partner you draw/,
    [
      'aggregator.ts',
      'this.unacknowledged) this.send(to, transfer);',
      'this.unacknowledged) if (this.now() % 9000 === 0) this.send(to, transfer);',
    ],
  ],
  [
    'a transfer that is added without an output',
    'D1',
    /got its first transfer at #\d+, and output nothing then/,
    ['aggregator.ts', 'this.weight += weight;\n      this.show();', 'this.weight += weight;'],
  ],
  [
    'a round that halves without a partner',
    'D3',
    /made no new transfer.*Halve only if you find one/,
    [
      'aggregator.ts',
      'if (to === undefined) return;',
      'if (to === undefined) { this.sum /= 2; this.weight /= 2; return; }',
    ],
  ],
  [
    'no retry at all',
    'D3',
    /n1 has no receipt for its transfer 1 to n2, and last sent it at 1000 ms/,
    [
      'aggregator.ts',
      'for (const [to, transfer] of this.unacknowledged) this.send(to, transfer);',
      '',
    ],
  ],
  [
    'a text that its own node does not deliver',
    'C1',
    /Others have delivered it, and b25 has not/,
    [
      'broadcaster.ts',
      'for (const { text } of news) this.output',
      'if (from !== this.id) for (const { text } of news) this.output',
    ],
  ],
  [
    'a loop that stops at the first new text',
    'C4',
    /new texts from b\d+ in one message, and delivered only the first/,
    [
      'broadcaster.ts',
      'texts.filter((text) => keep(this.texts, text))',
      '[texts.find((text) => keep(this.texts, text)) ?? []].flat()',
    ],
  ],
  [
    'a prune that is not sent',
    'C8',
    /got a copy of "the first" from b\d+, and did not answer.*at both ends/,
    ['broadcaster.ts', "this.send(from, { kind: 'prune' });", ''],
  ],
  [
    'an empty batch',
    'C8',
    /a message with an empty list of texts.*its receiver prunes the link/,
    ['thrifty-broadcaster.ts', 'if (texts.length > 0) ', ''],
  ],
  [
    'an activation that is the number of a cycle',
    'B6',
    /with an activation far behind the clock/,
    [
      'replica.ts',
      'this.keep(activate(certificate, this.now()));',
      'this.dormant.delete(key); this.entries.set(key, activate(certificate, Math.floor(this.now() / 1000)));',
    ],
  ],
  [
    'an answer that outlives its contact',
    'A11',
    /got no answer in its cycle.*forget the last answer/,
    [
      'rumour-site.ts',
      "state.contact = 'unanswered';",
      "if (state.contact !== 'useful') state.contact = 'unanswered';",
    ],
  ],
  [
    'an epoch that is joined without an output',
    'D5',
    /It wrote to its disk, and output nothing.*output\('holds'/,
    ['aggregator.ts', 'this.added.clear();\n    this.show();', 'this.added.clear();'],
    ['aggregator.ts', "this.setTimer('round',", "this.show(); this.setTimer('round',"],
  ],
  [
    'a read that awakens a certificate',
    'B15',
    /No message had just arrived.*A request or a timer does not/,
    [
      'replica.ts',
      "case 'read': {",
      "case 'read': { this.meet({ key: request.key, stamp: { time: 0, site: '' }, activatedMs: null });",
    ],
  ],
  [
    'a wanted key that awakens a certificate',
    'B15',
    /only wants "tea".*nothing to cancel/,
    [
      'replica.ts',
      'const answer =',
      "for (const key of wanted) this.meet({ key, stamp: { time: 0, site: '' }, activatedMs: null }); const answer =",
    ],
  ],
  [
    'no push from an empty database',
    'B14',
    /by push, and began no contact/,
    [
      'replica.ts',
      'if (partner !== undefined)',
      "if (partner !== undefined && (this.entries.size > 0 || this.direction !== 'push'))",
    ],
  ],
  [
    'no output of a certificate that cancels nothing',
    'B17',
    /had no entry for "tea".*also if you have no item to cancel/,
    [
      'replica.ts',
      'if (before?.time !== stamp.time || before.site !== stamp.site)',
      "if (before === undefined ? entry.kind === 'item' || stamp.site === this.id : before.time !== stamp.time || before.site !== stamp.site)",
    ],
  ],
  [
    'a transfer that waits beyond its epoch',
    'D19',
    /a transfer of epoch 1 again.*forget all transfers that wait/,
    ['aggregator.ts', 'this.unacknowledged.clear();', ''],
    ['aggregator.ts', 'sample(this.random, ready, 1)', 'ready.filter((one) => one === peers[0])'],
  ],
  [
    'one more contact after tired',
    'A3',
    /had lost interest.*not even in the same cycle/,
    [
      'rumour-site.ts',
      "this.output('tired', { rumour });",
      "this.output('tired', { rumour }); this.contactOne(rumour, state);",
    ],
  ],
  [
    'batches that pass known texts on',
    'C8',
    /at #\d+ and again at #\d+.*some and find/,
    [
      'broadcaster.ts',
      'texts.filter((text) => keep(this.texts, text))',
      'texts.some((text) => keep(this.texts, text)) ? texts : []',
    ],
  ],
  [
    'a certificate that ends DORMANT_MS after its activation',
    'B16',
    /keep the certificate for 220000 ms.*both times added/,
    ['death-certificate.ts', 'ageMs < ACTIVE_MS + DORMANT_MS', 'ageMs < DORMANT_MS'],
  ],
  [
    'an activation in cycles',
    'B16',
    /not the number of a cycle/,
    ['death-certificate.ts', 'activatedMs: nowMs,', 'activatedMs: Math.floor(nowMs / 1000),'],
  ],
  ...(['digest', 'update'] as const).map(
    (kind) =>
      [
        `a certificate that stays dormant after an old item in the ${kind}`,
        'B34',
        /should still be active.*take it out of your dormant/,
        [
          'replica.ts',
          'override onMessage(from: NodeId, message: ReplicaMessage): void {',
          `override onMessage(from: NodeId, message: ReplicaMessage): void {
            const before = [...this.dormant];
            this.handle(from, message);
            if (message.kind === '${kind}') for (const [key, one] of before) this.dormant.set(key, one);
          }
          handle(from: NodeId, message: ReplicaMessage): void {`,
        ],
      ] as const,
  ),
  [
    'an item that is taken twice',
    'B4',
    /and again at #\d+.*an equal stamp/,
    ['replica.ts', 'before?.time !== stamp.time || before.site !== stamp.site', 'true'],
    [
      'replica.ts',
      'if (isNewer(versionOf(entry), this.versionOf(entry.key))) this.keep',
      'this.keep',
    ],
  ],
  [
    'keys that the digest lacks',
    'B2',
    /the other list lacks its key/,
    [
      'replica.ts',
      'isNewer(versionOf(entry), theirs',
      'theirs.has(entry.key) && isNewer(versionOf(entry), theirs',
    ],
  ],
  [
    'an outdated that is ignored',
    'D7',
    /got outdated of epoch 2. It wrote nothing.*outdated too/,
    ['aggregator.ts', 'message.epoch > this.epoch', "$& && message.kind !== 'outdated'"],
  ],
  [
    'numbers that outlast their epoch',
    'D7',
    /it had got that number or a greater one.*Numbers begin anew/,
    ['aggregator.ts', 'this.added.clear();', ''],
  ],
  [
    'a transfer that names an epoch and is not added',
    'D7',
    /has only its own mass. After you join/,
    [
      'aggregator.ts',
      'this.join(message.epoch);',
      "{ $& if (message.kind === 'transfer') this.added.set(from, message.number); }",
    ],
  ],
  [
    'a first epoch that is not on the disk',
    'D7',
    /your very first one too/,
    ['aggregator.ts', "this.disk.write('epoch', epoch);", 'if (epoch > 1) $&'],
  ],
  [
    'an old transfer whose number is remembered',
    'D20',
    /for the first time, and shows the same mass.*Do not remember the number/,
    ['aggregator.ts', 'if (epoch < this.epoch)', '$& this.added.set(from, number); $&'],
  ],
  [
    'a weight that outlasts its epoch',
    'D7',
    /had to join epoch 2, and then output a wrong weight/,
    ['aggregator.ts', 'this.weight = 1;', 'this.weight ||= 1;'],
  ],
  [
    'an answer that a rumour wipes out',
    'A6',
    /also heard the rumour again.*nor the stored answer/,
    [
      'rumour-site.ts',
      'this.learn(rumour, message.manner);',
      "$& const hot = this.hot.get(rumour); if (hot?.contact === 'useful') hot.contact = 'unanswered';",
    ],
  ],
  [
    'an answer that stays useful',
    'A3',
    /one useful contact does not make the later ones useful/,
    ['rumour-site.ts', "state.contact = 'unanswered';", "if (state.contact !== 'useful') $&"],
  ],
  [
    'a tired site that always knew',
    'A8',
    /lost interest at #\d+: that changes nothing/,
    [
      'rumour-site.ts',
      '?? cycle) < cycle',
      '$& || (this.learnedIn.has(rumour) && !this.hot.has(rumour))',
    ],
  ],
  [
    'a site that knew what it learned in the same cycle',
    'A2',
    /only after that cycle had begun.*not with <=/,
    ['rumour-site.ts', '?? cycle) < cycle', '?? cycle) <= cycle'],
  ],
  [
    'an answer for the present cycle',
    'A8',
    /The contact was late: it came in cycle 4.*right for cycle 4, but the contact asks about cycle 2/,
    ['rumour-site.ts', '?? cycle) < cycle', '?? Infinity) < cycleAt(this.now())'],
  ],
  [
    'feedback with the present cycle',
    'A8',
    /its feedback names cycle 3.*Copy message\.cycle/,
    ['rumour-site.ts', 'rumour, cycle, knew', 'rumour, cycle: cycleAt(this.now()), knew'],
  ],
  [
    'a second coin for each answer',
    'A12',
    /That is 1 in 4\.\d, not 1 in 8.*lost interest in onMessage.*only store the answer/,
    [
      'rumour-site.ts',
      "state.contact = message.knew ? 'unnecessary' : 'useful';",
      "$& if (this.isTired(state)) { this.hot.delete(rumour); this.output('tired', { rumour }); }",
    ],
  ],
  [
    'another coin for a contact without an answer',
    'A12',
    /contacts without an answer.*The odds were right for useless contacts/,
    [
      'rumour-site.ts',
      '1 / manner.k',
      "contact === 'unanswered' && manner.k > 1 && manner.counts === 'feedback' ? 0.5 : $&",
    ],
  ],
  [
    'a counter in place of the coin with feedback',
    'A12',
    /exactly 8 useless contacts.*as with a counter/,
    ['rumour-site.ts', "manner.by === 'coin'", "$& && manner.counts === 'blind'"],
  ],
  [
    'a node that delivers all texts of a message with a new one',
    'C9',
    /delivered "no\. \d+" (twice|3 times, and it was broadcast 2 times).*new texts and known ones/,
    ['broadcaster.ts', '{ text } of news', '{ text } of texts'],
  ],
  [
    'gaps that no graft fills',
    'C7',
    /then lacked "text \d+".*each gap adds a range.*does not fetch that text/,
    [
      'broadcaster.ts',
      'this.push(news, from);',
      'if (this.now() < 30_000 || this.broadcasts % 2 === 0 || from !== this.id) $&',
    ],
    ['broadcaster.ts', 'this.hearOf(message.digest, from);', 'if (this.now() < 30_000) $&'],
  ],
  [
    'a digest that prunes its link',
    'C2',
    /no other text took that link.*neither does a digest/,
    ['broadcaster.ts', 'this.hearOf(message.digest, from);', '$& this.eager.delete(from);'],
  ],
  [
    'turns that end after the last neighbour',
    'C4',
    /its timers fired \d+ times, and it sent nothing.*begin again after the last one/,
    ['broadcaster.ts', 'this.turn % this.neighbours.length', 'this.turn'],
  ],
  [
    'a write over a dormant certificate without an output',
    'B7',
    /s1 answered that write.*call output\('changed', …\)/,
    [
      'replica.ts',
      "this.keep({ kind: 'item'",
      "if (this.dormant.has(request.key)) this.entries.set(request.key, { kind: 'item', key: request.key, value: request.value, stamp }); else $&",
    ],
  ],
  [
    'a site that pulls and sends no wanted entries',
    'B2',
    /whatever your own direction is/,
    ['replica.ts', 'answer.length > 0', "$& && this.direction !== 'pull'"],
  ],
  [
    'a write that loses against a stamp ahead of the clock',
    'B33',
    /is not greater, so that change is lost.*from another site, too/,
    ['version.ts', 'held?.stamp.time ?? 0', 'held?.stamp.site === site ? held.stamp.time : -1'],
    [
      'replica.ts',
      "this.keep({ kind: 'item'",
      'if (stamp.time > (this.versionOf(key)?.stamp.time ?? -1)) $&',
    ],
    [
      'replica.ts',
      'const { key, stamp } = entry;',
      '$& if (!isNewer(versionOf(entry), this.versionOf(key))) return;',
    ],
  ],
];

it.for(MISTAKES)('gossip reports %s in %s', async ([, id, said, ...edits]) => {
  const { sentence, advice } = await findingWith('gossip', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});

// The clock stands still in a search.
it.for([
  ['B11', 'replica.ts', 'cycle'],
  ['D8', 'aggregator.ts', 'round'],
] as const)(
  'gossip %s passes a node that reads the clock at each tick',
  async ([id, file, timer]) => {
    const onTimer = 'override onTimer(): void {';
    const isEarly = `if (this.now() === 0) return this.setTimer('${timer}', untilNextCycle(0));`;
    expect(await failuresWith('gossip', [[file, onTimer, `${onTimer} ${isEarly}`]], id)).toEqual(
      [],
    );
  },
);

it.each([
  ['B5', 'only-recent-changes', /both sent the checksum 0/],
  ['B13', 'a-late-activation-is-ignored', /when it no longer spread.*arrives after its time/],
  ['B15', 'a-late-certificate-is-no-news', /did not output that change/],
  ['B16', 'a-read-drops-a-dormant-certificate', /Without the read, it does/],
  ['B33', 'exceeds-only-its-own-stamps', /made this stamp itself.*an entry from another site/],
  ['C12', 'no-turn-while-there-is-news', /and no other has come.*in which you announce news/],
  ['C12', 'the-graft-wait-only-grows', /The repairs got slower.*a wait that grows/],
  ['D20', 'an-old-transfer-clears-the-number', /forget its number only when you join/],
  ['A12', 'a-coin-with-a-hundred-contacts', /more than 100 contacts.*Set no limit/],
  ['B21', 'an-awakening-rounds-its-activation', /Do not round it to the start of a cycle/],
  ['C21', 'a-text-is-trimmed', /delivered "milk", which no node broadcast.*exactly as it came/],
  ['C21', 'a-thrifty-node-ignores-the-empty-text', /"" has not reached b2, b3.*may be empty/],
  ['A10', 'never-tells-the-last-peer', /^s1's timer.*s1 has 3 peers/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/gossip');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('gossip')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject }))[0]?.failure;
  expect(
    `${failure?.events.at(-1)?.sentence}. ${failure?.violation.sentence}. ${failure?.advice}`,
  ).toMatch(said);
});

it('does not call a stalled run silent if its nodes make outputs until the end', async () => {
  const edit: Edit = [
    'aggregator.ts',
    'this.giveHalf();',
    "if (this.now() < 8000) this.giveHalf(); else this.output('holds', { epoch: this.epoch, sum: this.sum, weight: this.weight });",
  ];
  const [failure] = await failuresWith('gossip', [edit], 'D5');
  expect(failure?.conclusion).toContain('still make outputs');
});
