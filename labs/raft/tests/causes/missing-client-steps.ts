// Follows a request that a client has not answered, from the client to the leader and back, to the step that is left out (part F).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { nameOf, type Question, questionsIn, textOf } from './client-steps.ts';
import { commandOf, told } from '../commands.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

/** The handout lets a client wait for two election timeouts before it asks again. */
const RETRY_WITHIN_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

export function missingClientStep(cluster: RaftCluster): Found {
  const clients = cluster.nodesOf('client');
  const waiting = cluster.operations.find(
    ({ node, answered, abandoned, invokedAtMs }) =>
      clients.includes(node) &&
      !answered &&
      !abandoned &&
      invokedAtMs < cluster.nowMs - RETRY_WITHIN_MS,
  );
  if (waiting === undefined) return undefined;
  const { id, node, request } = waiting;
  const { acts } = actsOf(cluster, node);
  const asked = acts.find((act) => act.kind === 'requested' && act.id === id);
  const command = commandOf(request);
  if (asked === undefined || command === undefined) return undefined;
  const text = request.kind === 'read' ? `a read of ${request.key}` : told(command);
  const tries = questionsIn({ acts }).filter(
    (act) => act.event >= asked.event && textOf(act) === text,
  );
  const last = tries.at(-1);
  if (last !== undefined) {
    return (
      unusedReply(cluster, last) ??
      missingRetry(cluster, tries, last) ??
      silentLeader(cluster, last)
    );
  }
  const before = acts.findLast((act) => act.kind === 'responded' && act.event > asked.event);
  const kind = request.kind === 'read' ? 'ClientRead' : 'ClientCommand';
  return {
    sentence: `${node} was asked for ${text} (#${asked.event})${before ? ', has answered the request before it' : ''}, and has sent no ${kind} for it`,
    at: before ?? asked,
    advice: `A client sends ${kind} at once if it is idle. Otherwise it queues the request, and sends it right after it has responded to the one before.`,
  };
}

/** The reason why a client was slow to reach a leader that has led all the time. */
export function slowRedirect(cluster: RaftCluster, client: NodeId, leader: NodeId): Found {
  for (const at of gotIn(cluster, 'ClientCommand')) {
    if (at.from !== client || at.node === leader) continue;
    const own = actsOf(cluster, at.node);
    const heard = gotIn(own, 'AppendEntries').findLast(({ event }) => event < at.event);
    const redirect = sentIn(own, 'ClientRedirect').find(({ event }) => event >= at.event);
    if (heard?.from !== leader) continue;
    if (redirect?.message.leader !== leader) {
      const what = redirect
        ? `a ClientRedirect with leader ${redirect.message.leader}`
        : 'no ClientRedirect';
      return {
        sentence: `${at.node} follows ${leader} (#${heard.event}), and sent ${client} ${what}`,
        at,
        advice:
          'Remember the sender of each AppendEntries of your term as the leader. A server that does not lead answers a client with ClientRedirect, and names that leader.',
      };
    }
    const asker = actsOf(cluster, client, redirect.event);
    const [got] = gotIn(asker, 'ClientRedirect');
    const isFollowed = questionsIn(asker).some(
      ({ to, atMs }) => to === leader && atMs === got?.atMs,
    );
    if (got === undefined || isFollowed) continue;
    return {
      sentence: `${client} got a ClientRedirect that names ${leader}, and did not ask there at once`,
      at: got,
      advice:
        'If a ClientRedirect names a leader, send the command there at once. Do not wait for the retry timer.',
    };
  }
  return undefined;
}

function isFor(question: Question, act: RaftAct): boolean {
  if (!('message' in act) || !('session' in act.message)) return false;
  return nameOf(act.message.session) === nameOf(question.message.session);
}

function unusedReply(cluster: RaftCluster, question: Question): Found {
  const at = gotIn(actsOf(cluster, question.node), 'ClientReply').find((act) =>
    isFor(question, act),
  );
  return (
    at && {
      sentence: `${at.node} got the ClientReply to ${textOf(question)}, and did not respond`,
      at,
      advice:
        "Keep the id of each request. When a ClientReply has the name and the sequence number that you wait for, call respond(id, { kind: 'done', result }). Compare the two fields, not the objects.",
    }
  );
}

function missingRetry(cluster: RaftCluster, tries: readonly Question[], last: Question): Found {
  const { node, to } = last;
  const own = actsOf(cluster, node, last.event);
  if (last.atMs < cluster.nowMs - RETRY_WITHIN_MS) {
    const redirect = gotIn(own, 'ClientRedirect').find((act) => isFor(last, act));
    return {
      sentence: `${node} sent ${textOf(last)} to ${to} (#${last.event}), got ${redirect ? 'a ClientRedirect' : 'no answer'}, and has not asked again`,
      at: redirect ?? last,
      advice:
        'Any message may be lost, so a client has a retry timer as long as it waits. Set it with each try, and keep it after a ClientRedirect or a late reply. When it fires, ask another server.',
    };
  }
  const reign = Chronicle.of(cluster).latestReign;
  if (reign === undefined || reign.isOver) return undefined;
  const since = tries.filter(({ event }) => event > reign.election.event);
  const [first] = since;
  if (first === undefined || first.atMs > cluster.nowMs - 3 * RETRY_WITHIN_MS) return undefined;
  if (since.some((act) => act.to === reign.leader)) return undefined;
  return {
    sentence: `${node} has sent ${textOf(last)} ${since.length} times since ${reign.leader} was elected (#${reign.election.event}), and only to ${[...new Set(since.map((act) => act.to))].join(' and ')}`,
    at: last,
    advice:
      'Follow the leader that a ClientRedirect names. After a timeout, or a redirect without a leader, ask the next server, so that each one has its turn.',
  };
}

/** A leader that gets a question again and again, and sends no ClientReply. */
function silentLeader(cluster: RaftCluster, question: Question): Found {
  const reign = Chronicle.of(cluster).latestReign;
  if (reign === undefined) return undefined;
  const { leader } = reign;
  const own = actsOf(cluster, leader, reign.election.event);
  const reply = sentIn(own, 'ClientReply').findLast(
    (act) => act.to === question.node && isFor(question, act),
  );
  const at = gotIn(own, question.message.kind).find(
    (act) => isFor(question, act) && act.event > (reply?.event ?? 0),
  );
  if (at === undefined || at.atMs > cluster.nowMs - RETRY_WITHIN_MS) return undefined;
  const text = textOf(question);
  const [first] = questionsIn(cluster).filter((act) => isFor(question, act));
  const since = actsOf(cluster, leader, first?.event);
  const applied = since.acts.find(
    (act) => act.kind === 'output' && act.output === 'applied' && told(act.data.command) === text,
  );
  if (applied !== undefined && applied.event >= at.event) {
    return {
      sentence: `${leader} applied ${text}, and sent ${question.node} no ClientReply with the session of that command`,
      at: applied,
      advice:
        'When the leader applies an entry of a client, it sends ClientReply to the node that asked, with the session of the entry and the result.',
    };
  }
  if (applied !== undefined) {
    return {
      sentence: `${leader} had applied ${text} (#${applied.event}), got it again, and sent no ClientReply`,
      at,
      advice:
        'The first reply may be lost. Answer a retry with the result that the session of its client holds: at once, or when you skip its copy in the log.',
    };
  }
  if (question.message.kind === 'ClientRead') {
    return {
      sentence: `${leader} leads, got ${text} from ${at.from}, and sent no ClientReply`,
      at,
      advice:
        "Handle a ClientRead as you handle the request 'read', and answer it with a ClientReply that repeats its session.",
    };
  }
  const isAppended = sentIn(since, 'AppendEntries').some(({ message }) =>
    message.entries.some((entry) => entry.kind === 'command' && told(entry.command) === text),
  );
  return {
    sentence: `${leader} leads, got ${text} as ${nameOf(question.message.session)}, and has ${isAppended ? 'appended it, but neither applied' : 'neither appended'} nor answered it`,
    at,
    advice:
      'The leader appends a ClientCommand, and applies it when it is committed. A command is a retry only if its sequence number is at most that of the last applied command of the same client.',
  };
}
