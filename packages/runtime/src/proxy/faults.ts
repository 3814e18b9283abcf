import {
  type Fault,
  type FaultOf,
  faultSentence,
  isNetworkFault,
  messageOf,
  type NodeId,
  nodesOf,
} from '@netsplit/simulator';
import type { Limits } from '../limits.ts';
import { RunRefused } from '../run-refused.ts';
import { Agenda } from './agenda.ts';
import type { Links } from './links.ts';
import type { Recorder } from './recorder.ts';
import type { RemoteNode } from './remote-node.ts';
import type { Timeline } from './timeline.ts';

interface FaultOptions {
  readonly nodes: ReadonlyMap<NodeId, RemoteNode>;
  readonly withoutRestart: readonly NodeId[];
  readonly limits: Limits;
  readonly time: Timeline;
  readonly links: Links;
  readonly recorder: Recorder;
  say(line: string): void;
}

/** Applies the simulator's fault plans to processes and their links. */
export class Faults {
  readonly planned: Agenda;
  readonly #options: FaultOptions;
  readonly #lasting = new Set<FaultOf<'pause' | 'disk-full'>>();
  /** If crashes overlap, the latest one decides when the node restarts. */
  readonly #latestCrash = new Map<NodeId, Fault>();
  #count = 0;

  constructor(options: FaultOptions) {
    this.#options = options;
    this.planned = new Agenda(options.time);
  }

  /** @throws {RunRefused} if the plan has a fault that cannot be applied */
  validate(plan: readonly Fault[]): void {
    const { nodes, withoutRestart, limits, links } = this.#options;
    if (this.planned.size + plan.length > limits.plannedFaults) {
      throw new RunRefused(`At most ${limits.plannedFaults} faults can wait.`, 'Plan fewer.');
    }
    for (const fault of plan) {
      const unknown = nodesOf(fault).find((node) => !nodes.has(node));
      if (unknown !== undefined) {
        const names = [...nodes.keys()].join(', ');
        throw new RunRefused(`There is no node ${unknown}.`, `The nodes are ${names}.`);
      }
      if (!isSupported(fault)) {
        throw new RunRefused(
          `Only the simulator has this fault: ${JSON.stringify(fault)}.`,
          'Real clusters take all network faults, crash without `afterEffects`, `afterWrite` or `disk`, restart, pause, disk-full, resume, and clock with `jumpMs`.',
        );
      }
      const restarts = fault.kind === 'restart' || (fault.kind === 'crash' && 'forMs' in fault);
      if (restarts && withoutRestart.includes(fault.node)) {
        throw new RunRefused(
          `${fault.node} cannot restart: in this lab it keeps nothing on disk.`,
          'Pause it, or cut its links.',
        );
      }
      try {
        if (fault.kind === 'link') links.network.expectSense(fault);
      } catch (error) {
        throw new RunRefused(`${messageOf(error)}.`, 'Correct the link fault.');
      }
    }
  }

  /** Plans all faults or none. Their times count from now. @throws {RunRefused} */
  inject(plan: readonly Fault[]): void {
    this.validate(plan);
    const { nowMs } = this.#options.time;
    for (const relative of plan) {
      const fault = { ...relative, atMs: nowMs + relative.atMs };
      this.planned.add(fault.atMs, () => this.#begin(fault));
    }
    this.planned.runDue();
  }

  /** Records the end of a process. A planned crash is recorded here too, because it happens only now. */
  recordCrash(node: NodeId): void {
    const { recorder, time } = this.#options;
    const record = { kind: 'crash', node, atMs: time.nowMs } as const;
    recorder.forgetState(node);
    recorder.event({ kind: 'fault', node, fault: this.#count++, phase: 'begin', record });
    recorder.act({ kind: 'crashed', node });
  }

  #begin(fault: Fault): void {
    const { links, nodes } = this.#options;
    if (fault.kind === 'restart') {
      void nodes.get(fault.node)?.restart(() => this.#record(fault, this.#count++, 'begin'));
      return;
    }
    const index = fault.kind === 'crash' ? -1 : this.#count++;
    if (fault.kind !== 'crash') this.#record(fault, index, 'begin');
    if ('forMs' in fault && fault.forMs !== undefined) {
      this.planned.add(fault.atMs + fault.forMs, () => this.#end(fault, index));
    }
    if (isNetworkFault(fault)) return links.network.begin(fault, index);
    if (fault.kind === 'heal') {
      links.network.heal();
      return links.releaseHeld();
    }
    const node = nodes.get(fault.node) as RemoteNode;
    if (fault.kind === 'crash') {
      this.#latestCrash.set(node.id, fault);
      void node.kill();
    } else if (fault.kind === 'clock') node.conditions.clockOffsetMs += fault.jumpMs ?? 0;
    else if (fault.kind === 'pause' || fault.kind === 'disk-full') this.#lasting.add(fault);
    else for (const one of this.#lasting) if (one.node === node.id) this.#lasting.delete(one);
    this.#sendConditions(node.id);
  }

  #end(fault: Fault, index: number): void {
    const { links, time } = this.#options;
    if (fault.kind === 'crash') {
      if (this.#latestCrash.get(fault.node) !== fault) return;
      return this.#begin({ kind: 'restart', node: fault.node, atMs: time.nowMs });
    }
    this.#record(fault, index, 'end');
    if (isNetworkFault(fault)) {
      links.network.end(fault);
      links.releaseHeld();
    } else if (fault.kind === 'pause' || fault.kind === 'disk-full') {
      this.#lasting.delete(fault);
      this.#sendConditions(fault.node);
    }
  }

  #sendConditions(id: NodeId): void {
    const node = this.#options.nodes.get(id) as RemoteNode;
    const kinds = [...this.#lasting].filter((fault) => fault.node === id).map(({ kind }) => kind);
    node.conditions.isPaused = kinds.includes('pause');
    node.conditions.isDiskFull = kinds.includes('disk-full');
    node.sendConditions();
  }

  #record(fault: Fault, index: number, phase: 'begin' | 'end'): void {
    const { recorder, say } = this.#options;
    const node = 'node' in fault ? fault.node : '';
    const record = phase === 'begin' ? fault : undefined;
    recorder.event({ kind: 'fault', node, fault: index, phase, record });
    recorder.act({ kind: phase === 'begin' ? 'fault-began' : 'fault-ended', node, fault });
    say(faultSentence(fault, phase));
  }
}

function isSupported(fault: Fault): boolean {
  if (fault.kind === 'clock') return fault.driftPpm === undefined && fault.frozen === undefined;
  if (fault.kind === 'crash') {
    return (
      (fault.afterEffects ?? fault.afterWrite) === undefined &&
      (fault.disk ?? 'synced') === 'synced'
    );
  }
  const others = ['heal', 'restart', 'pause', 'disk-full', 'resume'];
  return isNetworkFault(fault) || others.includes(fault.kind);
}
