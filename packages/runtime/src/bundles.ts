import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type BuildOptions } from 'esbuild';
import type { NodeCode } from './protocol.ts';

let program: Promise<string> | undefined;

/** The program of a node as one CommonJS file, which starts without a loader or a search for modules. */
export function nodeProgram(): Promise<string> {
  program ??= bundle({
    entryPoints: [fileURLToPath(new URL('./node/main.ts', import.meta.url))],
    format: 'cjs',
    minify: true,
    // Without these, ws looks for optional native modules in the folders above the program.
    define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
  });
  return program;
}

/** The code of a role that the lab gives, in the form of a student's bundle. */
export async function givenCode(labDir: string, role: string): Promise<NodeCode> {
  const { resolve } = createRequire(import.meta.url);
  const contents = `
    import { contract } from './contract.ts';
    export { hostNode } from '@netsplit/simulator/host';
    export const classes = [contract.given[${JSON.stringify(role)}]];`;
  const code = await bundle({
    stdin: { contents, resolveDir: labDir },
    format: 'iife',
    globalName: 'given',
    alias: {
      '@netsplit/harness': resolve('@netsplit/harness/contract'),
      '@netsplit/simulator/host': resolve('@netsplit/simulator/host'),
      '@netsplit/simulator/node': resolve('@netsplit/simulator/node'),
    },
  });
  const filename = join(labDir, `${role}.bundle.js`);
  return { code: `((console) => { ${code} return given; })`, filename, classIndex: 0 };
}

async function bundle(options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({
    ...options,
    bundle: true,
    write: false,
    platform: 'node',
    target: 'node26',
    logLevel: 'silent',
  });
  return outputFiles[0]?.text ?? '';
}
