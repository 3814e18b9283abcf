// Part B: a primary that serves, and a backup that can take its place at any moment.

import type { LabTest } from '@netsplit/harness';

import { PING_EVERY_MS, VIEW_SERVICE } from '../given.ts';
import { answerTo, append, done, expectValue, get, put, Workers } from './clients.ts';
import { leaveTimeToCopy, withReadyBackup } from './copy.ts';
import { expectLinearizable } from './history.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from './long-runs.ts';
import { confirmLate } from './part-b/late-confirmation.ts';
import { expectSameValue } from './part-b/same-value.ts';
import {
  cutOff,
  latestView,
  NEXT_VIEW_WITHIN_MS,
  reachView,
  service,
  type Service,
  settleAs,
} from './service.ts';
import { aPromotedBackupHasTheState, viewRules } from './view-rules.ts';
import { example } from './test-kinds.ts';

export const invariants = [...viewRules, aPromotedBackupHasTheState];

const reading = { work: 'vanrenesse-schneider-2004', section: 'Primary/Backup Protocols' };

const oneServerServes = example({
  id: 'B1',
  title: 'a client writes, appends and reads, with one server',
  reading,
  guide:
    'The client asks the view service which server is primary, and sends it the command. The primary applies it with perform of given.ts, and answers.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 1, clients: 1, invariants });
    for (const command of [get('x'), put('x', 'a'), append('x', 'b'), get('x'), get('y')])
      await done(cluster, 'c1', command);
    const results = cluster.operations.map(({ response }) => response?.result);
    cluster.expect(
      ['', 'a', 'ab', 'ab', ''].every((due, at) => results[at] === due),
      `x was read, set to a, appended b to, and read again, then y was read: the answers were ${JSON.stringify(results)}`,
    );
  },
});

const theBackupHasItAll = example({
  id: 'B2',
  title: 'a backup that takes over has what was written before it joined, and since',
  reading,
  guide:
    "When a view has a backup, the primary first sends it the whole store, and then each command. The backup says output('copied', { view }) when it has the store.",
  run: async (subject) => {
    const cluster = service(subject, { servers: 2, clients: 1, invariants });
    cluster.cutOneWay('s2', VIEW_SERVICE);
    await reachView(cluster, 's1', null, 'it is the only server that pings');
    await done(cluster, 'c1', put('x', 'before'));
    cluster.heal();
    await reachView(cluster, 's1', 's2', 's2 pings as well now');
    await cluster.runFor(4 * PING_EVERY_MS);
    await leaveTimeToCopy(cluster);
    await done(cluster, 'c1', put('y', 'since'));
    cluster.crash('s1');
    await expectValue(cluster, 'c1', 'x', 'before', 's1 had it before s2 was its backup');
    await expectValue(cluster, 'c1', 'y', 'since', 's1 answered it when s2 was its backup');
    await done(cluster, 'c1', put('x', 'now'));
    await expectValue(cluster, 'c1', 'x', 'now', 's2 serves alone');
  },
});

const oneAfterTheOther = example({
  id: 'B3',
  title: 'first the backup fails, then the primary: a third server has it all',
  reading,
  guide: 'Each backup copies the state anew, whoever was backup before.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, clients: 1, invariants });
    await settleAs(cluster, 's1', 's2');
    for (const key of ['x', 'y', 'z']) await done(cluster, 'c1', put(key, `first ${key}`));
    cluster.crash('s2');
    await done(cluster, 'c1', put('x', 'second x'), ', though the backup has crashed');
    await reachView(cluster, 's1', 's3', 's2 has crashed');
    await cluster.runFor(4 * PING_EVERY_MS);
    await leaveTimeToCopy(cluster);
    await expectValue(cluster, 'c1', 'x', 'second x', 's1 still serves');
    cluster.crash('s1');
    await done(cluster, 'c1', put('y', 'second y'), ', though the primary has crashed');
    await reachView(cluster, 's3', null, 's1 has crashed, too');
    await expectValue(cluster, 'c1', 'x', 'second x', 's3 copied it');
    await expectValue(cluster, 'c1', 'y', 'second y', 's3 wrote it');
    await expectValue(cluster, 'c1', 'z', 'first z', 's3 copied it');
  },
});

const nobodyServesWithoutTheData = example({
  id: 'B4',
  title: 'when all servers with the data are gone, nobody answers',
  reading,
  guide:
    'A server that starts has nothing, whatever its name was. It may serve only after it has copied the state of a primary.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, clients: 1, invariants });
    await settleAs(cluster, 's1', 's2');
    await done(cluster, 'c1', put('x', 'a'));
    for (const server of ['s1', 's2']) cluster.crash(server);
    const asked = cluster.request('c1', get('x'));
    await cluster.runFor(2 * NEXT_VIEW_WITHIN_MS);
    for (const server of ['s1', 's2']) cluster.restart(server);
    await cluster.runFor(2 * NEXT_VIEW_WITHIN_MS);
    cluster.expect(
      !asked.answered,
      `x held 'a' at s1 and s2, which have both crashed, and c1 now reads '${asked.response?.result ?? ''}' from it: nobody can know`,
      asked,
      'A server that starts has nothing, and may serve only after it has copied the state of a primary. The present view may still have its name. So let the view also say which life of the server it means, and let a server take a part only if that life is its own.',
    );

    // s2 becomes the backup, but s1 cannot reach it. So s2 has no data when s1 crashes.
    const apart = service(subject, { servers: 2, clients: 1, invariants, maxEvents: MANY_EVENTS });
    apart.cutOneWay('s2', VIEW_SERVICE);
    await reachView(apart, 's1', null, 'it is the only server that pings');
    await done(apart, 'c1', put('x', 'a'));
    apart.heal();
    apart.partition(['s1'], ['s2']);
    await reachView(apart, 's1', 's2', 's2 pings as well now');
    await apart.runFor(4 * PING_EVERY_MS);
    apart.crash('s1');
    const late = apart.request('c1', get('x'));
    await apart.runFor(OVER_A_MINUTE_MS);
    apart.expect(
      !late.answered,
      `s1 could not give s2 anything before it crashed, and c1 now reads '${late.response?.result ?? ''}' from x, which held 'a'`,
      late,
    );
  },
});

/** Advice if a value has a letter twice, and the test appended each once. */
function adviceOnRepeats(value: string): string | undefined {
  if (new Set(value).size === value.length) return undefined;
  return 'An append took effect twice. The client has to repeat its command with the same number, also at a new primary. The backup has to remember the number and result of each command under the name of its client, as the primary does, and to keep them when it becomes primary. Both perform a command only if its number is higher than the remembered one.';
}

const REPEATED_WHILE_WAITING =
  'The append of b took effect more than once, and it was answered before s1 crashed. Its confirmation was slow, so c1 or s1 sent it again. ' +
  'The primary has to recognise a retry by its client and number, also while that command still waits in its queue. The backup performs a forwarded command once, and only confirms a copy. The client keeps the number when it retries.';

const theBackupHasItFirst = example({
  id: 'B5',
  title: 'what a client was told is at the backup, whenever the primary crashes',
  reading,
  guide:
    'The order decides: first the backup confirms the command, then the client gets its answer. This holds for a copy of a command, too. ' +
    'Let a confirmation say which command it is for.',
  run: async (subject) => {
    // The primary s1 reaches only c1 from now on, so it cannot forward the next command to its backup.
    const cluster = await withReadyBackup(subject, { clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.partition(['s1', 'c1'], ['s2', VIEW_SERVICE]);
    const asked = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.expect(
      !asked.answered,
      `c1 was told that x holds '${asked.response?.result ?? ''}', and s2 cannot have heard of it: if s1 crashes now, it is lost`,
      asked,
    );
    cluster.crash('s1');
    cluster.heal();
    await answerTo(cluster, asked, ' when s2 is primary');
    await expectValue(cluster, 'c1', 'x', 'ab', 'c1 appended b to a, once', adviceOnRepeats);

    // The confirmations of s2 are slow, so s1 may send b again. A late confirmation of b must not count for c.
    const slow = await withReadyBackup(subject, { clients: 1, invariants });
    await done(slow, 'c1', put('x', 'a'));
    const link = { kind: 'link', from: 's2', to: 's1', delayMs: 3 * PING_EVERY_MS } as const;
    slow.inject({ ...link, atMs: slow.nowMs, forMs: 20 * PING_EVERY_MS });
    await done(slow, 'c1', append('x', 'b'));
    for (const from of ['s1', 'c1', VIEW_SERVICE]) slow.cutOneWay(from, 's2');
    const next = slow.request('c1', append('x', 'c'));
    await slow.runFor(4 * PING_EVERY_MS);
    slow.expect(
      !next.answered,
      `c1 was told that x holds '${next.response?.result ?? ''}', and nothing has come to s2 since c1 asked: if s1 crashes now, it is lost`,
      next,
    );
    slow.crash('s1');
    slow.heal();
    await answerTo(slow, next, ' when s2 is primary');
    await expectValue(slow, 'c1', 'x', 'abc', 'c1 appended b and c to a, each once', (value) =>
      value.includes('bb') ? REPEATED_WHILE_WAITING : adviceOnRepeats(value),
    );
    await confirmLate(await withReadyBackup(subject, { clients: 1, invariants }));
  },
});

const onceAcrossAFailOver = example({
  id: 'B6',
  title: 'a command whose answer was lost with the primary takes effect once',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'Compare the attempts of the client: a command keeps its number, also when it goes to a new primary. If it does, look at the last answer to each client. That is part of the state: the backup must ' +
    'have it from the copy, and note each forwarded command under the name of its client.',
  run: async (subject) => {
    const cluster = service(subject, { servers: 3, clients: 1, invariants });
    await settleAs(cluster, 's1', 's2');
    await done(cluster, 'c1', put('x', 'a'));
    // The answer to b is lost with s1, and the answer to c with s2. s3 knows the answer to c only from the state that it copied.
    loseAnswers(cluster);
    const second = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(3 * PING_EVERY_MS);
    cluster.crash('s1');
    await reachView(cluster, 's2', 's3', 's1 has crashed');
    cluster.heal();
    await answerTo(cluster, second, ', asked again of s2');
    await expectValue(cluster, 'c1', 'x', 'ab', 'b was appended once');
    cluster.crash('s3');
    await reachView(cluster, 's2', null, 's3 has crashed');
    await cluster.runFor(2 * PING_EVERY_MS);
    loseAnswers(cluster);
    const third = cluster.request('c1', append('x', 'c'));
    await cluster.runFor(3 * PING_EVERY_MS);
    cluster.restart('s3');
    await reachView(cluster, 's2', 's3', 's3 is back');
    await cluster.runFor(4 * PING_EVERY_MS);
    await leaveTimeToCopy(cluster);
    cluster.crash('s2');
    cluster.heal();
    await answerTo(cluster, third, ', asked again of s3');
    await expectValue(cluster, 'c1', 'x', 'abc', 'c was appended once');
  },
});

const theDeposedIsSilent = example({
  id: 'B7',
  title: 'a deposed primary that still has clients answers none of them',
  reading,
  guide:
    'It cannot know that it is deposed. But its backup does: so the backup has to confirm reads as well, and confirms nothing once it is primary itself.',
  run: async (subject) => {
    // In the first run, the deposed primary s1 reaches only its client. In the second, it also reaches its former backup.
    for (const hasContact of [false, true]) {
      const cluster = await withReadyBackup(subject, { clients: 2, invariants });
      await done(cluster, 'c1', put('x', 'old'));
      if (hasContact) {
        for (const [one, other] of [
          ['s1', VIEW_SERVICE],
          ['c1', VIEW_SERVICE],
          ['c1', 's2'],
          ['c2', 's1'],
        ] as const) {
          cluster.cutOneWay(one, other);
          cluster.cutOneWay(other, one);
        }
      } else cluster.partition(['s1', 'c1'], ['s2', 'c2', VIEW_SERVICE]);
      await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
      await done(cluster, 'c2', put('x', 'new'));
      const asked = [cluster.request('c1', get('x')), cluster.request('c1', append('x', '!'))];
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      for (const { answered, response, request } of asked) {
        cluster.expect(
          !answered || response?.result.startsWith('new') === true,
          `c1 reaches s1 only, which is not primary any more, and was answered '${response?.result ?? ''}' to ${request.kind} x: it holds 'new' since`,
        );
      }
      cluster.heal();
      for (const one of asked) await answerTo(cluster, one, ' once the network has healed');
      // A wrong answer to c1 is nearer to its cause than the value that follows from it.
      expectLinearizable(cluster);
      await expectValue(cluster, 'c2', 'x', 'new!', 'both have written to it, each once');
      expectLinearizable(cluster);
    }
  },
});

const anEmptyServerIsNoBackup = example({
  id: 'B8',
  title: 'a server that restarts between two pings serves nobody from its empty store',
  reading,
  guide:
    'A restarted server knows no view and has no state. A view that was made for its earlier life is not its own, even if it has its name in it.',
  run: async (subject) => {
    for (const quick of ['s1', 's2']) {
      const cluster = await withReadyBackup(subject, { clients: 1, invariants });
      await done(cluster, 'c1', put('x', 'a'));
      cluster.crash(quick);
      cluster.restart(quick);
      await expectValue(
        cluster,
        'c1',
        'x',
        'a',
        `${quick} has restarted, and the other server has it`,
      );
      await done(cluster, 'c1', append('x', 'b'));
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      // By now the restarted server is the backup, and has copied the whole state again.
      const primary = latestView(cluster)?.data.primary ?? '';
      cluster.crash(primary);
      await expectValue(
        cluster,
        'c1',
        'x',
        'ab',
        `${primary} has crashed since, and ${quick} was its backup`,
      );
    }
    // The backup restarts, and the primary crashes before the backup can copy anything.
    const cluster = await withReadyBackup(subject, { clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.crash('s2');
    cluster.restart('s2');
    cluster.crash('s1');
    const asked = cluster.request('c1', get('x'));
    await cluster.runFor(2 * NEXT_VIEW_WITHIN_MS);
    cluster.expect(
      !asked.answered,
      `s2 restarted with nothing, s1 crashed right then, and c1 reads '${asked.response?.result ?? ''}' from x, which held 'a'`,
      asked,
    );
  },
});

const clientsKnowThePrimary = example({
  id: 'B9',
  title: 'a client asks for the view when it has to, and not for each command',
  reading,
  guide:
    'The view service is one machine for all clients of all servers. Remember the primary, and ask again only if it does not answer. Wait long enough for that: an answer takes two round trips, and more if the primary collects commands.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'first'));
    const fromMs = cluster.nowMs;
    const COMMANDS = 100;
    for (let count = 0; count < COMMANDS; count++) await done(cluster, 'c1', put('x', `${count}`));
    const asked = cluster.sent(
      ({ node, to, atMs }) => node === 'c1' && to === VIEW_SERVICE && atMs > fromMs,
    ).length;
    cluster.expect(
      asked <= COMMANDS / 10,
      `nothing failed while c1 did ${COMMANDS} commands, and it sent ${asked} messages to ${VIEW_SERVICE}`,
    );
  },
});

const bothHaveTheSame = example({
  id: 'B10',
  title: 'three busy clients write to the same keys: primary and backup have the same in the end',
  reading,
  guide:
    'The backup has to perform the commands in the order of the primary. Two messages may overtake each other, and one may be lost.',
  run: async (subject) => {
    for (const lossProbability of [0, 0.2]) {
      const cluster = await withReadyBackup(subject, {
        clients: 3,
        invariants,
        network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 } },
      });
      // s1 is primary and s2 is backup. From now on, the second run loses messages between clients and servers.
      const all = cluster.nodes.filter((node) => node !== VIEW_SERVICE);
      for (const from of lossProbability === 0 ? [] : all) {
        for (const to of all) {
          if (from === to) continue;
          cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, lossProbability });
        }
      }
      const workers = new Workers(cluster, (client, count) =>
        count % 2 === 0
          ? append('x', `${client}.${count} `)
          : put(`k${count % 3}`, `${client}.${count}`),
      );
      await workers.workFor(1500);
      await workers.finish();
      expectLinearizable(cluster);
      const keys = ['x', 'k0', 'k1', 'k2'];
      const values: string[] = [];
      for (const key of keys) values.push(await done(cluster, 'c1', get(key)));
      const { primary } = cluster.need(latestView(cluster), 'there is a view').data;
      await cluster.runFor(NEXT_VIEW_WITHIN_MS);
      cluster.crash(primary);
      for (const [at, key] of keys.entries()) {
        await expectSameValue(cluster, key, values[at] ?? '', primary);
      }
    }
  },
});

const aBackupCopiesAnew = example({
  id: 'B16',
  title: 'a backup that was cut off copies everything again, and a late copy undoes nothing',
  reading,
  guide:
    'In each view the backup takes the state once: whatever it had before is old, and so is a message with the state that arrives after commands.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    cutOff(cluster, 's2');
    await reachView(cluster, 's1', null, `${VIEW_SERVICE} hears nothing from s2`);
    await done(cluster, 'c1', append('x', 'b'));
    cluster.heal();
    await reachView(cluster, 's1', 's2', 's2 is heard again');
    // The first messages from s1 to s2 take half a second. Its retries arrive long before them.
    const link = { kind: 'link', from: 's1', to: 's2', delayMs: 500 } as const;
    cluster.inject({ ...link, atMs: cluster.nowMs, forMs: PING_EVERY_MS + 20 });
    await cluster.runFor(4 * PING_EVERY_MS);
    await done(cluster, 'c1', append('x', 'c'));
    await cluster.runFor(600);
    cluster.crash('s1');
    await expectValue(
      cluster,
      'c1',
      'x',
      'abc',
      's1 had answered all three, the last two since s2 was cut off',
    );
  },
});

/** The answers of all servers to `c1` are lost until the network heals. */
function loseAnswers(cluster: Service): void {
  for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
}

export const partB: readonly LabTest[] = [
  oneServerServes,
  theBackupHasItAll,
  oneAfterTheOther,
  nobodyServesWithoutTheData,
  theBackupHasItFirst,
  onceAcrossAFailOver,
  theDeposedIsSilent,
  anEmptyServerIsNoBackup,
  clientsKnowThePrimary,
  bothHaveTheSame,
  aBackupCopiesAnew,
];
