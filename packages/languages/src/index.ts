// A program in any language as the code under test: its process hosts the nodes of simulated clusters.
export { openProgram, type ProgramSubject } from './open-program.ts';
export { ProgramFailed } from './program-failed.ts';
export { PROTOCOL_VERSION, protocolSchema } from './protocol.ts';
export { checkConformance } from './conform.ts';
// The languages that have a library. Their names and files are in the entry `./language`, which loads nothing else.
export { PYTHON_LIBRARY } from './libraries.ts';
export { writeStarter } from './starter/starter.ts';
export { hashOfProgram, programIn } from './build.ts';
export { completed } from './starter/completed.ts';
export { placeOfFileUse, placeOfOutsideImport } from './flaws/file-use.ts';
export { adviceIn } from './advice.ts';
// For a host that starts the processes itself: the grader's jail.
export { Program, type ProgramProcess } from './program.ts';
export { ProcessSlots } from './process-slots.ts';
export { ProgramNodes } from './program-node.ts';
export { programSubject } from './program-subject.ts';
