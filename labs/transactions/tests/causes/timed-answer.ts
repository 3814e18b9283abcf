// Part E. The coordinator answers on a timer, while a compensation is open.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { mentions } from './mentions.ts';

export const timedAnswer: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, saga, service] =
    /^c1 answered (\w+) with 'aborted'.*: (\w+) has not output 'compensated'/.exec(sentence) ?? [];
  const [answer] = cluster.responses(({ id }) => id === saga);
  if (saga === undefined || answer === undefined) return undefined;
  const { event } = answer;
  if (!cluster.acts.some((act) => act.kind === 'timer' && act.event === event)) return undefined;
  const reply = cluster
    .delivered(({ from, message }) => from === service && mentions(message, saga))
    .at(-1);
  if (reply === undefined) return undefined;
  const command = cluster
    .sent(({ to, message }) => to === service && mentions(message, saga))
    .find((act) => act.event > reply.event && act.event < event);
  if (command === undefined) return undefined;
  return {
    sentence: `${COORDINATOR} sent ${service} a command in #${command.event}, had no reply to it, and answered on a timer in #${event}`,
    advice:
      'A compensation has no timeout: repeat it until it has its reply, however long that takes. When the saga turns back, cancel the timeout of the step, or ignore it.',
  };
};
