import zlib from 'node:zlib';
import { withCallback } from '../callbacks.ts';

const FORMATS = [
  'brotliCompress',
  'brotliDecompress',
  'deflate',
  'deflateRaw',
  'gunzip',
  'gzip',
  'inflate',
  'inflateRaw',
  'unzip',
] as const;

/** The members of `node:zlib` that need no stream. */
export const zlibMembers = {
  constants: zlib.constants,
  crc32: zlib.crc32,
  ...Object.fromEntries(
    FORMATS.flatMap((name): [string, unknown][] => [
      [`${name}Sync`, zlib[`${name}Sync`]],
      [name, withCallback(zlib[`${name}Sync`])],
    ]),
  ),
};
