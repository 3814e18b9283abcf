import { expect, test } from 'vitest';
import { librariesIn } from '../../src/jail/libraries.ts';

test('libraries of a Node.js outside the system go where the loader finds them in the jail', () => {
  const listing = `\tlinux-vdso.so.1 (0x00007f9d2a5b3000)
\tlibnode.so.137 => /opt/my conda/bin/../lib/libnode.so.137 (0x00007f9d27800000)
\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f9d2761e000)
\t/lib64/ld-linux-x86-64.so.2 (0x00007f9d2a5b5000)
`;
  expect(librariesIn(listing).map(({ file, inJail }) => [file, inJail])).toEqual([
    ['/opt/my conda/bin/../lib/libnode.so.137', '/lib/x86_64-linux-gnu/libnode.so.137'],
    ['/lib/x86_64-linux-gnu/libc.so.6', '/lib/x86_64-linux-gnu/libc.so.6'],
    ['/lib64/ld-linux-x86-64.so.2', '/lib64/ld-linux-x86-64.so.2'],
  ]);
});
