import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { findChromium } from './tests/browser/find-chromium.ts';
import { hasChanged, isLabAffected, UNDER_EVERY_LAB } from './tests/course/recent-changes.ts';
import { isTried } from './tests/course/some-labs.ts';

const ROOT = import.meta.dirname;

// Tests compare the output of commands as text, without colours.
// The grader starts its processes from the bundle, as it does in the command.
const ENV = { NO_COLOR: '1', NETSPLIT_LAUNCHER: join(ROOT, 'packages/cli/bin/run-entry.mjs') };

/** The options of every project. */
const SHARED = {
  // With extra certificates, Node takes longer to start. The tests start it hundreds of times, and use no network.
  env: { ...ENV, NODE_EXTRA_CA_CERTS: '' },
  // Projects share compiled modules only if they have the same root.
  root: ROOT,
  fsModuleCache: true,
};

/** Whole runs of a lab's tests on a second solution: they take as long as those on the reference. */
const OTHER_SOLUTIONS = 'tests/another-solution.test.ts';

/** `netsplit verify` runs each lab's tests on both solutions as well: not twice where both are run. */
const ARE_LABS_VERIFIED = process.env['NETSPLIT_LABS_VERIFIED'] !== undefined;

/** Each lab's tests on its reference. */
const REFERENCES = 'tests/lab.test.ts';

/** Tests that replace a module with `vi.mock`. Each file needs a process of its own. */
const MOCKED = '*.mocked.test.ts';

/** The slowest test files of the packages that import no other package of ours than the simulator. */
const SLOW_IN_BASE = {
  simulator: ['all-faults', 'fork', 'readme', 'state-laws', 'value', 'trace/file', 'trace/state'],
  'packages/checkers': [
    'broadcast',
    'causal',
    'linearizability',
    'membership',
    'sequential',
    'session',
  ],
  'packages/explorer': ['bounds', 'eventually', 'readme', 'row-table', 'second-thread'],
};

/** The slowest test files of the packages that run labs. */
const SLOW_IN_HARNESS = {
  'packages/harness': ['fault-arbitraries', 'storm', 'swarm', 'test-program'],
};
const SLOW_IN_LANGUAGES = { 'packages/languages': ['first-contact', 'mistranslation'] };

/** The slow files of these workspaces, unless their workspace or one of these dependencies has changed. */
function unaffected(slow: Record<string, string[]>, dependencies: readonly string[]): string[] {
  return Object.entries(slow)
    .filter(([folder]) => !hasChanged(`${folder}/`, ...dependencies))
    .flatMap(([folder, names]) => names.map((name) => `${folder}/tests/${name}.test.ts`));
}

const UNAFFECTED = [
  ...unaffected(SLOW_IN_BASE, ['simulator/', 'package-lock.json']),
  ...unaffected(SLOW_IN_HARNESS, UNDER_EVERY_LAB),
  ...unaffected(SLOW_IN_LANGUAGES, [
    ...UNDER_EVERY_LAB,
    'labs/first-contact/',
    'labs/lamport-clocks/',
  ]),
];

const GRADER = ['packages/grader/', 'packages/cli/src/commands/grade', 'packages/cli/bin/'];

/** The slow tests of changing rosters and rounds, unless the grader, one of its commands' tests or a dependency has changed. */
const UNAFFECTED_ROSTERS = hasChanged(
  ...GRADER,
  'packages/cli/tests/grade',
  'packages/cli/tests/changing-roster',
  'package-lock.json',
)
  ? []
  : ['packages/cli/tests/grade-{changed-ids,dry-run,from,leavers,renumbered-rows}.test.ts'];

/** The tests of workspaces that `npm test` leaves out: those of instructors' and authors' tools and of other languages, and the slowest of the rest. */
const THOROUGH = [
  'packages/{grader,handout,languages,maelstrom,runtime}/tests/**/*',
  'packages/cli/tests/{autograder,bin,grade*,lab-bundle,new-mutant,outside-lab,record,survivors,verify-slips}',
  'packages/cli/tests/{*-failure*,command-line,diagnosis,threads/share-out,watch}',
  ...Object.entries({ ...SLOW_IN_BASE, ...SLOW_IN_HARNESS }).map(
    ([folder, names]) => `${folder}/tests/{${names.join()}}`,
  ),
].map((pattern) => `${pattern}.test.ts`);

const testsIn = (folder: string): string => `${folder}/tests/**/*.test.ts`;

/** Some tests of workspaces. Their files share processes: loading and optimizing hundreds of modules takes longer than most files run. */
function testsOf(
  name: string,
  include: string[],
  except: readonly string[] = [],
): TestProjectInlineConfiguration {
  return {
    test: {
      ...SHARED,
      name,
      include,
      exclude: [OTHER_SOLUTIONS, MOCKED, ...UNAFFECTED, ...except].map(
        (pattern) => `**/${pattern}`,
      ),
      isolate: false,
      // Properties run thousands of clusters, perhaps on a machine that is busy with something else.
      testTimeout: 120_000,
      hookTimeout: 120_000,
    },
  };
}

/** Three projects for all workspaces, unless the command asks for one of them: `vitest --project @netsplit/x`. */
function workspaces(): TestProjectInlineConfiguration[] {
  const folders = ['simulator', 'docs', ...foldersIn('packages'), ...foldersIn('labs')].filter(
    (folder) => existsSync(join(ROOT, folder, 'package.json')),
  );
  if (!process.argv.some((word) => /^(--project=)?@netsplit\//.test(word))) {
    return [
      ...(ARE_LABS_VERIFIED ? [] : [references()]),
      testsOf('workspaces', folders.map(testsIn), [...THOROUGH, REFERENCES]),
      testsOf('end-to-end:packages', THOROUGH, UNAFFECTED_ROSTERS),
    ];
  }
  return folders.map((folder) => {
    const manifest = readFileSync(join(ROOT, folder, 'package.json'), 'utf8');
    return testsOf((JSON.parse(manifest) as { name: string }).name, [testsIn(folder)]);
  });
}

/** These spend their time in the simulator. So Node.js loads the modules itself: vitest's loader makes each call of an import slower. */
function references(): TestProjectInlineConfiguration {
  const { test } = testsOf('labs', [`labs/*/${REFERENCES}`]);
  return {
    test: {
      ...test,
      setupFiles: ['tests/labs/watched-setup.ts'],
      experimental: { viteModuleRunner: false, nodeLoader: false },
    },
  };
}

/** Each lab's tests on right code of another structure. */
function otherSolutions(): TestProjectInlineConfiguration {
  return {
    test: {
      ...SHARED,
      name: 'end-to-end:solutions',
      dir: join(ROOT, 'labs'),
      include: [`*/${OTHER_SOLUTIONS}`],
      testTimeout: 360_000,
    },
  };
}

/** Some folders of `tests/`, whose files share processes. */
function suite(
  name: string,
  testTimeout: number,
  folders: readonly string[] = [name],
): TestProjectInlineConfiguration {
  return {
    test: {
      ...SHARED,
      name,
      dir: join(ROOT, 'tests'),
      include: folders.map((folder) => `${folder}/**/*.test.ts`),
      isolate: false,
      testTimeout,
      // A hook may run all commands of a file.
      hookTimeout: 5 * testTimeout,
      // What a busy machine is waited for; the default is a second.
      expect: { poll: { timeout: 30_000 } },
    },
  };
}

/** Slow test files in a folder of `tests/` are left out, unless their code, that folder or a dependency has changed. */
function leftOut(folder: string, names: readonly string[], code: readonly string[]): string[] {
  if (hasChanged(...code, `tests/${folder}/`, 'package-lock.json')) return [];
  return names.map((name) => `${folder}/${name}.test.ts`);
}

/** Chromium on a busy machine has lost a key press: a test that fails runs once more, and the summary says so. */
function browser(): TestProjectInlineConfiguration {
  const { test } = suite('end-to-end:browser', 60_000, ['browser']);
  const slow = ['accessible', 'broken', 'compare', 'editors', 'explain', 'steady'];
  const viewer = ['packages/viewer/', 'simulator/src/trace/'];
  return { test: { ...test, retry: 1, exclude: leftOut('browser', slow, viewer) } };
}

/** The imports are also looked at by `npm run check`: not twice where both are run. */
function architecture(): TestProjectInlineConfiguration {
  const { test } = suite('architecture', 15_000);
  const isChecked = process.env['NETSPLIT_IMPORTS_CHECKED'] !== undefined;
  return { test: { ...test, exclude: isChecked ? ['architecture/arrows.test.ts'] : [] } };
}

/** A lab's own files are left out if no change can affect them, and its variations also if the lab is not tried. */
function commands(): TestProjectInlineConfiguration {
  const folders = ['course', 'docs', 'handout', 'scale', ...JAILED];
  const { test } = suite('end-to-end:commands', 600_000, folders);
  const ofLabs = readdirSync(join(ROOT, 'labs')).flatMap((lab) => {
    if (!isLabAffected(lab)) return [`course/${lab}-*.test.ts`];
    return isTried(lab) ? [] : [`course/${lab}-variations.test.ts`];
  });
  const slow = ['interrupted', 'late-signal', 'seeds-tried', 'workers'];
  const large = leftOut('scale', ['scale'], ['simulator/']);
  return {
    test: { ...test, exclude: [...ofLabs, ...large, ...leftOut('grading', slow, GRADER)] },
  };
}

/** An installation may ask the registry, so it keeps the machine's certificates. */
function archive(): TestProjectInlineConfiguration {
  const { test } = suite('end-to-end:archive', 600_000, ['package']);
  return { test: { ...test, env: ENV } };
}

/** The site is built once, before its tests. They use the browser, and get a second try like its own. */
function site(): TestProjectInlineConfiguration {
  const { test } = suite('end-to-end:site', 240_000, ['site']);
  return { test: { ...test, retry: 1, globalSetup: [join(ROOT, 'tests/site/build.ts')] } };
}

const foldersIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `${folder}/${entry.name}`)
    .sort();

/** A student's machine need not have a browser that a test can drive; where one is required, its tests fail without. */
const canBrowse =
  findChromium() !== undefined || process.env['NETSPLIT_BROWSER_REQUIRED'] !== undefined;
if (!canBrowse) {
  console.log('No Chromium or Chrome here: the viewer’s browser tests are left out.\n');
}

/** The same with what the grader's jail is made of. */
const canJail =
  (process.env['PATH'] ?? '').split(delimiter).some((place) => existsSync(join(place, 'bwrap'))) ||
  process.env['NETSPLIT_JAIL_REQUIRED'] !== undefined;
if (!canJail) console.log('No bubblewrap here: the tests of the grader’s jail are left out.\n');

const JAILED = canJail ? ['equality', 'grading', 'hostile'] : [];

// The projects named `end-to-end:…` are what `npm test` leaves to `npm run test:end-to-end`.
export default defineConfig({
  test: {
    // Many tests wait for a process or a browser, so one more worker keeps the processors busy.
    maxWorkers: availableParallelism() + 1,
    projects: [
      ...workspaces(),
      {
        test: {
          ...SHARED,
          name: 'mocked',
          include: [`packages/*/tests/**/${MOCKED}`],
          testTimeout: 120_000,
        },
      },
      architecture(),
      suite('determinism', 60_000),
      ...(ARE_LABS_VERIFIED ? [] : [otherSolutions()]),
      // Projects run in the order of their names. This one is the longest file, and must not come last.
      archive(),
      commands(),
      site(),
      ...(canBrowse ? [browser()] : []),
    ],
  },
});
