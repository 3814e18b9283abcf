/**
 * A place in the repository and what may be imported there. The first place that holds a file speaks for it.
 *
 * Patterns: `*` is anything within one name, `**` anything at all, `<lab>` the lab that the file belongs to. An import is
 * a file's path (`simulator/src/index.ts`), a workspace (`@netsplit/simulator/node`), a built-in (`node:fs`), or a package
 * (`zod`).
 */
export interface Place {
  readonly where: string;
  readonly may: readonly string[];
  /** Only as types: gone before anything runs. */
  readonly mayAsTypes?: readonly string[];
  /** The packages that may be used here: `any` but a test runner, or those named in `may`. */
  readonly packages: 'any' | 'named';
  readonly why: string;
}

/** Packages that run tests. The simulator, the harness and the command do not import them. */
export const TEST_RUNNERS = ['vitest', 'vitest/**', 'playwright-core', '@sinonjs/fake-timers'];

const SIMULATOR = ['@netsplit/simulator', '@netsplit/simulator/**'];
const CHECKERS = ['@netsplit/checkers', '@netsplit/checkers/**'];
const EXPLORER = ['@netsplit/explorer', '@netsplit/explorer/**'];
const BELOW_HARNESS = [...EXPLORER, ...CHECKERS, ...SIMULATOR];
const HARNESS = ['@netsplit/harness', '@netsplit/harness/**'];
const SERVICES = ['@netsplit/services', '@netsplit/services/**'];
const LANGUAGES = ['@netsplit/languages', '@netsplit/languages/language'];
const RUNTIME = ['@netsplit/runtime'];
const COURSE = ['@netsplit/course', '@netsplit/course/**'];
/** Writes a file whole or not at all. */
const DURABLE = '@netsplit/course/durable';
const VIEWER = ['@netsplit/viewer', '@netsplit/viewer/**'];
const GRADER = ['@netsplit/grader', '@netsplit/grader/**'];
const HANDOUT = ['@netsplit/handout'];
const TESTING = ['node:**', ...TEST_RUNNERS];

const STUDENTS_CODE: Omit<Place, 'where'> = {
  may: ['labs/<lab>/given.ts', '@netsplit/simulator/node'],
  mayAsTypes: ['labs/<lab>/contract.ts'],
  packages: 'named',
  why: 'it is what a student writes: own files, types of the contract, what the lab gives, and the node',
};

/**
 * Arrows point down only: cli → viewer, grader → harness → explorer, checkers → simulator; the course stands alone. Of the grader,
 * the gradebook reads as the course does, what it writes is written as the course does, and the reports look as the viewer does.
 */
export const PLACES: readonly Place[] = [
  {
    where: 'simulator/src/trace/file.ts',
    may: ['simulator/src/**', 'node:**'],
    packages: 'named',
    why: 'the only file of the simulator that knows Node.js: the rest runs in a browser too',
  },
  {
    where: 'simulator/src/node/**',
    may: ['simulator/src/node/**', 'simulator/src/random/logarithm.ts', 'simulator/src/state/**'],
    packages: 'named',
    why: 'it is evaluated together with a student’s code, away from the kernel',
  },
  {
    where: 'simulator/src/state/**',
    may: ['simulator/src/state/**'],
    packages: 'named',
    why: 'it knows plain data only, and is evaluated together with a student’s code, too',
  },
  {
    where: 'simulator/src/value/**',
    may: ['simulator/src/value/**'],
    packages: 'named',
    why: 'it is evaluated in the realm of a student’s code, away from the kernel',
  },
  {
    where: 'simulator/src/**',
    may: ['simulator/src/**', '@noble/hashes/**', 'zod', 'zod/v4/core'],
    packages: 'named',
    why: 'the simulator knows no lab, no test runner and no Node.js',
  },
  {
    where: 'simulator/examples/**',
    may: [...SIMULATOR, 'node:**'],
    packages: 'named',
    why: 'an example shows what the simulator can do by itself',
  },
  {
    where: 'simulator/build/**',
    may: ['simulator/build/**', 'node:**'],
    packages: 'named',
    why: 'it compiles the simulator, and does not run it',
  },
  {
    where: 'simulator/tests/**',
    may: ['simulator/**', ...SIMULATOR, ...TESTING],
    packages: 'any',
    why: 'the simulator is tested by itself',
  },
  {
    where: 'packages/course/src/**',
    may: ['packages/course/src/**', 'node:**'],
    packages: 'any',
    why: 'the course stands alone',
  },
  {
    where: 'packages/course/tests/**',
    may: ['packages/course/**', ...COURSE, ...TESTING],
    packages: 'any',
    why: 'the course stands alone',
  },
  {
    where: 'packages/checkers/src/**',
    may: ['packages/checkers/src/**', ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'checkers know histories and the traces they are read from, and no test runner',
  },
  {
    where: 'packages/checkers/tests/**',
    may: ['packages/checkers/**', ...CHECKERS, ...SIMULATOR, ...TESTING],
    packages: 'any',
    why: 'checkers know histories and the traces they are read from, and no test runner',
  },
  {
    where: 'packages/explorer/src/**',
    may: ['packages/explorer/src/**', ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'the explorer stands on the simulator, and needs no test runner',
  },
  {
    where: 'packages/explorer/models/**',
    may: ['packages/explorer/models/**', '@netsplit/explorer'],
    packages: 'named',
    why: 'a worked model shows what anybody can write with the explorer alone',
  },
  {
    where: 'packages/explorer/clusters/**',
    may: ['packages/explorer/clusters/**', '@netsplit/explorer', '@netsplit/simulator'],
    packages: 'named',
    why: 'a worked cluster is nodes and a list of what may happen to them: the explorer and the simulator',
  },
  {
    where: 'packages/explorer/examples/**',
    may: ['@netsplit/explorer'],
    packages: 'named',
    why: 'an example shows what the explorer can do by itself',
  },
  {
    where: 'packages/explorer/tests/**',
    may: ['packages/explorer/**', ...EXPLORER, ...SIMULATOR, ...TESTING],
    packages: 'any',
    why: 'the explorer stands on the simulator, and needs no test runner',
  },
  {
    where: 'packages/harness/src/vitest.ts',
    may: ['packages/harness/src/**', ...BELOW_HARNESS, 'vitest', 'node:**'],
    packages: 'any',
    why: 'the one adapter to a test runner stands on the harness and the simulator',
  },
  {
    where: 'packages/harness/src/**',
    may: ['packages/harness/src/**', ...BELOW_HARNESS, 'node:**'],
    packages: 'any',
    why: 'the harness stands on the simulator, and needs no test runner',
  },
  {
    where: 'packages/harness/tests/**',
    may: ['packages/harness/**', ...HARNESS, ...BELOW_HARNESS, ...TESTING],
    packages: 'any',
    why: 'the harness stands on the simulator',
  },
  {
    where: 'packages/services/src/**',
    may: ['packages/services/src/**', ...HARNESS, ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'existing services become nodes of a simulation, and what properties are asked of',
  },
  {
    where: 'packages/services/tests/**',
    may: ['packages/services/**', ...SERVICES, ...HARNESS, ...BELOW_HARNESS, ...TESTING],
    packages: 'any',
    why: 'services stand on the harness and the simulator',
  },
  {
    where: 'packages/languages/src/**',
    may: ['packages/languages/src/**', ...HARNESS, ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'a program hosts nodes of the simulator for what the harness asks of them',
  },
  {
    where: 'packages/languages/tests/**',
    may: [
      'packages/languages/**',
      'labs/*/contract.ts',
      'labs/*/tests/**',
      'labs/*/scenarios/**',
      ...HARNESS,
      ...SIMULATOR,
      ...TESTING,
    ],
    packages: 'any',
    why: 'a lab solved in another language passes its tests, and a library signs as the simulator does',
  },
  {
    where: 'packages/maelstrom/src/**',
    may: ['packages/maelstrom/src/**', ...HARNESS, ...CHECKERS, ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'programs for Maelstrom run on the simulator, and the checkers judge their histories',
  },
  {
    where: 'packages/maelstrom/tests/**',
    may: ['packages/maelstrom/**', ...HARNESS, ...CHECKERS, ...SIMULATOR, ...TESTING],
    packages: 'any',
    why: 'the tests load labs through the harness',
  },
  {
    where: 'packages/runtime/src/node/**',
    may: [
      'packages/runtime/src/node/**',
      'packages/runtime/src/protocol.ts',
      'packages/runtime/src/limits.ts',
      '@netsplit/simulator/host',
      '@netsplit/simulator/node',
      '@netsplit/simulator/parts',
      'node:**',
      'ws',
    ],
    packages: 'named',
    why: 'every process of a node loads it, so it has to stay small',
  },
  {
    where: 'packages/runtime/src/**',
    may: ['packages/runtime/src/**', ...HARNESS, ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'the runtime stands on the harness and the simulator, and knows no lab',
  },
  {
    where: 'packages/runtime/tests/**',
    may: ['packages/runtime/**', ...HARNESS, ...SIMULATOR, ...TESTING],
    packages: 'any',
    why: 'real clusters are compared with simulated ones',
  },
  {
    where: 'packages/grader/src/gradebook/**',
    may: ['packages/grader/src/**', ...HARNESS, ...COURSE, 'node:**'],
    packages: 'any',
    why: 'a rubric and a roster are read and complained of as the files of the course are',
  },
  {
    where: 'packages/grader/src/report/**',
    may: ['packages/grader/src/**', DURABLE, '@netsplit/viewer/look', 'node:**'],
    packages: 'any',
    why: 'a report looks as the viewer does; it has what it says from the gradebook',
  },
  {
    where: 'packages/grader/src/**',
    may: ['packages/grader/src/**', DURABLE, ...LANGUAGES, ...HARNESS, ...BELOW_HARNESS, 'node:**'],
    packages: 'any',
    why: 'the grader stands on the harness and the simulator',
  },
  {
    where: 'packages/grader/tests/**',
    may: [
      'packages/grader/**',
      ...GRADER,
      ...LANGUAGES,
      ...HARNESS,
      ...BELOW_HARNESS,
      ...COURSE,
      ...TESTING,
    ],
    packages: 'any',
    why: 'the grader stands on the harness and the simulator',
  },
  {
    where: 'packages/handout/src/**',
    may: ['packages/handout/src/**', ...COURSE, 'node:**'],
    packages: 'any',
    why: 'what is handed out is chosen and rewritten as text: none of it is run',
  },
  {
    where: 'packages/handout/tests/**',
    may: ['packages/handout/**', ...HANDOUT, ...COURSE, ...TESTING],
    packages: 'any',
    why: 'what is handed out is chosen and rewritten as text: none of it is run',
  },
  {
    where: 'packages/viewer/src/**',
    may: ['packages/viewer/src/**', ...HARNESS, ...BELOW_HARNESS, 'node:**'],
    packages: 'any',
    why: 'the viewer stands on the harness and the simulator',
  },
  {
    where: 'packages/viewer/tests/**',
    may: ['packages/viewer/**', ...VIEWER, ...HARNESS, ...BELOW_HARNESS, ...TESTING],
    packages: 'any',
    why: 'the viewer stands on the harness and the simulator',
  },
  {
    where: 'packages/netsplit/src/**',
    may: [...SERVICES, ...HARNESS, ...BELOW_HARNESS, 'fast-check'],
    packages: 'named',
    why: 'an entry of the published package gives other names to what is there',
  },
  {
    where: 'packages/netsplit/examples/**',
    may: ['packages/netsplit/examples/**', 'netsplit/services', 'netsplit/testing', 'node:**'],
    packages: 'named',
    why: 'an example is what anybody writes with services and properties alone',
  },
  {
    where: 'packages/netsplit/build/**',
    may: ['packages/netsplit/build/**', ...COURSE, ...HANDOUT, 'node:**'],
    packages: 'named',
    why: 'it compiles the other rooms, and runs none of them',
  },
  {
    where: 'packages/netsplit/tests/**',
    may: ['packages/netsplit/build/**', ...TESTING],
    packages: 'named',
    why: 'they try steps of the build without compiling the package',
  },
  {
    where: 'bin/**',
    may: ['node:**'],
    packages: 'named',
    why: 'it runs before anything is installed',
  },
  {
    where: 'packages/cli/bin/**',
    may: ['packages/cli/bin/**', 'node:**'],
    packages: 'named',
    why: 'it runs before anything is installed: what it needs later it imports later',
  },
  {
    where: 'packages/cli/src/**',
    may: [
      'packages/cli/src/**',
      'packages/cli/bin/load-entry.mjs',
      ...GRADER,
      ...HANDOUT,
      ...VIEWER,
      ...LANGUAGES,
      '@netsplit/maelstrom',
      ...RUNTIME,
      ...HARNESS,
      ...BELOW_HARNESS,
      ...COURSE,
      'node:**',
    ],
    packages: 'any',
    why: 'the command is a face over the others, and needs no test runner',
  },
  {
    where: 'packages/cli/tests/**',
    may: [
      'packages/cli/**',
      ...GRADER,
      ...HANDOUT,
      ...VIEWER,
      ...HARNESS,
      ...BELOW_HARNESS,
      ...COURSE,
      ...TESTING,
    ],
    packages: 'any',
    why: 'the command is a face over the others',
  },
  ...['solution', 'starter'].map((folder) => ({
    ...STUDENTS_CODE,
    where: `packages/cli/templates/lab/${folder}/**`,
    may: ['packages/cli/templates/lab/given.ts', '@netsplit/simulator/node'],
    mayAsTypes: ['packages/cli/templates/lab/contract.ts'],
  })),
  {
    where: 'packages/cli/templates/lab/tests/lab.test.ts',
    may: ['packages/cli/templates/lab/tests/**', ...HARNESS, 'vitest', 'node:**'],
    packages: 'named',
    why: 'the adapter is all that may know a test runner, and gets a solution by its folder',
  },
  {
    where: 'packages/cli/templates/lab/**',
    may: [
      'packages/cli/templates/lab/contract.ts',
      'packages/cli/templates/lab/given.ts',
      '@netsplit/harness',
      'fast-check',
    ],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'it is a lab like any other, until somebody makes another one of it',
  },
  {
    ...STUDENTS_CODE,
    where: 'labs/*/solution/**',
    may: [...STUDENTS_CODE.may, 'labs/<lab>/solution/**'],
  },
  {
    ...STUDENTS_CODE,
    where: 'labs/*/another-solution/**',
    may: [...STUDENTS_CODE.may, 'labs/<lab>/another-solution/**'],
  },
  {
    ...STUDENTS_CODE,
    where: 'labs/*/starter/**',
    may: [...STUDENTS_CODE.may, 'labs/<lab>/starter/**'],
  },
  {
    where: 'labs/*/given/**',
    may: ['labs/<lab>/given/**', '@netsplit/simulator/node'],
    mayAsTypes: ['labs/<lab>/contract.ts'],
    packages: 'named',
    why: 'a student’s code runs it',
  },
  {
    where: 'labs/*/given.ts',
    may: ['labs/<lab>/given/**', '@netsplit/simulator/node'],
    mayAsTypes: ['labs/<lab>/contract.ts'],
    packages: 'named',
    why: 'a student’s code runs it',
  },
  {
    where: 'labs/*/real.ts',
    may: ['labs/<lab>/tests/**', 'labs/<lab>/contract.ts', 'labs/<lab>/given.ts', ...CHECKERS],
    mayAsTypes: HARNESS,
    packages: 'named',
    why: 'it describes a real cluster of the lab, and checks it with the rules of the tests',
  },
  {
    where: 'labs/*/mistranslation.ts',
    may: ['labs/<lab>/given.ts', '@netsplit/simulator', '@netsplit/simulator/node'],
    mayAsTypes: HARNESS,
    packages: 'named',
    why: 'it compares the steps of a program in another language with the given code',
  },
  {
    where: 'labs/*/history.ts',
    may: ['labs/<lab>/tests/**', 'labs/<lab>/contract.ts'],
    mayAsTypes: CHECKERS,
    packages: 'named',
    why: 'it says requests of the lab in the words of a checker’s model',
  },
  {
    where: 'labs/*/nodes/**',
    may: [
      'labs/<lab>/nodes/**',
      'labs/<lab>/given.ts',
      'labs/<lab>/given/**',
      '@netsplit/harness',
      '@netsplit/simulator/node',
    ],
    packages: 'named',
    why: 'these are the nodes that the lab plays itself, and no student’s code runs them',
  },
  {
    where: 'labs/*/contract.ts',
    may: ['labs/<lab>/given.ts', 'labs/<lab>/nodes/**', '@netsplit/harness'],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'a contract stands on the harness',
  },
  {
    where: 'labs/*/picture.ts',
    may: ['labs/<lab>/given.ts'],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'a picture is data, and knows no viewer',
  },
  {
    where: 'labs/*/tests/lab.test.ts',
    may: ['labs/<lab>/tests/**', ...HARNESS, 'vitest', 'node:**'],
    packages: 'named',
    why: 'the adapter is all that may know a test runner, and gets a solution by its folder',
  },
  {
    where: 'labs/*/tests/another-solution.test.ts',
    may: ['labs/<lab>/tests/**', ...HARNESS, 'vitest', 'node:**'],
    packages: 'named',
    why: 'it gets both solutions by their folders, as the adapter does',
  },
  {
    where: 'labs/*/tests/given.test.ts',
    may: ['labs/<lab>/given.ts', 'labs/<lab>/given/**', 'vitest'],
    packages: 'named',
    why: 'what a lab gives is tested apart from anybody’s code',
  },
  {
    where: 'labs/*/tests/signatures.ts',
    may: ['@netsplit/simulator'],
    packages: 'named',
    why: 'tests sign for the nodes that they play, with a function that students’ code cannot import',
  },
  {
    where: 'labs/*/tests/**',
    may: [
      'labs/<lab>/tests/**',
      'labs/<lab>/scenarios/**',
      'labs/<lab>/contract.ts',
      'labs/<lab>/given.ts',
      '@netsplit/harness',
      ...CHECKERS,
      'fast-check',
    ],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'a test is handed its subject: it imports neither the code under test nor a test runner',
  },
  {
    where: 'labs/*/scenarios/**',
    may: [
      'labs/<lab>/scenarios/**',
      'labs/<lab>/contract.ts',
      'labs/<lab>/given.ts',
      '@netsplit/harness',
    ],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'a scenario is handed its subject',
  },
  {
    where: 'labs/*/plots/**',
    may: [
      'labs/<lab>/plots/**',
      'labs/<lab>/tests/**',
      'labs/<lab>/contract.ts',
      'labs/<lab>/given.ts',
      '@netsplit/harness',
      ...CHECKERS,
    ],
    mayAsTypes: SIMULATOR,
    packages: 'named',
    why: 'a plot is handed its subject, and measures it as the tests do',
  },
  {
    where: 'docs/build/fault-catalogue/**',
    may: ['docs/build/**', ...VIEWER, ...SIMULATOR, 'node:**'],
    packages: 'any',
    why: 'it runs the simulator and draws what happened, from the schemas that the reference reads',
  },
  {
    where: 'docs/build/readings/**',
    may: ['docs/build/**', ...COURSE, 'node:**'],
    packages: 'any',
    why: 'it puts the labs and the readings side by side: the course, and no simulator',
  },
  {
    where: 'docs/site/demo/**',
    may: ['docs/site/demo/**', ...SIMULATOR],
    packages: 'named',
    why: 'it runs in the page: nodes on the simulator, and what is drawn of them',
  },
  {
    where: 'docs/site/theme/**',
    may: [
      'docs/site/**',
      '@netsplit/course',
      '@netsplit/course/search',
      '@netsplit/viewer/keys',
      'node:**',
    ],
    packages: 'any',
    why: 'what a page shows was made before; it searches the readings and names the keys itself',
  },
  {
    where: 'docs/site/**',
    may: ['docs/site/**', ...HARNESS, ...VIEWER, ...SIMULATOR, ...COURSE, 'node:**'],
    packages: 'any',
    why: 'it makes a site of the files that are read, and of runs of the labs’ scenarios',
  },
  {
    where: 'docs/build/reference/**',
    may: ['docs/build/**', '@netsplit/cli', 'node:**'],
    packages: 'any',
    why: 'it reads sources as text, and asks the command for its definitions',
  },
  {
    where: 'docs/build/**',
    may: ['docs/build/**', 'node:**'],
    packages: 'any',
    why: 'it reads sources as text, and runs none of them',
  },
  {
    where: 'docs/tests/**',
    may: [
      'docs/**',
      '@netsplit/cli',
      ...VIEWER,
      ...HARNESS,
      ...BELOW_HARNESS,
      ...COURSE,
      ...TESTING,
    ],
    packages: 'any',
    why: 'the reference is held against what it is of',
  },
  {
    where: 'tests/bench/vector-clocks.ts',
    may: ['tests/bench/**', 'labs/*/solution/vector-clock.ts', 'node:**'],
    packages: 'any',
    why: 'it measures functions of a lab’s reference beside those of packages',
  },
  {
    where: 'tests/bench/hashing.ts',
    may: [
      'tests/bench/**',
      'labs/consistent-hashing/given.ts',
      'labs/consistent-hashing/solution/**',
      'node:**',
    ],
    packages: 'any',
    why: 'a lab’s reference is measured as it is, beside published packages',
  },
  {
    where: 'tests/bench/text.ts',
    may: [
      'tests/bench/**',
      'labs/crdts/given.ts',
      'labs/crdts/tests/part-e/long-session.ts',
      'node:**',
    ],
    packages: 'any',
    why: 'it plays the session of a lab’s test on the lab’s code and on a published package',
  },
  {
    where: 'tests/site/**',
    may: [
      'tests/site/**',
      'tests/browser/**',
      'tests/course/recent-changes.ts',
      'tests/course/some-labs.ts',
      'docs/site/serve.ts',
      ...COURSE,
      ...TESTING,
    ],
    packages: 'any',
    why: 'the site is looked at as it is built, given by the server that shows it to people',
  },
  {
    where: 'tests/grading/imported.ts',
    may: ['packages/grader/tests/report/importers.ts', 'tests/grading/**', ...GRADER, 'node:**'],
    packages: 'any',
    why: 'one reader of each platform’s import file serves the grader’s tests and those of a whole class',
  },
  {
    where: 'tests/**',
    may: [
      'tests/**',
      ...GRADER,
      ...VIEWER,
      ...SERVICES,
      ...LANGUAGES,
      ...RUNTIME,
      ...HARNESS,
      ...BELOW_HARNESS,
      ...COURSE,
      '@netsplit/cli',
      ...TESTING,
    ],
    packages: 'any',
    why: 'a test that crosses packages goes through their faces',
  },
  {
    where: '*.config.ts',
    may: [
      'node:**',
      'vitest/config',
      'tests/browser/find-chromium.ts',
      'tests/course/recent-changes.ts',
      'tests/course/some-labs.ts',
    ],
    packages: 'any',
    why: 'a tool’s settings',
  },
];
