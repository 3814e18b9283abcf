import {
  type EventName,
  type Fault,
  ManualScheduler,
  type NodeId,
  type PendingDescription,
  type Scheduler,
  TimedScheduler,
  Simulation,
  type TraceWriter,
} from '@netsplit/simulator';
import type {
  Act,
  DeliveredAct,
  Observer,
  OutputAct,
  OutputKind,
  RespondedAct,
  SentAct,
} from '../contract/act.ts';
import { expectNoNearMiss, expectOptions, warnOnce } from '@netsplit/simulator/parts';
import { ActLog } from './act-log.ts';
import { BoundedRun, boundsOf } from './bounded-run.ts';
import { Causality } from './causality.ts';
import { inspected } from './inspected.ts';
import type { ClusterPlace } from './cluster-place.ts';
import type { Cluster, ClusterSpec, Evidence, Invariant } from './cluster.ts';
import { Findings } from './findings.ts';
import { Reads } from './reads.ts';
import { NO_LAB, type Protocol } from '../contract/contract.ts';
import { withInputs } from './node-inputs.ts';
import { factoryOf } from '../contract/given-node.ts';
import type { Hosting } from '../contract/hosting.ts';
import { invariantObserver } from './invariant.ts';
import { type Operation, Operations } from '../contract/operation.ts';
import type { RecordedViolation } from '../contract/recorded-violation.ts';
import { Violated } from '../contract/violation.ts';
import { asCondition, expectCondition } from '../contract/condition.ts';

/** The limit of a cluster that names none. */
export const DEFAULT_MAX_EVENTS = 100_000;

const OPTIONS = {
  nodes: true,
  seed: true,
  network: true,
  faults: true,
  invariants: true,
  maxEvents: true,
  maxVirtualMs: true,
  wallMs: true,
  scheduler: true,
  isByHand: true,
  inputs: true,
} as const;

/** A cluster whose nodes run in this process or in the jail, depending on `hosting`. */
export class HostedCluster<P extends Protocol = Protocol> implements Cluster<P> {
  readonly nodes: readonly NodeId[];
  readonly spec: ClusterSpec<P>;
  readonly #simulation: Simulation;
  readonly #recording: TraceWriter | undefined;
  readonly #hosting: Hosting;
  readonly #ordinal: number;
  readonly #outside: ClusterPlace['outside'];
  readonly #acts = new ActLog<P>();
  /** Each operation with the number of acts before its request. */
  readonly #requests: { readonly operation: Operation<P>; readonly after: number }[] = [];
  readonly #observers: Observer<P>[];
  readonly #operations: Operations<P>;
  readonly #injected: Fault[] = [];
  /** The nodes of each role. Kept, because invariants ask for them after every event. */
  readonly #nodesOf = new Map<string, readonly NodeId[]>();
  readonly #run: BoundedRun;
  /** Holds the events of a cluster that is run by hand. In a replay it stays empty: the recording chooses. */
  readonly #byHand: ManualScheduler | undefined;
  readonly #reads = new Reads();
  readonly #findings: Findings<P>;
  #causality: Causality | undefined;
  #failedExpectation: string | undefined;

  /**
   * Tests make clusters with `subject.cluster({ … })`.
   *
   * @param origin the cluster that this is a fork of
   */
  constructor(
    spec: ClusterSpec<P>,
    hosting: Hosting,
    place: ClusterPlace = { ordinal: 0 },
    origin?: HostedCluster<P>,
  ) {
    const isOfLab = hosting.contract.lab !== NO_LAB;
    (isOfLab ? expectNoNearMiss : expectOptions)('a cluster', spec, OPTIONS);
    this.spec = spec;
    this.nodes = Object.keys(spec.nodes);
    this.#hosting = hosting;
    this.#operations = new Operations<P>(hosting.contract);
    this.#ordinal = place.ordinal;
    this.#outside = place.outside;
    const { seed = 1, network, faults = [], maxEvents = DEFAULT_MAX_EVENTS } = spec;
    this.#byHand = spec.isByHand === true ? new ManualScheduler() : undefined;
    const bounds = boundsOf(spec);
    const members = Object.entries(spec.nodes);
    this.#recording = origin === undefined ? place.recorder?.(place.ordinal) : undefined;
    const observe = (act: unknown): void => this.#observe(act as Act<P>);
    this.#simulation =
      origin === undefined
        ? new Simulation({
            seed,
            nodes: members.map(([id, role]) => ({
              id,
              role,
              create: withInputs(factoryOf(hosting, role), spec.inputs),
            })),
            network,
            faults,
            maxEvents,
            values: hosting.valueCodec,
            observe,
            record: this.#recording,
            scheduler: place.scheduler?.(place.ordinal) ?? spec.scheduler ?? this.#byHand,
          })
        : origin.#simulation.fork({ scheduler: spec.scheduler, observe });
    this.#findings = new Findings({
      cluster: this,
      simulation: this.#simulation,
      operations: this.#operations,
      // The tests of a lab pass their evidence, or were tried without it.
      reads: isOfLab ? undefined : this.#reads,
    });
    const run = new BoundedRun({
      simulation: this.#simulation,
      hosting,
      bounds,
      ordinal: place.ordinal,
      isRecorded: this.#recording !== undefined,
      roleOf: (node) => spec.nodes[node] ?? '',
      acts: this.#acts,
    });
    this.#run = run;
    this.#observers = (spec.invariants ?? []).map((invariant) =>
      invariantObserver(invariant, this, (violation) => run.end(violation)),
    );
    if (origin !== undefined) this.#repeatActs(origin);
  }

  get nowMs(): number {
    return this.#simulation.nowMs;
  }

  get acts(): readonly Act<P>[] {
    return this.#acts.all;
  }

  get operations(): readonly Operation<P>[] {
    this.#reads.noteOperations(this.eventCount);
    return this.#operations.all;
  }

  get eventCount(): number {
    return this.#simulation.eventCount;
  }

  get fingerprint(): string {
    return this.#simulation.fingerprint;
  }

  get faults(): readonly Fault[] {
    return [...(this.spec.faults ?? []), ...this.#injected];
  }

  /** The rule of the first invariant that broke. */
  get brokenRule(): string | undefined {
    const { violation } = this.#run;
    return violation?.kind === 'invariant' ? violation.rule : undefined;
  }

  /** The sentence of the first `expect` or `need` that failed. */
  get failedExpectation(): string | undefined {
    return this.#failedExpectation;
  }

  nodesOf(role: string): readonly NodeId[] {
    let nodes = this.#nodesOf.get(role);
    if (nodes === undefined) {
      nodes = this.nodes.filter((node) => this.spec.nodes[node] === role);
      const { lab, roles } = this.#hosting.contract;
      if (nodes.length === 0 && lab === NO_LAB && !Object.hasOwn(roles, role)) {
        warnOnce(`there is no role "${role}": there are ${Object.keys(roles).join(', ')}`);
      }
      this.#nodesOf.set(role, nodes);
    }
    return nodes;
  }

  isUp(node: NodeId): boolean {
    return this.#simulation.isUp(node);
  }

  request(node: NodeId, request: P['request'], options: { atMs?: number } = {}): Operation<P> {
    this.#outside?.({ kind: 'request', node, request, ...options }, this);
    const id = this.#simulation.request(node, request, options);
    const invokedAtMs = Math.max(options.atMs ?? 0, this.nowMs);
    const operation = this.#operations.invoke(id, node, request, invokedAtMs);
    this.#requests.push({ operation, after: this.#acts.all.length });
    return operation;
  }

  async runFor(ms: number): Promise<void> {
    await this.#run.until(() => false, ms);
  }

  async runUntil(
    goal: () => boolean,
    options: Parameters<Cluster<P>['runUntil']>[1],
  ): Promise<void> {
    // A test that nothing type-checks may leave the text out.
    const { what = 'the goal is reached' } = options as Partial<typeof options>;
    try {
      if (await this.#run.until(() => asCondition('the goal', goal()), options.withinMs)) return;
    } catch (thrown) {
      if (!(thrown instanceof Violated) || thrown.violation.kind !== 'code') throw thrown;
      const doing = `was waiting for this: ${what}`;
      throw new Violated({ ...thrown.violation, doing }, thrown.cluster);
    }
    const stall = this.#findings.stall(what, options.withinMs, options.cause?.());
    throw new Violated(stall, this.#ordinal);
  }

  pending(): readonly PendingDescription[] {
    return this.#simulation.pending();
  }

  step(): boolean {
    return this.#run.step();
  }

  take({ cause, index }: EventName): boolean {
    if (this.#byHand === undefined) {
      throw new TypeError('take(): the cluster runs by itself; give it isByHand: true');
    }
    this.#outside?.({ kind: 'take', event: { cause, index } }, this);
    const event = this.#byHand.find([cause, index]);
    if (event !== undefined) this.#byHand.choose(event);
    return this.step();
  }

  advance(forMs: number, mostEvents = Infinity): void {
    const last = this.eventCount + mostEvents;
    this.#run.aloneUntil(() => this.eventCount >= last, forMs);
  }

  reseed(seed: string): void {
    this.#simulation.reseed(seed);
  }

  fork(
    scheduler: Scheduler = new TimedScheduler(),
    invariants: readonly Invariant<P>[] = [],
  ): Cluster<P> {
    const spec = { ...this.spec, scheduler, invariants };
    return new HostedCluster(spec, this.#hosting, { ordinal: this.#ordinal }, this);
  }

  inject(fault: Fault): void {
    this.#outside?.({ kind: 'fault', fault }, this);
    this.#injected.push(fault);
    this.#simulation.inject(fault);
  }

  partition(...groups: readonly (readonly NodeId[])[]): void {
    this.inject({ kind: 'partition', atMs: this.nowMs, groups: groups.map((group) => [...group]) });
  }

  cutOneWay(from: NodeId, to: NodeId): void {
    this.inject({ kind: 'cut', atMs: this.nowMs, links: [[from, to]] });
  }

  heal(): void {
    this.inject({ kind: 'heal', atMs: this.nowMs });
  }

  crash(node: NodeId, options: Parameters<Cluster['crash']>[1] = {}): void {
    this.inject({ kind: 'crash', atMs: this.nowMs, node, ...options });
  }

  restart(node: NodeId): void {
    this.inject({ kind: 'restart', atMs: this.nowMs, node });
  }

  resume(node: NodeId): void {
    this.inject({ kind: 'resume', atMs: this.nowMs, node });
  }

  outputs(): readonly OutputAct<P>[];
  outputs<K extends OutputKind<P>>(kind: K): readonly OutputAct<P, K>[];
  outputs(kind?: string): readonly OutputAct<P>[] {
    this.#reads.noteOutputs(this.eventCount, kind);
    return this.#acts.outputs(kind);
  }

  sent(filter: (act: SentAct<P>) => boolean = () => true): readonly SentAct<P>[] {
    return this.#acts.ofKind('sent').filter((act) => filter(act));
  }

  delivered(filter: (act: DeliveredAct<P>) => boolean = () => true): readonly DeliveredAct<P>[] {
    return this.#acts.ofKind('delivered').filter((act) => filter(act));
  }

  responses(filter: (act: RespondedAct<P>) => boolean = () => true): readonly RespondedAct<P>[] {
    return this.#acts.ofKind('responded').filter((act) => filter(act));
  }

  inspect(node: NodeId): Readonly<Record<string, unknown>> | undefined {
    const fields = this.#simulation.fields(node);
    return fields && inspected(fields);
  }

  expect(condition: boolean, violated: string, at?: Evidence<P>, advice?: string): void {
    expectCondition(condition, violated, at);
    if (!condition) this.#fail(violated, at, advice);
  }

  need<Value>(
    value: Value | undefined | null,
    violated: string,
    at?: Evidence<P>,
    advice?: string,
  ): Value {
    if (value === undefined || value === null) return this.#fail(violated, at, advice);
    if (value === false && this.#hosting.contract.lab === NO_LAB)
      warnOnce(
        'need() fails only for undefined and null, and got false: use expect() for a condition',
      );
    return value;
  }

  happenedBefore(a: Act<P> | number, b: Act<P> | number): boolean {
    this.#causality ??= new Causality(this.#acts.all);
    return this.#causality.happenedBefore(a, b);
  }

  close(reason: string, violation?: RecordedViolation): void {
    // In a trace, a violation marks an event.
    if (violation !== undefined && this.eventCount > 0) this.#recording?.violation(violation);
    this.#simulation.close(reason);
  }

  /** Repeats the acts and requests of another cluster for the observers of this one. */
  #repeatActs(origin: HostedCluster<P>): void {
    const { acts, faults } = origin;
    this.#injected.push(...faults.slice(this.spec.faults?.length ?? 0));
    let seen = 0;
    const seeUpTo = (end: number): void => {
      for (const act of acts.slice(seen, end)) this.#observe(act);
      seen = end;
    };
    for (const { operation, after } of origin.#requests) {
      seeUpTo(after);
      const { id, node, request, invokedAtMs } = operation;
      const repeated = this.#operations.invoke(id, node, request, invokedAtMs);
      this.#requests.push({ operation: repeated, after });
    }
    seeUpTo(acts.length);
  }

  #observe(act: Act<P>): void {
    this.#acts.all.push(act);
    if (act.kind === 'responded') this.#operations.answer(act.id, act.response, act.atMs);
    else if (act.kind === 'refused') this.#operations.refuse(act.id);
    else if (act.kind === 'crashed') this.#operations.crash(act.node, act.atMs);
    for (const observer of this.#observers) observer(act);
  }

  #fail(sentence: string, at: Evidence<P> | undefined, advice?: string): never {
    this.#failedExpectation ??= sentence;
    throw new Violated(this.#findings.unmet(sentence, at, advice), this.#ordinal);
  }
}
