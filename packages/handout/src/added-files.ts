import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';

const OWN_FOLDERS = ['docs', 'labs', 'node_modules', 'offline', 'packages', 'simulator'];
/** Code that somebody tried out, and the files of editors and file managers. */
const DISPOSABLE = /^labs\/[^/]+\/src\/|(^|\/)\./;

/** The paths that people have added to a handout: folders at its top, and other files that its first commit does not have. */
export function addedTo(handout: string): string[] {
  const folders = readdirSync(handout, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !OWN_FOLDERS.includes(entry.name))
    .map(({ name }) => name);
  const files = addedFiles(handout).filter((path) => !folders.includes(path.split('/')[0] ?? ''));
  return [...folders, ...files].filter((path) => !DISPOSABLE.test(path));
}

/** Empty if the handout has no git history. */
function addedFiles(handout: string): string[] {
  const git = (...args: string[]): string[] => {
    const { status, stdout } = spawnSync('git', ['--git-dir=.git', '--work-tree=.', ...args], {
      cwd: handout,
      encoding: 'utf8',
      maxBuffer: 64 * 1024 * 1024,
    });
    return status === 0 ? stdout.split(/[\0\n]/).filter((line) => line !== '') : [];
  };
  const [first] = git('rev-list', '--max-parents=0', '--first-parent', 'HEAD');
  if (first === undefined) return [];
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', '--diff-filter=A', first),
    // People tell git to ignore rosters and hand-ins, so its rules do not count here.
    ...git('ls-files', '-z', '--others', '-x', 'node_modules', '-x', '.*', '-x', '*.tsbuildinfo'),
  ];
}
