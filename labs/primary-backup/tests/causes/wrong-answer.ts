// Explains an answer that fits into no order of the commands. It says only what the run shows.

import type { Operation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import type { Command } from '../../given.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import type { Service } from '../service.ts';
import { told } from '../told.ts';

/** A command of the history. Its times are positions in the list of acts; one without an answer ends at infinity. */
export interface Timed {
  readonly operation: Operation<PrimaryBackup>;
  readonly begin: number;
  readonly end: number;
}

interface Explanation {
  readonly sentence: string;
  /** Absent if the run shows no cause. Then the advice of the test applies. */
  readonly advice?: string;
}

type Write = Exclude<Command, { readonly kind: 'get' }>;

/** So many characters of a long value are shown on each side of a difference. */
const CONTEXT = 20;

/** Each guess checks the whole history again. */
const MOST_GUESSES = 3;

/** @param fitsWithRepeatOf whether all answers fit into an order if the command with this id takes effect twice */
export function whyWrong(
  cluster: Service,
  wrong: Timed,
  history: readonly Timed[],
  fitsWithRepeatOf: (id: string) => boolean,
): Explanation {
  const { request, node } = wrong.operation;
  const { key } = request;
  const result = resultOf(wrong);
  const mixUp = `Check that ${node} takes only the answer to its present command`;
  if (lacksItsValue(wrong)) {
    return {
      sentence:
        request.kind === 'append'
          ? 'That answer does not end with the value that the command appends'
          : 'That answer is not the value that the command writes',
      advice:
        adviceOnResult(wrong, history) ??
        `Answer a write with the value of its key after the write. ${mixUp}.`,
    };
  }
  const others = history.filter(
    (one) => one !== wrong && one.operation.request.key === key && one.begin < wrong.end,
  );
  const starts = new Set(['', ...valuesOf('put', [wrong, ...others])]);
  if (!isMadeWithRepeats(result, starts, valuesOf('append', [wrong, ...others]))) {
    return {
      sentence: `No writes of ${key} so far make that value`,
      advice: `Follow the value back to the event in which it first appears: it may belong to another key, or to another command. ${mixUp}.`,
    };
  }
  const found =
    request.kind === 'append' ? result.slice(0, result.length - request.value.length) : result;
  if (!isMade(found, starts, valuesOf('append', others))) {
    return {
      sentence: `The writes of ${key} so far make that value only if an append counts twice`,
      advice:
        'Find the server that performed an append twice, or got it both in a copy of the state and by itself. A server must know every command that its state contains: a retry keeps its number, an older number is no new command, and the answers are copied with the state.',
    };
  }
  const early = answeredWithoutState(cluster, wrong);
  const answered = others.filter(({ end }) => end < Infinity).toSorted((a, b) => a.end - b.end);
  const before = answered.filter(({ end }) => end < wrong.end).slice(-2);
  const later = answered.filter((one) => one.end > wrong.end && isWrite(one.operation.request));
  // This write proves a read stale, and a slow read has many answers after it.
  const overlooked = answered
    .filter((one) => one.end < wrong.begin && isWrite(one.operation.request))
    .slice(-1);
  const answers = [...new Set([...overlooked, ...before, ...later.slice(0, 2)])].map(
    (one) =>
      `'${nearDifference(resultOf(one), result)}' for ${told(one.operation.request)} (${one.operation.node}, #${cluster.acts[one.end]?.event})`,
  );
  const nearest = answers.length === 0 ? '' : `. The nearest: ${answers.join(', ')}`;
  const sentence = `No order of the commands gives that together with the other answers about ${key}${nearest}`;
  const advice =
    early ??
    before
      .map((one) => answeredTooEarly(cluster, one) ?? answeredByTheBackup(cluster, one))
      .findLast(Boolean);
  if (advice !== undefined) return { sentence, advice };
  const repeated = [wrong, ...others]
    .filter((one) => isRepeatedPut(cluster, one))
    .slice(-MOST_GUESSES)
    .find(({ operation }) => fitsWithRepeatOf(operation.id))?.operation;
  if (repeated === undefined) return { sentence };
  return {
    sentence,
    advice: `All answers fit if ${told(repeated.request)} of ${repeated.node} (${repeated.id}) took effect twice. A second put undoes the writes in between: tell a repeated put by its number, as you do an append.`,
  };
}

/** Whether the answer to a write is wrong whatever the other commands did. */
export function lacksItsValue(one: Timed): boolean {
  return one.end < Infinity && !showsItsOwnValue(one.operation.request, resultOf(one));
}

/** Advice if the run shows where the wrong result of a write may come from. */
function adviceOnResult(wrong: Timed, history: readonly Timed[]): string | undefined {
  const { node, request } = wrong.operation;
  const result = resultOf(wrong);
  const isEarlierAnswer = history.some(
    (one) => one.operation.node === node && one.end < wrong.end && resultOf(one) === result,
  );
  if (isEarlierAnswer && result !== '') return undefined;
  const older = history.find(
    (one) => one.operation.node === node && one.begin < wrong.begin && one.end > wrong.end,
  )?.operation;
  if (older?.request.kind === 'get' && result !== '') {
    return `${node} gave that answer while its older request ${told(older.request)} (${older.id}) was still open. Check that it responds with the id of the very request whose command it has sent.`;
  }
  if (result === '') {
    return `A server that answers a repeated write needs its result, not only its number: keep the result, and copy it with the state. Also check that ${node} takes only the answer to its present command.`;
  }
  const isOfAnotherWrite = history.some(
    ({ operation: { request: other }, begin, end }) =>
      other !== request &&
      isWrite(other) &&
      other.key === request.key &&
      begin < wrong.end &&
      end > wrong.begin &&
      showsItsOwnValue(other, result),
  );
  if (!isOfAnotherWrite) return undefined;
  return `That answer shows another write of ${request.key}, which was open at the same time. Keep the result of a write when you perform it, and answer with that result, also later or again. Do not read the key anew.`;
}

/** Whether a client of part B or C sent to servers more than once while a put was open. */
function isRepeatedPut(cluster: Service, { operation, begin, end }: Timed): boolean {
  const decider = lineUpsOf(cluster)[0]?.act.node;
  if (operation.request.kind !== 'put' || decider === undefined) return false;
  const events = cluster.acts
    .slice(begin, end)
    .filter((act) => act.kind === 'sent' && act.node === operation.node && act.to !== decider);
  return events.length > 1;
}

/** Advice if the answer came from a server of the chain that was told of its new place, and had not taken the state for it. */
function answeredWithoutState(cluster: Service, { end }: Timed): string | undefined {
  const [answer] = cluster.delivered(({ event }) => event === cluster.acts[end]?.event);
  const place = answer && placeWithoutState(cluster, answer.from, answer.sentBy);
  if (answer === undefined || place?.kind !== 'chain') return undefined;
  const wasTold = cluster.delivered(
    ({ node, from, event, sentBy }) =>
      node === answer.from &&
      from === place.act.node &&
      sentBy >= place.act.event &&
      event <= answer.sentBy,
  );
  if (wasTold.length === 0) return undefined;
  return `${answer.from} answered at #${answer.sentBy}, without having output 'joined' since it got its place in chain ${place.number}. A server takes the state anew for each place, whatever it had before, and answers nobody until then.`;
}

function resultOf({ operation }: Timed): string {
  return String(operation.response?.result);
}

/** The part of a long value in which it begins to differ from another. */
function nearDifference(value: string, other: string): string {
  let same = 0;
  while (same < value.length && value[same] === other[same]) same += 1;
  const [from, to] = [Math.max(0, same - CONTEXT), same + CONTEXT];
  return `${from > 0 ? '…' : ''}${value.slice(from, to)}${to < value.length ? '…' : ''}`;
}

function isWrite(command: Command): command is Write {
  return command.kind !== 'get';
}

/** The values of the puts or of the appends, without empty ones. */
function valuesOf(kind: Write['kind'], commands: readonly Timed[]): readonly string[] {
  return commands.flatMap(({ operation: { request } }) =>
    request.kind === kind && request.value !== '' ? [request.value] : [],
  );
}

function showsItsOwnValue(command: Command, result: string): boolean {
  if (command.kind === 'get') return true;
  return command.kind === 'put' ? result === command.value : result.endsWith(command.value);
}

/** Whether a value is one of `starts`, followed by some of the appends in any order. */
function isMade(value: string, starts: ReadonlySet<string>, appends: readonly string[]): boolean {
  return (
    starts.has(value) ||
    [...new Set(appends)].some(
      (last) =>
        value.endsWith(last) &&
        isMade(value.slice(0, -last.length), starts, appends.toSpliced(appends.indexOf(last), 1)),
    )
  );
}

/** The same, if an append may count any number of times. Such a value may be too long for recursion. */
function isMadeWithRepeats(
  value: string,
  starts: ReadonlySet<string>,
  appends: readonly string[],
): boolean {
  const lengths = new Set(
    [...starts].filter((one) => value.startsWith(one)).map((one) => one.length),
  );
  for (const length of lengths) {
    for (const next of appends)
      if (value.startsWith(next, length)) lengths.add(length + next.length);
  }
  return lengths.has(value.length);
}

/** Advice if a write was answered although no chain of messages led through a server that had to have it. */
function answeredTooEarly(cluster: Service, { operation, begin, end }: Timed): string | undefined {
  const [asked, answer] = [cluster.acts[begin], cluster.acts[end]];
  if (!isWrite(operation.request) || asked === undefined || answer === undefined) return undefined;
  const between = cluster.acts.slice(begin, end);
  const skipped = followersThroughout(cluster, asked.event, answer.event).find(
    (server) =>
      !between.some(
        (act) =>
          act.node === server &&
          cluster.happenedBefore(asked, act) &&
          cluster.happenedBefore(act, answer),
      ),
  );
  return (
    skipped &&
    `${told(operation.request)} was answered at #${answer.event}, before ${skipped} could have confirmed it. Answer a write only when the backup, or the tail of the chain, has it.`
  );
}

/** Advice if the backup answered a write, and nothing that it sent since the request reached its primary in that view. */
function answeredByTheBackup(
  cluster: Service,
  { operation, begin, end }: Timed,
): string | undefined {
  const asked = cluster.acts[begin];
  const [answer] = cluster.delivered(({ event }) => event === cluster.acts[end]?.event);
  if (!isWrite(operation.request) || asked === undefined || answer === undefined) return undefined;
  const views = cluster.outputs('view');
  const at = views.findLastIndex(({ event }) => event < asked.event);
  const [view, next] = [views[at]?.data, views[at + 1]];
  if (view?.backup !== answer.from || next?.data.primary !== view.primary) return undefined;
  const heard = cluster.delivered(
    ({ from, node, sentBy, event }) =>
      from === view.backup && node === view.primary && sentBy > asked.event && event < next.event,
  );
  if (answer.sentBy > next.event || heard.length > 0) return undefined;
  return `The backup ${view.backup} answered ${told(operation.request)} at #${answer.sentBy}. Its primary ${view.primary} got no confirmation in view ${view.number}, and may have gone on without that write. A backup answers no client: it confirms, and the primary answers.`;
}

/** The servers of the latest view or chain that had copied the state in it before one event, if it lasted until another. */
function followersThroughout(cluster: Service, from: number, until: number): readonly NodeId[] {
  const outputs = cluster.outputs().filter(({ event }) => event <= until);
  const latest = outputs.findLast((act) => act.output === 'view' || act.output === 'chain');
  return outputs
    .filter(
      (act) =>
        act.event < from &&
        ((act.output === 'copied' && act.data.view === latest?.data.number) ||
          (act.output === 'joined' && act.data.chain === latest?.data.number)),
    )
    .map(({ node }) => node);
}
