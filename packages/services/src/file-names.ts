import type { Loader, Plugin } from 'esbuild';
import { readFile, realpath } from 'node:fs/promises';
import { dirname, extname } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Each file that asks for its name gets a variable with its own `import.meta`. */
const META = '$netsplitMeta';

const ASKS = /import\.meta|require\.main|__dirname|__filename/;
const MAIN_CHECK =
  /(?<![\w$.])(require\.main *[!=]==? *module|module *[!=]==? *require\.main)(?![\w$.])/g;

/** Lets each file of a bundle know its path, and whether it is the main one. Many services listen only if it is. */
export function fileNames(mainPath: string): Plugin {
  return {
    name: 'netsplit-file-names',
    setup({ initialOptions, onLoad }) {
      initialOptions.define = {
        'import.meta': META,
        __dirname: `${META}.dirname`,
        __filename: `${META}.filename`,
      };
      onLoad({ filter: /\.[cm]?[jt]sx?$/, namespace: 'file' }, async ({ path }) => {
        const text = await readFile(path, 'utf8');
        if (!ASKS.test(text)) return undefined;
        const main = path === (await realpath(mainPath).catch(() => mainPath));
        const filename = main ? mainPath : path;
        const meta = {
          url: pathToFileURL(filename).href,
          filename,
          dirname: dirname(filename),
          main,
        };
        const code = text
          .replace(/^#!/, '//')
          .replaceAll(MAIN_CHECK, (check) =>
            String(check.includes('!') !== main).padEnd(check.length),
          );
        return {
          // No line moves, so errors keep their lines.
          contents: `var ${META} = ${JSON.stringify(meta)};${code}`,
          loader: extname(path).replace(/^\.[cm]?/, '') as Loader,
        };
      });
    },
  };
}
