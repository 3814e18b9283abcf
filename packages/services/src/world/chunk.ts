import { codedError } from './coded-error.ts';

export type Done = (error?: Error) => void;

/** The bytes in the arguments of `write`. @throws for anything but text or bytes, as Node.js does */
export function chunkIn([chunk, encoding]: readonly unknown[]): Buffer {
  if (chunk instanceof Uint8Array) return Buffer.from(chunk);
  if (typeof chunk === 'string') {
    return Buffer.from(chunk, typeof encoding === 'string' ? (encoding as BufferEncoding) : 'utf8');
  }
  throw codedError(
    'ERR_INVALID_ARG_TYPE',
    `The "chunk" argument must be a string or bytes. Received type ${typeof chunk}`,
    TypeError,
  );
}

/** Whether the arguments of `end` begin with data. */
export function hasChunk([first]: readonly unknown[]): boolean {
  return Boolean(first) && typeof first !== 'function';
}

export function callbackIn(args: readonly unknown[]): Done | undefined {
  return args.find((one) => typeof one === 'function') as Done | undefined;
}
