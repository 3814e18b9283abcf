import { BorrowedStatements } from './borrowed-statements.ts';
import { conditionEdits } from './condition-edits.ts';
import type { Edit } from './edit.ts';
import { expressionEdits } from './expression-edits.ts';
import type { Jury } from './jury.ts';
import { languageEdits } from './language-edits.ts';
import type { Place } from './probed-bundle.ts';
import { statementEdits } from './statement-edits.ts';
import { SimilarVariables } from './variable-edits.ts';
import type { KnownCheck, Versions } from './versions.ts';

export interface Candidate {
  readonly edit: Edit;
  /** Only tests that reach this place can notice the edit. */
  readonly place: Place;
  readonly score: number;
}

/**
 * The edits that may change all failing runs, the likeliest first. A statement, or a result of a condition, is suspect if many failing
 * tests reach it, and few passing ones (the Ochiai coefficient).
 */
export function candidatesFor(
  { text, nodes, probed }: Versions,
  failed: KnownCheck,
  jury: Jury,
): Candidate[] {
  const suspicionOf = (place: Place): number => {
    const { failing, passing } = jury.reaching(place);
    return failed.reaches(place) ? failing / Math.sqrt(failing + passing) : 0;
  };
  const borrowed = new BorrowedStatements(nodes, text);
  const variables = new SimilarVariables(nodes, text);
  return nodes
    .flatMap((own) => {
      const { node, position } = own;
      const places = probed.placesOf(node);
      if (!failed.reaches(places.place)) return [];
      return [
        ...conditionEdits(node, text),
        ...languageEdits(node, position, text),
        ...expressionEdits(node, text),
        ...variables.insteadOf(own),
        ...statementEdits(node, position, text),
        ...borrowed.around(own),
      ].map((edit) => {
        const { needs } = edit;
        const result = needs && probed.placesOf(needs.condition).own?.[`${needs.result}`];
        const signs = result === undefined ? [places.place, ...places.results] : [result];
        const score = edit.weight * Math.max(...signs.map(suspicionOf));
        return { edit, place: result ?? places.place, score };
      });
    })
    .filter(({ score, place }) => score > 0 && jury.failing.every((check) => check.reaches(place)))
    .sort((one, other) => other.score - one.score);
}
