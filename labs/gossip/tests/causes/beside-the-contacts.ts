// Part A: names the events that may have changed a counter or a stored answer, although they must not.

import type { Explainer } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { cycleAt } from '../../given.ts';
import { interestIsLostByTheRule } from '../rumour-rules.ts';
import { isRumour, type SiteAct } from '../sites.ts';

const MOST_NAMED = 3;

/** For the smallest case of a property: shrinking has taken away most events that do not matter. */
export const besideTheContacts: Explainer<Gossip> = (cluster, { event = 0, sentence, advice }) => {
  const [, node, rumour] =
    /^(\S+) (?:lost interest in|spread) "(.*)" (?:once more )?after /.exec(sentence) ?? [];
  const contacts = cluster
    .sent(isRumour)
    .filter((act) => act.node === node && act.message.rumour === rumour && act.event < event);
  const last = contacts.at(-1)?.message;
  if (last?.kind !== 'rumour') return undefined;
  const [first] = contacts.slice(last.manner.by === 'counter' ? -last.manner.k : -1);
  const named = new Map<string, number>();
  for (const act of cluster.acts) {
    if (act.node !== node || act.event <= (first?.event ?? 0) || act.event >= event) continue;
    const what = describe(act, last.rumour);
    if (what !== undefined) named.set(what, act.event);
  }
  if (named.size === 0) return undefined;
  const list = [...named].slice(-MOST_NAMED).map(([what, at]) => `${what} (#${at})`);
  return {
    sentence: `Since its contact at #${first?.event}, ${node} also ${list.join(', and ')}`,
    advice: `${advice ?? interestIsLostByTheRule.advice} Check, too, that ${list.length === 1 ? 'the named event changes' : 'the named events change'} neither the counter of "${rumour}" nor the stored answer to its contact.`,
  };
};

function describe(act: SiteAct, rumour: string): string | undefined {
  if (act.kind === 'requested')
    return act.request.rumour === rumour ? 'was told the rumour again' : undefined;
  if (act.kind !== 'delivered') return undefined;
  const { message } = act;
  if (message.kind === 'rumour')
    return message.rumour === rumour ? 'heard the rumour again' : undefined;
  if (message.rumour !== rumour) return 'got an answer about another rumour';
  return message.cycle < cycleAt(act.atMs) ? 'got a late answer' : undefined;
}
