// Records a real run, for the tests of what reads it.
import { Node, readTrace, TraceText, TraceWriter } from '../../src/index.ts';
import type { NodeId, Simulation, SimulationOptions, Trace } from '../../src/index.ts';
import { scene } from '../cluster.ts';

/** Saves a request, and answers it after a message to n2 and back. */
class Relay extends Node<{ kind: 'ask' | 'tell'; id: string }, string, string> {
  override onRequest(id: string): void {
    this.disk.write('asked', id);
    this.send('n2', { kind: 'ask', id });
  }

  override onMessage(from: NodeId, { kind, id }: { kind: string; id: string }): void {
    if (kind === 'ask') this.send(from, { kind: 'tell', id });
    else this.respond(id, 'done');
  }
}

/** The trace of one second of the relays n1 and n2. Messages take 5 ms. */
export function recordedRun(
  options: Partial<SimulationOptions>,
  play?: (simulation: Simulation) => unknown,
): Trace {
  const text = new TraceText();
  const { simulation } = scene(['n1', 'n2'], Relay, { ...options, record: new TraceWriter(text) });
  play?.(simulation);
  simulation.runFor(1000);
  simulation.close();
  const { trace } = readTrace(text.toString());
  if (trace === undefined) throw new Error('the trace could not be read');
  return trace;
}
