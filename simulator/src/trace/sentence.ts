import { changeSentence, changesOf } from './changes.ts';
import { chosenChanges } from './chosen-changes.ts';
import { leavesCopy } from './copies.ts';
import { diskWords } from './disk-words.ts';
import { faultSentence } from './fault-sentence.ts';
import { overlapWords } from './overlap-words.ts';
import { requestWords } from './request-words.ts';
import { onlySteers } from './steering.ts';
import type { Trace, TraceEffect, TraceEvent } from './trace.ts';
import { brief, enumerate, nameOf } from './wording.ts';

type Send = Extract<TraceEffect, { readonly do: 'send' }>;
type Write = Extract<TraceEffect, { readonly do: 'write' }>;

/** Longer lists of changes, keys or receivers are replaced by their number. */
const MOST_CHANGES = 3;
const MOST_KEYS = 3;
const MOST_RECEIVERS = 3;
/** Why a send was lost, unless by chance. */
const REASONS: Readonly<Record<string, string>> = {
  burst: 'a burst of losses',
  queue: 'the queue was full',
  rule: 'by a rule',
  silence: 'the sender withheld it',
};

/**
 * An event in one sentence, with the lab's names: `s1 got Increment(seq 3) from c1: count 4 → 5;
 * answered r7: Done`.
 *
 * @param rankOf if the event changed more fields than the sentence has room for, those of the lowest rank are shown
 * @param mostChanges the number of changes that the sentence has room for
 */
export function sentence(
  event: TraceEvent,
  trace: Trace,
  rankOf: (field: string) => number = () => 0,
  mostChanges = MOST_CHANGES,
): string {
  const changes = changesOf(event, trace);
  const shown = chosenChanges(changes, rankOf, mostChanges).map(changeSentence);
  if (changes.length > shown.length) shown.push(`${changes.length - shown.length} more`);
  const became = shown.length === 0 ? '' : `: ${shown.join(', ')}`;
  return [`${headline(event, trace)}${became}`, ...actsOf(event, trace), ...endOf(event)].join(
    '; ',
  );
}

/** The first part of the sentence, without the event's effects: `s1 got Increment(seq 3) from c1`. */
export function headline(event: TraceEvent, trace: Trace): string {
  const { node, words } = event;
  if (words !== undefined) return words;
  switch (event.kind) {
    case 'start':
      return event.incarnation === 0 ? `${node} started` : `${node} restarted`;
    case 'message':
      return `${node} got ${brief(event.message)} from ${event.from}${lieBehind(event, trace)}${leavesCopy(event, trace) ? ', and a copy stays under way' : ''}`;
    case 'timer':
      return `${node}'s timer ${event.timer} fired`;
    case 'request':
      if (onlySteers(event.id, trace)) return `${node} got a request that only steers the test`;
      return `${node} was asked ${brief(event.request)} as ${requestWords(event.id, trace.header.nodes)}${event.client === undefined ? '' : ` by ${event.client}`}`;
    case 'timeout':
      return `${event.client} timed out waiting for an answer to ${requestWords(event.request, trace.header.nodes)}`;
    case 'sync':
      return `${node}'s disk finished writing`;
    case 'drop':
      return `${lost(event)}: ${lossOf(event.why, node)}`;
    case 'fault': {
      const fault = trace.faultOf(event);
      if (fault === undefined) return 'a fault';
      return overlapWords(event, trace) ?? faultSentence(fault, event.phase);
    }
  }
}

function lossOf(why: string, node: string): string {
  // A search drops messages in the same way as a person who runs a cluster by hand.
  if (why === 'hand') return 'dropped on purpose';
  return why === 'cut' ? 'the link was cut' : `${node} was down`;
}

function lost(event: Extract<TraceEvent, { readonly kind: 'drop' }>): string {
  return event.from === undefined || event.from === ''
    ? `the request ${event.request ?? ''} to ${event.node} was lost`
    : `${event.from}'s ${brief(event.message, 1)} to ${event.node} was lost`;
}

/** The node's observable effects. If something left the node before a write or its sync, the words keep that order. */
function actsOf({ effects }: TraceEvent, trace: Trace): string[] {
  const late = lateSave(effects);
  if (late === undefined) return groupedActs(effects, trace);
  return [
    ...groupedActs(effects.slice(0, late), trace),
    ...(effects[late]?.do === 'sync' ? ['then synced the disk'] : []),
    ...groupedActs(effects.slice(late), trace),
  ];
}

/** The index of the first write after a send, or of the first sync that a message, an answer or an output has overtaken. */
function lateSave(effects: readonly TraceEffect[]): number | undefined {
  const firstWrite = effects.findIndex((effect) => effect.do === 'write');
  const lastSend = effects.findLastIndex((effect) => effect.do === 'send');
  let hasSent = false;
  let writes: 'synced' | 'unsynced' | 'overtaken' = 'synced';
  for (const [at, { do: kind }] of effects.entries()) {
    if (kind === 'write') {
      // A loop that writes and then sends in each round stays one group.
      if (hasSent && (at === firstWrite || at > lastSend)) return at;
      if (writes === 'synced') writes = 'unsynced';
    } else if (kind === 'sync') {
      if (writes === 'overtaken') return at;
      writes = 'synced';
    } else if (kind === 'send' || kind === 'respond' || kind === 'output') {
      hasSent ||= kind === 'send';
      if (writes === 'unsynced') writes = 'overtaken';
    }
  }
  return undefined;
}

/** Effects in order, except that all writes stand together, and all sends at the end. */
function groupedActs(effects: readonly TraceEffect[], trace: Trace): string[] {
  const sends = effects.filter((effect) => effect.do === 'send');
  const written = effects.filter((effect) => effect.do === 'write').filter(isStored);
  const acts: string[] = [];
  for (const effect of effects) {
    switch (effect.do) {
      case 'output':
        acts.push(`output ${effect.kind} ${brief(effect.data, 1)}`);
        break;
      case 'respond':
        acts.push(
          `answered ${requestWords(effect.id, trace.header.nodes)}: ${brief(effect.response, 1)}`,
        );
        break;
      case 'note':
        acts.push(`noted ${JSON.stringify(effect.text.slice(0, 60))}`);
        break;
      case 'write':
        if (!isStored(effect)) acts.push(failedWriting(effect));
        else if (effect === written[0]) acts.push(writings(written));
        break;
      default:
    }
  }
  return [...withGap(acts), ...sendings(sends, trace)];
}

/** More outputs and answers than this would hide the rest of a sentence. */
const MOST_ACTS = 8;

function withGap(acts: readonly string[]): readonly string[] {
  if (acts.length <= MOST_ACTS) return acts;
  return [...acts.slice(0, 3), `… ${acts.length - 6} more …`, ...acts.slice(-3)];
}

function isStored({ refused, landed }: Write): boolean {
  return refused === undefined && landed === undefined;
}

function writings(writes: readonly Write[]): string {
  const latest = [...new Map(writes.map((write) => [write.key, write])).values()];
  const named = (some: readonly Write[]): string =>
    some.length <= MOST_KEYS ? enumerate(some.map(written)) : `${some.length} keys`;
  const stored = latest.filter(({ value }) => value !== undefined);
  const deleted = latest.filter(({ value }) => value === undefined);
  if (stored.length === 0) return `deleted ${named(deleted)} from disk`;
  return `wrote ${named(stored)} to disk${deleted.length === 0 ? '' : `, and deleted ${named(deleted)}`}`;
}

/** A number shows whether the node saved its old value or its new one. Other values may be long. */
function written({ key, value }: Write): string {
  return typeof value === 'number' ? `${key} = ${brief(value)}` : key;
}

function failedWriting({ key, refused, landed }: Write): string {
  if (refused !== undefined) return `could not write ${key}: the disk is full`;
  return `wrote ${key} to disk, where it landed ${landed === null ? 'nowhere' : `under ${landed}`}`;
}

/** Groups sends of the same message, and marks lost ones. */
function sendings(sends: readonly Send[], trace: Trace): string[] {
  const byName = new Map<string, Send[]>();
  for (const send of sends) {
    const name = nameOf(send.message);
    const alike = byName.get(name) ?? [];
    alike.push(send);
    byName.set(name, alike);
  }
  return [...byName].map(([name, alike]) => {
    const nodes = [...new Set(alike.map(({ to }) => to))];
    const fates = alike.map((send) => `${send.to}${fateOf(send, trace)}`);
    if (alike.length > 1 && fates.every((fate) => fate === fates[0])) {
      return `sent ${name} ${alike.length} times to ${fates[0]}`;
    }
    if (alike.length <= MOST_RECEIVERS) {
      return `sent ${name} to ${enumerate(nodes.map((node) => withFates(node, alike, trace)))}`;
    }
    const lostCount = fates.filter((fate) => fate.includes(' (lost')).length;
    const aside = lostCount === 0 ? '' : ` (${lostCount} lost)`;
    const times = nodes.length === alike.length ? '' : ` ${alike.length} times`;
    const receivers = nodes.length <= MOST_RECEIVERS ? enumerate(nodes) : `${nodes.length} nodes`;
    return `sent ${name}${times} to ${receivers}${aside}`;
  });
}

/** A receiver with the fates of the sends to it: `n3 (2 times, 1 lost)`. */
function withFates(receiver: string, sends: readonly Send[], trace: Trace): string {
  const fates = sends.filter(({ to }) => to === receiver).map((send) => fateOf(send, trace));
  if (fates.length === 1) return `${receiver}${fates[0]}`;
  const counted = [...new Set(fates)]
    .filter((fate) => fate !== '')
    .map((fate) => `, ${fates.filter((other) => other === fate).length} ${fate.slice(2, -1)}`);
  return `${receiver} (${fates.length} times${counted.join('')})`;
}

/** The fate of a send, if it was lost or corrupted: ` (lost: the queue was full)`. */
function fateOf(send: Send, trace: Trace): string {
  if (send.lost === true && send.copy === undefined) {
    return send.why === undefined ? ' (lost)' : ` (lost: ${REASONS[send.why] ?? send.why})`;
  }
  return send.corrupted === undefined ? '' : (lieIn(send, trace) ?? ' (corrupted)');
}

/** Marks a send that a lie has changed: ` (forged)`. */
function lieIn({ rule }: Send, trace: Trace): string | undefined {
  const fault = rule === undefined ? undefined : trace.faults.get(rule);
  if (fault?.kind !== 'lie') return undefined;
  return fault.how === 'forge' ? ' (forged)' : fault.how === 'replay' ? ' (a replay)' : ' (a lie)';
}

/** The same mark for the arrival of the message. */
function lieBehind({ cause: [sentBy, index] }: TraceEvent, trace: Trace): string {
  for (const effect of trace.eventAt(sentBy)?.effects ?? []) {
    if (effect.do !== 'send' || (effect.i !== index && effect.copy !== index)) continue;
    return lieIn(effect, trace) ?? '';
  }
  return '';
}

function endOf(event: TraceEvent): string[] {
  const { node, crashedAfter, stopped, disk, error } = event;
  const effects = crashedAfter === 1 ? '1 effect' : `${crashedAfter} effects`;
  return [
    ...(crashedAfter === undefined ? [] : [`${node} crashed after ${effects}`]),
    ...(stopped === undefined ? [] : [`${node} stopped: ${stopped}`]),
    ...(disk === undefined ? [] : diskWords(disk)),
    ...(error === undefined ? [] : [`its handler failed: ${error}`]),
  ];
}
