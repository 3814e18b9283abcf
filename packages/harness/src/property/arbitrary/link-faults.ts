import { warnOnce } from '@netsplit/simulator/parts';
import fc from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import {
  LINK_RANGES,
  otherConditions,
  probability,
  shapedDelay,
  type BurstRanges,
  type DelayShape,
} from './network.ts';
import { choice, pickDirection } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

/** Ranges for the conditions of a bad link. A condition that is left out stays as in the rest of the network. */
export interface LinkFaultOptions {
  readonly forMs?: Range;
  readonly delayMs?: Range;
  /** The shapes of its delays; default: uniform. */
  readonly delayShapes?: readonly DelayShape[];
  /** No log-normal or Pareto delay is longer. Default: twenty times the most of `delayMs`. */
  readonly longestMs?: number;
  readonly lossProbability?: Range;
  readonly burstLoss?: BurstRanges;
  readonly duplicateProbability?: Range;
  /** For protocols that tolerate a Byzantine network. */
  readonly corruptProbability?: Range;
  readonly bytesPerSecond?: Range;
  /** The most messages that may be under way on the link. Further ones are lost. */
  readonly maxQueued?: Range;
}

/** For a while, one direction between two nodes is slow or has little bandwidth, or loses, duplicates or changes messages. */
export function linkFaults(options: LinkFaultOptions): FaultArbitrary {
  expectRanges('linkFaults()', options, { ...LINK_RANGES, forMs: true });
  if (Object.keys(options).every((name) => name === 'forMs'))
    warnOnce('linkFaults() changes nothing: give it a condition, such as lossProbability');
  const { delayMs, delayShapes = ['uniform'], longestMs } = options;
  const { lossProbability, duplicateProbability } = options;
  return {
    kind: 'link fault',
    isRepeatable: true,
    draw: (withinMs) =>
      fc
        .record({
          atMs: moment(withinMs),
          forMs: duration(options.forMs, withinMs),
          from: choice(),
          to: choice(),
          conditions: fc.record({
            ...(delayMs && {
              delayMs: shapedDelay(delayShapes, delayMs, longestMs ?? delayMs[1] * 20),
            }),
            ...(lossProbability && { lossProbability: probability(lossProbability) }),
            ...(duplicateProbability && {
              duplicateProbability: probability(duplicateProbability),
            }),
            ...otherConditions(options),
          }),
        })
        .map(({ atMs, forMs, from, to, conditions }) => (place) => {
          const direction = pickDirection(place, from, to);
          if (direction === undefined) return undefined;
          return { kind: 'link', atMs, from: direction[0], to: direction[1], ...conditions, forMs };
        }),
  };
}
