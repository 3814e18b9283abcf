// Part B. Explains a failure by the answers that the server keeps.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { type Exchange, pageOf } from '../exchange.ts';
import { deletionsOf } from '../kept-answers.ts';
import { MOST_REMEMBERED } from '../memory.ts';
import { fieldsOf, risingFields } from './message-fields.ts';

/** Tells whether the server had stored the answer to its first line when it printed that line again. For a run without equal lines, in which the first reply is lost. */
export const whyPrintedAgain: Explainer<FirstContact> = (cluster, { advice, event }) => {
  const [first, second] = cluster.outputs('printed');
  if (advice !== undefined || first === undefined || second === undefined) return undefined;
  if (second.event !== event || first.data.line !== second.data.line) return undefined;
  if (first.event === second.event) return undefined;
  const rising = risingFields(messageAt(cluster, first.event), messageAt(cluster, second.event));
  if (rising.length > 0) {
    return {
      sentence: `The retry of c1 differs from its first attempt: ${rising.join(', ')}`,
      advice:
        'A retry keeps the number of its request, or the server takes it for a new one. Let onTimer send the stored request again, without a new number. If that number is the same, let the server remember its answer under it.',
    };
  }
  if (first.data.page === second.data.page) {
    return {
      sentence: `${SERVER} took no new page at #${second.event}, and told of the line again`,
      advice:
        "Say output('printed', …) only where the server takes a new page. A copy gets the remembered answer, and no output. If the server has no remembered answers yet, store them, and check that each line adds 1 to the page number.",
    };
  }
  const [page] = cluster.operations.map(pageOf);
  if (page === first.data.page && page !== second.data.page) {
    return {
      sentence: `c1 was answered page ${page}: ${SERVER} remembers the first answer, and prints all the same`,
      advice:
        'Let the server look for a remembered answer before it prints. If it finds one, it sends that answer, takes no new page and outputs no line.',
    };
  }
  const told = cluster.outputs('remembers').findLast((act) => act.event < second.event);
  if (told === undefined) {
    if (page === undefined || page < second.data.page || page === first.data.page) return undefined;
    return {
      sentence: `c1 was answered page ${page}, the page of a copy`,
      advice: `When the server prints, let it store the answer in a field, under the number of the request, and give a copy that answer. If your code does that, see whether #${first.event} shows the stored answer. If not, it may be in a new Map that no field holds: store that Map too. If so, #${second.event} has to look for it before it prints, under the same key: 1 is not '1'.`,
    };
  }
  const said = `${SERVER} got the request again. It said at #${told.event} that it keeps`;
  if (told.data.answers === 0) {
    return {
      sentence: `${said} no answer`,
      advice:
        'Store the answer in a field of the server when it prints, keep it until the client has it, and give it to a copy. If you make a new Map for a client, store that Map too: `get(from) ?? new Map()` alone does not.',
    };
  }
  return {
    sentence: `${said} an answer`,
    advice: `Follow #${second.event} through the server. It has to look for the answer before it prints, under the same key as at #${first.event}. If it deletes answers first, it must keep this one: "all below 1" does not include 1.`,
  };
};

/** Finds that the page number rose by one with each message, though only the first of them was printed. */
export const copiesTookPages: Explainer<FirstContact> = (cluster, { event }) => {
  const [first, second] = cluster.outputs('printed');
  if (first === undefined || second === undefined || second.event !== event) return undefined;
  const copies = cluster.delivered(
    (act) => act.node === SERVER && act.event > first.event && act.event < second.event,
  );
  if (copies.length < 2 || second.data.page !== first.data.page + copies.length + 1)
    return undefined;
  return {
    sentence: `Between the two lines, ${SERVER} got ${copies.length} more messages, and it skipped ${copies.length} pages`,
    advice:
      'A copy takes no page. Add 1 to the page number only after the server has found that the request is new.',
  };
};

/** Finds a line that was printed again after another line of the same client. For a run without equal lines. */
export const printedAgainAfterAnother: Explainer<FirstContact> = (cluster, { advice, event }) => {
  const again = cluster.outputs('printed').find((act) => act.event === event);
  if (advice !== undefined || again === undefined) return undefined;
  const { client, line } = again.data;
  const before = cluster
    .outputs('printed')
    .filter((act) => act.event < again.event && act.data.client === client);
  const other = before.at(-1)?.data.line;
  if (other === line || !before.some(({ data }) => data.line === line)) return undefined;
  return {
    sentence: `In between, ${SERVER} printed '${other}'`,
    advice:
      'First make B1 pass. A client may wait for several answers at once. Keep each answer under its client and its number, not only the last one, until the client has it.',
  };
};

/** Finds a line that was printed again after a message of its client had made the server delete, though that client had no answer. */
export const deletedAnOpenAnswer: Explainer<FirstContact> = (cluster, { advice, event }) => {
  const again = cluster.outputs('printed').find((act) => act.event === event);
  if (advice !== undefined || again === undefined) return undefined;
  const { client } = again.data;
  const repliedAt = cluster.delivered(({ node }) => node === client)[0]?.event ?? Infinity;
  const [at] = cluster.delivered(
    (act) =>
      act.from === client &&
      act.event <= Math.min(again.event, repliedAt) &&
      deletionsOf(cluster).some((deletion) => deletion.event === act.event),
  );
  if (at === undefined) return undefined;
  return {
    sentence: `${SERVER} deleted an answer when a message of ${client} came at #${at.event}, and ${client} had had no reply yet`,
    advice:
      'A client may wait for several answers at once. Check the number that it reports (its smallest open one), and which answers the server deletes (only those of that client, below that number).',
  };
};

export const CONFIRM_AND_DELETE =
  'Let each message of a client say below which number all its requests are answered. The server deletes those answers, ' +
  "and says how many are left with output('remembers', { answers }). If your code does that, check in the events that " +
  'the number rises. If it rises and no answer is removed, the mistake is in the code that deletes. A message that ' +
  'confirms only one answer may be lost: then that answer stays for ever.';

/** Finds a server whose count of answers never falls, and tells whether its only client sends a second number that rises. */
export const neverDeletes: Explainer<FirstContact> = (cluster, { event, advice }) => {
  const gauge = cluster.outputs('remembers');
  const printed = cluster.outputs('printed');
  const over = gauge.find(({ data }) => data.answers > MOST_REMEMBERED);
  if (over === undefined || over.event !== event) return undefined;
  if (gauge.at(-1)?.data.answers !== printed.length) return undefined;
  // Other advice names a nearer cause, such as a field that holds NaN.
  if (advice !== CONFIRM_AND_DELETE) return undefined;
  const rising = risingFields(
    messageAt(cluster, printed[0]?.event),
    messageAt(cluster, over.event),
  );
  if (rising.length < 2) return rising.length === 1 ? numberStandsStill(cluster) : undefined;
  return {
    sentence: `The numbers in the messages of c1 rose (${rising.join(', ')}), and ${SERVER} still counts every answer`,
    advice:
      'If one of these numbers confirms answers, the client does its part. Let the server delete the answers below it, and count those that are left. Check that it reads the number under the name that the client sends. If the server keeps that number in a field, the field has to rise with it: Math.max, not Math.min. If you have the loop that deletes, check what it visits: for…in and Object.keys find nothing in a Map, and for…of gives pairs. Use `for (const number of answers.keys())` and `answers.delete(number)`. A loop that counts has to begin at the old number, and delete needs the same key as set. Code that stores undefined under a number keeps that entry, and still counts it.',
  };
};

/** Finds the one number that is the same in all messages of c1. */
function numberStandsStill(cluster: Exchange): ReturnType<Explainer<FirstContact>> {
  const messages = cluster
    .sent(({ node }) => node === 'c1')
    .map(({ message }) => fieldsOf(message));
  const [still, another] = [...(messages[0] ?? [])].filter(
    ([name, value]) =>
      typeof value === 'number' && messages.every((fields) => fields.get(name) === value),
  );
  if (still === undefined || another !== undefined) return undefined;
  const [name, value] = still;
  return {
    sentence: `Each message of c1 has ${name} ${JSON.stringify(value)}`,
    advice: `If '${name}' confirms answers, the mistake is in the client: that number has to rise with the answers. Compute the smallest open number for each message. A loop that looks for it begins with the next number, not with 0 or 1, and skips answered requests. If '${name}' means something else, add such a number, and let the server delete the answers below it.`,
  };
}

function messageAt(cluster: Exchange, event: number | undefined): unknown {
  return cluster.delivered((act) => act.event === event)[0]?.message;
}
