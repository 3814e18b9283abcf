import { createHash } from 'node:crypto';

/**
 * The name of a folder for an id, unique and valid on every system.
 *
 * @param kind begins the name if no letter of the id can
 */
export function folderName(id: string, kind: string): string {
  const plain = id
    .toLowerCase()
    .normalize('NFKD')
    .replace(/[^a-z0-9._-]+/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '')
    .slice(0, 60);
  // A changed name may equal another one. Windows reserves some names, and ignores letter case.
  const isUnchanged =
    plain !== '' && plain === id && !/^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/.test(plain);
  const tail = createHash('sha256').update(id).digest('hex').slice(0, 8);
  return isUnchanged ? plain : `${plain === '' ? kind : plain}~${tail}`;
}
