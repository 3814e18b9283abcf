import { chunkSize } from '../chunk-size.ts';
import { jobs } from '../jobs.ts';
import { NotSimulated, SimulatedPromise } from '../promise.ts';
import { Steps } from '../steps.ts';

/** Gives the bytes of a body when they are read, or throws the error of reading them. */
export type Source = () => Buffer;

function refuseStream(): never {
  throw new NotSimulated('piping a body', 'use for await, getReader(), text() or json()');
}

/** The property `body`. It can be read once. */
export class BodyStream {
  isUsed = false;
  readonly source: Source;
  readonly pipeThrough = refuseStream;
  readonly pipeTo = refuseStream;
  readonly tee = refuseStream;

  constructor(source: Source) {
    this.source = source;
  }

  take(): Buffer {
    if (this.isUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.isUsed = true;
    return this.source();
  }

  cancel(): SimulatedPromise<void> {
    this.isUsed = true;
    return SimulatedPromise.resolve();
  }

  getReader() {
    // The body counts as used only from the first read on.
    let begun: Steps | undefined;
    const chunks = () => (begun ??= this.values());
    const { promise: closed, resolve } = SimulatedPromise.withResolvers<void>();
    const noting = (step: IteratorResult<unknown>) => {
      if (step.done === true) resolve();
      return step;
    };
    return {
      closed,
      read: () => chunks().next().then(noting),
      cancel: () => chunks().return().then(noting),
      releaseLock: () => {},
    };
  }

  values(): Steps {
    return new Steps((steps) => {
      try {
        const bytes = this.take();
        for (let at = 0; at < bytes.length; at += chunkSize.bytes)
          steps.add(new Uint8Array(bytes.subarray(at, at + chunkSize.bytes)));
        jobs.allowForChunks(Math.floor(bytes.length / chunkSize.bytes));
        steps.end();
      } catch (error) {
        steps.fail(error);
      }
      return () => {};
    });
  }

  [Symbol.asyncIterator](): Steps {
    return this.values();
  }
}
