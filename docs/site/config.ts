import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLabs, readGlossary } from '@netsplit/course';
import { dark, light, properties } from '@netsplit/viewer/look';
import { defineConfig } from 'vitepress';
import { labPages } from './markdown/lab-pages.ts';
import { headingId, linksWithin } from './markdown/links.ts';
import { plainText } from './markdown/plain.ts';
import { linkedTerms } from './markdown/terms.ts';
import { withoutColours } from './markdown/search.ts';
import { navigation, sidebar } from './pages/navigation.ts';
import { NO_PAGES, pageOf } from './pages/page-path.ts';
import { MADE, ROOT } from './paths.ts';
import { SCENARIOS, type Shown } from './traces/make.ts';

const terms = readGlossary(join(ROOT, 'docs/glossary'));
const { labs } = findLabs({ dir: ROOT, whole: true });
const scenarios = JSON.parse(readFileSync(SCENARIOS, 'utf8')) as Record<string, readonly Shown[]>;

/** The path of the site on its server. GitHub Pages gives each repository a folder. */
const base = process.env['NETSPLIT_SITE_BASE'] ?? '/';
/** The viewer's colours as CSS variables, which the site's style sheet uses. */
const colours = `:root { ${properties(light)} } .dark { ${properties(dark)} }`;

export const config = defineConfig({
  base,
  title: 'Netsplit',
  description:
    'Distributed systems, learned by doing: labs on a simulated cluster that loses, repeats, delays and splits.',
  lang: 'en',
  srcDir: '..',
  srcExclude: [...NO_PAGES],
  rewrites: (file) => pageOf(file) ?? file,
  // Keep `.html` in the addresses: any file server can then serve the site without special settings.
  cleanUrls: false,
  // Puts data that all pages share into one file instead of each page.
  metaChunk: true,
  head: [
    ['link', { rel: 'icon', type: 'image/svg+xml', href: `${base}mark.svg` }],
    ['style', {}, colours],
  ],
  markdown: {
    anchor: { slugify: headingId },
    headers: { slugify: headingId },
    toc: { slugify: headingId },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    config: (md) => {
      // It comes first, or it would turn the markup of the others into text.
      plainText(md);
      linksWithin(md, ROOT);
      linkedTerms(md, ROOT, terms);
      labPages(md, ROOT, (lab) => (scenarios[lab] ?? []).map(({ id }) => id));
    },
  },
  // Handouts have no list of headings at their side, because the viewer needs the room. The list of labs has their headings.
  transformPageData: ({ filePath, frontmatter }) =>
    /^labs\/[\w-]+\/README\.md$/.test(filePath)
      ? { frontmatter: { ...frontmatter, aside: false, pageClass: 'handout' } }
      : undefined,
  vite: {
    publicDir: MADE,
    build: { chunkSizeWarningLimit: 2000 },
    server: { fs: { allow: [ROOT] } },
  },
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'netsplit-trace' } } },
  themeConfig: {
    logo: '/mark.svg',
    nav: navigation(labs),
    sidebar: sidebar(labs),
    outline: { level: [2, 3] },
    search: { provider: 'local', options: { detailedView: true, _render: withoutColours } },
    docFooter: { prev: 'Before this', next: 'After this' },
    footer: { message: 'MIT licence. Every run on these pages was made by the simulator.' },
  },
});
