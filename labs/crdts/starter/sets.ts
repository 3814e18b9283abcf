import type { MapUpdate, SetUpdate } from '../contract.ts';
import { type Call, type DataType, perform, type Result, type Writer } from '../given.ts';
import { StateReplica } from './state-replica.ts';

/** Replace `unknown` by your state: the adds with their tags, and the removed tags. */
type TaggedSet = unknown;

class TombstoneSet implements DataType<TaggedSet, SetUpdate, string[]> {
  empty(): TaggedSet {
    throw new Error('Part B, step 1: return a state without adds and tombstones');
  }

  update(state: TaggedSet, update: SetUpdate, writer: Writer): TaggedSet {
    throw new Error('Part B, step 1: add under a new tag, or bury the tags of the element');
  }

  merge(one: TaggedSet, other: TaggedSet): TaggedSet {
    throw new Error('Part B, step 1: keep the adds and tombstones of both sides');
  }

  value(state: TaggedSet): string[] {
    throw new Error('Part B, step 1: return each element that has a living tag, once');
  }
}

export const tombstoneSet = (call: Call<SetUpdate>): Result => perform(new TombstoneSet(), call);

/** Replace `unknown` by your state: the elements with their dots, and a causal context. */
type DottedSet = unknown;

class AddWinsSet implements DataType<DottedSet, SetUpdate, string[]> {
  empty(): DottedSet {
    throw new Error('Part B, step 2: return a state without elements and with an empty context');
  }

  update(state: DottedSet, update: SetUpdate, writer: Writer): DottedSet {
    throw new Error('Part B, step 2: drop the dots of the element, and give an add a new one');
  }

  merge(one: DottedSet, other: DottedSet): DottedSet {
    throw new Error('Part B, step 2: keep each dot that neither side has removed');
  }

  value(state: DottedSet): string[] {
    throw new Error('Part B, step 2: return each element once');
  }
}

export const addWinsSet = (call: Call<SetUpdate>): Result => perform(new AddWinsSet(), call);

/** Replace `unknown` by your state: the elements and dots of each key, and one causal context. */
type DottedMap = unknown;

class SetMap implements DataType<DottedMap, MapUpdate, Record<string, string[]>> {
  empty(): DottedMap {
    throw new Error('Part B, step 3: return a state without keys');
  }

  update(state: DottedMap, update: MapUpdate, writer: Writer): DottedMap {
    throw new Error('Part B, step 3: add, remove or clear under update.key');
  }

  merge(one: DottedMap, other: DottedMap): DottedMap {
    throw new Error('Part B, step 3: merge the sets of each key');
  }

  value(state: DottedMap): Record<string, string[]> {
    throw new Error('Part B, step 3: return the keys that have elements');
  }
}

export const setMap = (call: Call<MapUpdate>): Result => perform(new SetMap(), call);

export class SetReplica extends StateReplica<DottedSet, SetUpdate> {
  override type(): AddWinsSet {
    return new AddWinsSet();
  }
}
