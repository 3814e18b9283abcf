interface Tsconfig {
  readonly compilerOptions?: {
    readonly typeRoots?: readonly string[];
    readonly paths?: Readonly<Record<string, readonly string[]>>;
  };
}

/**
 * A lab outside the course finds its packages by paths into its author's clone. This removes those paths: students have no such
 * clone, and the handout has the packages.
 */
export function portableTsconfig(text: string): string {
  let config: Tsconfig;
  try {
    config = JSON.parse(text) as Tsconfig;
  } catch {
    // The author has added comments, which TypeScript allows.
    return text;
  }
  const { typeRoots: _, paths = {}, ...options } = config.compilerOptions ?? {};
  if (!('@netsplit/harness' in paths)) return text;
  const own = Object.entries(paths).filter(([name]) => !/^(@netsplit\/|fast-check$)/.test(name));
  const compilerOptions = { ...options, ...(own.length > 0 && { paths: Object.fromEntries(own) }) };
  return `${JSON.stringify({ ...config, compilerOptions }, undefined, 2)}\n`;
}
