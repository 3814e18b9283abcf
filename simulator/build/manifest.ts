/** The fields of the workspace's package.json that the build reads. */
export interface WorkspaceManifest {
  readonly name: string;
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly engines?: Readonly<Record<string, string>> | undefined;
  readonly sideEffects: boolean;
  readonly keywords: readonly string[];
  /** Each names a source file, for types and for running alike. */
  readonly exports: Readonly<Record<string, { readonly default: string }>>;
  readonly dependencies: Readonly<Record<string, string>>;
}

/** The package.json of the built package. */
export function publishedManifest(workspace: WorkspaceManifest): Record<string, unknown> {
  const { name, version, description, license, keywords, engines, sideEffects } = workspace;
  const entries = Object.entries(workspace.exports).map(([entry, { default: source }]) => {
    const built = source.replace('./src/', './lib/').replace(/\.ts$/, '');
    return [entry, { types: `${built}.d.ts`, default: `${built}.js` }] as const;
  });
  const main = Object.fromEntries(entries)['.'];
  return {
    name,
    version,
    description,
    license,
    keywords,
    type: 'module',
    engines,
    sideEffects,
    // For tools that do not read `exports`.
    types: main?.types,
    main: main?.default,
    exports: { ...Object.fromEntries(entries), './package.json': './package.json' },
    // The sources are there for debuggers and for "go to definition"; the maps lead to them.
    files: ['lib', 'src'],
    // Ranges let a project share its zod: the exported schemas of two versions have different types.
    dependencies: Object.fromEntries(
      Object.entries(workspace.dependencies).map(([one, exact]) => [one, `^${exact}`]),
    ),
  };
}
