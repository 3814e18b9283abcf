import { ModelSpace } from './model/model-space.ts';
import type { Model } from './model/model.ts';
import { OrderMatters } from './model/order-check.ts';
import type { SearchOptions } from './search/options.ts';
import type { SearchResult } from './search/result.ts';
import { Search } from './search/search.ts';

/**
 * Explores a model, completely or up to a bound. One that never ends is explored until memory runs short, and what was
 * found so far is the result: `bound` is `memory`.
 *
 * @throws {SpaceFailure} if the model throws, or returns data that is not plain
 */
export function explore<State, Action>(
  model: Model<State, Action>,
  options: SearchOptions = {},
): SearchResult<State, Action> {
  const searched = (keepsOrder?: boolean): SearchResult<State, Action> => {
    const search = new Search(new ModelSpace(model, { keepsOrder, checksOrder: true }), options);
    search.advance();
    return search.result();
  };
  try {
    return searched();
  } catch (error) {
    if (error instanceof OrderMatters) return searched(true);
    throw error;
  }
}
