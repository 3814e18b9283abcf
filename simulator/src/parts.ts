// Parts of the simulator that the other packages share with it. Not a public API.
export { Network, PURPOSE } from './network/network.ts';
export { diff } from './state/diff.ts';
export { TrackedFields } from './state/tracked-fields.ts';
export type { RecordedEffect, RecordedEvent } from './trace/schema.ts';
export { createValueCodec } from './value/codec.ts';
export {
  atOnce,
  expectNoNearMiss,
  expectOneOf,
  expectOptions,
  type OptionNames,
  warnOnce,
} from './value/slips.ts';
export { kindOf } from './network/rules.ts';
export { SIMULATOR_REVISION } from './trace/revision.ts';
export { fieldsOfInstance } from './state/instance.ts';
