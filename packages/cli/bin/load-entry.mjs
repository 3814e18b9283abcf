import { enableCompileCache, registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { resolvingTo } from './bundled-libraries.mjs';
import { commandBundle } from './command-bundle.mjs';

/** The URL of each library, if this thread runs from the bundle. */
let bundledLibraries = {};

/**
 * Imports the first module of the command, or of one of its threads or processes: from the bundle if that has it, else from the sources.
 *
 * @param {string} source the file URL of the module's source
 * @param around wraps each step that needs installed packages
 */
export async function loadEntry(source, around = (load) => load()) {
  const bundle = await commandBundle();
  const url = bundle?.entries[source];
  if (bundle === undefined) await around(register);
  else {
    // Compiled code is kept for the next start. Node's default place is the temporary folder, which other users can write.
    enableCompileCache(join(bundle.folder, 'compiled'));
    bundledLibraries = bundle.libraries;
    const { allowSources } = offerLabLoader(bundle, around);
    if (url === undefined) await allowSources();
  }
  return around(() => import(url ?? source));
}

/** Imports the copy of a library that the entry has. Call it after {@link loadEntry}. */
export function loadLibrary(name) {
  return import(bundledLibraries[name] ?? name);
}

const register = () => import('@netsplit/harness/register');

/** The harness imports a lab's files through this loader: see its `subject/lab-file.ts`. */
function offerLabLoader(bundle, around) {
  let allowed;
  // This hook is registered last, and therefore asked first.
  const useLibraries = () => void registerHooks({ resolve: resolvingTo(bundle.libraries) });
  const allowSources = () => (allowed ??= around(() => register().then(useLibraries)));
  const urlOf = async (file) => {
    const { bundledLabFile } = await import('./lab-bundle.mjs');
    const copy = await bundledLabFile(file, bundle);
    if (copy === undefined) await allowSources();
    else process.setSourceMapsEnabled(true);
    return copy ?? pathToFileURL(file).href;
  };
  return (globalThis[Symbol.for('netsplit.labLoader')] = { allowSources, urlOf });
}
