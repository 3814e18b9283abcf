import crypto from 'node:crypto';
import { NotSimulated } from './promise.ts';
import { jobs } from './jobs.ts';

/** `Math` with random numbers of a node's own. @param draw an integer from 0 to 2^32 - 1 */
export function mathWith(draw: () => number): Math {
  const random = () => ((draw() >>> 5) * 2 ** 26 + (draw() >>> 6)) / 2 ** 53;
  return Object.defineProperties({} as Math, {
    ...Object.getOwnPropertyDescriptors(Math),
    random: { value: random },
  });
}

/** `node:crypto` with random bytes of a node's own; what it computes of given bytes is the same everywhere. */
export function cryptoWith(draw: () => number): Record<string, unknown> {
  const fill = <Bytes extends NodeJS.ArrayBufferView>(view: Bytes): Bytes => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = draw();
    return view;
  };
  const randomBytes = withOptionalCallback((size: number) => fill(Buffer.alloc(size)));
  const randomUUID = () => {
    const bytes = fill(Buffer.alloc(16));
    bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
    bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
    return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  };
  const randomInt = (from: number, to?: number) => {
    const [least, most] = to === undefined ? [0, from] : [from, to];
    // Only for its errors: Node.js refuses fractions and empty ranges.
    crypto.randomInt(least, most);
    return least + Math.floor((draw() / 2 ** 32) * (most - least));
  };
  const webcrypto = {
    getRandomValues: fill,
    randomUUID,
    get subtle(): never {
      throw new NotSimulated('crypto.subtle', 'take createHash of node:crypto');
    },
  };
  const own = {
    randomBytes,
    randomUUID,
    randomInt: withOptionalCallback(randomInt),
    randomFillSync: fill,
    webcrypto,
  };
  return { ...crypto, ...DERIVATIONS, ...own, getRandomValues: fill };
}

/** Node.js would call back from its threads, after the run has ended. */
const DERIVATIONS = {
  hkdf: withCallback(crypto.hkdfSync),
  pbkdf2: withCallback(crypto.pbkdf2Sync),
  scrypt: withCallback(crypto.scryptSync),
};

function withCallback(compute: (...args: never[]) => unknown) {
  return (...args: unknown[]): void => {
    const callback = args.pop() as (error: null, result: unknown) => void;
    const result = compute(...(args as never[]));
    jobs.add(() => callback(null, result));
  };
}

function withOptionalCallback(compute: (...args: never[]) => unknown) {
  return (...args: unknown[]): unknown =>
    typeof args.at(-1) === 'function'
      ? withCallback(compute)(...args)
      : compute(...(args as never[]));
}
