// Explains a first view that stays, by the pings of its primary and the answers to them.

import type { NodeId } from '@netsplit/simulator';
import { VIEW_SERVICE } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { Traffic } from './traffic.ts';

/** A number that changes its direction in the pings more often than this is neither a time nor a count. */
const FEW_TURNS = 10;

/** Finds a field of the pings of a server that has never restarted, whose number goes up and down. */
export function redrawnLife(cluster: Service, server: NodeId): Finding | undefined {
  const pings = new Traffic(cluster).arrivals(server, VIEW_SERVICE);
  const fields = pings.map(({ message }) => new Map(Object.entries(message ?? {})));
  const name = fields[0]?.keys().find((key) => {
    const numbers = fields
      .map((ping): unknown => ping.get(key))
      .filter((one) => typeof one === 'number');
    const steps = numbers.slice(1).map((number, at) => number - (numbers[at] ?? number));
    return steps.filter((step, at) => step * (steps[at - 1] ?? 0) < 0).length > FEW_TURNS;
  });
  if (name === undefined) return undefined;
  return {
    sentence: `The field ${name} in the pings of ${server} goes up and down, and ${server} has not restarted`,
    advice: `If ${name} is there to show a restart, each ping looks like one. Draw that number once, in onStart, and keep it in a field.`,
  };
}

/** Finds a view service that has stopped answering the pings of a server. */
export function unansweredPings(cluster: Service, server: NodeId): Finding | undefined {
  const traffic = new Traffic(cluster);
  if (traffic.isRecent(traffic.lastSent(VIEW_SERVICE, server))) return undefined;
  if (!traffic.isRecent(traffic.arrivals(server, VIEW_SERVICE).at(-1))) return undefined;
  return {
    sentence: `${traffic.toldSilence(VIEW_SERVICE, server)}, although it gets its pings`,
    advice:
      'The view service answers each ping. If ViewService.onMessage returns early, check that condition: a ping that says the same as the one before counts, too.',
  };
}
