/** The rules on the plan, in the order of their findings. */
import type { Rule } from '../rule';
import { hotDataTooLarge } from './hot-data-too-large';
import { idleKey } from './idle-key';
import { labelConflict } from './label-conflict';
import { objectiveMissed } from './objective-missed';
import { objectiveUnknown } from './objective-unknown';
import { oneDisk } from './one-disk';
import { p99TooLow } from './p99-too-low';
import { rpoNotKept } from './rpo-not-kept';
import { tooFewNodes } from './too-few-nodes';

export const planRules: readonly Rule[] = [
  idleKey,
  oneDisk,
  p99TooLow,
  hotDataTooLarge,
  objectiveMissed,
  tooFewNodes,
  labelConflict,
  objectiveUnknown,
  rpoNotKept,
];
