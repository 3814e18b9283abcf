import {
  brief,
  type Distribution,
  type Fault,
  faultPlanSchema,
  faultSchema,
  messageOf,
  type NodeId,
} from '@netsplit/simulator';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { plannedFault } from '../report/script/planned-fault.ts';
import { admittedHarms, harmsOf, losesOnly, sampleCases, unknownNodeIn } from './harm.ts';
import { sampleInput, differenceFrom } from './input.ts';
import { oddityOf } from './oddity.ts';
import { type HuntScore, scoreOf } from './par.ts';
import { isFarSlower } from './slow-network.ts';

/** A run that a hunter writes to show a mistake: a cluster, requests and faults. */
export interface HuntPlan<Request = unknown> {
  /** Node → role. */
  readonly nodes: Readonly<Record<NodeId, string>>;
  /** How long a message takes. Default 5. All other faults stand in `faults`. More than twice the property's longest delay counts as a fault. */
  readonly delayMs?: Distribution;
  /** The requests of clients, with their times. */
  readonly requests: readonly {
    readonly atMs: number;
    readonly node: NodeId;
    readonly request: Request;
  }[];
  /** The faults. Fewer give a better score. */
  readonly faults: readonly Fault[];
  /** Draws other delays, where `delayMs` leaves room. Default 1. */
  readonly seed?: number;
}

/** A plan cannot be used, or is not within the rules of the hunt. */
export class HuntRefusal extends Error {
  override readonly name = 'HuntRefusal';
  /** `form`: it is no plan. `model`: it has a fault that the part's model rules out. */
  readonly reason: 'form' | 'model';

  constructor(reason: 'form' | 'model', message: string) {
    super(message);
    this.reason = reason;
  }
}

/** A plan as a case of the property. */
export interface HuntCase {
  readonly value: unknown;
  readonly score: HuntScore;
  /** The plan in words, a line each. */
  readonly told: readonly string[];
  /** Its faults can only lose messages. */
  readonly losesOnly: boolean;
  /** How its cluster or a request differs from the cases that the property draws. */
  readonly oddity?: string;
}

const DEFAULT_DELAY_MS = 5;

/**
 * The case of a property that a plan describes.
 *
 * @throws {HuntRefusal} with the part of the plan that cannot be used, and the reason
 */
export function caseOfPlan(plan: unknown, test: LabTest, tests: readonly LabTest[]): HuntCase {
  if (test.input !== undefined) {
    const wrong = differenceFrom(plan, sampleInput(test), 'plan');
    if (wrong !== undefined) refuse(wrong);
    return {
      value: plan,
      score: scoreOf(test, plan),
      told: describeInput(plan, test),
      losesOnly: false,
    };
  }
  const written = wellFormed(plan);
  const samples = sampleCases(test);
  const value = sceneOf(written, samples, test, tests);
  const oddity = oddityOf({ nodes: written.nodes, operations: written.requests }, samples);
  const told = [
    ...value.operations.map(
      ({ atMs, node, request }) => `at ${atMs} ms ${node} is asked ${brief(request)}`,
    ),
    ...value.faults.map(plannedFault),
  ];
  const score = scoreOf(test, value);
  if (!isFarSlower(value, samples))
    return { value, score, told, losesOnly: losesOnly(value), oddity };
  return {
    value,
    score: { ...score, faults: score.faults + 1 },
    told: [
      ...told,
      "messages take far longer than in the property's cases, which counts as a fault",
    ],
    losesOnly: false,
    oddity,
  };
}

/** A case of the right form may still be outside the property's domain. */
function describeInput(plan: unknown, { input }: LabTest): readonly string[] {
  try {
    return input?.told(plan) ?? [];
  } catch (error) {
    refuse(`the property does not know such a case: ${messageOf(error)}`);
  }
}

function sceneOf(
  plan: HuntPlan,
  samples: readonly SceneCase[],
  test: LabTest,
  tests: readonly LabTest[],
): SceneCase {
  const { nodes, delayMs = DEFAULT_DELAY_MS, requests, faults, seed = 1 } = plan;
  const durationMs = samples[0]?.durationMs ?? 0;
  const roles = [...new Set(samples.flatMap((sample) => Object.values(sample.nodes)))];
  for (const [node, role] of Object.entries(nodes)) {
    if (!roles.includes(role)) {
      refuse(`nodes: ${node} is a '${role}', and the property knows ${roles.join(', ')}`);
    }
  }
  for (const [index, { atMs, node }] of requests.entries()) {
    const place = `requests[${index}]`;
    if (!Object.hasOwn(nodes, node))
      refuse(`${place} is for ${node}, which is not among \`nodes\``);
    if (!(atMs >= 0 && atMs <= durationMs))
      refuse(`${place}.atMs is not within 0 to ${durationMs}`);
  }
  const admitted = admittedHarms(tests, test.part);
  for (const [index, fault] of faults.entries()) {
    const unknownNode = unknownNodeIn(fault, nodes);
    const place = `faults[${index}]`;
    if (unknownNode !== undefined) {
      refuse(`${place} names ${unknownNode}, which is not among \`nodes\``);
    }
    if (fault.atMs > durationMs) {
      refuse(
        `${place} begins at ${fault.atMs} ms: after ${durationMs} ms the network heals, and stays whole`,
      );
    }
    const beyond = harmsOf(fault).find((harm) => !admitted.has(harm));
    if (beyond === undefined) continue;
    throw new HuntRefusal(
      'model',
      `${plannedFault(fault)}: ${beyond} is not in the model of part ${test.part}, which has ${[...admitted].toSorted().join(', ')}`,
    );
  }
  return {
    seed,
    nodes,
    network: { delayMs, fifo: samples.every(({ network }) => network.fifo === true) },
    operations: requests.toSorted((one, other) => one.atMs - other.atMs),
    faults: faults.toSorted((one, other) => one.atMs - other.atMs),
    durationMs,
  };
}

const FIELDS = ['nodes', 'delayMs', 'requests', 'faults', 'seed'];

function wellFormed(plan: unknown): HuntPlan {
  if (!isRecord(plan)) refuse('the plan is no object');
  const unknown = Object.keys(plan).find((key) => !FIELDS.includes(key));
  if (unknown !== undefined)
    refuse(`there is no field \`${unknown}\`: a plan has ${FIELDS.join(', ')}`);
  const { nodes, requests, faults, delayMs, seed = 1 } = plan;
  if (!isRecord(nodes) || Object.keys(nodes).length === 0) {
    refuse("`nodes` is to say which nodes there are, and of which role: { c1: 'client' }");
  }
  for (const [node, role] of Object.entries(nodes)) {
    if (typeof role !== 'string') refuse(`nodes: the role of ${node} is no text`);
  }
  if (!Array.isArray(requests)) refuse('`requests` is no list');
  for (const [index, request] of requests.entries()) {
    const place = `requests[${index}]`;
    if (!isRecord(request)) refuse(`${place} is no object`);
    if (typeof request['atMs'] !== 'number') refuse(`${place}.atMs is no number`);
    if (typeof request['node'] !== 'string') refuse(`${place}.node is no node's name`);
    if (request['request'] === undefined) refuse(`${place}.request is missing`);
  }
  const checked = faultPlanSchema.safeParse(faults);
  if (!checked.success) {
    const [issue] = checked.error.issues;
    const path = (issue?.path ?? []).map((key) =>
      typeof key === 'number' ? `[${key}]` : `.${String(key)}`,
    );
    refuse(`faults${path.join('')}: ${issue?.message ?? 'is no list of faults'}`);
  }
  if (delayMs !== undefined) {
    const asFault = { kind: 'link', atMs: 0, from: 'a', to: 'b', delayMs };
    if (!faultSchema.safeParse(asFault).success) {
      refuse(
        "`delayMs` is a number, or { kind: 'uniform', minMs, maxMs }, or another distribution",
      );
    }
  }
  if (typeof seed !== 'number' || !Number.isSafeInteger(seed)) refuse('`seed` is no whole number');
  return plan as unknown as HuntPlan;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function refuse(what: string): never {
  throw new HuntRefusal('form', what);
}
