import { toMicroseconds, toMilliseconds } from '../clock/virtual-time.ts';
import type { EffectRecord, Foresight, NodeContext } from '../node/context.ts';
import {
  answeredAlready,
  expectDiskKey,
  expectOutputKind,
  expectTimer,
  neverAsked,
  notNow,
  unknownReceiver,
} from '../node/effect-checks.ts';
import type { NodeId, RequestId, TimerName } from '../node/names.ts';
import { drawAt, streamKey } from '../random/key.ts';
import type { ClusterNode } from './cluster-node.ts';
import { raiseBarrier } from './disk-barrier.ts';
import { fateOfWrite, noRoomFor, readFromDisk, type WriteFate } from './disk-faults.ts';
import {
  misdirectedAct,
  notedAct,
  outputAct,
  refusedWriteAct,
  respondedAct,
  wroteAct,
} from './effect-acts.ts';
import { EFFECT_CODE } from './fingerprint.ts';
import type { Kernel } from './kernel.ts';
import { transmit, type Turn } from './transmit.ts';

/** The context of a node in the kernel's own process. Every effect happens when it is called. */
export class NodeEffects implements NodeContext {
  readonly id: NodeId;
  readonly #kernel: Kernel;
  readonly #self: ClusterNode;

  constructor(kernel: Kernel, node: ClusterNode) {
    this.id = node.id;
    this.#kernel = kernel;
    this.#self = node;
  }

  get peers(): readonly NodeId[] {
    return this.#kernel.peers.of(this.#self.index);
  }

  get cluster(): readonly NodeId[] {
    return this.#kernel.names;
  }

  now(): number {
    const { nowUs } = this.#kernel;
    const { clock } = this.#self;
    return toMilliseconds(clock === undefined ? nowUs : clock.at(nowUs));
  }

  monotonicNow(): number {
    const { nowUs } = this.#kernel;
    return toMilliseconds(this.#self.clock?.monotonicAt(nowUs) ?? nowUs);
  }

  draw(): number {
    const kernel = this.#kernel;
    const node = this.#node();
    node.randomKey ??= streamKey(kernel.seed, 'node', node.id, node.incarnation);
    return drawAt(node.randomKey.a, node.randomKey.b, node.randomCount++);
  }

  foresee(draws: number): Foresight {
    const node = this.#self;
    const values: number[] = [];
    if (draws > 0) {
      node.randomKey ??= streamKey(this.#kernel.seed, 'node', node.id, node.incarnation);
      const { a, b } = node.randomKey;
      for (let at = 0; at < draws; at++) values.push(drawAt(a, b, node.randomCount + at));
    }
    const isDiskFull = node.lasting.some(({ fault }) => fault.kind === 'disk-full');
    return { nowMs: this.now(), draws: values, isDiskFull };
  }

  read(key: string): unknown {
    return readFromDisk(this.#kernel, this.#node(), key);
  }

  keys(): string[] {
    const node = this.#node();
    return (node.struckDisk ?? node.disk).keys();
  }

  send(to: NodeId, message: unknown): void {
    const kernel = this.#kernel;
    const node = this.#node();
    const receiver = kernel.nodeByName.get(to);
    if (receiver === undefined) throw unknownReceiver(to, kernel.nodeByName.keys());
    const body = kernel.codec.take(message, 'message');
    if (!admits(node)) return;
    if (node.barrier !== undefined) return wait(node, { do: 'send', to, message: body });
    transmit(kernel, node, receiver, body, 'alone');
  }

  broadcast(message: unknown): void {
    const kernel = this.#kernel;
    const node = this.#node();
    const body = kernel.codec.take(message, 'message');
    const waits = node.barrier;
    let turn: Turn = 'first';
    for (const receiver of kernel.nodes) {
      if (receiver === node) continue;
      if (!admits(node)) return;
      if (waits !== undefined) wait(node, { do: 'send', to: receiver.id, message: body });
      else transmit(kernel, node, receiver, body, turn);
      turn = 'later';
    }
  }

  setTimer(name: TimerName, delayMs: number): void {
    const kernel = this.#kernel;
    const node = this.#node();
    expectTimer(name, delayMs);
    if (!admits(node, true)) return;
    if (node.barrier !== undefined) return wait(node, { do: 'timer', name, delayMs });
    const replaced = node.timers.get(name);
    if (replaced !== undefined) kernel.kill(replaced);
    const { clock } = node;
    const localUs = clock === undefined ? kernel.nowUs : clock.at(kernel.nowUs);
    // A timer for the rest of a rounded wait must let time pass, or its node would set it again for ever.
    const localDueUs = localUs + Math.max(toMicroseconds(delayMs, 'delayMs'), delayMs > 0 ? 1 : 0);
    const dueUs =
      clock === undefined ? localDueUs : Math.max(kernel.nowUs, clock.trueTimeOf(localDueUs));
    const timer = kernel.consequence('timer', dueUs, node.index);
    timer.name = name;
    if (clock !== undefined) timer.localDueUs = localDueUs;
    node.timers.set(name, timer);
    // On a frozen clock the timer is not due until the clock runs again.
    if (dueUs === Infinity) timer.isParked = true;
    else kernel.scheduler.add(timer);
    kernel.fingerprint.mixText(name);
    kernel.fingerprint.mixPair(EFFECT_CODE.timer, localDueUs | 0);
    kernel.recording?.effect({
      do: 'timer',
      name,
      dueMs: dueUs === Infinity ? undefined : dueUs / 1000,
      localDueMs: clock === undefined ? undefined : localDueUs / 1000,
      i: timer.index,
    });
  }

  cancelTimer(name: TimerName): void {
    const kernel = this.#kernel;
    const node = this.#node();
    const timer = node.timers.get(name);
    if (!admits(node, true)) return;
    if (node.barrier !== undefined) return wait(node, { do: 'cancel', name });
    if (timer === undefined) return;
    node.timers.delete(name);
    kernel.kill(timer);
    kernel.fingerprint.mixText(name);
    kernel.fingerprint.mix(EFFECT_CODE.cancel);
    kernel.recording?.effect({ do: 'cancel', name });
  }

  respond(id: RequestId, response: unknown): void {
    const kernel = this.#kernel;
    const node = this.#node();
    const body = kernel.codec.take(response, 'response');
    const { hashA, hashB } = kernel.codec;
    const request = kernel.requests.get(id);
    if (request === undefined || request.node !== node.index || !request.received) {
      throw neverAsked(id, node.id);
    }
    if (!admits(node)) return;
    if (node.barrier !== undefined) return wait(node, { do: 'respond', id, response: body });
    if (request.answered) throw answeredAlready(id);
    request.answered = true;
    kernel.clients.answered(id, body);
    kernel.fingerprint.mixText(id);
    kernel.fingerprint.mixPair(EFFECT_CODE.respond ^ hashA, hashB);
    kernel.recording?.effect({ do: 'respond', id, response: body });
    kernel.acts?.push(respondedAct(kernel, node.id, id, body));
  }

  output(kind: string, data: unknown): void {
    const kernel = this.#kernel;
    const node = this.#node();
    expectOutputKind(kind);
    const body = kernel.codec.take(data, `output '${kind}'`);
    const { hashA, hashB } = kernel.codec;
    if (!admits(node)) return;
    if (node.barrier !== undefined) return wait(node, { do: 'output', kind, data: body });
    kernel.fingerprint.mixText(kind);
    kernel.fingerprint.mixPair(EFFECT_CODE.output ^ hashA, hashB);
    kernel.recording?.effect({ do: 'output', kind, data: body });
    kernel.acts?.push(outputAct(kernel, node.id, kind, body));
  }

  note(text: string): void {
    const kernel = this.#kernel;
    const node = this.#node();
    kernel.recording?.effect({ do: 'note', text: String(text) });
    kernel.acts?.push(notedAct(kernel, node.id, String(text)));
  }

  log(text: string): void {
    this.#node();
    this.#kernel.recording?.effect({ do: 'log', text: String(text) });
  }

  write(key: string, value: unknown): void {
    const kernel = this.#kernel;
    const node = this.#node();
    expectDiskKey(key);
    const body = value === undefined ? undefined : kernel.codec.take(value, `disk.write('${key}')`);
    if (!admits(node)) return (node.struckDisk ??= node.disk.fork()).write(key, body);
    kernel.fingerprint.mixText(key);
    if (body === undefined) kernel.fingerprint.mix(EFFECT_CODE.write);
    else kernel.fingerprint.mixPair(EFFECT_CODE.write ^ kernel.codec.hashA, kernel.codec.hashB);
    if (body !== undefined && node.lasting.length > 0) {
      const fate = fateOfWrite(kernel, node, key);
      if (fate !== undefined) return this.#writeFaultily(kernel, node, key, body, fate);
    }
    node.disk.write(key, body);
    const { strike } = node;
    if (
      body !== undefined &&
      strike?.fault.afterWrite !== undefined &&
      key.startsWith(strike.fault.afterWrite)
    ) {
      node.strike = { ...strike, afterEffects: node.effectsDone };
    }
    kernel.recording?.effect(
      body === undefined ? { do: 'write', key } : { do: 'write', key, value: body },
    );
    kernel.acts?.push(wroteAct(kernel, node.id, key, body));
  }

  #writeFaultily(
    kernel: Kernel,
    node: ClusterNode,
    key: string,
    value: unknown,
    fate: WriteFate,
  ): void {
    kernel.recording?.effect({ do: 'write', key, value, ...fate });
    if ('refused' in fate) {
      kernel.fingerprint.mix(EFFECT_CODE.refusedWrite);
      kernel.acts?.push(refusedWriteAct(kernel, node.id, key, value));
      throw noRoomFor(kernel, node, key);
    }
    const { landed } = fate;
    kernel.fingerprint.mixText(landed ?? '');
    kernel.fingerprint.mix(EFFECT_CODE.misdirectedWrite);
    if (landed !== null) node.disk.write(landed, value);
    kernel.acts?.push(misdirectedAct(kernel, node.id, key, value, landed));
  }

  sync(): void {
    const kernel = this.#kernel;
    const node = this.#node();
    if (!admits(node)) return;
    if (node.barrier !== undefined) {
      node.disk.fence();
      return wait(node, { do: 'sync' });
    }
    kernel.fingerprint.mix(EFFECT_CODE.sync);
    raiseBarrier(kernel, node);
    const i = this.#self.barrier?.done.index;
    kernel.recording?.effect(i === undefined ? { do: 'sync' } : { do: 'sync', i });
  }

  /** The node. Throws unless its handler is running. */
  #node(): ClusterNode {
    const node = this.#self;
    if (this.#kernel.active !== node) throw notNow(this.id);
    return node;
  }
}

/** Counts an effect. Returns false if a crash has struck before it. */
function admits(node: ClusterNode, isOnTimer = false): boolean {
  if (node.strike === undefined) return true;
  if (node.effectsDone === node.strike.afterEffects) {
    node.struck = true;
    return false;
  }
  if (!isOnTimer || node.strike.fault.ignoreTimers !== true) node.effectsDone += 1;
  return true;
}

function wait(node: ClusterNode, effect: EffectRecord): void {
  node.barrier?.effects.push(effect);
}
