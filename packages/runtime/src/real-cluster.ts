import { randomInt } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Observer, RealClient, RealLab, RealStore } from '@netsplit/harness';
import {
  type Act,
  type Fault,
  messageOf,
  type NodeId,
  TRACE_VERSION,
  type TraceSink,
} from '@netsplit/simulator';
import { nodeProgram } from './bundles.ts';
import type { LabCode } from './lab-code.ts';
import { LIMITS, type Limits } from './limits.ts';
import type { NodeCode } from './protocol.ts';
import { Faults } from './proxy/faults.ts';
import { Links } from './proxy/links.ts';
import { NodePort } from './proxy/node-port.ts';
import { type Ending, KILLED, NodeProcess } from './proxy/node-process.ts';
import { Recorder } from './proxy/recorder.ts';
import { RemoteNode } from './proxy/remote-node.ts';
import { Timeline } from './proxy/timeline.ts';
import { Judge, type Verdict } from './verdict/judge.ts';

export interface ClusterOptions {
  /** The disks get a new folder in this one. It is removed at the end, because the checks assume an empty start. */
  readonly folder: string;
  /** The caller closes it after the run. */
  readonly trace?: TraceSink;
  readonly limits?: Partial<Limits>;
  readonly say?: (line: string) => void;
  readonly observe?: (act: Act) => void;
}

export interface Outcome {
  /** Why the run ended. */
  readonly reason: string;
  readonly events: number;
  readonly verdicts: readonly Verdict[];
}

const NODES_RUN = 'no node throws an error or breaks a limit';
const PROGRAM = 'netsplit-node.cjs';

/** A lab's nodes as processes on this machine. A violated rule stops it. */
export class RealCluster implements RealClient {
  readonly lab: RealLab;
  readonly nodes: readonly NodeId[];
  readonly limits: Limits;
  readonly store: RealStore | undefined;
  readonly say: (line: string) => void;
  /** Resolves when the run has ended for any reason, and its processes are gone. */
  readonly outcome: Promise<Outcome>;
  /** The lab's status line. */
  status = '';
  /** `ready`: the lab has prepared the cluster, and it takes requests. */
  phase: 'starting' | 'ready' | 'stopped' = 'starting';
  readonly #code: LabCode;
  readonly #options: ClusterOptions;
  readonly #time = new Timeline();
  readonly #remotes = new Map<NodeId, RemoteNode>();
  readonly #port: NodePort;
  readonly #links: Links;
  readonly #recorder: Recorder;
  readonly #faults: Faults;
  readonly #judge: Judge;
  readonly #watch: Observer;
  #settle: (outcome: Promise<Outcome>) => void = () => {};
  #launched: Promise<unknown> | undefined;
  #folder = '';
  #requests = 0;
  #lastAnswer: { readonly node: NodeId; readonly response: unknown } | undefined;

  constructor(code: LabCode, options: ClusterOptions) {
    const { lab } = code;
    const { say = () => {} } = options;
    const nodes = code.nodes.map(({ id }) => id);
    const limits = { ...LIMITS, ...options.limits };
    const time = this.#time;
    const seed = String(randomInt(2 ** 32));
    this.#code = code;
    this.#options = options;
    this.lab = lab;
    this.nodes = nodes;
    this.limits = limits;
    this.say = say;
    this.outcome = new Promise((resolve) => (this.#settle = resolve));
    this.#port = new NodePort(limits, say);
    this.#judge = new Judge(lab, this, limits.messageBytes);
    this.#judge.record({ rule: NODES_RUN, kind: 'holds' });
    this.#watch = lab.watch(say, (status) => (this.status = status));
    const roles = code.nodes.map(({ id, role }) => ({ id, role }));
    this.#recorder = new Recorder({
      header: { netsplitTrace: TRACE_VERSION, ...code.about, seed, nodes: roles, faults: [] },
      sink: options.trace,
      mostBytes: limits.traceBytes,
      time,
      observe: (act) => this.#observe(act),
      cutShort: (why) => {
        say(`${why}. The run and its checks go on`);
        for (const remote of this.#remotes.values()) remote.sendConditions();
      },
    });
    const shared = { limits, time, say };
    this.#links = new Links({
      ...shared,
      nodes,
      seed,
      arrive: (packet, isCut) => this.#remotes.get(packet.to)?.deliver(packet, isCut),
    });
    this.#faults = new Faults({
      ...shared,
      nodes: this.#remotes,
      withoutRestart: (lab.withoutRestart ?? []).flatMap((role) => this.nodesOf(role)),
      links: this.#links,
      recorder: this.#recorder,
    });
    for (const node of code.nodes) this.#remotes.set(node.id, this.#remoteOf(node.id, node.code));
    const store = lab.store?.(this);
    this.store = store && {
      put: (key, value) => store.put(key, value).catch((error) => this.#misfit(error) ?? false),
      get: (key) => store.get(key).catch((error) => this.#misfit(error)),
    };
  }

  get nowMs(): number {
    return this.#time.nowMs;
  }

  /**
   * Starts the processes and prepares the cluster. Returns false if the run has ended meanwhile.
   *
   * @param plan faults whose times count from the moment at which the cluster is ready
   * @throws {RunRefused} before any process starts
   */
  async start(plan: readonly Fault[] = []): Promise<boolean> {
    this.#faults.validate(plan);
    if (this.#isStopped()) return false;
    await (this.#launched = this.#openFolderAndPort());
    if (this.#isStopped()) return false;
    await Promise.all([...this.#remotes.values()].map((remote) => remote.spawn()));
    // All nodes start together. Otherwise the first ones would take the slower ones for dead.
    this.#time.begin();
    for (const remote of this.#remotes.values()) remote.start();
    const areUp = this.nodes.every((node) => this.isUp(node));
    const isReady = areUp && ((await this.lab.prepare?.(this)) ?? true);
    if (this.#isStopped()) return false;
    if (isReady) {
      this.phase = 'ready';
      this.inject(plan);
    } else {
      const why = areUp ? 'the nodes did not answer their first requests' : 'a node did not start';
      this.#judge.record({ rule: 'the cluster gets ready', kind: 'undecided', why });
      await this.stop(why);
    }
    return isReady;
  }

  nodesOf(role: string): readonly NodeId[] {
    return this.#code.nodes.filter((node) => node.role === role).map(({ id }) => id);
  }

  isUp(node: NodeId): boolean {
    return this.pidOf(node) !== undefined;
  }

  /** Asks each running node for a sign of life. {@link hasNodeInDoubt} is true until all have answered. */
  callRoll(): void {
    for (const remote of this.#remotes.values()) remote.callRoll();
  }

  /** Whether a node is silent, and a few more seconds will show whether it hangs. */
  get hasNodeInDoubt(): boolean {
    return this.#remotes.values().some(({ isInDoubt }) => isInDoubt);
  }

  isPaused(node: NodeId): boolean {
    return this.#remotes.get(node)?.conditions.isPaused === true;
  }

  /** Undefined while the node is down. */
  pidOf(node: NodeId): number | undefined {
    return this.#remotes.get(node)?.pid;
  }

  async ask(node: NodeId, request: unknown): Promise<unknown> {
    const response = await this.#remotes.get(node)?.ask(`r${++this.#requests}`, request);
    if (response !== undefined) this.#lastAnswer = { node, response };
    return response;
  }

  async wait(ms: number): Promise<void> {
    if (!this.#isStopped()) await sleep(ms);
  }

  /** Plans faults whose times count from now. @throws {RunRefused} */
  inject(plan: readonly Fault[]): void {
    this.#faults.inject(plan);
  }

  /** Ends the run and checks it. Later calls return the same outcome. */
  stop(reason = 'the run was stopped'): Promise<Outcome> {
    if (!this.#isStopped()) this.#settle(this.#finish(reason));
    return this.outcome;
  }

  #isStopped(): boolean {
    return this.phase === 'stopped';
  }

  async #openFolderAndPort(): Promise<void> {
    mkdirSync(this.#options.folder, { recursive: true });
    this.#folder = mkdtempSync(join(this.#options.folder, 'disks-'));
    writeFileSync(join(this.#folder, PROGRAM), await nodeProgram());
    await this.#port.open();
  }

  async #finish(reason: string): Promise<Outcome> {
    this.phase = 'stopped';
    this.#faults.planned.close();
    this.#links.underWay.close();
    const gone = [...this.#remotes.values()].map((remote) => remote.kill());
    await Promise.allSettled([this.#launched, ...gone]);
    this.#port.close();
    if (this.#folder !== '') rmSync(this.#folder, { recursive: true, force: true });
    const verdicts = this.#judge.finish();
    const violations = verdicts
      .filter((verdict) => verdict.kind === 'violated')
      .map(({ rule, why, event }) => ({ n: Math.max(1, event), rule, message: why }));
    this.#recorder.close(reason, violations);
    return { reason, events: this.#recorder.count, verdicts };
  }

  #remoteOf(id: NodeId, code: NodeCode): RemoteNode {
    const { nodes, limits } = this;
    return new RemoteNode(id, {
      nodes,
      limits,
      time: this.#time,
      links: this.#links,
      recorder: this.#recorder,
      spawn: (onStep) => {
        const setup = { ...code, id, nodes, limits, diskFile: join(this.#folder, `${id}.log`) };
        return new NodeProcess(join(this.#folder, PROGRAM), setup, this.#port, onStep);
      },
      ended: (ending, wasStarted) => this.#nodeEnded(id, ending, wasStarted),
      threw: (error) => {
        const why = `${id} threw: ${this.#code.explain(error)}`;
        this.#judge.record({ rule: NODES_RUN, kind: 'violated', why, event: this.#recorder.count });
        void this.stop('a node failed');
      },
    });
  }

  #nodeEnded(id: NodeId, ending: Ending, wasStarted: boolean): void {
    const why = `${id} is down: ${ending.why}`;
    // Not a violation: a busy machine or a signal can do this to correct code.
    if (ending.isAbnormal) this.#judge.record({ rule: NODES_RUN, kind: 'undecided', why });
    if (this.#isStopped() && ending.why === KILLED) return;
    this.say(why);
    if (wasStarted) this.#faults.recordCrash(id);
  }

  /** Ends the run after the lab's client has failed to read a response. */
  #misfit(error: unknown): undefined {
    if (!(error instanceof TypeError) || this.#lastAnswer === undefined) throw error;
    const { node, response } = this.#lastAnswer;
    const why = `${node} answered ${JSON.stringify(response).slice(0, 200)}. Compare that with the responses in contract.ts`;
    const event = this.#recorder.count;
    this.#judge.record({ rule: 'responses fit the contract', kind: 'violated', why, event });
    void this.stop('a response could not be read');
  }

  #observe(act: Act): void {
    this.#judge.observe(act);
    try {
      this.#watch(act);
    } catch (error) {
      const why = `event #${act.event} of ${act.node}: ${messageOf(error)}`;
      this.#judge.record({ rule: 'outputs fit the contract', kind: 'undecided', why });
    }
    this.#options.observe?.(act);
    if (this.#judge.hasViolation) void this.stop('a rule was violated');
    if (this.#judge.historyBytes > this.limits.historyBytes) {
      void this.stop('the history has reached its size limit');
    }
  }
}
