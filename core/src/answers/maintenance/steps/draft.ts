/** Defines a step whose commands do not have their setup yet. */

import type { Wording } from '../../../base/messages/message';
import type { ClusterAccess } from '../../actions/action';

export interface WaveStepDraft {
  readonly title: Wording;
  /** The commands. Each runs only if those before it have succeeded. */
  readonly chain: readonly string[];
  readonly access: ClusterAccess;
  readonly cautions: readonly Wording[];
  readonly nodes?: readonly string[];
  readonly isVital?: true;
}

/** A setting that the work changes for its duration. */
export interface Precaution {
  readonly take: (access: ClusterAccess) => WaveStepDraft;
  readonly undo: (access: ClusterAccess) => WaveStepDraft;
}
