import { describeSteps } from '@netsplit/checkers';

/** A key as the isolation checker prints it: in quotes if it could be taken for a part of the sentence. */
export function keyText(key: string): string {
  const steps = [{ kind: 'read', key }] as const;
  const text = describeSteps({ id: '', process: '', outcome: 'info', steps });
  return text.slice('read '.length, text.lastIndexOf(' → '));
}
