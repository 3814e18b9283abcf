import type { MarkdownRenderer } from 'vitepress';

/** Renders a page for the search index. The index keeps only words, and colouring code takes most of a page's time. */
export function withoutColours(source: string, env: object, md: MarkdownRenderer): string {
  const { highlight } = md.options;
  md.set({ highlight: null });
  try {
    return md.render(source, env);
  } finally {
    md.set({ highlight });
  }
}
