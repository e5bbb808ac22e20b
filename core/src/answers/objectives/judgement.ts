/** What is known about one objective of a plan. */

import type { Language, Message } from '../../base/messages/message';
import type { Shortfall } from '../../model/capacity/judge';
import { type AnswerOutcome, outcomeOf } from '../../model/results/outcome';

export interface Judgement {
  readonly status: 'met' | 'missed' | 'unknown';
  /** One sentence without a mark or a full stop: where and by how much it is missed, or what is unknown. */
  readonly message: Message;
  /** Of a miss. `capacity`: see `shortfall`. `quorum`: Regions lose theirs. `service`: PD or TiDB is gone. */
  readonly cause?: 'capacity' | 'quorum' | 'service' | 'time';
  /** What would decide an unknown objective. */
  readonly missing?: 'places' | 'hardware' | 'workload' | 'measurement';
  /** The failure that decides. */
  readonly failure?: string | undefined;
  readonly shortfall?: Shortfall;
}

const statuses = { met: 'ok', missed: 'failed', unknown: 'unknown' } as const;

export function judgedOutcome({ status, message }: Judgement, language: Language): AnswerOutcome {
  return outcomeOf(statuses[status], language, message);
}
