import crypto from 'node:crypto';
import { withCallback, withOptionalCallback } from '../callbacks.ts';
import { NotSimulated } from '../promise.ts';
import { fractionOf } from '../random.ts';

/** `node:crypto` with random bytes of a node's own; what it computes of given bytes is the same everywhere. */
export function cryptoWith(draw: () => number, dateMs: () => number): Record<string, unknown> {
  const fill = <Bytes extends NodeJS.ArrayBufferView>(view: Bytes): Bytes => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = draw();
    return view;
  };
  /** `offset` and `size` count the elements of the view. */
  const fillPart = (view: NodeJS.ArrayBufferView | ArrayBuffer, offset = 0, size?: number) => {
    const whole = ArrayBuffer.isView(view) ? view : new Uint8Array(view);
    const width = 'BYTES_PER_ELEMENT' in whole ? whole.BYTES_PER_ELEMENT : 1;
    const bytes = new Uint8Array(whole.buffer, whole.byteOffset, whole.byteLength);
    fill(bytes.subarray(offset * width, size === undefined ? undefined : (offset + size) * width));
    return view;
  };
  const randomBytes = withOptionalCallback((size: number) => fill(Buffer.alloc(size)));
  const randomUUID = () => uuidOf(fill(Buffer.alloc(16)), 4);
  const randomUUIDv7 = () => {
    const bytes = fill(Buffer.alloc(16));
    bytes.writeUIntBE(dateMs(), 0, 6);
    return uuidOf(bytes, 7);
  };
  const randomInt = (from: number, to?: number) => {
    const [least, most] = to === undefined ? [0, from] : [from, to];
    // Only for its errors: Node.js refuses fractions and empty ranges.
    crypto.randomInt(least, most);
    const fraction = most - least > 2 ** 32 ? fractionOf(draw) : draw() / 2 ** 32;
    return least + Math.floor(fraction * (most - least));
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
    randomUUIDv7,
    randomInt: withOptionalCallback(randomInt),
    randomFillSync: fillPart,
    randomFill: withCallback(fillPart),
    webcrypto,
  };
  return { ...crypto, ...COMPUTATIONS, ...GENERATORS, ...own, getRandomValues: fill };
}

function uuidOf(bytes: Buffer, version: number): string {
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | (version << 4);
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const COMPUTATIONS = {
  argon2: withCallback(crypto.argon2Sync),
  hkdf: withCallback(crypto.hkdfSync),
  pbkdf2: withCallback(crypto.pbkdf2Sync),
  scrypt: withCallback(crypto.scryptSync),
  sign: withOptionalCallback(crypto.sign),
  verify: withOptionalCallback(crypto.verify),
};

/** These would call back after the run has ended, with numbers that no seed repeats. */
const GENERATORS = Object.fromEntries(
  ['generateKey', 'generateKeyPair', 'generatePrime'].map((name) => [
    name,
    () => {
      throw new NotSimulated(`${name} of node:crypto`, 'give the service fixed keys in its env');
    },
  ]),
);
