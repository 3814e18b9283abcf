// Finds the step between a new name and the next start at which a node lost its generation.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { noNameIsUsedTwice } from '../agreement.ts';
import { firstNameInAMessage } from './lives.ts';

export const reusedName: Explainer<Swim> = (cluster, violation, test) => {
  if (violation.kind !== 'invariant' || violation.rule !== noNameIsUsedTwice.rule) return undefined;
  const misnamed = firstNameInAMessage(cluster, violation, test);
  if (misnamed?.at?.event === violation.event) return misnamed;
  const [again] = cluster.sent(({ event }) => event === violation.event);
  if (again === undefined || nodeOf(again.message.from) !== again.node) return undefined;
  const name = again.message.from;
  const own = cluster.acts.filter(({ node }) => node === again.node);
  const first = own.find((act) => act.kind === 'sent' && act.message.from === name);
  const crash = own.find(({ kind, event }) => kind === 'crashed' && event >= (first?.event ?? 0));
  if (first === undefined || crash === undefined) return undefined;
  const disk = own
    .slice(0, own.indexOf(crash))
    .findLast(({ kind }) => kind === 'wrote' || kind === 'synced');
  const story = `${again.node} spoke as ${name} at #${first.event}, crashed at #${crash.event}, and speaks under that name again`;
  if (disk?.kind === 'synced')
    return {
      sentence: `${story}. Its last sync before that crash was at #${disk.event}`,
      isWhole: true,
      advice: `If that sync saved the generation of ${name}, read it in onStart and take the next. If not, write and sync wherever you take a name, before you send a message.`,
    };
  return {
    sentence: `${story}. ${disk === undefined ? 'It had written nothing to its disk' : `It had not synced its write of #${disk.event}`}`,
    isWhole: true,
    advice:
      'Write the generation and call this.disk.sync() before you send a message under a name, the first name too. In onStart, read it and take the next.',
  };
};
