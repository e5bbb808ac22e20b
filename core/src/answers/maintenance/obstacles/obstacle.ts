/** Defines what keeps the steps of a stop from working as planned, although the cluster could spare the nodes. */

import type { Message } from '../../../base/messages/message';
import type { ClusterAccess } from '../../actions/action';
import type { StopBreach } from '../../conditions/stop-breaches';

/** Something for the user to do outside the steps of the waves. Its commands call no shell function. */
export interface SideStep {
  readonly title: Message;
  readonly commands?: (access: ClusterAccess) => string[];
}

/** A breach that may have its own words. Otherwise they follow from its condition. */
export interface StopObstacle extends StopBreach {
  /** The cause and its effect, in whole sentences. */
  readonly harm?: Message;
  readonly cure?: SideStep;
}
