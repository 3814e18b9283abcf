// Explains a read that lacks a write: by which message the server that answered should have got that write.

import type { DeliveredAct, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import type { Asked, Service } from '../service-types.ts';
import { told } from '../told.ts';
import { Traffic } from './traffic.ts';

interface WrongRead {
  readonly read: Asked;
  /** The message with which a server answered it. */
  readonly answer: DeliveredAct<PrimaryBackup>;
}

/** The read to which a test objects, if it is one. */
function wrongRead(cluster: Service, { kind, event }: Violation): WrongRead | undefined {
  const [response] = cluster.responses((act) => act.event === event);
  const read = cluster.operations.find(({ id }) => id === response?.id);
  const [answer] = cluster.delivered((act) => act.event === event && act.from.startsWith('s'));
  if (kind !== 'expectation' || read?.request.kind !== 'get') return undefined;
  return answer && { read, answer };
}

/** Part B, for a test that makes one command at a time. Finds the copy or the forwarded command that a backup did not keep. */
export function missedAsBackup(cluster: Service, violation: Violation): Finding | undefined {
  const found = wrongRead(cluster, violation);
  if (found === undefined) return undefined;
  const { read, answer } = found;
  const server = answer.from;
  const writes = cluster.operations.filter(
    ({ request }) => request.kind !== 'get' && request.key === read.request.key,
  );
  const earlier = ['', ...writes.slice(0, -1).map(({ response }) => response?.result)];
  const write = writes.at(-1);
  if (write === undefined || !earlier.includes(read.response?.result)) return undefined;
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === write.id);
  const [done] = cluster.responses(({ id }) => id === write.id);
  const view = lineUpsOf(cluster).findLast(({ servers }) => servers[1] === server);
  const copy = cluster.outputs('copied').findLast(({ node }) => node === server);
  const [result] = cluster.delivered(({ event }) => event === done?.event);
  const primary = view?.servers[0];
  if (!asked || !result || !copy || primary === undefined || result.from !== primary)
    return undefined;
  const [source] = cluster.delivered(({ event }) => event === copy.event);
  if (source?.from.startsWith('s') === true && source.from !== primary) {
    return {
      sentence: `At #${copy.event}, ${server} took the state from ${source.from}, and the primary was ${primary}`,
      advice:
        'Only the primary of the present view sends the state. Check the part of a server before it sends.',
    };
  }
  const command = told(write.request);
  const promotion = lineUpsOf(cluster).find(({ servers }) => servers[0] === server);
  const news =
    promotion &&
    new Traffic(cluster)
      .arrivals(promotion.act.node, server)
      .find(({ sentBy }) => sentBy >= promotion.act.event);
  const keep =
    news && read.response?.result === ''
      ? ` If ${server} did store the value, check that it keeps its store when it becomes primary (#${news.event}).`
      : '';
  const since = new Traffic(cluster)
    .arrivals(primary, server, Math.max(asked.event, copy.event))
    .filter(({ event }) => event < result.sentBy);
  const last = since.at(-1);
  if (last !== undefined) {
    return {
      sentence: `${server} heard from ${primary} at #${last.event}, and ${primary} answered ${command} at #${result.sentBy}`,
      advice: `If #${last.event} is that write, follow it through the code of the backup: it has to perform a forwarded command on its store before it confirms. If it takes the command for an old one or keeps it for later, check that primary and backup count from the same number in each view. If #${last.event} is another message, the primary has answered too early.${keep}`,
    };
  }
  if (copy.event > asked.event) {
    return {
      sentence: `${server} said at #${copy.event} that it has the state, and that copy should have brought ${command}`,
      advice: `Look at the message of #${copy.event}. The primary has to send its whole store as it is now, and the backup has to put it in place of its own. A write that is not in the copy has to be forwarded after it.${keep}`,
    };
  }
  return {
    sentence: `${primary} answered ${command} at #${result.sentBy}, and no message of ${primary} had reached ${server} since the request`,
    advice:
      'In a view with a backup, the primary forwards each command, and answers when the backup has confirmed it. The backup performs the command before it confirms.',
  };
}

/** Part B, on a good network. A backup has taken over without the output `copied`. Tells whether its primary has sent it anything. */
export function copyWithoutOutput(cluster: Service, violation: Violation): Finding | undefined {
  const view = lineUpsOf(cluster).at(-2);
  const [primary = '', backup] = view?.servers ?? [];
  if (!view || !backup || !violation.sentence.includes('has not said that it copied'))
    return undefined;
  const [first] = new Traffic(cluster).arrivals(primary, backup, view.act.event);
  if (first === undefined) {
    return {
      sentence: `No message of ${primary} reached ${backup} in that view`,
      advice: `When a view has a backup, the primary sends it the whole state. The backup takes it, and says output('copied', { view: ${view.number} }).`,
    };
  }
  return {
    sentence: `The first message of ${primary} in that view reached ${backup} at #${first.event}`,
    advice: `If ${backup} has taken the state, it has to say output('copied', { view: ${view.number} }) then: the tests see a copy only by that output. If it has not, find out why, and let it take over only after ${primary} has reported the copy with a ping.`,
  };
}

/** Part C. Finds a server that has answered a read before it had the state for its place. */
export function readWithoutState(cluster: Service, violation: Violation): Finding | undefined {
  const answer = wrongRead(cluster, violation)?.answer;
  const place = answer && placeWithoutState(cluster, answer.from, answer.sentBy);
  if (answer === undefined || place === undefined) return undefined;
  return {
    sentence: `${answer.from} answered at #${answer.sentBy}, and had not output 'joined' since it got its place at #${place.act.event}`,
    advice:
      'A server answers nobody until it has copied the state for its present place. The state of an earlier place does not count: it lacks the writes in between.',
  };
}

/** Part C. Shows the last ping and the last message of the master before a replaced tail answered a read. */
export function readAfterTheLease(cluster: Service, violation: Violation): Finding | undefined {
  const answer = wrongRead(cluster, violation)?.answer;
  if (answer === undefined || lineUpsOf(cluster).at(-1)?.servers.includes(answer.from))
    return undefined;
  const traffic = new Traffic(cluster, answer.atMs);
  const ping = traffic.arrivals(answer.from, MASTER).at(-1);
  const news = traffic.arrivals(MASTER, answer.from).at(-1);
  if (ping === undefined || news === undefined) return undefined;
  return {
    sentence: `The last ping that ${MASTER} heard was sent at #${ping.sentBy}. ${answer.from} last heard from ${MASTER} at #${news.event}`,
    advice:
      'The tail answers a read only while its lease holds. Only the answer to a ping gives a lease, and the lease ends DEAD_AFTER_MS after that very ping was sent. So let the answer repeat the time of its ping: do not count from its arrival, or from a later ping.',
  };
}

/** Part C. Finds a server that has returned to the chain, and has answered a read wrongly after its output `joined`. */
export function readAfterTheReturn(cluster: Service, violation: Violation): Finding | undefined {
  const answer = wrongRead(cluster, violation)?.answer;
  if (answer === undefined) return undefined;
  const server = answer.from;
  const chains = lineUpsOf(cluster);
  const first = chains.find(({ servers }) => servers.includes(server));
  const away = chains.findLast(({ servers }) => !servers.includes(server));
  const copy = cluster.outputs('joined').findLast(({ node }) => node === server);
  if (!first || !away || !copy || away.number < first.number) return undefined;
  if (copy.event < away.act.event || copy.event > answer.sentBy) return undefined;
  return {
    sentence: `${server} had no place in chain ${away.number}. It returned, output 'joined' at #${copy.event}, and answered at #${answer.sentBy}`,
    advice: `Look at the store of ${server} after #${copy.event}. A server copies the state anew for each place, and the copy replaces all that it had: its old state lacks the writes in between.`,
  };
}
