// Explains why a request for the resource is not served.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { linkTimers } from '../../given.ts';
import { keepsAcknowledgements, permissionMissing } from './kept-acknowledgements.ts';
import { linksBypassed } from './link-misuse.ts';
import { requestsOf } from '../mutual-exclusion.ts';
import { handedOver, transmitted, type Carried } from './payloads.ts';
import { linkStopped } from './stopped-link.ts';
import { timeWentBack } from './went-back.ts';

interface NotServed extends StallCause<Mutex> {
  /** The request that waits although the messages let it in, after somebody has left. */
  readonly mayEnter?: { readonly node: NodeId; readonly time: number };
  /** The messages let a request in, and nobody has entered so far. */
  readonly isFirstTurn?: true;
}

type Cause = NotServed | undefined;

const LEAVE =
  "Rule 3: set a timer when you enter. It fires in onAlarm: there say output('left', { time }), tell the others, and answer the user.";

/** Finds the first step that is missing: a leaving, an answer, a word of another process, or an entry. */
export function whyNotServed(cluster: Cluster<Mutex>): Cause {
  return (
    linksBypassed(cluster) ??
    notLeft(cluster) ??
    notAnswered(cluster) ??
    linkStopped(cluster) ??
    notEntered(cluster)
  );
}

function notLeft(cluster: Cluster<Mutex>): Cause {
  const entry = cluster.outputs('entered')[cluster.outputs('left').length];
  if (entry === undefined) return undefined;
  const { node, event } = entry;
  const timer = cluster
    .pending()
    .find(
      ({ kind, cause, name }) =>
        kind === 'timer' && cause === event && !linkTimers(cluster.nodes).includes(name ?? ''),
    );
  const stays = cluster.outputs('left').filter((act) => act.node === node).length;
  const forMs = requestsOf(cluster.acts, node)[stays]?.request.forMs ?? Infinity;
  const setForMs = Math.round((timer?.atMs ?? 0) - entry.atMs);
  if (setForMs > forMs) {
    return {
      sentence: `${node} entered at #${event} for a user that asked for ${forMs} ms, and set its timer for ${setForMs} ms`,
      at: entry,
      advice:
        'Keep forMs with each request. Set the timer for the forMs of the request that is granted, not that of the latest user. setTimer takes the length of the stay, so do not add this.now() to it.',
    };
  }
  if (forMs === 0) {
    return {
      sentence: `${node} entered at #${event} for a user that asked for 0 ms, and has not left`,
      at: entry,
      advice: `A stay of 0 ms ends like any other: set the timer for it too. ${LEAVE}`,
    };
  }
  return {
    sentence: `${entry.node} entered at #${entry.event}, and has not left`,
    at: entry,
    advice: LEAVE,
  };
}

function notAnswered(cluster: Cluster<Mutex>): Cause {
  for (const node of cluster.nodes) {
    const answers = cluster.operations.filter((use) => use.node === node && use.answered);
    const left = cluster.outputs('left').filter((act) => act.node === node)[answers.length];
    if (left === undefined) continue;
    return {
      sentence: `${node} left at #${left.event}, and has not answered its user`,
      at: left,
      advice:
        "Keep the id of each request. When its user has left, call respond(id, { kind: 'used' }).",
    };
  }
  return undefined;
}

function notEntered(cluster: Cluster<Mutex>): Cause {
  const waiting = cluster.nodes.flatMap((node) => waitingAt(cluster, node));
  const time = Math.min(...waiting.map((request) => request.time));
  const firsts = waiting.filter((request) => request.time === time);
  const [first] = firsts;
  if (first === undefined) return undefined;
  const { node } = first;
  const waits = `${node} waits with a request of time ${time}, and nobody is inside`;
  if (time === 0) {
    return {
      sentence: `${waits}. It sent that request at #${first.sending.event}, before its clock had moved`,
      at: first.sending,
      advice:
        'A request is an event: in onRequest, add 1 to the clock first. Then put that one time into the messages and into your own queue. With `this.time++` inside a message, the message gets the old time.',
    };
  }
  if (keepsAcknowledgements(cluster.acts)) {
    const missing = permissionMissing(
      cluster.acts,
      cluster.nodes,
      firsts.map((one) => one.node),
    );
    return { ...missing, sentence: `${waits}. ${missing.sentence}` };
  }
  const words = cluster.nodes
    .filter((peer) => peer !== node)
    .map((peer) => ({ peer, latest: handedOver(cluster.acts, peer, node).at(-1) }));
  const silent = words.find(({ latest }) => (latest?.payload.time ?? 0) <= time);
  if (silent !== undefined) {
    const back = timeWentBack(cluster.acts, silent.peer, node);
    if (back !== undefined) return { ...back, sentence: `${waits}. ${back.sentence}` };
    const told = handedOver(cluster.acts, node, silent.peer).find(
      ({ payload }) => payload.kind === 'request' && payload.time === time,
    );
    if (told === undefined) return undefined;
    const answer = transmitted(cluster.acts, silent.peer, node).findLast(
      ({ act, payload }) => act.event >= told.act.event && payload.kind === 'acknowledge',
    );
    if (answer !== undefined && answer.payload.time <= time) {
      return {
        sentence: `${waits}. ${silent.peer} answered it at #${answer.act.event} with the time ${answer.payload.time}, which is not later`,
        at: answer.act,
        advice:
          "Move the clock by IR2 first: take the greater of your time and the message's, and add 1. The acknowledgement carries the time of your clock, not the time of the request.",
      };
    }
    return {
      sentence: `${waits}. ${silent.peer} got that request at #${told.act.event}, and ${node} has heard nothing later than time ${time} from it`,
      at: told.act,
      advice:
        'Rule 2: acknowledge each request. Move the clock by IR2 first, so that the acknowledgement has a greater time than the request. If you delay acknowledgements or leave some out, find out why this one was never sent.',
    };
  }
  const unreleased = notReleased(cluster);
  if (unreleased !== undefined) {
    return { ...unreleased, sentence: `${waits}. ${unreleased.sentence}` };
  }
  const left = cluster.outputs('left').at(-1);
  const heard = words.flatMap(({ latest }) => (latest === undefined ? [] : [latest.act]));
  if (left?.node === node) {
    return {
      sentence: `${waits}. No waiting request has a smaller time, and ${node} has heard something later from every other process. It left for its previous request at #${left.event}, and has not entered since`,
      at: left,
      mayEnter: { node, time },
      advice:
        'When you leave, note that you are no longer inside, and take only the request that was granted out of the queue. Keep what you have heard from the others: it counts for your next request too. Then look at rule 5 again: the next request may be your own, and no message will come to remind you.',
    };
  }
  const tie = firsts.length > 1 ? `, ${firsts.length} have this time` : '';
  const mayEnter = `${waits}. No waiting request has a smaller time${tie}, and ${node} has heard something later from every other process`;
  const at = heard.toSorted((a, b) => a.event - b.event).at(-1);
  if (left === undefined) {
    return {
      sentence: `${mayEnter}. Nobody has entered so far`,
      at,
      isFirstTurn: true,
      advice:
        'The messages allow an entry, so try your rule 5 on the fields of that process. (i) Its own request has to be in its queue, with its user, until it leaves: an acknowledgement takes nothing out. All processes order equal times alike. (ii) It has to note the time of each message, and compare that of each of this.peers, not its own, with the time of the request. Look at rule 5 after every message.',
    };
  }
  const release = releasesIn(handedOver(cluster.acts, left.node, node)).at(-1);
  return {
    sentence: `${mayEnter}. ${left.node} was the last to leave${release === undefined ? '' : `, and ${node} got its release at #${release.act.event}`}`,
    at,
    mayEnter: { node, time },
    advice:
      'Look at what is first in its queue. Rule 4: a release takes out the earliest request of its sender, and no other. Find that by the name: a release carries the time of its own sending, not that of the request. Then look at rule 5, after a release too. If the first request is its own, see whether the process still takes itself to be inside, and whether rule 5 (ii) compares times as numbers. And a release takes nothing out of what you have heard.',
  };
}

/** Finds a process that left without sending a release to another one. */
function notReleased(cluster: Cluster<Mutex>): Cause {
  for (const node of cluster.nodes) {
    const leavings = cluster.outputs('left').filter((act) => act.node === node);
    for (const peer of cluster.nodes) {
      const left = leavings[releasesIn(transmitted(cluster.acts, node, peer)).length];
      if (peer === node || left === undefined) continue;
      return {
        sentence: `${node} left at #${left.event}, and has sent ${peer} no release for that`,
        at: left,
        advice:
          "Rule 3: when you leave, tell all others with transmitToAll({ kind: 'release', time }). Until then your request stays first in their queues. If you keep acknowledgements back in place of releases, send those that are due each time you leave.",
      };
    }
  }
  return undefined;
}

function releasesIn(carried: readonly Carried<Mutex>[]): readonly Carried<Mutex>[] {
  return carried.filter(({ payload }) => payload.kind === 'release');
}

/** The first request of a process that is not granted, with the time that it told the others. */
function waitingAt(
  cluster: Cluster<Mutex>,
  node: NodeId,
): readonly { readonly node: NodeId; readonly time: number; readonly sending: Act<Mutex> }[] {
  const granted = cluster.outputs('entered').filter((act) => act.node === node).length;
  const peer = cluster.nodes.find((other) => other !== node);
  if (peer === undefined || granted >= requestsOf(cluster.acts, node).length) return [];
  const told = transmitted(cluster.acts, node, peer).filter(
    ({ payload }) => payload.kind === 'request',
  )[granted];
  return told === undefined ? [] : [{ node, time: told.payload.time, sending: told.act }];
}
