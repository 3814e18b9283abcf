import type { BurstLoss, Distribution, NetworkConditions } from '@netsplit/simulator';
import fc, { type Arbitrary } from 'fast-check';
import type { Range } from './fault-arbitrary.ts';
import { expectRanges } from './expect-ranges.ts';

/** The shapes that delays may have, the gentlest first. */
export type DelayShape = 'uniform' | 'exponential' | 'log-normal' | 'pareto';

/** The networks that a scene may have: each case draws one. All shrink to the gentlest. */
export interface NetworkRanges {
  /**
   * The shortest and the longest delay of a message; each case uses a part of this range. For delays with a tail it is the
   * range of their minimum, mean or median. Default 1 to 10.
   */
  readonly delayMs?: Range;
  /** Each case has delays of one of these shapes. Default: uniform. */
  readonly delayShapes?: readonly DelayShape[];
  /** No log-normal or Pareto delay is longer. Default: twenty times the most of `delayMs`. */
  readonly longestMs?: number;
  /** Default: none is lost. */
  readonly lossProbability?: Range;
  /** Losses in bursts. Default: none. */
  readonly burstLoss?: BurstRanges;
  /** Default: none is duplicated. */
  readonly duplicateProbability?: Range;
  /** Messages with a changed value, for protocols that tolerate a Byzantine network. Default: none. */
  readonly corruptProbability?: Range;
  /** Default: no limit. */
  readonly bytesPerSecond?: Range;
  /** The most messages that may be under way on a link. Further ones are lost. Default: no limit. */
  readonly maxQueued?: Range;
  /** Messages of one direction keep their order. `either`: some cases so, some not. Default false. */
  readonly fifo?: boolean | 'either';
}

/** Ranges for bursts of loss. */
export interface BurstRanges {
  /** The probability that a burst begins with a message. */
  readonly beginProbability: Range;
  /** The probability that a burst ends with a message. At least 0.01, so that each burst ends. */
  readonly endProbability: Range;
  /** The probability that a message is lost during a burst. Default: 1. */
  readonly lossProbability?: Range;
}

/** The options that a network shares with a fault of one link. */
export const LINK_RANGES = {
  delayMs: true,
  lossProbability: true,
  burstLoss: true,
  duplicateProbability: true,
  corruptProbability: true,
  bytesPerSecond: true,
  maxQueued: true,
  delayShapes: true,
  longestMs: true,
} as const;

/** Draws a network. */
export function network(ranges: NetworkRanges = {}): Arbitrary<NetworkConditions> {
  expectRanges('the network of a scene', ranges, { ...LINK_RANGES, fifo: true });
  const { fifo = false, delayMs = [1, 10], delayShapes = ['uniform'], longestMs } = ranges;
  return fc.record({
    delayMs: shapedDelay(delayShapes, delayMs, longestMs ?? delayMs[1] * 20),
    lossProbability: probability(ranges.lossProbability ?? [0, 0]),
    duplicateProbability: probability(ranges.duplicateProbability ?? [0, 0]),
    fifo: fifo === 'either' ? fc.boolean().map((reorders) => !reorders) : fc.constant(fifo),
    ...otherConditions(ranges),
  });
}

/** Conditions of a link other than delay, loss and duplication, for those that have a range. */
export function otherConditions(
  ranges: Pick<NetworkRanges, 'burstLoss' | 'corruptProbability' | 'bytesPerSecond' | 'maxQueued'>,
): {
  burstLoss?: Arbitrary<BurstLoss>;
  corruptProbability?: Arbitrary<number>;
  bytesPerSecond?: Arbitrary<number>;
  maxQueued?: Arbitrary<number>;
} {
  const { burstLoss, corruptProbability, bytesPerSecond, maxQueued } = ranges;
  return {
    ...(burstLoss && { burstLoss: bursts(burstLoss) }),
    ...(corruptProbability && { corruptProbability: probability(corruptProbability) }),
    ...(bytesPerSecond && { bytesPerSecond: allowance(bytesPerSecond) }),
    ...(maxQueued && { maxQueued: allowance(maxQueued) }),
  };
}

function bursts({
  beginProbability,
  endProbability: [least, most],
  lossProbability,
}: BurstRanges): Arbitrary<BurstLoss> {
  return fc.record({
    beginProbability: probability(beginProbability),
    // The sooner a burst ends, the gentler it is.
    endProbability: probability([0, most - least]).map((less) => hundredths(most - less)),
    ...(lossProbability && { lossProbability: probability(lossProbability) }),
  });
}

/** For quantities that are high in a gentle network: shrinks to the highest. */
function allowance([least, most]: Range): Arbitrary<number> {
  return fc.integer({ min: 0, max: most - least }).map((less) => most - less);
}

/** Uniform between two whole numbers of milliseconds. */
export function delay([least, most]: Range): Arbitrary<Distribution> {
  return fc
    .tuple(fc.integer({ min: least, max: most }), fc.integer({ min: least, max: most }))
    .map(([a, b]) => ({ kind: 'uniform', minMs: Math.min(a, b), maxMs: Math.max(a, b) }));
}

/** A delay of one of these shapes, whose tail, if it has one, ends at `longestMs`. */
export function shapedDelay(
  shapes: readonly DelayShape[],
  range: Range,
  longestMs: number,
): Arbitrary<Distribution> {
  const drawn = shapes.map((shape) => delayOf(shape, range, longestMs));
  // With a single shape there is no choice to draw, so existing seeds give the same cases.
  return drawn.length === 1 && drawn[0] !== undefined
    ? drawn[0]
    : fc.oneof({ withCrossShrink: true }, ...drawn);
}

function delayOf(shape: DelayShape, range: Range, longestMs: number): Arbitrary<Distribution> {
  const typical = fc.integer({ min: range[0], max: range[1] });
  const maxMs = Math.max(longestMs, range[1]);
  switch (shape) {
    case 'uniform':
      return delay(range);
    case 'exponential':
      return typical.map((meanMs) => ({ kind: 'exponential', meanMs, minMs: range[0] }));
    case 'log-normal':
      return fc
        .record({ medianMs: typical, tenths: fc.integer({ min: 1, max: 20 }) })
        .map(({ medianMs, tenths }) => ({
          kind: 'log-normal',
          medianMs,
          sigma: tenths / 10,
          maxMs,
        }));
    case 'pareto':
      // The smaller the shape, the longer the tail: below 1 it has no mean.
      return fc
        .record({ minMs: typical, tenths: fc.integer({ min: 0, max: 22 }) })
        .map(({ minMs, tenths }) => ({ kind: 'pareto', minMs, shape: (30 - tenths) / 10, maxMs }));
  }
}

/** In hundredths: a plan with `lossProbability: 0.3` reads better than with sixteen digits. */
export function probability([least, most]: Range): Arbitrary<number> {
  const hundredths = { min: Math.round(least * 100), max: Math.round(most * 100) };
  return fc.integer(hundredths).map((hundredth) => hundredth / 100);
}

function hundredths(share: number): number {
  return Math.round(share * 100) / 100;
}
