// Part C. Scenes in which a request arrives before an earlier one of its client.

import type { Subject } from '@netsplit/harness';
import type { FirstContact, Request } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { timerIsGone } from '../causes/idle-timers.ts';
import { answeredInTurn, EVENTUALLY_MS, exchange, type Exchange, silence } from '../exchange.ts';
import { ANSWER_WITHIN_MS, told, valueOf, type ExchangeAct } from '../exchange.ts';
import { isLeaking } from '../leaks.ts';
import { A_NEW_OBJECT, sizeOf } from '../memory.ts';

const ADD: Request = { kind: 'add', counter: 'apples', amount: 1 };
const ROUNDS = 20;
/** In characters. A stored request is longer, because it has a kind and a counter. */
const LESS_THAN_A_REQUEST = 12;

/** Loses the first message about an addition, so that `second` arrives before it. */
async function overtake(cluster: Exchange, second: Request): Promise<void> {
  cluster.inject({ ...silence('c1', SERVER, 1), atMs: cluster.nowMs });
  cluster.request('c1', ADD);
  await cluster.runFor(2);
  cluster.request('c1', second);
}

/** Fails a server that answers an early echo at once, and then loses its place in the order. */
export async function expectEchoInTurn(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  await overtake(cluster, { kind: 'echo', text: 'early' });
  await cluster.runFor(2);
  cluster.request('c1', { kind: 'read', counter: 'apples' });
  await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
    withinMs: EVENTUALLY_MS,
    what: 'an addition, an echo and a reading are answered, though the addition was lost once',
    cause: () => {
      const [early] = cluster.delivered(({ node }) => node === SERVER);
      if (early === undefined || early.atMs >= ROUND_TRIP_MS) return undefined;
      const [made] = cluster.outputs('added');
      const echo = cluster.operations[1];
      if (made !== undefined && (echo?.answeredAtMs ?? Infinity) > made.atMs) {
        return {
          sentence: `The later requests came to ${SERVER} first, and the addition filled the gap at #${made.event}`,
          at: made,
          advice: `Look at the number that is due after #${made.event}. Perform waiting requests in a loop, until that number is missing. Add 1 to it for each of them, for an echo too: do not compute it from the message that has just arrived. Store and send each answer under its own number.`,
        };
      }
      return {
        sentence: `The echo came to ${SERVER} at #${early.event}, before the addition`,
        at: early,
        advice:
          'An echo has a number too. The server counts on only for the number that is due, so let an early echo wait for its turn like every other request.',
      };
    },
  });
}

/** Fails a server that does not remember the answer to a request that has waited, or remembers it under another number. */
export async function expectOwnAnswers(subject: Subject<FirstContact>): Promise<void> {
  const advice =
    'Store each answer under the number of its own request, also if that request has waited for its turn. ' +
    `Keep it until the client has it, and give a copy that answer, not the present value. ${A_NEW_OBJECT}`;
  const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 10 * ROUND_TRIP_MS)] });
  await overtake(cluster, ADD);
  for (const [index, addition] of cluster.operations.entries()) {
    await cluster.runUntil(() => addition.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'two additions are answered, though the first request and the first replies were lost',
      cause: () => {
        const noTimer = timerIsGone(cluster, addition);
        if (noTimer !== undefined) return noTimer;
        const at = cluster.outputs('added')[index];
        if (at === undefined) return undefined;
        const sentence = `${addition.id} has no answer, and ${SERVER} made this addition at #${at.event}`;
        const copy = firstIgnoredCopy(cluster);
        if (copy === undefined || index > 0) return { sentence, at, advice };
        return {
          sentence: `${sentence}. From #${copy.event} on, ${SERVER} got more messages of c1, and sent nothing back`,
          at: copy,
          advice: `Follow #${copy.event} through the server. A number below the one that is due is a copy, and gets its remembered answer (B1). If the server looks for that answer and finds none: ${advice}`,
        };
      },
    });
    cluster.expect(
      index === 0 || cluster.outputs('added').length !== 1,
      `${told(addition)}. c1 asked twice for the same addition, and ${SERVER} made it once`,
      addition,
      'Two requests may say the same, and each has its own effect. In the client, give each its own number. In the server, recognise a copy by its client and number, never by its content.',
    );
    const added = cluster.outputs('added');
    cluster.expect(
      added.length <= 2,
      `c1 asked for two additions, and ${SERVER} made ${added.length}`,
      added[2],
      'The second request waited for the first. Look at the number that is due after both. Add 1 to it for each performed request: do not compute it from the message that has just arrived. ' +
        'A copy of a request that has waited adds nothing: it gets the answer that is stored under its own number.',
    );
    cluster.expect(
      valueOf(addition) === index + 1,
      `${told(addition)}, not ${index + 1}`,
      cluster.outputs('added')[index] ?? addition,
      advice,
    );
  }
}

/** The first message that the server got after its last reply and its last addition. */
function firstIgnoredCopy(cluster: Exchange): ExchangeAct | undefined {
  const replied = cluster.sent(({ node }) => node === SERVER).at(-1)?.event ?? 0;
  const last = Math.max(replied, cluster.outputs('added').at(-1)?.event ?? 0);
  return cluster.delivered(({ node, event }) => node === SERVER && event > last)[0];
}

/** Fails a server that keeps each request that has waited. */
export async function expectWaitersForgotten(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const sizes: number[] = [];
  for (let round = 0; round < 2 * ROUNDS; round++) {
    await overtake(cluster, ADD);
    await answeredInTurn(cluster, 'two additions are answered, though the first was lost once');
    sizes.push(sizeOf(cluster.inspect(SERVER)));
  }
  const grownBy = (sizes.at(-1) ?? 0) - (sizes[ROUNDS - 1] ?? 0);
  cluster.expect(
    grownBy < ROUNDS * LESS_THAN_A_REQUEST || !(await isLeaking(subject, 'C', SERVER)),
    `the fields of ${SERVER} grew by ${grownBy} characters while ${ROUNDS} more requests came early and were answered, and they go on growing in a long run`,
    cluster.outputs('added').at(-1),
    'Look at the field in which early requests wait. Take a request out of it when its turn comes, and do not put a copy of a performed request into it: that turn never comes again. If that field stays small, check that the server forgets its answers (B7), and keeps no long history.',
  );
}
