/** The languages that have a library and starters, and that the grader can build. */
export const LANGUAGE_NAMES = ['python', 'go', 'rust'] as const;

export type Language = (typeof LANGUAGE_NAMES)[number];

interface LanguageFacts {
  readonly title: string;
  /** The file that a student writes in. It marks a folder as a program. */
  readonly main: string;
  /** The paths of the library and of the lab's types in that folder. */
  readonly library: string;
  readonly contract: string;
  /** Matches the paths of a program's source files. */
  readonly sources: RegExp;
  /** The interpreter or compiler. */
  readonly tool: string;
  /** The compiler's arguments that make the executable `out`. */
  readonly compile?: (out: string) => readonly string[];
}

export const LANGUAGES: Readonly<Record<Language, LanguageFacts>> = {
  python: {
    title: 'Python',
    main: 'node.py',
    library: 'netsplit.py',
    contract: 'contract.py',
    sources: /\.py$/,
    tool: 'python3',
  },
  go: {
    title: 'Go',
    main: 'node.go',
    library: 'netsplit/netsplit.go',
    contract: 'contract.go',
    sources: /\.go$|(^|\/)go\.mod$/,
    tool: 'go',
    compile: (out) => ['build', '-buildvcs=false', '-o', out, '.'],
  },
  rust: {
    title: 'Rust',
    main: 'node.rs',
    library: 'netsplit.rs',
    contract: 'contract.rs',
    sources: /\.rs$/,
    tool: 'rustc',
    // No optimization: even its first level makes each build four times as long.
    compile: (out) => ['--edition=2021', '-Cstrip=debuginfo', '-o', out, 'node.rs'],
  },
};

export function isLanguage(name: unknown): name is Language {
  return LANGUAGE_NAMES.some((language) => language === name);
}

/** The language of a folder with these files; undefined if it is no program. */
export function languageOf(paths: readonly string[]): Language | undefined {
  return LANGUAGE_NAMES.find((language) => paths.includes(LANGUAGES[language].main));
}

/** Whether a path in a program's folder is its source. Builds, virtual environments and hidden files are not. */
export function isSourceOf(language: Language, path: string): boolean {
  return (
    LANGUAGES[language].sources.test(path) &&
    !(language === 'rust' && path.startsWith('target/')) &&
    !/^venv\/|(^|\/)(\.|site-packages\/)/.test(path)
  );
}
