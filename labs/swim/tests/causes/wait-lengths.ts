// Reads from the length of a Lifeguard suspicion which part of its formula is wrong.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods, type Group, type Report } from '../group.ts';
import { unnoticedAbsence } from './absent-members.ts';

/** In shortest waits. */
const LONGEST = 6;

const FORMULA =
  'With c further witnesses a suspicion lasts max(1, 6 − 5 · ln(c + 1) / ln 4) shortest waits from its beginning.';

function saidOf(cluster: Group, node: string, member: string): readonly Report[] {
  return cluster
    .outputs('believes')
    .filter((act) => act.node === node && act.data.member === member);
}

/** No suspicion began, so the advice about its wait does not fit. */
export const unsuspectedVictim: Explainer<Swim> = (cluster, { sentence }, test) => {
  if (!sentence.includes('crashed, and nobody suspects it')) return undefined;
  // The scene has waited for a suspicion in vain, as a stalled run does.
  const stall = {
    sentence,
    goal: 'a suspicion',
    withinMs: cluster.nowMs,
    waiting: [],
    stuck: false,
  };
  return unnoticedAbsence(cluster, { kind: 'stalled', ...stall }, test);
};

/** A shared suspicion has outlasted even the wait without witnesses. So the witnesses are not the cause. */
export const endlessWait: Explainer<Swim> = (cluster, { sentence }) => {
  const [, member = '', node = ''] =
    /^(\S+) crashed .* and (\S+) never confirmed/.exec(sentence) ?? [];
  const [at, next] = saidOf(cluster, node, member);
  const longest = LONGEST * spreadRounds(cluster.nodes.length);
  if (at === undefined || next !== undefined || cluster.nowMs - at.atMs <= periods(longest + 1))
    return undefined;
  return {
    sentence: `${node} has suspected ${member} since #${at.event}, for longer than the ${longest} periods of a suspicion without witnesses`,
    at,
    advice:
      'Each suspicion needs a running timer, also one that you hear of. Keep the time at which it began: neither the same suspicion again nor a new witness begins the wait anew. Your health does not stretch it.',
  };
};

/** A suspicion that all shared ended before the shortest wait. */
export const belowTheShortest: Explainer<Swim> = (cluster, { sentence }) => {
  const [, node = '', member = ''] =
    /^(\S+) confirmed (\S+) .*: however many share/.exec(sentence) ?? [];
  const said = cluster.outputs('believes').filter(({ data }) => data.member === member);
  // The first confirmation of the run comes from a timer. Others may come from it.
  const at = said.find(({ data }) => data.state === 'confirmed');
  const [start] = saidOf(cluster, at?.node ?? node, member);
  if (at === undefined || start === undefined) return undefined;
  const tookMs = Math.round(at.atMs - start.atMs);
  const rounds = spreadRounds(cluster.nodes.length);
  const heard = cluster.delivered((act) => act.node === at.node && act.event <= at.event);
  const witnesses = new Set(
    heard.flatMap(({ message }) => message.updates.flatMap(({ by }) => by ?? [])),
  );
  return {
    sentence: `${at.node} confirmed first, ${tookMs} ms after its own suspicion (#${start.event}). Messages had named ${[...witnesses].join(', ') || 'no witness'} to it`,
    at,
    advice:
      tookMs <= LONGEST * rounds
        ? 'spreadRounds(n) counts periods, and setTimer takes milliseconds. Multiply the shortest wait by PERIOD_MS.'
        : `Witnesses shorten the wait down to the shortest, spreadRounds(n) · PERIOD_MS, and no further. ${FORMULA} Check the 5, the max, and that the beginning is that of this suspicion.`,
  };
};

/** A suspicion that nobody shared had another length than six shortest waits. */
export const wrongLoneWait: Explainer<Swim> = (cluster, { sentence }) => {
  const [, node = '', member = ''] =
    /^(\S+) suspected (\S+), heard of no other witness/.exec(sentence) ?? [];
  const said = saidOf(cluster, node, member);
  const [start] = said;
  if (start === undefined) return undefined;
  const shortest = spreadRounds(cluster.nodes.length);
  const end = said.find(({ data }) => data.state === 'confirmed');
  const waits = ((end?.atMs ?? Infinity) - start.atMs) / periods(shortest);
  if (waits === 1)
    return {
      sentence: 'That is the shortest wait, as in part C',
      advice: `LifeguardMember has to replace the wait of Member from the beginning of a suspicion: set its timer to ${LONGEST} · spreadRounds(n) · PERIOD_MS. Only further witnesses shorten it, and your own later probes are none.`,
    };
  if (waits < LONGEST)
    return {
      sentence: `That is ${Number(waits.toFixed(2))} shortest waits of ${shortest} periods instead of ${LONGEST}`,
      advice: `${FORMULA} Here c is 0: your own name counts once, however often your probes of the suspect fail.`,
    };
  const own = cluster.acts.filter((act) => act.node === node && act.event > start.event);
  const due = own.find(
    (act) =>
      act.kind === 'timer' &&
      act.atMs === start.atMs + periods(LONGEST * shortest) &&
      /m\d+/.exec(act.name)?.[0] === member,
  );
  if (due !== undefined)
    return {
      sentence: `Its timer for ${member} fired in time, and confirmed nothing`,
      at: due,
      advice:
        'The wait is right, so look at onTimer. A suspicion that is due becomes a confirmation, at any health and without any witness.',
    };
  const again = own.find(
    (act) => act.kind === 'sent' && act.to === member && act.message.kind === 'ping',
  );
  return {
    sentence: `${node} hears nothing, so its health is bad${again === undefined ? '' : `, and it probed ${member} again (#${again.event})`}`,
    ...(end === undefined && { at: again ?? start }),
    advice: `Compute the wait from PERIOD_MS, not from the length of your present period: your health does not stretch it.${again === undefined ? '' : ' A further failed probe of the suspect does not begin the wait anew, either.'}`,
  };
};

/** Two members are left, and one of them has counted more than two witnesses. */
export const overcountedWitnesses: Explainer<Swim> = (cluster, { sentence }) => {
  const [, node = '', member = ''] =
    /^(\S+) confirmed (\S+) .* only m1 and m2 can have shared/.exec(sentence) ?? [];
  const end = saidOf(cluster, node, member).find(({ data }) => data.state === 'confirmed');
  if (end === undefined) return undefined;
  const heard = cluster.delivered(
    (act) =>
      act.node === node &&
      act.event < end.event &&
      act.message.updates.some((one) => one.member === member && one.state === 'suspect'),
  );
  const probes = cluster.sent(
    (act) =>
      act.node === node &&
      act.event < end.event &&
      act.to === member &&
      act.message.kind === 'ping',
  );
  return {
    sentence: `So ${node} has counted a witness too many. Messages that told it of the suspicion: ${heard.length}. Its own pings to ${member}: ${probes.length}`,
    advice:
      'Keep the names in `by` as a set, with the name that began the suspicion. A name counts once, however often you hear it, and so does your own, however often your probes fail. The c of the formula is the size of that set, less 1.',
  };
};

/** For E8: each witness took away the same share of the wait. */
export const linearWait: Explainer<Swim> = (cluster, { sentence }) => {
  const [, due, took] =
    /should last ([\d.]+) periods, and m1 confirmed it after ([\d.]+)/.exec(sentence) ?? [];
  const shortest = spreadRounds(cluster.nodes.length);
  const isNear = (said: string | undefined, waits: number): boolean =>
    Math.abs(Number(said) - waits * shortest) <= 0.1;
  const further = [1, 2].find(
    (c) =>
      isNear(due, LONGEST - (5 * Math.log(c + 1)) / Math.log(4)) &&
      isNear(took, LONGEST - (5 * c) / 3),
  );
  if (further === undefined) return undefined;
  return {
    sentence: 'That is the wait if each of three further witnesses takes away the same share',
    advice: `The first further witness counts most, so use the logarithm. ${FORMULA}`,
  };
};
