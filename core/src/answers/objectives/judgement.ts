/** Defines the result of judging one objective of a plan. */

import type { Message } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Shortfall } from '../../model/capacity/judge';
import type { AnswerOutcome, ObjectiveName } from '../../model/results/outcome';
import { type Trouble, trouble, verdictOf } from '../../model/results/verdict';

export interface Judgement {
  readonly status: 'met' | 'missed' | 'unknown';
  /**
   * One sentence without a status symbol or a full stop. It says where and by how much the objective is missed, or
   * what is unknown.
   */
  readonly message: Message;
  /**
   * The cause of a miss: a resource is short (`capacity`), Regions lose their quorum (`quorum`), PD or TiDB is lost
   * (`service`), or something takes too long (`time`).
   */
  readonly cause?: 'capacity' | 'quorum' | 'service' | 'time';
  /** The missing information that would decide an unknown objective. `places` means the locations of the nodes. */
  readonly missing?: 'places' | 'hardware' | 'workload' | 'measurement';
  /**
   * Whether the objective would be met if each subnet were a zone. It is set only if the missing zones are the sole
   * reason for the status `unknown`.
   */
  readonly likelyHolds?: boolean | undefined;
  /** The failure domain whose loss decides the objective, such as `zone=z1`. */
  readonly failure?: string | undefined;
  /** The resource that is short, for the cause `capacity`. */
  readonly shortfall?: Shortfall;
  /** Set if the objective is missed only by a guess. This trouble then gives its mark and its words. */
  readonly unproved?: Trouble;
}

/** Returns the verdict on one objective. */
export function judgedOutcome(
  { status, message, unproved }: Judgement,
  objective: ObjectiveName,
): Unrendered<AnswerOutcome> {
  const objectiveTrouble =
    status === 'met' ? undefined : trouble(status === 'missed' ? 'failed' : 'unknown', message);
  return verdictOf([{ what: `objectives.${objective}`, trouble: unproved ?? objectiveTrouble }], [message]);
}
