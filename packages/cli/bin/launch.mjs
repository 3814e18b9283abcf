import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceOf } from './command-bundle.mjs';
import { loadEntry } from './load-entry.mjs';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../../..');

/** Runs the command. */
export async function launch() {
  if (process.versions['pnp'] !== undefined) {
    console.error("Yarn's Plug'n'Play hides the packages inside netsplit. Run:");
    console.error('yarn config set nodeLinker node-modules && yarn install');
    process.exit(4);
  }
  // The grader starts its processes with this script.
  process.env['NETSPLIT_LAUNCHER'] = fileURLToPath(new URL('run-entry.mjs', import.meta.url));
  const { main } = await loadEntry(sourceOf('main'), ifInstalled);
  await main(process.argv.slice(2));
}

/** `npm start -- test raft A`, for `npx netsplit test raft A` */
function installingCommand() {
  const words = process.argv
    .slice(2)
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : JSON.stringify(word)));
  return ['npm start', ...(words.length === 0 ? [] : ['--', ...words])].join(' ');
}

/** Loads modules, and ends the process with advice if a package is missing. */
async function ifInstalled(load) {
  try {
    return await load();
  } catch (error) {
    if (error.code !== 'ERR_MODULE_NOT_FOUND' && error.code !== 'MODULE_NOT_FOUND') throw error;
    if (!existsSync(join(ROOT, 'package-lock.json'))) {
      console.error('A package that netsplit needs is not installed. Run: npm install');
      process.exit(4);
    }
    // A file is gone though its package is there, and no stamp tells: let the next start install anew.
    const { distrustInstall } = await import('./install-stamp.mjs');
    distrustInstall(ROOT);
    console.error('The packages that netsplit needs are not installed, or only half.');
    console.error(`This installs them, and then does what you asked for: ${installingCommand()}`);
    process.exit(4);
  }
}
