import type { NodeId } from '@netsplit/simulator';
import type { Request } from '../../contract.ts';
import { answered, type Asked, type Exchange, told, valueOf } from '../exchange.ts';

// Part C: requests to the store, and the values that they must give.

export const COUNTERS = ['apples', 'pears', 'plums'];

export function add(counter: string, amount: number): Request {
  return { kind: 'add', counter, amount };
}

export function print(line: string): Request {
  return { kind: 'print', line };
}

export function read(counter: string): Request {
  return { kind: 'read', counter };
}

export function totalsOf(cluster: Exchange): ReadonlyMap<string, number> {
  const totals = new Map(COUNTERS.map((counter) => [counter, 0]));
  for (const { request } of cluster.operations) {
    if (request.kind !== 'add') continue;
    totals.set(request.counter, (totals.get(request.counter) ?? 0) + request.amount);
  }
  return totals;
}

export async function expectTotals(
  cluster: Exchange,
  client: NodeId,
  totals: ReadonlyMap<string, number>,
): Promise<void> {
  for (const [counter, total] of totals) {
    const reading = cluster.request(client, read(counter));
    await answered(cluster, 'a last reading is answered', reading);
    cluster.expect(
      valueOf(reading) === total,
      `the acknowledged additions to ${counter} make ${total}, and in the end ${told(reading)}`,
      reading,
    );
  }
}

export function expectValue(
  cluster: Exchange,
  operation: Asked,
  value: number,
  advice?: string,
): void {
  cluster.expect(
    valueOf(operation) === value,
    `${told(operation)}: the right value is ${value}`,
    operation,
    advice,
  );
}
