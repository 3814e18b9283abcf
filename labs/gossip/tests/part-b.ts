import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../contract.ts';
import { ACTIVE_MS, CYCLE_MS, DORMANT_MS, RETENTION_SITES, type Direction } from '../given.ts';
import { compareStamps } from '../given.ts';
import { whyNotSpread } from './causes/old-copy.ts';
import { whyLacking } from './causes/stalled-contact.ts';
import { cycles } from './sites.ts';
import { breakATie, fillAnEmptySite } from './part-b/first-contacts.ts';
import { endEachAtItsOwnTime } from './part-b/own-ends.ts';
import { compareBetweenRequests } from './part-b/steady-requests.ts';
import { writeBeforeAnAwakening, writeOverADormantCertificate } from './part-b/written-again.ts';
import { allAgree, changes, lastChange, read, remove, replicas, resolveBy } from './replicas.ts';
import { stampOf, text, write, type Replicas } from './replicas.ts';
import { RULES_OF_REPLICAS } from './replica-rules.ts';
import { equalChecksums } from './causes/equal-checksums.ts';

// Part B: anti-entropy, by example.

const ANTI_ENTROPY = { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' };
const DELETION = { work: 'demers-1987', section: 'Deletion and Death Certificates' };
const DORMANT = { work: 'demers-1987', section: 'Dormant Death Certificates' };

const stampsGrow = labTest<AntiEntropy>({
  id: 'B1',
  title: 'each change of a key gets a greater stamp than the one before',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Notation' },
  guide:
    "In onRequest: keep the entry in a Map under its key, output('changed', { key, value, stamp }), and respond with the " +
    'stamp. Its time is this.now(), or one more than the time of the entry that it replaces, if that is greater.',
  run: async (subject) => {
    const cluster = replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
    const asked = [
      cluster.request('s1', write('tea', 'green')),
      cluster.request('s1', write('tea', 'black')),
      cluster.request('s1', remove('tea')),
      cluster.request('s1', write('tea', 'white')),
    ];
    await cluster.runFor(1);
    const stamps = asked.map((operation) => stampOf(cluster, operation));
    stamps.forEach((stamp, index) => {
      const before = stamps[index - 1];
      cluster.expect(
        before === undefined || compareStamps(before, stamp) < 0,
        `four changes of a key in the same moment: number ${index + 1} got the stamp (${stamp.time}, ${stamp.site}), which is not greater than (${before?.time}, ${before?.site})`,
        asked[index],
      );
    });
    const value = await read(cluster, 's1', 'tea');
    cluster.expect(
      value === 'white',
      `s1 finds ${text(value)} for "tea", and "white" came last`,
      cluster.operations.at(-1),
      'A read returns the value of the latest entry of its key.',
    );
    cluster.request('s1', remove('tea'));
    const none = await read(cluster, 's1', 'tea');
    cluster.expect(
      none === null,
      `s1 finds ${text(none)} for "tea", which was deleted`,
      cluster.operations.at(-1),
      'A read of a deleted key finds null.',
    );
    const shown = changes(cluster).length;
    cluster.expect(
      shown === 5,
      `s1 changed a key 5 times and said so ${shown} times: output('changed', { key, value, stamp })`,
      changes(cluster).at(-1),
      "Call output('changed', …) once for each write and each deletion.",
    );
    await changeOtherKeys(cluster);
    await repeatChanges(cluster);
  },
});

/** How far the time of a stamp may be from the clock: a site may count up from the stamps of other keys. */
const STAMP_ERROR_MS = 10;

async function changeOtherKeys(cluster: Replicas): Promise<void> {
  await cluster.runFor(CYCLE_MS / 2);
  const written = cluster.request('s1', write('milk', ''));
  const value = await read(cluster, 's1', 'milk');
  const { time } = stampOf(cluster, written);
  cluster.expect(
    Math.abs(time - written.invokedAtMs) <= STAMP_ERROR_MS,
    `s1 wrote a new key at ${written.invokedAtMs} ms, and its stamp has the time ${time}`,
    written,
    'The time of a stamp is this.now(), unless the entry that it replaces needs a greater one. With a counter alone, a later change at another site would lose against an earlier one.',
  );
  cluster.expect(
    value === '',
    `s1 finds ${text(value)} for "milk", whose value is the empty text`,
    cluster.operations.at(-1),
    'The empty text is a value like any other. Only a missing or deleted item is null.',
  );
  const deleted = cluster.request('s1', remove('salt'));
  await cluster.runFor(1);
  cluster.expect(
    lastChange(cluster, 's1', 'salt')?.data.value === null,
    's1 was asked to delete "salt", of which it has no item, and did not output a change',
    deleted,
    "Another site may have the item. So a deletion always makes a death certificate. That is a change: call output('changed', …) with the value null, also if the key had no entry before.",
  );
}

/** The value stays the same, and the version does not. */
async function repeatChanges(cluster: Replicas): Promise<void> {
  for (const request of [write('milk', ''), remove('salt')]) {
    const before = changes(cluster).length;
    const again = cluster.request('s1', request);
    await cluster.runFor(1);
    const what = request.kind === 'write' ? 'write the same value for "milk"' : 'delete "salt"';
    cluster.expect(
      changes(cluster).length > before,
      `s1 was asked to ${what} once more, and did not output a change`,
      again,
      "Each write and each deletion makes a new version with a greater stamp, also if the value stays the same. Call output('changed', …) whenever the stamp changes.",
    );
  }
}

const eachDirection = labTest<AntiEntropy>({
  id: 'B2',
  title: 'push gives, pull takes, push-pull does both',
  reading: ANTI_ENTROPY,
  guide:
    'In each cycle, send compare to one peer, which answers with its digest if the checksums differ. Then compare stamps key by key with compareStamps: at equal times the site decides. Send an update with your newer entries (unless you pull) and the keys that you want (unless you push).',
  run: async (subject) => {
    for (const direction of ['push', 'pull', 'push-pull'] as const) {
      const cluster = replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
      // Only s1 begins contacts: what s2 begins does not arrive.
      cluster.inject({ kind: 'rule', atMs: 0, from: 's2', message: 'compare', verdict: 'drop' });
      resolveBy(cluster, direction);
      // A site may begin a contact at its start, before it knows the direction. That contact must find nothing.
      await cluster.runFor(cycles(0.5));
      const { nowMs } = cluster;
      cluster.request('s1', write('mine', 'of s1'));
      cluster.request('s1', write('both', 'newer'), { atMs: nowMs + 2 });
      cluster.request('s2', write('both', 'older'), { atMs: nowMs + 1 });
      cluster.request('s2', write('yours', 'of s2'), { atMs: nowMs + 1 });
      // Both sites write at the same moment. The stamp with the greater site name wins, at both.
      cluster.request('s1', write('at once', 'of s1'), { atMs: nowMs + 3 });
      cluster.request('s2', write('at once', 'of s2'), { atMs: nowMs + 3 });
      await cluster.runFor(cycles(2.5));
      const ignored = cluster.operations.find(
        ({ request, answered }) => request.kind === 'resolve' && !answered,
      );
      cluster.expect(
        ignored === undefined,
        `${ignored?.node} has not answered the request 'resolve'`,
        ignored,
        "Remember the direction, and respond with { kind: 'resolving' }.",
      );
      const gives = direction !== 'pull';
      const takes = direction !== 'push';
      await expectFound(cluster, direction, 's2', 'mine', gives ? 'of s1' : null);
      await expectFound(cluster, direction, 's2', 'both', gives ? 'newer' : 'older');
      await expectFound(cluster, direction, 's1', 'yours', takes ? 'of s2' : null);
      await expectFound(cluster, direction, 's1', 'both', 'newer');
      await expectFound(cluster, direction, 's1', 'at once', takes ? 'of s2' : 'of s1');
      await expectFound(cluster, direction, 's2', 'at once', 'of s2');
    }
    for (const direction of ['push', 'pull'] as const) await fillAnEmptySite(subject, direction);
    await breakATie(subject);
  },
});

async function expectFound(
  cluster: Replicas,
  direction: Direction,
  node: string,
  key: string,
  expected: string | null,
): Promise<void> {
  const value = await read(cluster, node, key);
  if (value === expected) return;
  const cause = whyLacking(cluster, direction, { node, key, value: expected });
  cluster.expect(
    false,
    `${direction}, and only s1 begins contacts: after two of them ${node} finds ${text(value)} for "${key}", not ${text(expected)}${cause === undefined ? '' : `. ${cause.sentence}`}`,
    cause?.at ??
      cluster.delivered(({ message }) => message.kind === 'digest')[0] ??
      cluster.operations.at(-1),
    cause?.advice,
  );
}

const checksumFirst = labTest<AntiEntropy>({
  id: 'B3',
  title: 'equal databases exchange a checksum, others only what differs',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy (on checksums)' },
  guide:
    'compare carries checksum(versions) of given.ts. If yours is the same, do not answer. Otherwise answer with the ' +
    'versions of all that you have, and let the other say which entries it lacks.',
  run: async (subject) => {
    const cluster = replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
    for (let number = 0; number < 20; number++) cluster.request('s1', write(`k${number}`, 'old'));
    await cluster.runUntil(() => changes(cluster).length === 40, {
      withinMs: cycles(4),
      what: 'both sites have all 20 items',
    });
    await cluster.runFor(CYCLE_MS);
    const equalFromMs = cluster.nowMs;
    await cluster.runFor(cycles(5));
    const dear = cluster.sent(
      ({ atMs, message }) => atMs >= equalFromMs && message.kind !== 'compare',
    );
    const isUpdate = dear[0]?.message.kind === 'update';
    cluster.expect(
      dear.length === 0,
      `both have the same 20 items, and ${dear[0]?.node} sent ${isUpdate ? 'an update' : 'a digest'}: equal checksums end a contact`,
      dear[0],
      isUpdate
        ? 'Answer an update only if it wants keys. Otherwise two sites send each other empty updates for ever.'
        : undefined,
    );
    const compared = cluster.sent(({ atMs }) => atMs >= equalFromMs).length;
    cluster.expect(
      compared === 10,
      `in 5 cycles, 2 sites sent ${compared} compares instead of 10`,
      cluster.sent().at(-1),
      'Each site sends exactly one compare in each cycle, also when nothing has changed.',
    );
    // The number of items stays the same, so a site that compares only numbers finds no difference.
    const fromMs = cluster.nowMs;
    cluster.request('s2', write('k7', 'new'));
    await cluster.runFor(cycles(3));
    const value = await read(cluster, 's1', 'k7');
    const [digest] = cluster.delivered(
      ({ atMs, message }) => atMs > fromMs && message.kind === 'digest',
    );
    cluster.expect(
      value === 'new' || digest === undefined,
      `s2 changed "k7" to "new", and three cycles later s1 finds ${text(value)}, although ${digest?.node} got a digest at #${digest?.event}`,
      digest,
      'Check how you compare two versions of a key, for a digest and for an update. compareStamps(a, b) > 0 means that a is newer: it returns any positive number, not only 1. A digest must show the present stamps.',
    );
    cluster.expect(
      value === 'new',
      `s2 changed "k7" to "new", and three cycles later s1 finds ${text(value)}`,
      cluster.delivered(({ atMs }) => atMs > fromMs).at(-1),
      'The checksum must change with any version, not only with the keys or their number. Use checksum(versions) of given.ts, and answer a different checksum with your digest.',
    );
    const moved = cluster
      .sent(({ atMs, message }) => atMs >= fromMs && message.kind === 'update')
      .flatMap(({ message }) => (message.kind === 'update' ? message.entries : []));
    // The entry may be sent twice, if both sites begin a contact in that cycle.
    cluster.expect(
      moved.length <= 2 && moved.every(({ key }) => key === 'k7'),
      `one of 20 items differs, and ${moved.length} entries were sent: ${moved.map(({ key }) => key).join(', ')}`,
      cluster.sent(({ message }) => message.kind === 'update').at(-1),
      'Send only entries that are newer than the version in the digest, or wanted.',
    );
    await compareBetweenRequests(subject);
  },
});

const deletionSpreads = labTest<AntiEntropy>({
  id: 'B5',
  title: 'a deletion spreads like a change, and an old copy does not bring the item back',
  reading: DELETION,
  guide:
    'A missing item cannot spread. Put a death certificate where the item was: an entry like any other, with a stamp, and ' +
    'older items give way to it. An item that is written later has a greater stamp, and replaces it.',
  run: async (subject) => {
    const cluster = replicas(subject, 4, { invariants: RULES_OF_REPLICAS });
    cluster.request('s1', write('tea', 'green'));
    await cluster.runUntil(() => changes(cluster).length === 4, {
      withinMs: cycles(20),
      what: 'all four sites have "tea"',
    });
    cluster.partition(['s1', 's2', 's3'], ['s4']);
    const deleted = cluster.request('s2', remove('tea'));
    await cluster.runFor(cycles(10));
    stampOf(cluster, deleted);
    for (const node of ['s1', 's2', 's3']) {
      const value = await read(cluster, node, 'tea');
      cluster.expect(
        value === null,
        `"tea" was deleted at s2 ten cycles ago, and ${node} finds ${text(value)}`,
        cluster.operations.at(-1),
      );
    }
    cluster.heal();
    await cluster.runUntil(() => allAgree(cluster), {
      withinMs: cycles(30),
      what: 's4, which was cut off and has a copy of "tea", takes the deletion',
      cause: () => equalChecksums(cluster, 'tea', ['s4', 's2']),
    });
    cluster.request('s3', write('tea', 'black'));
    await cluster.runUntil(() => allAgree(cluster), {
      withinMs: cycles(30),
      what: 'the "tea" that was written after the deletion reaches all sites',
    });
    for (const node of cluster.nodes) {
      const value = await read(cluster, node, 'tea');
      cluster.expect(
        value === 'black',
        `${node} finds ${text(value)} for "tea", which was deleted and then written as "black"`,
        cluster.operations.at(-1),
      );
    }
  },
});

/**
 * Six sites have "tea". Then the sites in `away` are cut off, s1 deletes "tea", and the death certificate becomes dormant.
 * The retention sites are drawn at random. With some seeds they include a site that is cut off.
 */
async function aCopyOutlivesTheDeletion(
  subject: Subject<AntiEntropy>,
  seed: number,
  away: readonly string[] = ['s6'],
): Promise<{ cluster: Replicas; retainedBy: readonly string[] }> {
  const cluster = replicas(subject, 6, { seed, invariants: RULES_OF_REPLICAS });
  cluster.request('s3', write('tea', 'green'));
  await cluster.runUntil(() => changes(cluster).length === 6, {
    withinMs: cycles(25),
    what: 'all six sites have "tea"',
  });
  cluster.partition(
    cluster.nodes.filter((node) => !away.includes(node)),
    ...away.map((node) => [node]),
  );
  const deleted = cluster.request('s1', remove('tea'));
  await cluster.runFor(ACTIVE_MS + cycles(5));
  const { response } = deleted;
  const answer = cluster.need(response, 's1 was asked to delete and has not answered');
  const retainedBy = 'retainedBy' in answer ? answer.retainedBy : [];
  cluster.expect(
    retainedBy.length === RETENTION_SITES && new Set(retainedBy).size === RETENTION_SITES,
    `s1 deleted "tea", and its certificate is retained by ${retainedBy.join(', ') || 'nobody'}: draw ${RETENTION_SITES} different sites`,
    deleted,
    'retainedBy holds the deleting site and RETENTION_SITES - 1 peers, drawn with sample(…).',
  );
  cluster.expect(
    retainedBy.includes('s1'),
    `s1 deleted "tea", and its certificate is retained by ${retainedBy.join(', ')}: the deleting site has to be one of them, because nobody else may hear of it`,
    deleted,
    'retainedBy holds the deleting site and RETENTION_SITES - 1 peers, drawn with sample(…).',
  );
  return { cluster, retainedBy };
}

const dormantAwakens = labTest<AntiEntropy>({
  id: 'B6',
  title: 'a dormant certificate awakens when an old copy meets it, and cancels it everywhere',
  reading: DORMANT,
  guide:
    'When a certificate has been active for ACTIVE_MS, put it aside: its retention sites keep it for DORMANT_MS, out of ' +
    "checksum and digest, the others forget it. If an older item comes to it: output('awakened'), and it goes round again.",
  run: async (subject, { seed }) => {
    for (let run = 0; run < 3; run++) {
      const { cluster } = await aCopyOutlivesTheDeletion(subject, seed + run);
      const quietFromMs = cluster.nowMs;
      await cluster.runFor(cycles(5));
      const loud = cluster.sent(
        ({ atMs, message }) => atMs >= quietFromMs && message.kind !== 'compare',
      );
      cluster.expect(
        loud.length === 0,
        `the certificate of "tea" is dormant, and s1 to s5 have nothing else: ${loud[0]?.node} sent a ${loud[0]?.message.kind}`,
        loud[0],
        'When a certificate has been active for ACTIVE_MS, put it aside: its retention sites keep it for DORMANT_MS, and the others forget it. Leave dormant certificates out of both checksums: the one that you send, and the one that you compare it with.',
      );
      cluster.heal();
      const healedMs = cluster.nowMs;
      await cluster.runUntil(() => cluster.outputs('awakened').length > 0, {
        withinMs: cycles(60),
        what: 'the old copy of "tea" that s6 has meets a site that retains the certificate, and awakens it',
        cause: () => {
          const [at] = cluster.sent(
            ({ atMs, message }) =>
              atMs >= healedMs &&
              message.kind === 'update' &&
              message.entries.some(({ kind }) => kind !== 'item'),
          );
          return (
            at && {
              sentence: `${at.node} sent the certificate again, and no site has output 'awakened'`,
              at,
              advice:
                "A site that makes a dormant certificate active again calls output('awakened', { key, stamp }).",
            }
          );
        },
      });
      await cluster.runUntil(() => allAgree(cluster), {
        withinMs: cycles(40),
        what: 'the awakened certificate cancels all old copies of "tea"',
      });
      // The awakened certificate spreads once more, for ACTIVE_MS from its awakening. The deletion must last after that.
      await cluster.runFor(ACTIVE_MS + cycles(3));
      for (const node of cluster.nodes) {
        const value = await read(cluster, node, 'tea');
        cluster.expect(
          value === null,
          `"tea" was deleted, its old copy came back at ${healedMs} ms, and now ${node} finds ${text(value)}`,
          cluster.operations.at(-1),
        );
      }
    }
    await awakenOnceMore(subject, seed);
  },
});

/** Two old copies come back. The first awakens the certificate. The second comes when the certificate is dormant again. */
async function awakenOnceMore(subject: Subject<AntiEntropy>, seed: number): Promise<void> {
  const { cluster } = await aCopyOutlivesTheDeletion(subject, seed, ['s5', 's6']);
  for (const [returns, away] of [
    ['s6', ['s5']],
    ['s5', []],
  ] as const) {
    cluster.heal();
    for (const node of away) {
      cluster.partition(
        cluster.nodes.filter((other) => other !== node),
        [node],
      );
    }
    await cluster.runUntil(() => lastChange(cluster, returns, 'tea')?.data.value === null, {
      withinMs: cycles(100),
      what: `${returns}, which was away and has an old copy of "tea", takes the deletion`,
    });
    await cluster.runFor(ACTIVE_MS + cycles(5));
  }
}

const laterItemStays = labTest<AntiEntropy>({
  id: 'B7',
  title: 'an awakened certificate does not cancel what was written after the deletion',
  reading: { work: 'demers-1987', section: 'Anti-Entropy with Dormant Death Certificates' },
  guide:
    'A certificate has two times. The ordinary stamp says what it cancels, and never changes. The activation timestamp ' +
    'says how long it goes round, and is set to now when it awakens.',
  run: async (subject, { seed }) => {
    const { cluster, retainedBy } = await aCopyOutlivesTheDeletion(subject, seed);
    // This site has forgotten the deletion, and writes "tea" again. A partition keeps the new item from s1 and s6 at first.
    const writer = cluster.need(
      ['s2', 's3', 's4', 's5'].find((node) => !retainedBy.includes(node)),
      'all sites retain the certificate: there should be three of them',
    );
    cluster.heal();
    cluster.partition(
      ['s1', 's6'],
      cluster.nodes.filter((node) => node !== 's1' && node !== 's6'),
    );
    cluster.request(writer, write('tea', 'black'));
    await cluster.runUntil(() => cluster.outputs('awakened').length > 0, {
      withinMs: cycles(60),
      what: 'the old copy of "tea" that s6 has awakens the certificate that s1 retains',
    });
    await cluster.runFor(cycles(5));
    cluster.heal();
    await cluster.runUntil(() => allAgree(cluster), {
      withinMs: cycles(40),
      what: 'all sites have the "tea" that was written after the deletion',
      cause: () => {
        const node = cluster.nodes.find(
          (one) => lastChange(cluster, one, 'tea')?.data.value !== 'black',
        );
        if (node === undefined) return undefined;
        return {
          sentence: `${node} does not have it`,
          at: lastChange(cluster, node, 'tea'),
          advice:
            'An item with a greater stamp takes the place of a certificate, whether that is active or dormant. Compare with the ordinary stamp, which never changes, and not with the activation timestamp.',
        };
      },
    });
    await cluster.runFor(ACTIVE_MS + cycles(3));
    for (const node of cluster.nodes) {
      const value = await read(cluster, node, 'tea');
      cluster.expect(
        value === 'black',
        `${node} finds ${text(value)} for "tea", which was written as "black" after it had been deleted`,
        cluster.operations.at(-1),
      );
    }
    await writeOverADormantCertificate(subject, seed);
    await writeBeforeAnAwakening(subject);
  },
});

const forgottenInTheEnd = labTest<AntiEntropy>({
  id: 'B8',
  title: 'retention sites forget a certificate after ACTIVE_MS and DORMANT_MS',
  reading: DORMANT,
  guide:
    'Delete a certificate DORMANT_MS after it became dormant, or certificates fill the memory. A site that was away for longer then brings the deleted item back.',
  run: async (subject, { seed }) => {
    const { cluster } = await aCopyOutlivesTheDeletion(subject, seed);
    await cluster.runFor(DORMANT_MS);
    cluster.heal();
    await cluster.runUntil(
      () => cluster.nodes.every((node) => lastChange(cluster, node, 'tea')?.data.value === 'green'),
      {
        withinMs: cycles(40),
        what: 'the copy of "tea" spreads, because nobody remembers that it was deleted',
        cause: () => {
          const [at] = cluster.outputs('awakened');
          if (at === undefined) return whyNotSpread(cluster);
          return { sentence: `${at.node} still had the certificate, and awakened it`, at };
        },
      },
    );
    const awakened = cluster.outputs('awakened')[0];
    cluster.expect(
      awakened === undefined,
      `${awakened?.node} awakened a certificate ${cluster.nowMs} ms after the deletion: it should have forgotten it by then`,
      awakened,
    );
    await meetLateCertificates(subject);
    await endEachAtItsOwnTime(subject);
  },
});

const DELETED = ['tea', 'milk', 'salt', 'rice', 'corn', 'figs'];

/** s1 deletes items that no site has. The updates with the death certificates arrive when these should no longer spread. */
async function meetLateCertificates(subject: Subject<AntiEntropy>): Promise<void> {
  const lateMs = ACTIVE_MS + 2.4 * CYCLE_MS;
  const slow = (from: string, message: string, byMs: number) =>
    ({ kind: 'rule', atMs: 0, from, message, verdict: 'delay', byMs }) as const;
  const cluster = replicas(subject, 3, {
    faults: [
      slow('s1', 'update', lateMs),
      // These delays let s2 and s3 compare in the middle of a cycle, just after such a certificate has arrived.
      slow('s2', 'compare', 0.7 * CYCLE_MS),
      slow('s3', 'compare', 0.7 * CYCLE_MS),
    ],
  });
  const untilMs = new Map<string, number>();
  for (const key of DELETED) {
    cluster.request('s1', remove(key));
    untilMs.set(key, cluster.nowMs + ACTIVE_MS);
    await cluster.runFor(cycles(1));
  }
  await cluster.runFor(lateMs + cycles(DELETED.length));
  for (const act of cluster.sent(({ message }) => message.kind !== 'compare')) {
    const { message } = act;
    const told =
      message.kind === 'digest' ? message.versions : 'entries' in message ? message.entries : [];
    const late = told.find(({ key }) => act.atMs > (untilMs.get(key) ?? Infinity) + CYCLE_MS);
    if (late === undefined) continue;
    const endMs = untilMs.get(late.key) ?? 0;
    const wasToEnd = `the certificate of "${late.key}" was to go round until ${endMs} ms`;
    const taken = changes(cluster).find(
      ({ node, data }) => node === act.node && data.key === late.key,
    );
    cluster.expect(
      taken === undefined || taken.atMs >= endMs,
      `${wasToEnd}. ${act.node} has had it since #${taken?.event}, and still told ${act.to} of it at ${act.atMs} ms`,
      act,
      'Each certificate has an end of its own, ACTIVE_MS after its activation. Check the age of every certificate in each cycle. If you keep one timer or one deadline for all, a later certificate must not put it off. A dormant certificate is in no digest and no update.',
    );
    cluster.expect(
      false,
      `${wasToEnd}. It came to ${act.node} after that, by a message that was late, and at ${act.atMs} ms ${act.node} told ${act.to} of it: so it would go round for ever`,
      act,
      'What arrives may have been under way for long. When you take a certificate, look at once whether its time is over: it cancels what is older, and goes round no more. Count that time from the activatedMs with which it came: its arrival does not set activatedMs anew.',
    );
  }
}

export const partB: readonly LabTest[] = [
  stampsGrow,
  eachDirection,
  checksumFirst,
  deletionSpreads,
  dormantAwakens,
  laterItemStays,
  forgottenInTheEnd,
];
