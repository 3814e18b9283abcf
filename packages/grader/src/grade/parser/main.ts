// Parses a submission, and exits with 0 if the parser returns. The grader parses it again to report errors.
import { Worker } from 'node:worker_threads';
import { SubjectError } from '@netsplit/harness';
import { bundleCode, contractOf } from '@netsplit/harness/host';

// The parser may hang this thread, so another thread ends the process when the grader has ended.
const orphaned = `setInterval(() => {
  if (process.ppid !== ${process.ppid}) process.kill(process.pid, 'SIGKILL');
}, 500)`;
new Worker(orphaned, { eval: true }).unref();

const [labDir = '', realLabDir = ''] = process.argv.slice(-2);
try {
  await bundleCode({ labDir, source: 'src', contract: await contractOf(realLabDir) });
} catch (error) {
  if (!(error instanceof SubjectError)) process.exit(1);
}
process.exit(0);
