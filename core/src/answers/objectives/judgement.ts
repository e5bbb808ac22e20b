/** Defines the result of judging one objective of a plan. */

import type { Message } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Shortfall } from '../../model/capacity/judge';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, verdictOf } from '../../model/results/verdict';

export interface Judgement {
  readonly status: 'met' | 'missed' | 'unknown';
  /**
   * One sentence without a mark or a full stop. It says where and by how much the objective is missed, or what is
   * unknown.
   */
  readonly message: Message;
  /**
   * The cause of a miss. `capacity`: see `shortfall`. `quorum`: Regions lose their quorum. `service`: PD or TiDB is
   * lost.
   */
  readonly cause?: 'capacity' | 'quorum' | 'service' | 'time';
  /** The missing information that would decide an unknown objective. */
  readonly missing?: 'places' | 'hardware' | 'workload' | 'measurement';
  /** For an unknown objective that zones guessed from subnets would decide, true if it is met with those zones. */
  readonly likelyHolds?: boolean | undefined;
  /** The path of the failure that decides the objective. */
  readonly failure?: string | undefined;
  readonly shortfall?: Shortfall;
}

/** Returns the verdict on one objective. */
export function judgedOutcome({ status, message }: Judgement, what: string): Unrendered<AnswerOutcome> {
  const found = status === 'met' ? undefined : trouble(status === 'missed' ? 'failed' : 'unknown', message);
  return verdictOf([{ what: `objectives.${what}`, trouble: found }], [message]);
}
