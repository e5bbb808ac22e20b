/** Carries a result with its remarks from one thread to another, as JSON text. Its published JSON has no remarks. */

import { unpublished } from '../../../base/messages/rendered';
import { type Remark, type Remarked, remarksOf } from './remark';

type Answer = Remarked & { readonly outcome: Remarked };
type Carried = { readonly carried?: readonly [ofResult: readonly Remark[], ofOutcome: readonly Remark[]] };

export function toRemarkedJson(result: Answer): string {
  return JSON.stringify({ ...result, carried: [remarksOf(result), remarksOf(result.outcome)] });
}

export function fromRemarkedJson<Result extends Answer>(json: string): Result {
  const { carried: [ofResult, ofOutcome] = [[], []], ...rest }: Carried & Answer = JSON.parse(json);
  return {
    ...rest,
    [unpublished]: ofResult,
    outcome: { ...rest.outcome, [unpublished]: ofOutcome },
  } as Result;
}
