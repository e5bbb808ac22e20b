import type { Message } from '../../../base/messages/message';
import { parseFile } from '../../../base/text/parse';
import { readPlan } from './read';

/** The first error that the reader finds in the text of a plan. */
export function firstPlanError(text: string): Message | undefined {
  const { findings } = readPlan(parseFile('topology.plan.yaml', text));
  return findings.find(({ severity }) => severity === 'error')?.message;
}
