/** A value of a cluster that *What if* can change. */

import type { Message, Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Edit } from '../../base/text/tree/node';
import type { PlanEntry } from '../../input/formats/plan/entries';

export const workloadKeys = ['data', 'qps', 'growth'] as const;
export const nodeKeys = ['tikv', 'tidb', 'tiflash', 'tiflash-write', 'tiflash-compute'] as const;

/** In the order in which they are shown. `disk` and `memory` are those of TiKV. */
export const whatIfKeys = [...workloadKeys, ...nodeKeys, 'disk', 'memory', 'replicas'] as const;

export type WhatIfKey = (typeof whatIfKeys)[number];

/** Bytes for data, disk and memory, queries a second, a share a year (0.3), and counts. A value that is left out stays. */
export type Wanted = Readonly<Partial<Record<WhatIfKey, number>>>;

/** What one new value writes. */
export interface Writing {
  readonly edits?: readonly Edit[];
  /** For the plan, which is created if it is missing. */
  readonly entries?: readonly PlanEntry[];
  /** What else is changed with it, or must be done by hand. */
  readonly notes?: readonly Message[];
}

export interface Knob {
  readonly key: WhatIfKey;
  readonly label: Template;
  /** Undefined where no file gives it, or where the nodes differ. */
  readonly present: number | undefined;
  /** Stands for the present value where `print` does not say all of it, such as a range. */
  readonly presentText?: Message | undefined;
  /** Where a value is unknown, the step at which to begin. */
  readonly usual?: number | undefined;
  /** Rising. The present value is added to them. */
  readonly steps: () => readonly number[];
  readonly print: (value: number) => Message;
  /** Why no value can be written. */
  readonly refusal?: Message | undefined;
  readonly write: (value: number) => Result<Writing>;
}

/** A value that can be written. */
export function written(writing: Writing): Result<Writing> {
  return { ok: true, result: writing };
}
