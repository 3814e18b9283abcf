// Finds the missing step between two members that still disagree long after the last fault.

import type { StallCause } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { generationOf, type Message } from '../../given.ts';
import { firstDisagreement, mayHaveForgotten, type Disagreement } from '../agreement.ts';
import { beliefs, periods, type Group } from '../group.ts';
import { lastBelief } from './evidence.ts';

/** Only the end of the run is evidence. It has no faults and no requests, and is longer than any wait. */
const LAST_PERIODS = 150;

type Cause = StallCause<Swim> | undefined;

export function lastingDisagreement(cluster: Group): Cause {
  const pair = firstDisagreement(cluster);
  if (pair === undefined) return undefined;
  const cause = missingStep(cluster, pair);
  if (cause === undefined) return { sentence: pair.sentence, at: undefined };
  return { ...cause, sentence: `${pair.sentence}. ${cause.sentence}` };
}

function missingStep(cluster: Group, { node, other }: Disagreement): Cause {
  const sinceMs = cluster.nowMs - periods(LAST_PERIODS);
  const held = lastBelief(cluster, node, other);
  if ((held?.atMs ?? 0) >= sinceMs) return undefined;
  const isInTouch =
    cluster.sent((act) => act.atMs >= sinceMs && act.node === node && act.to === other).length > 0;
  if (!isInTouch && mayHaveForgotten(cluster, node, other)) return undefined;
  if (held?.data.state === 'suspect' && !beliefs(cluster).isOut(node, other)) {
    return {
      sentence: `No timer has ended that suspicion since #${held.event}`,
      at: held,
      advice:
        "Each suspicion needs a running timer, also one from a 'welcome', and one that you keep after a 'join'.",
    };
  }
  const known = beliefs(cluster).of(node, other);
  const generation = known === undefined ? 0 : generationOf(known.member);
  const [at] = cluster.delivered(
    (act) =>
      act.atMs >= sinceMs &&
      act.node === node &&
      act.from === other &&
      generationOf(act.message.from) > generation,
  );
  if (at !== undefined) {
    return {
      sentence: `${node} got a message from ${at.message.from} at #${at.event}, and did not output that name`,
      at,
      advice:
        'The `from` of every message is news, also if you take its node for failed. A later life is alive, whatever you know of an earlier one.',
    };
  }
  if (known?.state !== 'confirmed') return undefined;
  return missingContact(cluster, { node, other }, sinceMs);
}

/** `node` takes a life of `other` for failed. Follows its contacts up to the last step that happened. */
function missingContact(
  cluster: Group,
  { node, other }: Omit<Disagreement, 'sentence'>,
  sinceMs: number,
): Cause {
  const held = lastBelief(cluster, node, other);
  const sent = cluster.sent((act) => act.atMs >= sinceMs && act.node === node && act.to === other);
  if (sent.length === 0) {
    return {
      sentence: `${node} has sent ${other} nothing in the last ${LAST_PERIODS} periods`,
      at: held,
      advice:
        'In one of RECONTACT_PERIODS periods, ping a failed member, drawn anew each time. Never stop that, even if you have nobody to probe.',
    };
  }
  const name = beliefs(cluster).of(other, other)?.member;
  if (name !== held?.data.member) return undefined;
  const tells = ({ updates }: Message): boolean =>
    updates.some(({ member, state }) => member === name && state === 'confirmed');
  const [told] = cluster.delivered(
    (act) => act.atMs >= sinceMs && act.node === other && tells(act.message),
  );
  if (told !== undefined) {
    return {
      sentence: `${name} heard at #${told.event} that it is confirmed, and has output no new name`,
      at: told,
      advice:
        'Take the next name when an update says that your present one is confirmed. Do so whatever its incarnation, and also if you take its sender for failed.',
    };
  }
  const at = sent.find(({ message }) => !tells(message));
  return (
    at && {
      sentence: `The ${at.message.kind} of ${node} at #${at.event} does not tell ${name} that it is confirmed`,
      at,
      advice:
        'In every message to a member that you take for failed, tell it so, even after you have stopped spreading that update.',
    }
  );
}
