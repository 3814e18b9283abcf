// Explains why a process entered although it had got an earlier request of another process.

import type { Act, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { keepsAcknowledgements, permissionGiven } from './kept-acknowledgements.ts';
import { handedOver, transmitted } from './payloads.ts';

/** A program might take a request for dead after this time. */
const LONG_MS = 1000;

/** Finds a request of `other` that the entering process had got, that has a smaller time, and that was not released or was released too soon. */
export function passedOver(
  acts: readonly Act<Mutex>[],
  entry: OutputAct<Mutex, 'entered'>,
  other: NodeId,
): { readonly why: string; readonly advice: string } | undefined {
  const { node, event, data } = entry;
  const heard = handedOver(acts, other, node).filter(({ act }) => act.event <= event);
  const releases = heard.filter(({ payload }) => payload.kind === 'release');
  const left = acts.filter(
    (act) =>
      act.kind === 'output' && act.output === 'left' && act.node === other && act.event <= event,
  );
  const early = transmitted(acts, other, node).filter(({ payload }) => payload.kind === 'release')[
    left.length
  ];
  if (early !== undefined && releases.length > left.length) {
    return {
      why: `${other} sent ${node} its release no. ${left.length + 1} at #${early.act.event}, and had not left for its request no. ${left.length + 1}`,
      advice:
        'Rule 3: a release lets the next process in. Send one for each request, and only when you leave: in onAlarm, when the time of the user is over.',
    };
  }
  const waiting = heard.filter(({ payload }) => payload.kind === 'request').slice(left.length);
  const [request] = waiting;
  if (request === undefined || request.payload.time >= data.time) return undefined;
  const why = `${node} had got a request of ${other} with the time ${request.payload.time} at #${request.act.event}, and entered for its own, of time ${data.time}`;
  if (keepsAcknowledgements(acts)) {
    const given = permissionGiven(acts, entry, other);
    return { ...given, why: `${why}. ${given.why}` };
  }
  const release = releases.findLast(({ act }) => act.event >= request.act.event);
  const several =
    waiting.length > 1
      ? `${waiting.length} requests of ${other} were not released. The queue keeps each of them, however many they are. `
      : '';
  const tie = acts.find(
    (act) =>
      act.kind === 'output' &&
      act.output === 'left' &&
      act.node === node &&
      act.data.time === request.payload.time &&
      act.event > request.act.event &&
      act.event <= event,
  );
  if (release === undefined && tie !== undefined) {
    return {
      why: `${why}. At #${tie.event} it left for a request of its own that also had the time ${request.payload.time}`,
      advice: `${longWait(acts, entry, other)}${several}See whether leaving took both requests out of the queue: find a request by its time and its process. ${ORDER_OF_THE_QUEUE}`,
    };
  }
  if (release === undefined) {
    const times = [data.time, ...waiting.map(({ payload }) => payload.time)];
    const asTexts = orderAsTexts(request.payload.time, times);
    return { why, advice: longWait(acts, entry, other) + several + ORDER_OF_THE_QUEUE + asTexts };
  }
  return {
    why: `${why}. The release that it got at #${release.act.event} was for an earlier request of ${other}`,
    advice: `${several}Rule 4: a process may have several requests in the queue, and its release takes out only the earliest of them. ${ORDER_OF_THE_QUEUE}`,
  };
}

/** If a greater time comes before `time` in the order of texts, says so. */
function orderAsTexts(time: number, others: readonly number[]): string {
  const greater = others.find((other) => other > time && String(other) < String(time));
  if (greater === undefined) return '';
  return ` Compare times as numbers: sort() without a function takes them as texts, and as texts, ${greater} comes before ${time}.`;
}

/** If the latest request that the entering process had got from `other` is old, says so: it may have expired. */
export function longWait(
  acts: readonly Act<Mutex>[],
  entry: OutputAct<Mutex, 'entered'>,
  other: NodeId,
): string {
  const request = handedOver(acts, other, entry.node).findLast(
    ({ act, payload }) => act.event <= entry.event && payload.kind === 'request',
  );
  const waitedMs = Math.round(entry.atMs - (request?.act.atMs ?? entry.atMs));
  if (waitedMs < LONG_MS) return '';
  return `${entry.node} had got the request of ${other} ${waitedMs} ms earlier: see whether it was still in the queue. No request may expire, because a cut may last for any time. `;
}

export const ORDER_OF_THE_QUEUE =
  "Put each request into the queue under the time in its message and its sender's name. Keep the queue in the total order of part A, and enter only for its first request.";
