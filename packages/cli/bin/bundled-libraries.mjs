/**
 * Makes a hook that gives the files of a lab the libraries of the bundled command, so that a process never has two copies of a library.
 *
 * @param {Record<string, string>} libraries the file URL of each library, by its name
 */
export function resolvingTo(libraries) {
  // Node.js also asks the hook for `require.resolve`, by which the harness finds source files.
  return (specifier, context, next) =>
    Object.hasOwn(libraries, specifier) && context.conditions.includes('import')
      ? { url: libraries[specifier], format: 'module', shortCircuit: true }
      : next(specifier, context);
}
