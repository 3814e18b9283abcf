import { InternedValues } from '../model/interned-values.ts';
import type { Run } from '../search/result.ts';
import { Stepper } from '../search/stepper.ts';
import type { ClusterAction, ClusterState, ExploredCluster } from './cluster.ts';
import { ClusterSpace } from './cluster-space.ts';

/**
 * Takes the steps of a run again with nodes that keep the order of their keys. Returns whether they
 * come through the same states.
 */
export function canHappen(
  cluster: ExploredCluster,
  { steps: [first, ...later] }: Run<ClusterState, ClusterAction>,
): boolean {
  if (first === undefined) return true;
  const stepper = new Stepper(
    new ClusterSpace({
      ...cluster,
      keepsOrder: true,
      from: undefined,
      allows: undefined,
      properties: [],
    }),
  );
  const values = new InternedValues();
  const numberOf = (value: unknown): number => values.part(value, 'a run');
  // Two searches sort the messages under way differently.
  const keyOf = ({ messages, ...rest }: ClusterState): string =>
    `${numberOf(rest)} ${messages
      .map(numberOf)
      .toSorted((one, other) => one - other)
      .join()}`;
  const equalTo = (state: ClusterState, numbers: readonly number[]): number[] =>
    [...new Set(numbers)].filter((number) => keyOf(stepper.at(number).state) === keyOf(state));
  let reached = equalTo(first.state, stepper.initial);
  for (const { action, state } of later) {
    const taken = reached
      .flatMap((number) => stepper.at(number).choices)
      .filter((choice) => numberOf(choice.action) === numberOf(action));
    reached = equalTo(
      state,
      taken.map(({ to }) => to),
    );
  }
  return reached.length > 0;
}
