import {
  hostNode,
  type Invocation,
  Node,
  type RequestId,
  Simulation,
  TraceText,
  TraceWriter,
} from '@netsplit/simulator';
import { describe, expect, it } from 'vitest';
import { operationAfter } from '../src/model/operations.ts';
import { asking, modelOf, TraceLines } from './trace-lines.ts';

describe('operations', () => {
  it('last from the request to its answer', () => {
    expect(modelOf(asking().text).operations).toMatchObject([
      { id: 'r1', process: 'n1', asked: 'go', answered: 'ok', from: 2, to: 6, verdict: 'none' },
    ]);
  });

  it('say why a request did not arrive, if the trace lacks its content', () => {
    const lines = new TraceLines(['n1']).event({
      node: 'n1',
      kind: 'drop',
      request: 'r1',
      why: 'down',
    });
    expect(modelOf(lines.text).operations).toMatchObject([{ asked: 'r1: n1 was down' }]);
  });

  it('leave out a request that only steers the test', () => {
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', request: 'dice' })
      .event({ node: 'n1', kind: 'request', id: 'r2', request: 'go' })
      .add({ violation: { n: 2, rule: 'a rule', message: 'broken', steering: ['r1'] } });
    expect(modelOf(lines.text).operations).toMatchObject([{ id: 'r2' }]);
  });

  it('of a client go on when it asks again, and are lost when it waits no longer', () => {
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', client: 'c1', operation: 'o1', request: 1 })
      .event({ node: 'n1', kind: 'request', id: 'r2', client: 'c1', operation: 'o1', request: 1 })
      .event({ node: 'n1', kind: 'request', id: 'r3', client: 'c2', operation: 'o2', request: 2 })
      .event({
        node: 'n1',
        kind: 'sync',
        effects: [{ do: 'respond', id: 'r2', response: 'done' }],
      })
      .event({ node: 'n1', kind: 'timeout', request: 'r3', client: 'c2', operation: 'o2' });
    const { operations } = modelOf(lines.text);
    expect(operations).toMatchObject([
      { id: 'o1', process: 'c1', from: 0, to: 3, verdict: 'none', row: 0 },
      { id: 'o2', process: 'c2', from: 2, to: undefined, verdict: 'lost', row: 1 },
    ]);
  });

  it('tell nothing of how they end before they do', () => {
    const [asked] = modelOf(asking().text).operations;
    if (asked === undefined) throw new Error('nothing was asked');
    expect(operationAfter(asked, 1)).toBeUndefined();
    expect(operationAfter(asked, 5)).toMatchObject({
      to: undefined,
      answered: undefined,
      shownTo: 5,
    });
    expect(operationAfter(asked, 9)).toEqual(asked);
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', client: 'c1', operation: 'o1', request: 1 })
      .event({ node: 'n1', kind: 'sync' })
      .event({ node: 'n1', kind: 'timeout', request: 'r1', client: 'c1', operation: 'o1' });
    const [lost] = modelOf(lines.text).operations;
    const verdicts = [0, 1, 2].map((at) => lost && operationAfter(lost, at)?.verdict);
    expect(verdicts).toEqual(['none', 'none', 'lost']);
  });

  it('that are given up leave their row to the next one', () => {
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', request: 1 })
      .event({ node: 'n1', kind: 'timeout', request: 'r1', client: 'c1', operation: 'o1' })
      .event({ node: 'n1', kind: 'request', id: 'r2', request: 2 });
    const { operations } = modelOf(lines.text);
    expect(operations.map(({ row, to, shownTo }) => [row, to, shownTo])).toEqual([
      [0, undefined, 2],
      [0, undefined, undefined],
    ]);
  });

  it('that a checker found no place for are marked', () => {
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', request: 'read' })
      .event({ node: 'n1', kind: 'request', id: 'r2', request: 'read' })
      .event({ node: 'n1', kind: 'sync', effects: [{ do: 'respond', id: 'r2', response: 3 }] })
      .add({ violation: { n: 3, rule: 'linearizable', message: 'nobody wrote 3' } });
    const { operations } = modelOf(lines.text);
    expect(operations.map(({ id, verdict, row }) => [id, verdict, row])).toEqual([
      ['r1', 'none', 0],
      ['r2', 'culprit', 1],
    ]);
  });
});

it('draws no waiting operation for a request that expects no answer', () => {
  const lines = new TraceLines(['p1'], { withoutAnswer: ['tell'] })
    .event({ node: 'p1', kind: 'request', id: 'r1', request: { kind: 'tell' }, effects: [] })
    .event({ node: 'p1', kind: 'request', id: 'r2', request: { kind: 'get' }, effects: [] });
  expect(modelOf(lines.text).operations).toMatchObject([{ id: 'r2' }]);
});

it('keeps up to three waiting operations of a client in view', () => {
  const lines = new TraceLines(['c1']);
  for (const id of ['r1', 'r2', 'r3', 'r4'])
    lines.event({ node: 'c1', kind: 'request', id, request: 1 });
  expect(modelOf(lines.text).operations).toMatchObject([
    { row: 0, shownTo: undefined },
    { row: 1, shownTo: undefined },
    { row: 2, shownTo: 3 },
    { row: 2, shownTo: undefined },
  ]);
});

describe('an answer after a timeout', () => {
  /** Answers each request after 25 ms. */
  class Slow extends Node<never, string, string> {
    override onRequest(id: RequestId): void {
      this.setTimer(id, 25);
    }

    override onTimer(id: string): void {
      this.respond(id, 'done');
    }
  }

  function run(patience: Partial<Invocation>, forMs = 100) {
    const text = new TraceText();
    const simulation = new Simulation({
      seed: 1,
      nodes: [{ id: 'n1', create: (context) => hostNode(Slow, context) }],
      record: new TraceWriter(text),
    });
    simulation.invoke({ client: 'c1', to: 'n1', request: 'go', timeoutMs: 10, ...patience });
    simulation.runFor(forMs);
    simulation.close();
    const { operations, trace } = modelOf(text.toString());
    const [operation] = operations;
    if (operation === undefined) throw new Error('nothing was asked');
    const verdicts = trace.events.map((_, at) => operationAfter(operation, at)?.verdict);
    const lostAtMs = (trace.events[verdicts.indexOf('lost')]?.t ?? Infinity) / 1000;
    return { outcome: simulation.history()[0]?.outcome, answered: operation.answered, lostAtMs };
  }

  it('does not count if the client has given up', () => {
    expect(run({})).toEqual({ outcome: 'info', answered: undefined, lostAtMs: 10 });
    expect(run({ retries: 1 })).toEqual({ outcome: 'info', answered: undefined, lostAtMs: 20 });
  });

  it('counts if the client still tries, and the operation is not lost before', () => {
    const answered = { outcome: 'ok', answered: 'done', lostAtMs: Infinity };
    expect(run({ retries: 5 })).toEqual(answered);
    expect(run({ retries: 1, retryAfterMs: 50 })).toEqual(answered);
    expect(run({ retries: 1, retryAfterMs: 50 }, 20)).toEqual({
      outcome: 'pending',
      answered: undefined,
      lostAtMs: Infinity,
    });
  });

  it('does not count in an older trace if the client has begun its next operation', () => {
    const lines = new TraceLines(['n1'])
      .event({ node: 'n1', kind: 'request', id: 'r1', client: 'c1', operation: 'o1', request: 1 })
      .event({ node: 'n1', kind: 'timeout', request: 'r1', client: 'c1', operation: 'o1' })
      .event({ node: 'n1', kind: 'request', id: 'r2', client: 'c1', operation: 'o2', request: 2 })
      .event({ node: 'n1', kind: 'sync', effects: [{ do: 'respond', id: 'r1', response: 1 }] });
    expect(modelOf(lines.text).operations[0]).toMatchObject({ verdict: 'lost', to: undefined });
  });
});
