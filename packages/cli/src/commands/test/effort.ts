import type { TestVerdict } from '@netsplit/course';
import type { TestResult, TestRun } from '@netsplit/harness';

/** How a run of a test differed from the usual one, as a student's progress keeps it. */
export type Effort = Pick<TestVerdict, 'isEased' | 'options'>;

export function effortOf(
  { kind, explored, isOverLimit }: TestResult,
  how: Pick<TestRun, 'runs' | 'faultSet' | 'states' | 'twice'>,
  usualRuns: number,
): Effort {
  const { runs = usualRuns, faultSet = 'swarm', states, twice } = how;
  const isProperty = kind === 'property';
  const hasFewerCases = isProperty
    ? runs < usualRuns || faultSet === 'lite'
    : explored?.isShortened === true;
  const isEased = hasFewerCases || isOverLimit === true;
  const options = [
    isProperty && runs !== usualRuns && `--runs ${runs}`,
    isProperty && faultSet !== 'swarm' && `--faults ${faultSet}`,
    kind === 'exhaustive' && states !== undefined && `--states ${states}`,
    twice === true && '--twice',
  ].filter((option) => option !== false);
  return { ...(isEased && { isEased }), ...(options.length > 0 && { options: options.join(' ') }) };
}
