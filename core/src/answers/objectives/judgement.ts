/** What is known about one objective of a plan. */

import type { Message } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Shortfall } from '../../model/capacity/judge';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, verdictOf } from '../../model/results/verdict';

export interface Judgement {
  readonly status: 'met' | 'missed' | 'unknown';
  /** One sentence without a mark or a full stop: where and by how much it is missed, or what is unknown. */
  readonly message: Message;
  /** Of a miss. `capacity`: see `shortfall`. `quorum`: Regions lose theirs. `service`: PD or TiDB is gone. */
  readonly cause?: 'capacity' | 'quorum' | 'service' | 'time';
  /** What would decide an unknown objective. */
  readonly missing?: 'places' | 'hardware' | 'workload' | 'measurement';
  /** Of an unknown objective that the zones by subnet decide: whether it is met with them. */
  readonly likelyHolds?: boolean | undefined;
  /** The failure that decides. */
  readonly failure?: string | undefined;
  readonly shortfall?: Shortfall;
}

/** The verdict on one objective. */
export function judgedOutcome({ status, message }: Judgement, what: string): Unrendered<AnswerOutcome> {
  const found = status === 'met' ? undefined : trouble(status === 'missed' ? 'failed' : 'unknown', message);
  return verdictOf([{ what: `objectives.${what}`, trouble: found }], [message]);
}
