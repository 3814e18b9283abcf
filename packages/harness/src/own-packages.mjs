import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

// A lab may be in any folder, without node_modules above it. Its imports of our packages resolve to those of the running netsplit,
// so that a process never has two copies of the harness.
const OURS = /^(@netsplit\/(simulator|checkers|explorer|harness)|netsplit|fast-check)(\/|$)/;

export function resolve(specifier, context, next) {
  if (specifier === 'fast-check') {
    // The tsconfig.json of a lab maps this name to its types. tsx would load those, unless an installed package asks.
    const parentURL = pathToFileURL(
      createRequire(import.meta.url).resolve('fast-check/package.json'),
    ).href;
    return next(specifier, { ...context, parentURL });
  }
  return OURS.test(specifier)
    ? next(specifier, { ...context, parentURL: import.meta.url })
    : next(specifier, context);
}

const INSTALLED_JAVASCRIPT = /^file:.*\/node_modules\/.*\.m?js$/;

/** Loads installed modules as they are. tsx would rewrite each of them at each start, which takes longer than most commands. */
export function load(url, context, next) {
  return context.format === 'module' && INSTALLED_JAVASCRIPT.test(url)
    ? { format: 'module', source: readFileSync(new URL(url)), shortCircuit: true }
    : next(url, context);
}
