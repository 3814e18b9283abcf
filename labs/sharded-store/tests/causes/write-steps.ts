// Adds the steps of a doubled or lost write to the report of an example.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import { told } from '../told.ts';
import { wronglyAnswered } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import {
  carries,
  changedRetry,
  isServed,
  movesOf,
  ofDoubled,
  readingsOf,
  valueOf,
  writeTrail,
} from './write-trail.ts';

const COMPARE =
  'In onEntry, perform a command only if its number is greater than the stored one of its client, and store it on every server.';

/** For scenes with one likely cause. They keep their own advice. */
export const writeSteps: Explainer<ShardedStore> = (cluster, violation, { guide }) => {
  if (violation.kind !== 'expectation' || typeof guide !== 'string') return undefined;
  return writeTrail(cluster, { ...violation, advice: violation.advice ?? guide }, guide);
};

/** For scenes in which several mistakes double an append. Tells them apart by what happened between its entries. */
export const doubledAppend: Explainer<ShardedStore> = (cluster, violation) => {
  const wrong = wronglyAnswered(cluster, violation);
  const writes = commandsOf(cluster).filter(
    ({ request }) => request.kind !== 'get' && request.key === wrong?.request.key,
  );
  const write = writes.at(-1);
  if (write?.request.kind !== 'append') return undefined;
  const doubled = writes.map(valueOf).join('') + valueOf(write);
  const isDoubled = (value: unknown): boolean =>
    typeof value === 'string' && value.startsWith(doubled);
  const [shown] = cluster.sent(({ message }) => valuesIn(message).some(isDoubled));
  if (shown === undefined || !isDoubled(wrong?.response?.result)) return undefined;
  const all = readingsOf(cluster, write, shown.event).filter((one) =>
    isServed(cluster, write, one),
  );
  const copies = all.filter(({ entry }) => carries(entry, write));
  const [first, last] = [copies[0], copies.at(-1)];
  if (first === undefined || last === undefined || first === last) return undefined;
  if (movesOf(cluster, write, first.event, last.event).length > 0) {
    const { facts = [], advice = COMPARE } = ofDoubled(cluster, write, shown.event) ?? {};
    return { sentence: facts.join('. '), at: shown, advice };
  }
  const events = [...new Set(copies.map(({ event }) => `#${event}`))].join(', ');
  const sentence = `By #${last.event}, ${told(write.request)} of ${write.node} had come out of the log of ${groupOf(first.node)} ${copies.length} times (${events}), with no move in between`;
  const changed = changedRetry(cluster, write, last.event);
  if (changed !== undefined)
    return {
      sentence: `${sentence}. ${changed}`,
      at: shown,
      advice: `If that field is the number of the command: a retry has to keep it. Otherwise the mistake is the server’s. ${COMPARE}`,
    };
  const other = all
    .slice(all.indexOf(first), all.indexOf(last))
    .findLast((one) => !copies.includes(one));
  if (other === undefined) return { sentence, at: shown, advice: COMPARE };
  return {
    sentence: `${sentence}. Before the last copy, at #${other.event}, came a different entry that names ${write.node}`,
    at: shown,
    advice: `${COMPARE} Look also at that number in #${other.event}: it may only grow, even if the command is a get.`,
  };
};
