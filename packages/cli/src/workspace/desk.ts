import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import {
  type Catalogue,
  type CourseHome,
  findCourseHome,
  findLab,
  findLabs,
  type HandoutMarker,
  type Lab,
  labHolding,
  type LabSearch,
  nearest,
  type CoursePath,
  lastOnPath,
  type NextStep,
  nextStep,
  ProgressFile,
  readHandoutMarker,
  readPaths,
  type Readings,
  readReadings,
} from '@netsplit/course';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Terminal } from '../terminal/terminal.ts';
import { OWN_CLONE, OWN_COURSE } from './own-course.ts';
import { InputError, UsageError } from '../errors.ts';

/** The advice where the package is installed, and there is no course. */
export const NO_COURSE_HINT =
  'Run this in the folder of a course, or begin one: npx netsplit begin my-course';

/** A student's desk: the course around the working folder, its labs, and what the student keeps in `.netsplit`. */
export class Desk {
  readonly cwd: string;
  readonly home: CourseHome;
  readonly #terminal: Terminal;
  #search: LabSearch | undefined;
  readonly #progress = new Map<string, ProgressFile>();

  constructor(cwd: string, terminal: Terminal) {
    this.cwd = cwd;
    this.#terminal = terminal;
    this.home = findCourseHome(cwd, OWN_CLONE) ?? { dir: cwd, whole: true };
  }

  /** The labs of the course in order. A lab that cannot be read is reported and left out. */
  get labs(): readonly Lab[] {
    if (this.#search === undefined) {
      this.#search = findLabs(this.home);
      for (const error of this.#search.broken) this.#terminal.aside(error.message);
    }
    return this.#search.labs;
  }

  /** The marker file of a handout; undefined in any other course. */
  get handout(): HandoutMarker | undefined {
    return readHandoutMarker(this.home.dir);
  }

  /** The marker of the handout that has this lab. A lab that is in no course counts as one of this course. */
  handoutOf(lab: Lab): HandoutMarker | undefined {
    const home = findCourseHome(lab.dir);
    return home?.whole === true ? readHandoutMarker(home.dir) : this.handout;
  }

  /** The labs of the course. @throws {CourseFileError} if one cannot be read */
  get soundLabs(): readonly Lab[] {
    const { labs, broken } = findLabs(this.home);
    if (broken[0] !== undefined) throw broken[0];
    return labs;
  }

  /**
   * Returns the lab of this name. Without a name: the lab that the working folder is in, else the last one
   * worked on, else the next one.
   */
  lab(name?: string): Lab {
    if (name !== undefined) return this.labNamed(name) ?? this.#unknownLab(name);
    const here = labHolding(this.cwd);
    if (here !== undefined) return here;
    const progress = this.homeProgress.read();
    const last = this.labs.find((lab) => lab.name === progress.lastLab);
    const lab = last ?? this.next()?.lab ?? this.labs[0];
    if (lab === undefined) {
      throw new InputError(
        `There is no lab in ${this.home.dir}.`,
        'Run this in the folder of the course, or name a lab.',
      );
    }
    return lab;
  }

  labNamed(name: string): Lab | undefined {
    return findLab(this.home, name, this.cwd);
  }

  #unknownLab(name: string): never {
    const commands = this.labs
      .filter(({ manifest }) => manifest.scenarios.some(({ id }) => id === name))
      .map((lab) => `npx netsplit simulate ${lab.name} --scenario ${name}`);
    if (commands.length > 0)
      throw new UsageError(
        `"${name}" is a scenario, not a lab.`,
        `Name its lab, too: ${commands.join(', or ')}`,
      );
    const names = this.labs.map((lab) => lab.name);
    const meant = nearest(name, names);
    throw new UsageError(
      `There is no lab "${name}".${meant === undefined ? '' : ` Did you mean ${meant}?`}`,
      names.length > 0
        ? `The labs are: ${names.join(', ')}. A path to a lab’s folder will do too.`
        : NO_COURSE_HINT,
    );
  }

  get homeProgress(): ProgressFile {
    return this.#progressIn(this.home.dir);
  }

  /**
   * The progress on a lab, which is stored in the lab's course. A lab named by a path may belong to another
   * course.
   */
  progressOf(lab: Lab): ProgressFile {
    return this.#progressIn(homeOf(lab));
  }

  #progressIn(dir: string): ProgressFile {
    let file = this.#progress.get(dir);
    if (file === undefined) {
      file = new ProgressFile(join(dir, '.netsplit', 'progress.json'), (words) =>
        this.#terminal.aside(words),
      );
      this.#progress.set(dir, file);
    }
    return file;
  }

  /** The works that labs refer to; empty if the catalogue cannot be read. */
  catalogue(): Catalogue {
    // Only `verify` reports a broken catalogue. Students still see ids and sections.
    return unlessBroken(() => this.soundReadings().works) ?? new Map<string, never>();
  }

  /** The readings of the course. If they cannot be read, the error is printed once, and there are none. */
  readings(): Readings {
    const report = (error: Error): void => this.#terminal.noticeOnce(error.message);
    return unlessBroken(() => this.soundReadings(), report) ?? NO_READINGS;
  }

  /** The readings of the course. @throws {CourseFileError} if they cannot be read */
  soundReadings(): Readings {
    return readReadings(this.#readingsFolder);
  }

  /** The next unsolved part on the paths of the course, else of the first unsolved lab that is on no path. */
  next(): NextStep | undefined {
    return nextStep(this.labs, this.homeProgress.read(), this.#paths);
  }

  /** The next step, if the student has followed the paths up to this part and they go on in another lab. */
  nextElsewhere(lab: Lab, part: string): NextStep | undefined {
    const last = lastOnPath(this.#paths, this.labs, this.homeProgress.read());
    const next = last?.lab === lab.name && last.parts.includes(part) ? this.next() : undefined;
    return next?.lab.name === lab.name ? undefined : next;
  }

  get #paths(): readonly CoursePath[] {
    return unlessBroken(() => readPaths(this.#readingsFolder)) ?? [];
  }

  get #readingsFolder(): string {
    // A lab outside of a course uses the catalogue that came with this command.
    const own = join(this.home.dir, 'docs', 'readings');
    return this.home.whole && existsSync(own) ? own : join(OWN_COURSE, 'docs', 'readings');
  }

  /** The word that names a lab in a command: its name if that finds it from here, else its path. */
  wordFor(lab: Lab): string {
    const isFound = this.labNamed(lab.name)?.dir === lab.dir;
    return isFound ? lab.name : this.pathWord(lab.dir);
  }

  /** A path as one word of a command. */
  pathWord(path: string): string {
    return shellWord(this.shown(path));
  }

  /** A path as the user would type it. */
  shown(path: string): string {
    const short = relative(this.cwd, path);
    return short === '' ? '.' : short.startsWith('..') && short.length > path.length ? path : short;
  }
}

const NO_READINGS: Readings = { works: new Map(), topics: [], planned: [], paths: [], ideas: [] };

function unlessBroken<Result>(
  read: () => Result,
  report: (error: Error) => void = () => {},
): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'CourseFileError') throw error;
    report(error);
    return undefined;
  }
}

/** The folder whose `.netsplit` holds what the student keeps for this lab. */
export function homeOf(lab: Lab): string {
  return findCourseHome(lab.dir)?.dir ?? lab.dir;
}

/** Where the traces of a lab's failures are kept. */
export const failuresOf = (lab: Lab): string => join(homeOf(lab), '.netsplit', 'failures');
