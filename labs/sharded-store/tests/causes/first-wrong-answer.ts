// Explains the first wrong answer of a scene whose commands do not overlap. A test may notice only a later one.

import type { DeliveredAct, Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, perform, shardOf } from '../../given.ts';
import { commandsOf } from '../history.ts';
import type { Store } from '../store.ts';
import { told } from '../told.ts';
import { servesIn } from './answer-path.ts';
import { valuesIn } from './contents.ts';
import { entriesReadBy, isAbout } from './read-entries.ts';
import type { Commanded } from './wrong-result.ts';
import { carries, isServed, ofDoubled, readingsOf, valueOf } from './write-trail.ts';

type Found = Finding<ShardedStore> | undefined;

/** A command with its answer. The times of a search mean nothing, so it has events. */
interface Answer {
  readonly command: Commanded;
  readonly shard: number;
  readonly result: string;
  /** The result that one server would give. */
  readonly due: string;
  readonly askedAt: number;
  readonly reply: DeliveredAct<ShardedStore>;
}

/** `earlier` has the right answers before the wrong one, for all keys. */
type Cause = (cluster: Store, wrong: Answer, earlier: readonly Answer[]) => Found;

/** The first of the causes that fits replaces the sentence of a failure. */
export function firstWrongAnswer(...causes: readonly Cause[]): Explainer<ShardedStore> {
  return (cluster, { kind }) => {
    const answers = kind === 'stalled' ? [] : answersInTurn(cluster);
    const wrong = answers.find(({ result, due }) => result !== due);
    if (wrong === undefined) return undefined;
    const { command, result, due, reply } = wrong;
    for (const cause of causes) {
      const found = cause(cluster, wrong, answers.slice(0, answers.indexOf(wrong)));
      if (found === undefined) continue;
      return {
        at: reply,
        ...found,
        sentence: `${command.node} answers '${result}' to ${told(command.request)}, and one server would answer '${due}'. ${found.sentence}`,
        isWhole: true,
      };
    }
    return undefined;
  };
}

/** Ends before the first command that overlaps another one, or that was not answered on a message of a server. */
function answersInTurn(cluster: Store): readonly Answer[] {
  const commands = new Map(commandsOf(cluster).map((command) => [command.id, command]));
  const values = new Map<string, string>();
  const answers: Answer[] = [];
  let askedAt: number | undefined;
  for (const act of cluster.acts) {
    if (act.kind !== 'requested' && act.kind !== 'responded') continue;
    const command = commands.get(act.id);
    if (command === undefined) continue;
    if (act.kind === 'requested') {
      if (askedAt !== undefined) break;
      askedAt = act.event;
      continue;
    }
    const [reply] = cluster.delivered(({ event }) => event === act.event);
    const result = command.response?.result;
    if (askedAt === undefined || typeof result !== 'string') break;
    if (reply === undefined || !cluster.nodesOf('server').includes(reply.from)) break;
    const [shard, due] = [shardOf(command.request.key), perform(values, command.request)];
    answers.push({ command, shard, result, due, askedAt, reply });
    askedAt = undefined;
  }
  return answers;
}

/** The first entry with the command that a server has read while it served the shard. */
function performed(
  cluster: Store,
  { command, askedAt, reply }: Answer,
): ReturnType<typeof readingsOf>[number] | undefined {
  return readingsOf(cluster, command, reply.sentBy).find(
    (one) => one.event > askedAt && carries(one.entry, command) && isServed(cluster, command, one),
  );
}

function isFromOwner(cluster: Store, { reply, shard }: Answer): boolean {
  return servesIn(cluster, reply.from, shard, reply.sentBy);
}

function writesTo({ command }: Answer, answers: readonly Answer[]): readonly Answer[] {
  return answers.filter(
    ({ command: { request } }) => request.kind !== 'get' && request.key === command.request.key,
  );
}

/** The last write before a wrong answer, if that answer lacks its value. */
function lostWrite(wrong: Answer, earlier: readonly Answer[]): Answer | undefined {
  const write = writesTo(wrong, earlier).at(-1);
  return write && !wrong.result.includes(valueOf(write.command)) ? write : undefined;
}

/** The reply belongs to an earlier command of the same client. */
export const lateReply: Cause = (cluster, wrong, earlier) => {
  const { command, reply, askedAt, result } = wrong;
  const previous = earlier.findLast(
    (one) => one.command.node === command.node && one.result === result,
  );
  const hasArrived = cluster
    .delivered(({ from, event }) => from === command.node && event <= reply.sentBy)
    .some(({ sentBy, message }) => sentBy >= askedAt && carries(message, command));
  const hasSent = cluster.sent(({ message }) => carries(message, command)).length > 0;
  if (previous === undefined || (reply.sentBy > askedAt && (hasArrived || !hasSent)))
    return undefined;
  return {
    sentence: `That is the result of its earlier command ${told(previous.command.request)}. ${reply.from} sent the reply at #${reply.sentBy}, before any server had got the new command`,
    advice:
      'A reply may come late, or twice. Put the number of the command into it, and let the client ignore all other numbers. A client has one counter for all shards.',
  };
};

/** A write has the empty result, from a server without the shard. */
export const refusalAsResult: Cause = (cluster, wrong) => {
  const { command, result, reply } = wrong;
  if (command.request.kind === 'get' || result !== '' || isFromOwner(cluster, wrong))
    return undefined;
  return {
    sentence: `${command.node} took that answer from a message that ${reply.from} sent at #${reply.sentBy}, when it did not serve the shard`,
    advice:
      'A refusal is no result. The server has to mark it, so that it differs from an empty text. The client then asks for the latest configuration, and repeats its command.',
  };
};

/** A server has performed the command, or the write that its result lacks, while it waited for the shard. */
export const performedWhileWaiting: Cause = (cluster, wrong, earlier) => {
  for (const answer of [lostWrite(wrong, earlier), wrong]) {
    if (answer === undefined || isFromOwner(cluster, answer)) continue;
    const { command, shard, reply, result } = answer;
    const { from, sentBy } = reply;
    const first = performed(cluster, answer);
    // The reply may be a stored result, or a refusal.
    if (first !== undefined && (answer !== wrong || groupOf(first.node) === groupOf(from)))
      continue;
    if (result === '' && (command.request.kind !== 'get' || !valuesIn(reply.message).includes('')))
      continue;
    const refusal = result === '' ? ' A refusal has to differ from an empty result.' : '';
    const stop = cluster
      .outputs('stops')
      .findLast(({ node, data, event }) => node === from && data.shard === shard && event < sentBy);
    for (const { event, entry } of entriesReadBy(cluster, from, sentBy)) {
      const number = givingNumber(entry, shard, groupOf(from));
      if (number === undefined || number <= (stop?.data.number ?? 0)) continue;
      const [stopped, former] =
        stop === undefined
          ? ['', '']
          : [
              `, after it had stopped serving the shard at #${stop.event}`,
              `Check that #${stop.event} takes the shard out of those that ${from} serves. If it does: `,
            ];
      return {
        sentence: `${from} answered ${told(command.request)} at #${sentBy}${stopped}. At #${event}, it had read configuration ${number}, which gives shard ${shard} to ${groupOf(from)}, but it had not output 'serves' for that move`,
        at: reply,
        advice: `${former}The configuration alone does not make a shard yours. Refuse or keep its commands until its data have come out of the log. Perform none on an empty shard.${refusal}`,
      };
    }
  }
  return undefined;
};

/** The number of a configuration in an entry, if it gives the shard to the group. */
function givingNumber(entry: unknown, shard: number, group: string): number | undefined {
  for (const value of valuesIn(entry)) {
    const { number, shards } = (value ?? {}) as { number?: number; shards?: unknown };
    if (Array.isArray(shards) && shards[shard] === group) return number;
  }
  return undefined;
}

/** The old group has performed the write that the result lacks after its stop. */
export const performedAfterStop: Cause = (cluster, wrong, earlier) => {
  const write = lostWrite(wrong, earlier);
  if (write === undefined || isFromOwner(cluster, write) || performed(cluster, write))
    return undefined;
  const { from, sentBy } = write.reply;
  const stop = cluster
    .outputs('stops')
    .findLast(
      ({ node, data, event }) => node === from && data.shard === write.shard && event < sentBy,
    );
  return (
    stop && {
      sentence: `${from} answered ${told(write.command.request)} at #${sentBy}, after it had stopped serving the shard at #${stop.event}`,
      advice:
        'The next group never gets that write. Take a shard out of those that you serve when you output its stop. It may leave while a command is on its way to the log, so check in onEntry that the group still serves it.',
    }
  );
};

/** The old group has performed the command and handed out the right value, and the new group answers the retry with another one. */
export const resultLostInMove: Cause = (cluster, wrong) => {
  const { command, shard, result, due, reply } = wrong;
  const first = performed(cluster, wrong);
  if (result !== '' || first === undefined || groupOf(first.node) === groupOf(reply.from))
    return undefined;
  const served = cluster
    .outputs('serves')
    .findLast(
      ({ node, data, event }) =>
        node === reply.from && data.shard === shard && event <= reply.sentBy,
    );
  if (served === undefined || !isFromOwner(cluster, wrong)) return undefined;
  const hasValue = entriesReadBy(cluster, reply.from, served.event).some(
    ({ entry }) => isAbout(entry, served.data) && valuesIn(entry).includes(due),
  );
  if (!hasValue) return undefined;
  return {
    sentence: `The command first came out of the log of ${groupOf(first.node)}, at #${first.event}. Then the shard moved, and ${reply.from} began to serve it at #${served.event}, on an entry that has '${due}'. It answered the retry of ${command.node} at #${reply.sentBy}`,
    advice: `The new group answers a retry with the result that the old group has stored. Move a client’s number and its result together, and take both out of the entry. If you do, check that ${groupOf(reply.from)} takes the keys out of it, and stores nothing for the client when it refuses a command.`,
  };
};

/** A server has taken the shard over a second time, after the write that the result lacks. */
export const takenOverAgain: Cause = (cluster, wrong, earlier) => {
  const write = lostWrite(wrong, earlier);
  if (write === undefined) return undefined;
  const { from, sentBy } = write.reply;
  const own = cluster
    .outputs('serves')
    .filter(({ node, data }) => node === from && data.shard === wrong.shard);
  const first = own.findLast(({ event }) => event <= sentBy);
  const again = own.find(({ event, data }) => event > sentBy && data.number === first?.data.number);
  return (
    again && {
      sentence: `${from} began to serve the shard at #${first?.event}, and answered ${told(write.command.request)} at #${sentBy}. At #${again.event}, it output 'serves' for the same configuration again`,
      advice:
        'An entry may come out of the log twice. If the server takes the shard over again, it undoes the writes in between. Check in onEntry that the group still waits for the shard, and that a configuration is the next one.',
    }
  );
};

/** An append has the result that another client got for its command. */
export const resultOfAnotherClient: Cause = (cluster, wrong, earlier) => {
  const { command, result, reply } = wrong;
  const other = earlier.findLast((one) => one.result === result);
  if (command.request.kind === 'get' || result.endsWith(valueOf(command))) return undefined;
  if (other === undefined || other.command.node === command.node || !isFromOwner(cluster, wrong))
    return undefined;
  return {
    sentence: `That result lacks the command’s own value. ${reply.from} sent it at #${reply.sentBy}, and ${other.command.node} had got the same one for ${told(other.command.request)} (#${other.reply.event})`,
    advice:
      'Look whether the server took the command for a copy. Two clients use the same numbers, so store the last number and result for each client by its name. If you do, answer with the value after the write.',
  };
};

/** The result has the value of an append twice. */
export const appendedTwice: Cause = (cluster, wrong, earlier) => {
  const write = writesTo(wrong, [...earlier, wrong]).findLast(
    ({ command }) =>
      wrong.result.split(valueOf(command)).length > wrong.due.split(valueOf(command)).length,
  );
  const trail = write && ofDoubled(cluster, write.command, wrong.reply.sentBy);
  return trail?.advice === undefined
    ? undefined
    : { sentence: trail.facts.join('. '), advice: trail.advice };
};
