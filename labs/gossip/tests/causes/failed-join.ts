// Part D: says which step a node left out when a message named a later epoch.

import type { Act, DeliveredAct } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { measurement } from '../../given.ts';

type Arrival = DeliveredAct<Aggregation>;

interface Cause {
  readonly sentence: string;
  readonly advice: string;
}

const ADD_IT =
  "After you join, handle the transfer that named the epoch like any other: add it, call output('holds', …) once more, and send the receipt.";

const RESET =
  'Whichever message makes you join, set both the sum and the weight back: to measurement(this.id) and to 1. If it is a transfer, add its sum and its weight after that, once.';

/** For an arrival that had to make its node join an epoch, and after which the node shows a wrong mass. */
export function whyNotJoined(acts: readonly Act<Aggregation>[], came: Arrival): Cause | undefined {
  const { node, event, message } = came;
  const effects = acts.filter((act) => act.event === event);
  const shown = effects.findLast((act) => act.kind === 'output')?.data;
  if (shown === undefined) {
    const got = `At #${event} ${node} got ${message.kind === 'outdated' ? '' : 'a '}${message.kind} of epoch ${message.epoch}`;
    return effects.some(({ kind }) => kind === 'wrote')
      ? {
          sentence: `${got}. It wrote to its disk, and output nothing`,
          advice:
            "To join an epoch changes the mass. Call output('holds', …) then, too, whichever message named the epoch.",
        }
      : {
          sentence: `${got}. It wrote nothing to its disk, and output nothing`,
          advice:
            "Any message of a later epoch makes a node join that epoch, outdated too. Write and sync the epoch, and start again with your measurement and a weight of 1. Forget waiting transfers and the numbers that you have added, and call output('holds', …).",
        };
  }
  const joined = `At #${event} ${node} had to join epoch ${message.epoch}`;
  if (shown.epoch !== message.epoch) {
    return {
      sentence: `${joined}, and output epoch ${shown.epoch}`,
      advice:
        'Join exactly the epoch that the message names, and output your mass after that. Only onStart adds 1 to an epoch.',
    };
  }
  if (shown.sum !== measurement(node) || shown.weight !== 1) {
    const brought = message.kind === 'transfer' ? message : { sum: 0, weight: 0 };
    const sum = shown.sum === measurement(node) + brought.sum ? [] : ['sum'];
    const weight = shown.weight === 1 + brought.weight ? [] : ['weight'];
    return {
      sentence: `${joined}, and then output a wrong ${[...sum, ...weight].join(' and ')}`,
      advice: RESET,
    };
  }
  const isAcknowledged = effects.some(
    (act) => act.kind === 'sent' && act.message.kind === 'receipt',
  );
  if (message.kind !== 'transfer' || !isAcknowledged) return undefined;
  const sentence = `At #${event} ${node} joined that epoch and acknowledged transfer ${message.number} of ${came.from}, and its output has only its own mass`;
  const earlier = earlierNumber(acts, came, message.number);
  if (earlier === undefined) return { sentence, advice: ADD_IT };
  return {
    sentence: `${sentence}. At #${earlier.event} it had got that number or a greater one from ${came.from}, in epoch ${earlier.message.epoch}`,
    advice: `Check two things. Numbers begin anew in each epoch: when you join one, forget the numbers that you have added, or a new transfer passes for a copy. ${ADD_IT}`,
  };
}

/** A transfer of the same sender, in this life of the receiver, for whose copy the arrival may have passed. */
function earlierNumber(
  acts: readonly Act<Aggregation>[],
  { node, from, event }: Arrival,
  number: number,
): Arrival | undefined {
  const before = acts.filter((act) => act.event < event && 'node' in act && act.node === node);
  return before
    .slice(before.findLastIndex(({ kind }) => kind === 'started') + 1)
    .filter((act) => act.kind === 'delivered')
    .findLast(
      (act) => act.from === from && act.message.kind === 'transfer' && act.message.number >= number,
    );
}
