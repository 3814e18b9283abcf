// Checks options at the start, for users without TypeScript. Otherwise invalid options would fail in
// the middle of a run.

// As `z.core.toDotPath`, it would bring all of zod's languages into a bundle.
import { toDotPath } from 'zod/v4/core';
import { faultSchema, type Fault } from '../fault/fault.ts';
import type { NetworkConditions } from '../network/conditions.ts';
import type { NodeId } from '../node/names.ts';
import type { SimulationOptions } from './options.ts';
import { expectNoNearMiss, expectOptions } from '../value/slips.ts';

const OPTIONS = {
  seed: true,
  nodes: true,
  network: true,
  faults: true,
  syncMs: true,
  observe: true,
  record: true,
  scheduler: true,
  values: true,
  maxEvents: true,
} as const;
const CONDITIONS = {
  delayMs: true,
  lossProbability: true,
  burstLoss: true,
  duplicateProbability: true,
  corruptProbability: true,
  bytesPerSecond: true,
  maxQueued: true,
  fifo: true,
} as const;

/** @throws {RangeError} with the invalid option and what is valid */
export function validateOptions(options: SimulationOptions): void {
  expectNoNearMiss('a simulation', options, OPTIONS, { network: CONDITIONS });
  const { seed, nodes, network = {}, faults = [], maxEvents = 1 } = options;
  if (typeof seed !== 'string' && !(typeof seed === 'number' && !Number.isNaN(seed))) {
    throw new RangeError(`the seed is ${shown(seed)}: give a number or a text`);
  }
  if (!(typeof maxEvents === 'number' && maxEvents >= 1)) {
    throw new RangeError(`maxEvents is ${shown(maxEvents)}: give a number from 1`);
  }
  const names = expectNames(nodes);
  expectNetwork(network, names);
  expectDistribution(options.syncMs, 'syncMs');
  for (const fault of faults) expectFault(fault);
}

/** @throws {RangeError} for an unknown kind, an unknown field or an invalid value */
export function expectFault(fault: Fault): void {
  const checked = faultSchema.safeParse(fault);
  if (checked.success) return;
  const { kind } = (fault ?? {}) as Partial<Fault>;
  const known = faultSchema.options.flatMap(({ shape }) => [...shape.kind.values]);
  if (!known.some((one) => one === kind)) {
    throw new RangeError(`there is no fault of kind ${shown(kind)}: it is ${known.join(', ')}`);
  }
  const problems = checked.error.issues.map((issue) => {
    const path = toDotPath(issue.path);
    return path === '' ? issue.message : `${path}: ${issue.message}`;
  });
  throw new RangeError(`the fault ${shown(fault)} makes no sense: ${problems.join('; ')}`);
}

function expectNames(nodes: SimulationOptions['nodes']): ReadonlySet<NodeId> {
  const names = new Set<NodeId>();
  for (const { id, create } of nodes) {
    if (typeof id !== 'string' || id === '') {
      throw new RangeError(`a node is named ${shown(id)}: a name is a text that is not empty`);
    }
    // States are kept in objects by node name, where this name would be lost.
    if (id === '__proto__') throw new RangeError(`a node cannot be named ${id}: choose another`);
    if (names.has(id)) {
      throw new RangeError(`two nodes have the same name, ${id}: each needs its own`);
    }
    if (typeof create !== 'function') {
      throw new RangeError(
        `the node ${id} has no \`create\`: give (context) => hostNode(YourNode, context)`,
      );
    }
    names.add(id);
  }
  return names;
}

function expectNetwork(network: NetworkConditions, names: ReadonlySet<NodeId>): void {
  expectOptions('network', network, { ...CONDITIONS, links: true });
  expectDistribution(network.delayMs, 'network.delayMs');
  for (const link of network.links ?? []) {
    expectOptions('a link', link, { ...CONDITIONS, from: true, to: true });
    for (const name of [link.from, link.to]) {
      if (names.has(name)) continue;
      throw new RangeError(
        `network.links has a link from ${shown(link.from)} to ${shown(link.to)}, and there is no node ` +
          `${shown(name)}; the nodes are ${[...names].join(', ')}`,
      );
    }
    expectDistribution(link.delayMs, `network.links, from ${link.from} to ${link.to}: delayMs`);
  }
}

/** Checks only the type. `compileDistribution` checks the kind and the numbers. */
function expectDistribution(given: unknown, what: string): void {
  if (given === undefined || typeof given === 'number') return;
  if (typeof given === 'object' && given !== null) return;
  throw new RangeError(
    `${what} is ${shown(given)}: give milliseconds, or a distribution like { kind: 'uniform', minMs: 1, maxMs: 10 }`,
  );
}

/** Any value on one line. */
function shown(value: unknown): string {
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    return String(value);
  }
}
