import { toMicroseconds } from '../clock/virtual-time.ts';
import type { PendingEvent, PlannedFault } from '../event/pending-event.ts';
import { isNetworkFault, nodesOf, type Fault, type FaultOf } from '../fault/fault.ts';
import { compileDistribution } from '../random/distribution.ts';
import { breakBarrier } from './disk-barrier.ts';
import { crashDisk, rot } from './disk-faults.ts';
import type { ClusterNode, Strike } from './cluster-node.ts';
import { messageOf } from './errors.ts';
import type { KernelApi } from './kernel-api.ts';
import { beginOnNode, endOnNode } from './lasting-faults.ts';

type Crash = FaultOf<'crash'>;

/** Begins and ends the faults of a run. */
export class FaultInjector {
  readonly #kernel: KernelApi;
  #planned = 0;

  constructor(kernel: KernelApi) {
    this.#kernel = kernel;
  }

  /** The same faults in a fork of the simulation. */
  fork(kernel: KernelApi): FaultInjector {
    const fork = new FaultInjector(kernel);
    fork.#planned = this.#planned;
    return fork;
  }

  /**
   * Plans a fault. It begins at once if its time has passed.
   *
   * @throws {RangeError} if it names an unknown node
   */
  plan(fault: Fault): void {
    const kernel = this.#kernel;
    for (const name of nodesOf(fault)) {
      if (!kernel.nodeByName.has(name)) {
        throw new RangeError(
          `the fault ${JSON.stringify(fault)} names ${name}; the nodes are ${[...kernel.nodeByName.keys()].join(', ')}`,
        );
      }
    }
    if (fault.kind === 'link') kernel.network.expectSense(fault);
    if (fault.kind === 'disk-slow') compileDistribution(fault.syncMs);
    if ('forMs' in fault && fault.forMs !== undefined) toMicroseconds(fault.forMs, 'forMs');
    const single = 'node' in fault ? fault.node : undefined;
    const node = single === undefined ? -1 : (kernel.nodeByName.get(single)?.index ?? -1);
    const atUs = Math.max(kernel.nowUs, toMicroseconds(fault.atMs, 'atMs'));
    const event = kernel.fromOutside('fault-begin', atUs, node);
    // A copy, because the same object may be injected twice, and each fault ends by itself.
    event.fault = { fault: { ...fault }, index: this.#planned++ };
    kernel.recording?.planned(fault);
    kernel.scheduler.add(event);
  }

  begin(event: PendingEvent): void {
    const planned = event.fault as PlannedFault;
    const { fault } = planned;
    const kernel = this.#kernel;
    this.#addAct(event, 'fault-began');
    switch (fault.kind) {
      case 'partition':
      case 'cut':
      case 'link':
      case 'hold':
      case 'rule':
        kernel.network.begin(fault, planned.index);
        this.#planEnd(planned, event.node);
        break;
      case 'heal':
        kernel.network.heal();
        kernel.held.release(kernel);
        break;
      case 'restart':
        this.#restart(kernel.nodes[event.node] as ClusterNode);
        break;
      case 'crash':
        this.#beginCrash(kernel.nodes[event.node] as ClusterNode, fault, planned);
        break;
      case 'pause':
      case 'slow':
      case 'clock':
      case 'disk-misdirect':
      case 'disk-full':
      case 'disk-slow':
        beginOnNode(kernel, kernel.nodes[event.node] as ClusterNode, planned);
        this.#planEnd(planned, event.node);
        break;
      case 'lie':
        kernel.network.lies.begin(fault, planned.index);
        this.#planEnd(planned, event.node);
        break;
      case 'resume':
        kernel.network.lies.endAllOf(fault.node);
        (kernel.nodes[event.node] as ClusterNode).strike = undefined;
        endOnNode(kernel, kernel.nodes[event.node] as ClusterNode);
        break;
      case 'disk-rot':
        rot(kernel, kernel.nodes[event.node] as ClusterNode, fault);
        break;
    }
  }

  end(event: PendingEvent): void {
    const planned = event.fault as PlannedFault;
    const { fault } = planned;
    const kernel = this.#kernel;
    this.#addAct(event, 'fault-ended');
    if (isNetworkFault(fault)) {
      kernel.network.end(fault);
      kernel.held.release(kernel);
      return;
    }
    const node = kernel.nodes[event.node] as ClusterNode;
    if (fault.kind === 'lie') kernel.network.lies.end(fault);
    else if (fault.kind !== 'crash') endOnNode(kernel, node, planned);
    else if (node.downBy === planned) this.#restart(node);
  }

  /** After a handler: crashes the node if its handler had as many effects as a planned crash allows. */
  strikeIfDue(node: ClusterNode): void {
    const { strike } = node;
    if (strike === undefined) return;
    if (node.struck || node.effectsDone >= strike.afterEffects) this.#strike(node, strike);
  }

  /** A handler ended with a disk error. The node stays down until a restart. */
  stop(node: ClusterNode, thrown: unknown): void {
    const kernel = this.#kernel;
    const why = messageOf(thrown);
    kernel.recording?.stopped(why);
    kernel.fingerprint.mixPair(0x57d1, node.effectsDone);
    node.strike = undefined;
    this.#takeDown(node);
    node.disk.crash('synced');
    const { number: event, nowMs: atMs } = kernel;
    kernel.acts?.push({ event, atMs, node: node.id, kind: 'crashed', why });
  }

  #strike(node: ClusterNode, strike: Strike): void {
    this.#kernel.recording?.struck(node.effectsDone);
    this.#kernel.fingerprint.mixPair(0x5712, node.effectsDone);
    this.#crash(node, strike.fault, strike.planned);
  }

  #beginCrash(node: ClusterNode, fault: Crash, planned: PlannedFault): void {
    if ((fault.afterEffects ?? fault.afterWrite) === undefined) this.#crash(node, fault, planned);
    else if (node.hosted !== undefined || fault.evenIfDown === true) {
      node.strike = { fault, planned, afterEffects: fault.afterEffects ?? Infinity };
    }
  }

  #crash(node: ClusterNode, fault: Crash, planned: PlannedFault): void {
    const kernel = this.#kernel;
    node.strike = undefined;
    node.struck = false;
    node.struckDisk = undefined;
    this.#planEnd(planned, node.index);
    // If crashes overlap, the latest one decides when the node restarts.
    node.downBy = planned;
    if (node.starting !== undefined) kernel.kill(node.starting);
    node.starting = undefined;
    if (node.hosted === undefined) return;
    this.#takeDown(node);
    crashDisk(kernel, node, fault);
    kernel.acts?.push({ event: kernel.number, atMs: kernel.nowMs, node: node.id, kind: 'crashed' });
  }

  /** Removes the instance, its timers, and everything that waited for its disk. */
  #takeDown(node: ClusterNode): void {
    const kernel = this.#kernel;
    node.hosted = undefined;
    for (const timer of node.timers.values()) kernel.kill(timer);
    node.timers.clear();
    breakBarrier(kernel, node);
    node.gate?.abandon(kernel);
  }

  #restart(node: ClusterNode): void {
    const kernel = this.#kernel;
    if (node.hosted !== undefined || node.starting !== undefined) return;
    node.incarnation += 1;
    node.randomKey = undefined;
    node.randomCount = 0;
    node.downBy = undefined;
    node.starting = kernel.consequence('start', kernel.nowUs, node.index);
    kernel.scheduler.add(node.starting);
  }

  #planEnd(planned: PlannedFault, node: number): void {
    const { fault } = planned;
    if (!('forMs' in fault) || fault.forMs === undefined) return;
    const kernel = this.#kernel;
    const atUs = kernel.nowUs + toMicroseconds(fault.forMs, 'forMs');
    const event = kernel.consequence('fault-end', atUs, node);
    event.fault = planned;
    kernel.scheduler.add(event);
  }

  #addAct(event: PendingEvent, kind: 'fault-began' | 'fault-ended'): void {
    const kernel = this.#kernel;
    const node = kernel.nodes[event.node]?.id ?? '';
    const { fault } = event.fault as PlannedFault;
    kernel.acts?.push({ event: kernel.number, atMs: kernel.nowMs, node, kind, fault });
  }
}
