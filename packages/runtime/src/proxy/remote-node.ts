import type { NodeId, Patch, RequestId } from '@netsplit/simulator';
import type { RecordedEffect } from '@netsplit/simulator/parts';
import type { Limits } from '../limits.ts';
import type { Effect, Step } from '../protocol.ts';
import type { Links, Packet } from './links.ts';
import type { Ending, NodeProcess } from './node-process.ts';
import type { Cause, NewAct, NewEvent, Recorder } from './recorder.ts';
import type { Timeline } from './timeline.ts';

/** The parts of the cluster that a node needs. */
interface Surroundings {
  readonly nodes: readonly NodeId[];
  readonly limits: Limits;
  readonly time: Timeline;
  readonly links: Links;
  readonly recorder: Recorder;
  spawn(onStep: (step: Step) => void): NodeProcess;
  ended(ending: Ending, wasStarted: boolean): void;
  threw(error: Error): void;
}

/** An event that a node has been sent, and has not reported yet. */
interface Input {
  readonly event: NewEvent;
  readonly act?: NewAct;
  readonly packet?: Packet;
}

/** A node as the proxy sees it, across all its restarts. It turns the node's steps into events, acts and messages. */
export class RemoteNode {
  readonly id: NodeId;
  /** Call `sendConditions` after a change. */
  readonly conditions = { isPaused: false, isDiskFull: false, clockOffsetMs: 0 };
  readonly #around: Surroundings;
  readonly #inputs: Input[] = [];
  readonly #timers = new Map<string, Cause>();
  /** Unanswered request → the function that ends its client's wait. */
  readonly #open = new Map<RequestId, (response: unknown) => void>();
  #process: NodeProcess | undefined;
  #gone: Promise<void> = Promise.resolve();
  #isStarted = false;
  #incarnation = 0;
  #kills = 0;

  constructor(id: NodeId, around: Surroundings) {
    this.id = id;
    this.#around = around;
  }

  get isUp(): boolean {
    return this.#isStarted && this.#process?.isKilled === false;
  }

  get pid(): number | undefined {
    return this.isUp ? this.#process?.pid : undefined;
  }

  callRoll(): void {
    this.#process?.callRoll();
  }

  get isInDoubt(): boolean {
    return this.#process?.isInDoubt === true;
  }

  /** Starts a process, which waits for `start`. Resolves with false if it could not connect. */
  spawn(): Promise<boolean> {
    const process = this.#around.spawn((step) => this.#step(step));
    this.#process = process;
    this.#gone = process.ended.then((ending) => this.#ended(ending));
    return process.connected;
  }

  start(): void {
    if (this.#process?.isKilled !== false) return;
    const { time, recorder } = this.#around;
    const life = { node: this.id, incarnation: this.#incarnation++ };
    this.#isStarted = true;
    this.sendConditions();
    this.#inputs.push({ event: { kind: 'start', ...life } });
    this.#process.send({ kind: 'start', originMs: time.originMs, open: [...this.#open.keys()] });
    recorder.act({ kind: 'started', ...life });
  }

  /** Starts the node again if it is down. A later kill cancels the restart. `announce` runs after the crash is recorded. */
  async restart(announce: () => void): Promise<void> {
    const kills = this.#kills;
    if (this.#process?.isKilled === true) await this.#gone;
    if (kills !== this.#kills) return;
    announce();
    if (this.#process !== undefined) await this.#process.connected;
    else if (await this.spawn()) this.start();
  }

  /** Resolves when the process is gone. */
  kill(): Promise<void> {
    this.#kills += 1;
    this.#process?.kill();
    return this.#gone;
  }

  sendConditions(): void {
    const isRecorded = this.#around.recorder.isRecording;
    this.#process?.send({ kind: 'conditions', ...this.conditions, isRecorded });
  }

  deliver(packet: Packet, isCut: boolean): void {
    if (isCut || !this.#isStarted) return this.#drop(packet, isCut ? 'cut' : 'down');
    const { from, to: node, message, cause } = packet;
    this.#inputs.push({
      event: { kind: 'message', node, from, cause },
      act: { kind: 'delivered', node, from, message, sentBy: cause[0] },
      packet,
    });
    this.#process?.send({ kind: 'message', from, message });
  }

  ask(id: RequestId, request: unknown): Promise<unknown> {
    if (!this.isUp) return Promise.resolve(undefined);
    const { recorder, time, limits } = this.#around;
    const asked = { node: this.id, id, request };
    return new Promise((resolve) => {
      const timeout = setTimeout(resolve, limits.answerMs);
      this.#open.set(id, (response) => {
        clearTimeout(timeout);
        resolve(response);
      });
      this.#inputs.push({ event: { kind: 'request', ...asked, arrived: time.nowUs } });
      this.#process?.send({ kind: 'request', id, request });
      // The history has the request from now on: the node may store it, and die before it reports the step.
      recorder.act({ kind: 'requested', ...asked });
    });
  }

  #step(step: Step): void {
    const { recorder, links, threw } = this.#around;
    const { event, act, packet } = this.#takeInput(step);
    const { thrown } = step;
    const isDiskError = thrown?.name === 'DiskError';
    packet?.release();
    const acts = act === undefined ? [] : [act];
    let index = 0;
    const nextCause = (): Cause => [recorder.count + 1, index++];
    const effects = step.effects.map((effect) => this.#perform(effect, nextCause, acts));
    const state = step.state as Patch | undefined;
    recorder.event({ ...event, effects, state, error: isDiskError ? undefined : thrown?.message });
    for (const one of acts) recorder.act(one);
    if (isDiskError) this.#process?.kill(thrown.message);
    else if (thrown !== undefined) threw(Object.assign(new Error(), thrown));
    links.underWay.runDue();
  }

  /** @throws before anything has changed, if no honest node could report this step */
  #takeInput({ timer, effects }: Step): Input {
    for (const effect of effects) {
      if (effect.do === 'send' && !this.#around.nodes.includes(effect.to)) {
        throw new Error('it sent a message to an unknown node');
      }
      if (effect.do === 'respond' && !this.#open.has(effect.id)) {
        throw new Error('it answered a request that it did not get');
      }
    }
    if (timer === undefined) {
      const input = this.#inputs.shift();
      if (input === undefined) throw new Error('it reported an event that it did not get');
      return input;
    }
    const cause = this.#timers.get(timer);
    if (!this.#timers.delete(timer)) throw new Error('it reported a timer that it did not set');
    return { event: { kind: 'timer', node: this.id, timer, cause } };
  }

  #perform(effect: Effect, nextCause: () => Cause, acts: NewAct[]): RecordedEffect {
    const node = this.id;
    switch (effect.do) {
      case 'send': {
        const { to, message } = effect;
        const sent = this.#around.links.send(node, to, message, nextCause);
        const lost = sent.lost === true && sent.copy === undefined;
        acts.push({ kind: 'sent', node, to, message, lost });
        return sent;
      }
      case 'timer': {
        const cause = nextCause();
        this.#timers.set(effect.name, cause);
        return { ...effect, dueMs: Number(effect.dueMs.toFixed(3)), i: cause[1] };
      }
      case 'cancel':
        this.#timers.delete(effect.name);
        return effect;
      case 'respond':
        acts.push({ kind: 'responded', node, id: effect.id, response: effect.response });
        this.#open.get(effect.id)?.(effect.response);
        this.#open.delete(effect.id);
        return effect;
      case 'output':
        acts.push({ kind: 'output', node, output: effect.kind, data: effect.data });
        return effect;
      default:
        return effect;
    }
  }

  #drop({ from, to: node, message, cause, release }: Packet, why: 'cut' | 'down'): void {
    const { recorder, links } = this.#around;
    release();
    // At the end of the run, messages stay under way.
    if (links.underWay.isClosed) return;
    recorder.event({ kind: 'drop', node, from, cause, why });
    recorder.act({ kind: 'dropped', node, from, message, sentBy: cause[0], why });
  }

  #ended(ending: Ending): void {
    const wasStarted = this.#isStarted;
    this.#process = undefined;
    this.#isStarted = false;
    this.#timers.clear();
    const unreported = this.#inputs.splice(0);
    // A request may have reached the disk, so the trace needs it for `netsplit check`.
    for (const { event, packet } of unreported) {
      if (packet === undefined) this.#around.recorder.event(event);
    }
    this.#around.ended(ending, wasStarted);
    for (const { packet } of unreported) if (packet !== undefined) this.#drop(packet, 'down');
    for (const endWait of this.#open.values()) endWait(undefined);
  }
}
