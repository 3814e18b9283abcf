import { computed, signal } from '@preact/signals';
import type { ForkId } from '../../model/forks.ts';
import type { OpenRun } from './open-run.ts';

/** The page's part in a class, in which readers' pages follow the presenter's page. */
export class Classroom {
  /** On the presenter's page: the address for readers. */
  readonly readersUrl = signal<string | undefined>(undefined);
  readonly isFollowing = signal(false);
  /** On a reader's page: the presenter's latest position. */
  readonly presenter = signal<{ readonly fork: ForkId; readonly n: number } | undefined>(undefined);
  /** Whether the reader looks at another event than the presenter. */
  readonly isAway = computed(() => {
    const { value: place } = this.presenter;
    const { value: event } = this.#open.navigation.event;
    if (place === undefined || event === undefined) return false;
    return place.fork !== this.#open.runs.fork.value?.id || place.n !== event.n;
  });
  readonly #open: OpenRun;

  constructor(open: OpenRun) {
    this.#open = open;
  }

  /** Moves the cursor to the presenter's position, if that is known. */
  catchUp(): void {
    const place = this.presenter.peek();
    if (place === undefined) return;
    this.#open.playback.pause();
    this.#open.navigation.seekIn(place.fork, place.n);
  }
}
