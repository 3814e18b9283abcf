// For the jail, which makes a realm with the same code in another process, and has a node context of its own.

export { createValueCodec, ValueError } from '@netsplit/simulator';
export { consoleFor } from './console.ts';
export { harden, hardenOuterRealm } from './harden.ts';
export { errorOfThisRealm as own } from './own-error.ts';
export { type ExportFacts, factsOf } from '../facts.ts';
export type { Evaluated } from '../context.ts';
