// For a host that runs a lab's code in another process: the code as text, and the lab's contract.
export { bundleCode, type BundledSubject } from './subject/load.ts';
export type { Bundle } from './subject/bundle.ts';
export type { ExportFacts } from './subject/facts.ts';
export { type MissingExports, throwIfMissing } from './subject/roles.ts';
export { NO_ERROR } from './subject/thrown.ts';
export { contractOf, mistranslationOf, pictureOf } from './subject/load-subject.ts';
export { allowSources, importLabFile } from './subject/lab-file.ts';
// The syntax of a contract, for starters in other languages.
export { child, children, parse, type SyntaxNode } from './subject/syntax/syntax.ts';
// To find a test that does not wait for its cluster.
export { droppedCalls } from './subject/syntax/dropped-calls.ts';
export { factoryOf } from './contract/given-node.ts';
// For a host whose loops watch the time themselves.
export { addCodeToLoops } from './reach/loops.ts';
export { parseScript } from './reach/script.ts';
// Failure reports, as in the student's own terminal.
export { reportFailure, type ReportOptions } from './report/report-failure.ts';
// To tell whether a student had the grader's tests.
export { handedOutLabHash, isHashOfLab } from './subject/lab-hash.ts';
