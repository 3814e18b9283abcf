// Part D: says what a node did with a message of its own epoch or of an earlier one, if its mass is wrong after that.

import type { Act, DeliveredAct } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { measurement, type Transfer } from '../../given.ts';

type Arrival = DeliveredAct<Aggregation>;
type TransferArrival = Arrival & { readonly message: Transfer };

/** Without advice, the rule for that message applies. */
interface Cause {
  readonly sentence: string;
  readonly advice?: string;
}

export function whyWrongAfter(acts: readonly Act<Aggregation>[], came: Arrival): Cause | undefined {
  const { node, from, event, message } = came;
  const own = acts.filter((act) => act.node === node && act.event <= event);
  const life = own.slice(own.findLastIndex(({ kind }) => kind === 'started'));
  const outputs = life.filter((act) => act.kind === 'output');
  const before = outputs.findLast((act) => act.event < event)?.data;
  const after = outputs.at(-1)?.data;
  if (before === undefined || after === undefined) return undefined;
  const isUnchanged = after.sum === before.sum && after.weight === before.weight;
  if (message.kind !== 'transfer') {
    if (isUnchanged || after.sum !== measurement(node) || after.weight !== 1) return undefined;
    return {
      sentence: `At #${event} ${node} was in epoch ${before.epoch}, got ${message.kind === 'receipt' ? 'a receipt' : 'outdated'} of epoch ${message.epoch}, and began again with its own mass`,
      advice:
        'Join only an epoch that is greater than yours. An outdated may come late or twice: if you are in its epoch already, ignore it.',
    };
  }
  const got = `At #${event} ${node} got transfer ${message.number} of epoch ${message.epoch} from ${from}`;
  if (message.epoch < before.epoch)
    return isUnchanged ? undefined : { sentence: `${got}, and its mass changed` };
  const earlier = life.filter(
    (act): act is TransferArrival =>
      act.kind === 'delivered' && act.message.kind === 'transfer' && act.event < event,
  );
  const original = earlier.find(
    (act) =>
      act.from === from &&
      act.message.epoch === message.epoch &&
      act.message.number === message.number,
  );
  if (original !== undefined) {
    if (isUnchanged) return undefined;
    return { sentence: `${got}, a copy of #${original.event}, and its mass changed` };
  }
  if (!isUnchanged) return undefined;
  const ignored = `${got} for the first time, and shows the same mass as before`;
  const joinedAt = outputs.find(({ data }) => data.epoch === before.epoch)?.event ?? 0;
  const old = earlier.findLast(
    (act) =>
      act.from === from &&
      act.message.epoch < message.epoch &&
      act.message.number >= message.number,
  );
  if (old === undefined) {
    return {
      sentence: ignored,
      advice:
        "Add each new transfer, and call output('holds', …). Only its sender and its number tell whether it is a copy, not its mass. Each sender counts for itself, and the numbers that come from it have gaps. Compare numbers as numbers, and join a sender and a number only with a separator.",
    };
  }
  return {
    sentence: `${ignored}. It joined that epoch at #${joinedAt}, and got transfer ${old.message.number} of epoch ${old.message.epoch} from ${from} at #${old.event}`,
    advice:
      old.event < joinedAt
        ? 'Numbers begin anew in each epoch. Forget the numbers that you have added whenever you join one, also by outdated. Otherwise a new transfer passes for a copy.'
        : 'Numbers begin anew in each epoch. Do not remember the number of a transfer of an earlier epoch, or a new transfer passes for its copy. Only answer it with outdated.',
  };
}
