// The answers and outputs in a state of an exploration.
import type { ClusterState } from '@netsplit/explorer';

export function answersIn<Answer>({ histories }: ClusterState): Answer[] {
  return Object.values(histories)
    .flat()
    .flatMap((event) => (event.kind === 'end' ? [event.result as Answer] : []));
}

export function outputsIn<Data>({ histories }: ClusterState): Data[] {
  return Object.values(histories)
    .flat()
    .flatMap((event) => (event.kind === 'output' ? [event.data as Data] : []));
}

export const areDistinct = (values: readonly unknown[]): boolean =>
  new Set(values).size === values.length;
