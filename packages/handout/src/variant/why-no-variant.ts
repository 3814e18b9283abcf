import type { Lab } from '@netsplit/course';
import { HandoutRefused } from '../handout-refused.ts';
import { filesToVary, refuseUsedNames, withChanges } from './apply-variant.ts';
import { type Points, pointsOf } from './variation-points.ts';

/** The first reason why `handout --variant` would refuse a lab in some term. */
export async function whyNoVariant(lab: Lab): Promise<string | undefined> {
  try {
    const points = pointsOf(lab);
    if (points === undefined) return undefined;
    const files = await filesToVary(lab);
    const names = Object.values(points.names).flat();
    refuseUsedNames(lab, files, new Map(names.map((name) => [name, name])));
    for (const chosen of selections(points)) {
      const behaviours = chosen.map((one) => ({ ...one, number: one.number?.[0] }));
      withChanges(lab, files, { names: new Map(), behaviours });
    }
    return undefined;
  } catch (error) {
    if (error instanceof HandoutRefused) return error.message;
    throw error;
  }
}

/** All behaviours, and all but each optional one: a diff may fit only after another. */
function selections({ behaviours }: Points): readonly Points['behaviours'][] {
  const optional = behaviours.filter(({ sometimes }) => sometimes);
  return [behaviours, ...optional.map((omitted) => behaviours.filter((one) => one !== omitted))];
}
