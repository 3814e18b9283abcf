import { build, type Plugin } from 'esbuild';
import { createRequire } from 'node:module';
import { dirname, extname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The scripts of the jail. */
export interface JailScripts {
  /** The program of the child process. */
  readonly child: string;
  /** The script for the nodes' realm: a function that returns `{ open }`. */
  readonly inside: string;
  /** The thread that starts and watches the child. */
  readonly warden: string;
}

let scripts: Promise<JailScripts> | undefined;

/** Bundles the scripts once for each process. */
export function jailScripts(): Promise<JailScripts> {
  scripts ??= bundleAll();
  return scripts;
}

async function bundleAll(): Promise<JailScripts> {
  const require = createRequire(import.meta.url);
  const codec = resolve(
    dirname(require.resolve('@netsplit/simulator/host')),
    `../value/codec${extname(import.meta.url)}`,
  );
  const common = { bundle: true, write: false, charset: 'utf8', logLevel: 'silent' } as const;
  const tsconfigRaw = { compilerOptions: { target: 'ES2025', useDefineForClassFields: true } };
  const program = { platform: 'node', format: 'cjs', target: 'node26' } as const;
  const [child, inside, warden] = await Promise.all([
    build({
      ...common,
      tsconfigRaw,
      entryPoints: [fileURLToPath(new URL('child/main.ts', import.meta.url))],
      ...program,
      banner: { js: "'use strict';" },
      plugins: [codecOnly(codec)],
    }),
    build({
      ...common,
      tsconfigRaw,
      entryPoints: [fileURLToPath(new URL('inside/realm.ts', import.meta.url))],
      format: 'iife',
      target: 'es2025',
      globalName: 'bundle',
      banner: { js: "(() => { 'use strict';" },
      footer: { js: 'return bundle; })' },
      plugins: [codecOnly(codec)],
    }),
    build({
      ...common,
      tsconfigRaw,
      entryPoints: [fileURLToPath(new URL('warden/worker.ts', import.meta.url))],
      ...program,
    }),
  ]);
  return {
    child: child.outputFiles[0]?.text ?? '',
    inside: inside.outputFiles[0]?.text ?? '',
    warden: warden.outputFiles[0]?.text ?? '',
  };
}

/** Imports only the codec of the simulator, so that the bundler need not read all of it. */
function codecOnly(codec: string): Plugin {
  return {
    name: 'netsplit-jail',
    setup({ onResolve }) {
      onResolve({ filter: /^@netsplit\/simulator$/ }, () => ({ path: codec }));
    },
  };
}
