import { posix } from 'node:path';

/** Markdown files that become pages of the site, and the path of each page. The first match counts. */
const PAGES: readonly (readonly [file: RegExp, page: string])[] = [
  [/^docs\/labs\.md$/, 'labs/index.md'],
  [/^docs\/(.*)README\.md$/, '$1index.md'],
  [/^docs\/(.*\.md)$/, '$1'],
  [/^(labs\/[\w-]+\/(?:[\w-]+\/)*)README\.md$/, '$1index.md'],
  [/^(packages\/[\w-]+\/(?:[\w-]+\/)*)README\.md$/, '$1index.md'],
  [/^simulator\/README\.md$/, 'packages/simulator/index.md'],
  [/^CONTRIBUTING\.md$/, 'guides/contributor/contributing.md'],
  [/^SECURITY\.md$/, 'security.md'],
  // A link to the repository's README leads to the home page.
  [/^README\.md$/, 'index.md'],
];

/** Markdown files that VitePress must not turn into pages. */
export const NO_PAGES: readonly string[] = [
  'README.md',
  '**/node_modules/**',
  '**/dist/**',
  '**/src/**',
  '**/tests/**',
  '**/sessions/**',
  // The first page of a student's own course.
  'packages/netsplit/course/**',
  'packages/cli/templates/**',
  '**/.*/**',
];

/** The page that a file of the repository becomes, as VitePress names it: `labs/raft/index.md`. */
export function pageOf(file: string): string | undefined {
  for (const [pattern, page] of PAGES) {
    if (pattern.test(file)) return file.replace(pattern, page);
  }
  return undefined;
}

/** The target of a link, relative to the root of the repository. Undefined if the target is outside the repository. */
export function targetOf(file: string, link: string): string | undefined {
  const target = posix.normalize(posix.join(posix.dirname(file), decodeURI(link)));
  return target.startsWith('..') ? undefined : target.replace(/\/$/, '');
}
