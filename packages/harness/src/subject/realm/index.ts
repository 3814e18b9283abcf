// Evaluated in the realm of the nodes before their code, by context.ts.
// It may import only this folder, and the simulator's value codec and logarithm.

export { createValueCodec } from '@netsplit/simulator';
export { consoleFor } from './console.ts';
export { adopt } from './adopted-context.ts';
export { harden } from './harden.ts';
