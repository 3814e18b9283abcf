import { batch, computed, signal } from '@preact/signals';
import type { RunModel } from '../../model/run-model.ts';
import { Matches, matchFrom, Search } from '../../model/search.ts';
import type { Actions } from './actions.ts';
import type { Navigation } from './navigation.ts';
import type { Runs } from './runs.ts';

/** Number of events that are searched before the page can handle input again. */
const SLICE = 1500;

/** A search and its matches. */
export class Searching {
  readonly query = signal('');
  /** The matching positions so far, in order. */
  readonly found = signal<readonly number[]>([]);
  readonly isDone = signal(true);
  /** Increases each time the reader opens the search field. */
  readonly wanted = signal(0);
  /** The matches whose row in the list shows the searched words. They come first. */
  readonly #headlines = signal<readonly number[]>([]);
  /** All matches in the order in which the reader visits them. */
  readonly #order = computed(() => {
    const first = new Set(this.#headlines.value);
    return [...first, ...this.found.value.filter((at) => !first.has(at))];
  });
  /** The number of the match at the cursor, counted from 1. 0 if the cursor is not on a match. */
  readonly place = computed(() => this.#order.value.indexOf(this.#navigation.cursor.value) + 1);
  readonly actions: Actions;
  /** The reader has not visited a match of this search yet. */
  #isNew = true;
  /** The first move of a search, while it waits for more matches. */
  #waiting: { readonly by: 1 | -1; readonly at: number } | undefined;
  readonly #runs: Runs;
  readonly #navigation: Navigation;
  readonly #searches = new WeakMap<RunModel, Search>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(runs: Runs, navigation: Navigation) {
    this.#runs = runs;
    this.#navigation = navigation;
    this.actions = {
      search: () => {
        this.wanted.value += 1;
      },
      'next-match': () => this.go(1),
      'previous-match': () => this.go(-1),
    };
    runs.model.subscribe(() => this.#start());
  }

  set(query: string): void {
    this.#isNew = true;
    this.query.value = query;
    this.#start();
  }

  /** Moves to the next or previous match. */
  go(by: 1 | -1): void {
    const order = this.#order.peek();
    const at = this.#navigation.cursor.peek();
    const headlines = this.#headlines.peek();
    const isKnown = this.isDone.peek() || (by === 1 && (headlines.at(-1) ?? at) > at);
    // A reader who asks a second time gets the best match so far.
    this.#waiting = this.#isNew && !isKnown && this.#waiting === undefined ? { by, at } : undefined;
    if (this.#waiting !== undefined) return;
    // A new search starts at the first match, even if the cursor is already on another match.
    const here = this.#isNew ? -1 : order.indexOf(at);
    this.#isNew = false;
    const to =
      here === -1
        ? matchFrom(headlines.length > 0 ? headlines : order, at, by)
        : order.at((here + by) % order.length);
    if (to !== undefined) this.#navigation.seek(to);
  }

  #start(): void {
    clearTimeout(this.#timer);
    this.#waiting = undefined;
    const model = this.#runs.model.peek();
    const matcher = model && this.#searchOf(model).matcher(this.query.peek());
    this.found.value = [];
    this.#headlines.value = [];
    this.isDone.value = matcher === undefined;
    if (model === undefined || matcher === undefined) return;
    const matches = new Matches(matcher, model.count);
    const isHeadline = this.#searchOf(model).headlines(this.query.peek());
    const look = (): void => {
      const known = matches.found.length;
      const isMore = matches.look(SLICE);
      this.found.value = [...matches.found];
      const headlines = matches.found.slice(known).filter(isHeadline);
      if (headlines.length > 0) {
        this.#headlines.value = [...this.#headlines.peek(), ...headlines];
      }
      this.isDone.value = !isMore;
      const waiting = this.#waiting;
      this.#waiting = undefined;
      if (waiting?.at === this.#navigation.cursor.peek()) this.go(waiting.by);
      // In a batch, so that a screen is drawn after the cursor has moved.
      if (isMore) this.#timer = setTimeout(() => batch(look));
    };
    look();
  }

  #searchOf(model: RunModel): Search {
    const search = this.#searches.get(model) ?? new Search(model);
    this.#searches.set(model, search);
    return search;
  }
}
