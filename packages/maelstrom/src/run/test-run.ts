import type { Fault, TraceWriter } from '@netsplit/simulator';
import { Draws } from '../draws.ts';
import { type Request, shown } from '../protocol/message.ts';
import type { Launch } from '../protocol/program.ts';
import type { Settings } from '../settings.ts';
import { callOf, judge, malformedReply } from '../workloads/judge.ts';
import {
  type Ask,
  type Call,
  type Finding,
  invalid,
  type Workload,
} from '../workloads/workload.ts';
import { explained } from './causes.ts';
import { Cluster, type Life } from './cluster.ts';
import { planFaults } from './nemesis.ts';
import { type Result, resultOf } from './result.ts';

const TIMEOUT_MS = 5000;
const FINAL_ATTEMPTS = 3;
/** A client makes up for this much delay, so that late timers do not lower the rate. */
const CATCH_UP_MS = 100;

interface RunOptions {
  readonly record?: TraceWriter;
  /** Ends the programs at once. The verdict is then `unknown`. */
  readonly signal?: AbortSignal;
  /** Receives a few words when a phase begins. */
  readonly phase?: (words: string) => void;
  /** Receives each line that a program sends or receives. */
  readonly traffic?: (direction: 'send' | 'recv', line: string) => void;
}

/** Tests a program in real time. All its nodes are stopped when the promise settles. */
export function testProgram(
  workload: Workload,
  launch: Launch,
  settings: Settings,
  options: RunOptions = {},
): Promise<Result> {
  return new TestRun(workload, launch, settings, options).result();
}

class TestRun {
  readonly #workload: Workload;
  readonly #settings: Settings;
  readonly #options: RunOptions;
  readonly #cluster: Cluster;
  readonly #history: Call[] = [];
  readonly #greetings = new WeakMap<Life, Promise<void>>();
  /** Settles if the test ends early. The cluster then stands still, so nothing that waits for it continues. */
  readonly #cutShort: Promise<Finding>;
  #resolve: (finding: Finding) => void = () => {};
  #reject: (error: unknown) => void = () => {};
  /** One list for each time that a nemesis acts, with the times of the simulation. */
  #faults: readonly (readonly Fault[])[] = [];

  constructor(workload: Workload, launch: Launch, settings: Settings, options: RunOptions) {
    this.#workload = workload;
    this.#settings = settings;
    this.#options = options;
    this.#cutShort = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    const listener = {
      restarted: (life: Life) => this.#greetings.set(life, this.#greet([life]).catch(this.#reject)),
      ended: (finding: Finding) => this.#end(finding),
      threw: this.#reject,
      traffic: options.traffic,
    };
    this.#cluster = new Cluster(settings, launch, listener, options.record);
  }

  async result(): Promise<Result> {
    const { record, signal, phase } = this.#options;
    const { simulation } = this.#cluster;
    const interrupt = () => this.#end({ verdict: 'unknown', why: 'The test was interrupted.' });
    signal?.addEventListener('abort', interrupt);
    const early = await Promise.race([this.#cutShort, this.#run()]).finally(() => {
      signal?.removeEventListener('abort', interrupt);
      this.#cluster.stop();
    });
    phase?.('checking the history');
    const history = this.#history.toSorted((one, other) => one.invokedAtMs - other.invokedAtMs);
    const { serviceReads, messageCount, pacer } = this.#cluster;
    const facts = {
      faults: this.#faults.flat(),
      serviceReads,
      isSilent: messageCount === 0 && this.#settings.nodes.length > 1,
      stalledMs: pacer.stalledMs,
    };
    const findings =
      early === undefined
        ? judge(this.#workload, history, this.#settings, this.#silenceHints()).map((finding) =>
            explained(finding, facts),
          )
        : [early];
    for (const { verdict, why, advice, event = simulation.eventCount } of findings) {
      if (verdict === 'invalid')
        record?.violation({ n: event, rule: 'workload', message: why, advice });
    }
    simulation.close();
    return resultOf(this.#workload, history, findings, {
      messageCount,
      stalledMs: pacer.stalledMs,
      faultCount: this.#faults.filter(([first]) => (first?.atMs ?? 0) <= simulation.nowMs).length,
    });
  }

  async #run(): Promise<undefined> {
    const { simulation, pacer, lives } = this.#cluster;
    const { concurrency, timeLimitMs } = this.#settings;
    this.#options.phase?.('starting the nodes');
    await pacer.until(0);
    await this.#greet([...lives.values()]);

    this.#options.phase?.(`sending requests for ${timeLimitMs / 1000} s`);
    const beginMs = Math.ceil(simulation.nowMs);
    this.#faults = planFaults(this.#settings).map((faults) =>
      faults.map((fault) => ({ ...fault, atMs: beginMs + fault.atMs })),
    );
    for (const fault of this.#faults.flat()) simulation.inject(fault);
    const endMs = beginMs + timeLimitMs;
    const clients = Array.from({ length: concurrency }, (_, index) =>
      this.#runClient(index, endMs),
    );
    await Promise.all([...clients, pacer.until(endMs)]);
    await this.#readFinally();
    return undefined;
  }

  /** Sends `init`, and then the workload's own first request. */
  async #greet(greeted: readonly Life[]): Promise<void> {
    const { nodes, startLimitMs } = this.#settings;
    const { clients, lives } = this.#cluster;
    const expectOk = async (life: Life, request: Request): Promise<void> => {
      const isAlive = () => lives.get(life.node) === life;
      if (!isAlive()) return;
      const exchange = await clients.ask(life.greeter, life.node, request, startLimitMs);
      if (!isAlive() || exchange.reply?.['type'] === `${request.type}_ok`) return;
      if (exchange.reply === undefined && life.held !== undefined) {
        const why = `${life.node} did not answer ${request.type} after its restart. Another fault may have held it up: raise --start-limit.`;
        return this.#end({ verdict: 'unknown', why });
      }
      const why = `${life.node} did not answer ${request.type} with ${request.type}_ok.`;
      this.#end(invalid(why, [exchange], exchange.reply === undefined ? this.#silenceHints() : []));
    };
    await Promise.all(
      greeted.map((life) => expectOk(life, { type: 'init', node_id: life.node, node_ids: nodes })),
    );
    const { setup } = this.#workload;
    if (setup !== undefined) await Promise.all(greeted.map((life) => expectOk(life, setup)));
    for (const life of greeted) if (lives.get(life.node) === life) this.#cluster.admit(life);
  }

  async #runClient(index: number, endMs: number): Promise<void> {
    const { seed, nodes, concurrency, rate } = this.#settings;
    const { simulation, pacer } = this.#cluster;
    const draws = new Draws(seed, `client ${index}`);
    const operate = this.#workload.client(
      this.#connect(nodes[index % nodes.length] ?? '', false),
      draws,
    );
    const meanGapMs = (1000 * concurrency) / rate;
    let atMs = simulation.nowMs + draws.fraction() * meanGapMs;
    while (atMs < endMs) {
      if (atMs > simulation.nowMs) await pacer.until(atMs);
      await operate();
      atMs = Math.max(simulation.nowMs - CATCH_UP_MS, atMs + 2 * draws.fraction() * meanGapMs);
    }
  }

  /** Ends all faults, lets the cluster recover, and reads at every node. */
  async #readFinally(): Promise<void> {
    const { finish, lastWrite, allowsLag } = this.#workload;
    if (finish === undefined) return;
    const { simulation, pacer, lives } = this.#cluster;
    const { nodes, faults, recoveryMs } = this.#settings;
    this.#options.phase?.(`waiting ${recoveryMs / 1000} s before the final reads`);
    const atMs = simulation.nowMs;
    // The faults of a nemesis end by themselves.
    if (faults.length > 0) {
      simulation.inject({ kind: 'heal', atMs });
      for (const node of nodes) {
        for (const kind of ['resume', 'restart'] as const) simulation.inject({ kind, node, atMs });
      }
    }
    await pacer.until(atMs);
    for (const life of lives.values()) await this.#greetings.get(life);
    if (lastWrite !== undefined) await this.#connect(nodes[0] ?? '', false)(lastWrite);
    await pacer.until(simulation.nowMs + recoveryMs);
    this.#cluster.serviceReads.beginFinalReads(allowsLag === true ? 'none' : 'most');
    await Promise.all(nodes.map((node) => finish(this.#connect(node, true))));
  }

  /** Makes a client of a node, whose calls go into the history. */
  #connect(node: string, isFinal: boolean): Ask {
    const { clients, pacer } = this.#cluster;
    const client = clients.add();
    const timeoutMs = this.#workload.timeoutMs ?? TIMEOUT_MS;
    return async (request) => {
      for (let attempt = 1; ; attempt++) {
        const exchange = await clients.ask(client, node, request, timeoutMs);
        const malformed = malformedReply(this.#workload, exchange);
        if (malformed !== undefined) {
          this.#end(malformed);
          return undefined;
        }
        const call = callOf(this.#workload, exchange, isFinal);
        this.#history.push(call);
        if (call.outcome === 'ok') return call.reply;
        if (!isFinal || attempt === FINAL_ATTEMPTS) return undefined;
        await pacer.until(call.invokedAtMs + 1000);
      }
    };
  }

  #silenceHints(): string[] {
    const { firstIgnored: ignored, hasHeardProgram } = this.#cluster;
    if (ignored !== undefined) {
      return [
        `A client ignored this reply, because it came late or its in_reply_to is not the request's msg_id: ${shown(ignored)}`,
      ];
    }
    return [
      hasHeardProgram
        ? 'Other output has arrived. Check that the program has a handler for this type, and that each path through it sends and flushes a reply.'
        : 'End each reply with a newline, and flush stdout.',
    ];
  }

  #end(finding: Finding): void {
    this.#cluster.stop();
    this.#resolve(finding);
  }
}
