import { warnOnce } from '@netsplit/simulator/parts';
import type { Fault, NetworkConditions, NodeId } from '@netsplit/simulator';
import fc, { type Arbitrary } from 'fast-check';
import type { Protocol } from '../../contract/contract.ts';
import { essentialList, unlessShrunk } from './essential-list.ts';
import type { FaultArbitrary, Place, Range } from './fault-arbitrary.ts';
import { plan, type DrawnPlan, type FaultOptions, type FaultSetName } from './fault-set.ts';
import { moment } from './moment.ts';
import { network, type NetworkRanges } from './network.ts';
import { choice, pick } from './pick.ts';
import { storm, withBursts } from './storm.ts';
import { ingredientsOf } from './storm-ingredients.ts';
import { kindsOf, swarm, type Swarm } from './swarm.ts';
import type { Workload } from './workload.ts';
import { expectRanges } from './expect-ranges.ts';

/** Ranges that the cases of a property are drawn from. Every range shrinks to its lower end. */
export interface SceneSpec<P extends Protocol> {
  /** Role → how many. Nodes are named by their role's first letter: `c1`, `c2`, `s1`. */
  readonly nodes: Readonly<Record<string, number | Range>>;
  /** Default: the simulator's network, without loss or duplication. */
  readonly network?: NetworkRanges;
  /** The requests of clients. Default: none. */
  readonly workload?: Workload<P>;
  /** How many operations. Default `[1, 20]`. */
  readonly operations?: Range;
  /**
   * Operations and faults begin within this many virtual milliseconds. Default 2000. With 1, the operations can steer a scene that
   * `check` plays: a report leaves them out if no node did more than answer them.
   */
  readonly withinMs?: number;
  /**
   * The kinds of fault that the paper's model admits: a list of them, or all but some. A case uses some
   * of the kinds at rates of its own, or no fault. Default: `swarm()`; an empty list for none.
   */
  readonly faults?: readonly FaultArbitrary[] | Swarm;
  /** Default 6, and up to some hundreds in a storm. Harsh cases have up to twice as many. */
  readonly maxFaults?: number;
}

/** One case of a property, as plain data: with the code, it says everything about a run. */
export interface SceneCase<P extends Protocol = Protocol> {
  /** The cluster's own seed: delays and losses stay as they are while the rest shrinks. */
  readonly seed: number;
  /** Node → role. */
  readonly nodes: Readonly<Record<NodeId, string>>;
  readonly network: NetworkConditions;
  /** In the order of time. */
  readonly operations: readonly PlannedOperation<P>[];
  /** In the order of time. */
  readonly faults: readonly Fault[];
  /** How long the cluster runs before anything is healed. */
  readonly durationMs: number;
  /** The options that the faults were drawn with. */
  readonly drawnUnder?: FaultOptions;
}

/** A client's request with its node and time, in virtual milliseconds from the beginning. */
export interface PlannedOperation<P extends Protocol = Protocol> {
  readonly atMs: number;
  readonly node: NodeId;
  readonly request: P['request'];
}

/** The generator of a property's cases. */
export interface Scene<P extends Protocol = Protocol> {
  readonly cases: Arbitrary<SceneCase<P>>;
  /** The same cases with faults drawn from another set. */
  casesUnder(set: FaultSetName): Arbitrary<SceneCase<P>>;
  /** The healing does not restart a node whose crash has no `forMs`. */
  readonly crashStop: boolean;
  /** Whether the set `storm` has other cases than `simple`. */
  readonly hasStorms?: boolean;
}

/**
 * Describes the cases of a property: sizes of the cluster, networks, workloads and fault plans.
 *
 * All parts are drawn separately and combined at the end, so that each shrinks without changing the others. Faults shrink to
 * the necessary ones, or to none.
 *
 * @example
 * scene<FirstContact>({
 *   nodes: { client: [1, 3], server: 1 },
 *   network: { lossProbability: [0, 0.3] },
 *   workload: requests({ to: 'client', request: fc.constant({ kind: 'increment' }) }),
 *   operations: [1, 10],
 *   faults: [partitions(), oneWayCuts()],
 * })
 */
export function scene<P extends Protocol>(spec: SceneSpec<P>): Scene<P> {
  expectScene(spec);
  const { withinMs = 2000, faults = swarm() } = spec;
  const kinds = (set: FaultSetName): readonly FaultArbitrary[] =>
    'except' in faults ? kindsOf(faults, set, withinMs) : faults;
  const ingredients = spec.maxFaults === undefined ? ingredientsOf(faults, withinMs) : [];
  const hasStorms =
    withinMs >= SHORTEST_STORM_MS && (ingredients.length > 0 || spec.workload !== undefined);
  const casesUnder = (set: FaultSetName): Arbitrary<SceneCase<P>> => {
    const ofPlan = set === 'storm' ? 'simple' : set;
    const usual = plan(kinds(ofPlan), ofPlan, { maxFaults: spec.maxFaults ?? 6, withinMs });
    if (set !== 'storm' || !hasStorms) return casesOf(spec, usual, withinMs);
    const delayMs = spec.workload && Math.max(1, spec.network?.delayMs?.[1] ?? 10);
    const stormy =
      ingredients.length === 0
        ? withBursts(usual, withinMs, delayMs)
        : storm(ingredients, withinMs, delayMs);
    // A bias would put a third of all moments at the ends of the case.
    return fc.noBias(casesOf(spec, stormy, withinMs, STORM_OPERATIONS));
  };
  return {
    cases: casesUnder('swarm'),
    casesUnder,
    hasStorms,
    crashStop: kinds('swarm').some((fault) => fault.crashStop === true),
  };
}

/** The operations of a shorter case only steer a scene that `check` plays. */
const SHORTEST_STORM_MS = 100;

/** A storm has at least so many operations, if its scene allows that. */
const STORM_OPERATIONS = 16;

/** @throws {RangeError} for a scene that would silently lack some of its nodes, requests or faults */
function expectScene<P extends Protocol>(spec: SceneSpec<P>): void {
  expectRanges('scene()', spec, {
    nodes: true,
    network: true,
    workload: true,
    operations: true,
    withinMs: true,
    faults: true,
    maxFaults: true,
  });
  const { nodes, workload, faults = [] } = spec;
  const roles = Object.keys(nodes);
  const warnOfRoles = (owner: string, named: readonly string[] = []): void => {
    const unknown = [named].flat().find((role) => !roles.includes(role));
    if (unknown === undefined) return;
    // Several scenes may share one list of faults.
    warnOnce(`${owner} names the role "${unknown}", and the scene has ${roles.join(', ')}`);
  };
  const firsts = placeOf(Object.fromEntries(roles.map((role) => [role, [0]]))).nodes;
  const clash = roles.find((_, at) => firsts.indexOf(firsts[at] ?? '') < at);
  if (clash !== undefined) {
    throw new RangeError(
      `the nodes of "${clash}" would have the same names as those of another role: list it first`,
    );
  }
  warnOfRoles('the workload', workload?.to);
  if (workload === undefined && spec.operations !== undefined && spec.operations[1] > 0)
    warnOnce('a scene has "operations" but no "workload", so it makes no requests');
  if ('except' in faults) return;
  if (!(Symbol.iterator in faults) || faults.some(({ draw }) => draw === undefined)) {
    throw new RangeError(
      'the faults of a scene are a list such as [crashes(), pauses()], or swarm() by itself',
    );
  }
  for (const fault of faults) warnOfRoles(`the fault "${fault.kind}"`, fault.roles);
}

function casesOf<P extends Protocol>(
  spec: SceneSpec<P>,
  plan: Arbitrary<DrawnPlan>,
  withinMs: number,
  fewestDrawn = 0,
): Arbitrary<SceneCase<P>> {
  const { workload, operations = [1, 20] } = spec;
  return fc
    .record({
      // Parts shrink in this order, so those that others depend on come first. The wait at the start comes last: without it,
      // removing the first fault moves all others to an earlier time, so a useless fault could stay.
      members: members(spec.nodes),
      network: network(spec.network),
      plan,
      operations: drawOperations(workload, operations, withinMs, fewestDrawn),
      seed: choice(),
      waits: unlessShrunk(),
    })
    .map((parts): SceneCase<P> => {
      const place = placeOf(parts.members);
      const receivers = receiversOf(place, workload);
      const operations = parts.operations.flatMap(({ node: chosen, ...operation }) => {
        const node = pick(place, receivers, chosen);
        const atMs = parts.plan.timeOfRequest?.(operation.atMs) ?? operation.atMs;
        return node === undefined ? [] : [{ ...operation, atMs, node }];
      });
      const faults = parts.plan.faults
        .flatMap((placed) => placed(place) ?? [])
        // Later steps of a fault would happen after the healing.
        .filter(({ atMs }) => atMs <= withinMs);
      const leadMs = parts.waits ? 0 : earliestOf([...operations, ...faults]);
      return {
        seed: parts.seed,
        nodes: rolesOf(place),
        network: parts.network,
        operations: inOrder(operations, leadMs),
        faults: inOrder(faults, leadMs),
        durationMs: withinMs,
        drawnUnder: parts.plan.options,
      };
    });
}

function earliestOf(planned: readonly { readonly atMs: number }[]): number {
  return planned.length === 0 ? 0 : Math.min(...planned.map(({ atMs }) => atMs));
}

/** Sorts by time, and moves everything earlier by `leadMs`. */
function inOrder<Planned extends { readonly atMs: number }>(
  planned: readonly Planned[],
  leadMs: number,
): Planned[] {
  return planned
    .map((step) => ({ ...step, atMs: step.atMs - leadMs }))
    .sort((a, b) => a.atMs - b.atMs);
}

/** Role → an identity for each of its nodes. */
type Members = Readonly<Record<string, readonly number[]>>;

function members(nodes: SceneSpec<Protocol>['nodes']): Arbitrary<Members> {
  return fc.record(
    Object.fromEntries(
      Object.entries(nodes).map(([role, size]) => {
        const range: Range = typeof size === 'number' ? [size, size] : size;
        return [role, essentialList(choice(), range)];
      }),
    ),
  );
}

interface DrawnOperation<Request> {
  readonly atMs: number;
  /** {@link pick} chooses the node from this number. */
  readonly node: number;
  readonly request: Request;
}

function drawOperations<P extends Protocol>(
  workload: Workload<P> | undefined,
  count: Range,
  withinMs: number,
  fewestDrawn: number,
): Arbitrary<DrawnOperation<P['request']>[]> {
  if (workload === undefined) return fc.constant([]);
  const operation: Arbitrary<DrawnOperation<P['request']>> = fc.record({
    atMs: moment(withinMs),
    node: choice(),
    request: workload.request,
  });
  const [fewest, most] = count;
  return essentialList(operation, count, [Math.max(fewest, Math.min(most, fewestDrawn)), most]);
}

function placeOf(members: Members): Place {
  const prefixes = new Set<string>();
  const byRole: Record<string, NodeId[]> = {};
  const identities = new Map<NodeId, number>();
  for (const [role, roleMembers] of Object.entries(members)) {
    let length = 1;
    while (prefixes.has(role.slice(0, length)) && length < role.length) length += 1;
    const prefix = role.slice(0, length);
    prefixes.add(prefix);
    byRole[role] = roleMembers.map((_, index) => `${prefix}${index + 1}`);
    roleMembers.forEach((identity, index) => identities.set(`${prefix}${index + 1}`, identity));
  }
  return { nodes: Object.values(byRole).flat(), byRole, identities };
}

function rolesOf({ byRole }: Place): Record<NodeId, string> {
  return Object.fromEntries(
    Object.entries(byRole).flatMap(([role, nodes]) => nodes.map((node) => [node, role])),
  );
}

function receiversOf(place: Place, workload: Workload<Protocol> | undefined): readonly NodeId[] {
  return (workload?.to ?? []).flatMap((role) => place.byRole[role] ?? []);
}
