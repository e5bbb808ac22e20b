import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/**
 * A series of steps that a user would take. It starts with the explorer, and without an open editor or a simulation.
 * It changes only files that no other walk opens, so it runs alone as well as after any other walk.
 */
export interface Walk {
  (workbench: Workbench, editor: Editor, tally: Tally): Promise<void>;
  /** A walk without a tier runs only by its name, or with all the others. */
  readonly tier?: 'landing';
  /** Whether the walk loads a window of its own. The others start in that of the samples. */
  readonly loadsWindow?: boolean;
}
