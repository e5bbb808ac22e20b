/** Defines the part of the answers of `size` and `why` that says what fills TiKV's disks. */

import type { Words } from '../../../base/messages/rendered';
import type { BudgetPart } from '../budget';
import type { NextStep } from '../next-step';
import type { DiskAccount } from '../symptom';

export interface DiskContents {
  /** One of the fullest disks today. Absent if the input does not show its size and its parts. */
  readonly disk?: DiskAccount;
  /** True if the disks of all TiKV in service are like that one. */
  readonly isTypical: boolean;
  /** Whether files that are not TiKV's take more than a tenth of that disk. */
  readonly otherFiles: 'large' | 'small' | 'unseen';
  /** How full that disk is and how much TiKV's data takes, without a full stop. Absent if other files are unseen. */
  readonly seen?: Words;
  /** The settings that make a part larger than the defaults would. */
  readonly settings: readonly EnlargingSetting[];
  /** What `size` answers if the other files are removed. Present if they are large. */
  readonly withoutOtherFiles?: WithoutOtherFiles;
  /** A sentence on how to see what the input does not show. Absent if the amount of data is only estimated. */
  readonly unseen?: Words;
  /** The commands that show the other files, unless those are small, and a stalled GC. */
  readonly next: readonly NextStep[];
}

export interface EnlargingSetting {
  readonly part: BudgetPart['name'];
  readonly key: string;
  readonly sentence: Words;
}

export interface WithoutOtherFiles {
  /** True if the present TiKV are then enough today. */
  readonly isEnoughToday: boolean;
  /** True if they are enough until the horizon. */
  readonly isEnough: boolean;
  /** The number of TiKV that are then needed at the horizon. */
  readonly count: number;
  readonly sentence: Words;
}
