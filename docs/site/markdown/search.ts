import type { DefaultTheme } from 'vitepress';

type Render = NonNullable<DefaultTheme.LocalSearchOptions['_render']>;

/** Renders a page for the search index. The index keeps only words, and colouring code takes most of a page's time. */
export const withoutColours: Render = (source, env, md) => {
  const { highlight } = md.options;
  md.set({ highlight: null });
  try {
    return md.render(source, env);
  } finally {
    md.set({ highlight });
  }
};
