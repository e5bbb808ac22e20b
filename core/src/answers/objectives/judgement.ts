/** Defines the result of judging one objective of a plan. */

import type { Message } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Shortfall } from '../../model/capacity/judge';
import type { AnswerOutcome, ObjectiveName } from '../../model/results/outcome';
import { type Trouble, trouble, verdictOf } from '../../model/results/verdict';

export interface ObjectiveJudgement {
  readonly status: 'met' | 'missed' | 'unknown';
  /**
   * One sentence without a status symbol or a full stop. It says where and by how much the objective is missed, or
   * what is unknown.
   */
  readonly message: Message;
  /**
   * The cause of a miss: a resource is short (`capacity`), Regions lose their quorum (`quorum`), PD or TiDB is lost
   * (`service`), something takes too long (`time`), or a restore does not fit on a disk (`space`).
   */
  readonly cause?: 'capacity' | 'quorum' | 'service' | 'time' | 'space';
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
  /** A warning that gives the mark, if the objective is missed only later, or only by a wider reading of it. */
  readonly caveat?: Trouble;
  /** For the cause `space`: the number of TiKV on which the restore would fit. */
  readonly fitsWith?: number;
  /** What ends the miss or the caveat, in whole sentences, if no order of nodes does. */
  readonly cure?: Message;
}

/** Returns the verdict on one objective. */
export function judgedOutcome(
  { status, message, unproved, caveat }: ObjectiveJudgement,
  objective: ObjectiveName,
): Unrendered<AnswerOutcome> {
  const objectiveTrouble =
    status === 'met' ? undefined : trouble(status === 'missed' ? 'failed' : 'unknown', message);
  return verdictOf(
    [{ what: `objectives.${objective}`, trouble: unproved ?? caveat ?? objectiveTrouble }],
    [message],
  );
}
