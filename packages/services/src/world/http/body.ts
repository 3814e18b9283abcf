import type { Body } from './http-data.ts';

const utf8 = new TextDecoder('utf8', { fatal: true, ignoreBOM: true });

export function bodyOf(bytes: string | Uint8Array): Body {
  if (typeof bytes === 'string') return bytes;
  try {
    return utf8.decode(bytes);
  } catch {
    return { base64: Buffer.from(bytes).toString('base64') };
  }
}

export function bytesOf(body: Body | undefined): Buffer {
  if (body === undefined) return Buffer.alloc(0);
  return typeof body === 'string' ? Buffer.from(body) : Buffer.from(body.base64, 'base64');
}
