/** Defines a control, which is a value of a cluster that *What if* can change, with its steps and edits. */

import type { Message, Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Edit } from '../../base/text/tree/node';
import type { PlanEntry } from '../../input/formats/plan/entries';

export const workloadKeys = ['data', 'qps', 'growth'] as const;
export const nodeKeys = ['tikv', 'tidb', 'tiflash', 'tiflash-write', 'tiflash-compute'] as const;

/** The keys of all controls, in display order. `disk` and `memory` refer to TiKV. */
export const whatIfKeys = [...workloadKeys, ...nodeKeys, 'disk', 'memory', 'replicas'] as const;

export type WhatIfKey = (typeof whatIfKeys)[number];

/**
 * The wanted values: bytes for data, disk and memory, queries a second, growth as a fraction a year (0.3), and
 * counts. An omitted value is not changed.
 */
export type Wanted = Readonly<Partial<Record<WhatIfKey, number>>>;

/** The changes to the files for one new value. */
export interface Writing {
  readonly edits?: readonly Edit[];
  /** The entries for the plan, which is created if it is missing. */
  readonly entries?: readonly PlanEntry[];
  /** Notes on what else is changed, or must be done by hand. */
  readonly notes?: readonly Message[];
}

export interface ControlDefinition {
  readonly key: WhatIfKey;
  readonly label: Template;
  /** The present value. Undefined if no file gives it, or if the nodes differ. */
  readonly present: number | undefined;
  /** The text for the present value if `print` cannot express it, such as a range. */
  readonly presentText?: Message | undefined;
  /** The step to start from if the present value is unknown. */
  readonly usual?: number | undefined;
  /** Returns the steps in ascending order. The caller adds the present value. */
  readonly steps: () => readonly number[];
  readonly print: (value: number) => Message;
  /** The reason why no value can be written. */
  readonly refusal?: Message | undefined;
  readonly write: (value: number) => Result<Writing>;
}

/** Returns the successful result of `write`. */
export function written(writing: Writing): Result<Writing> {
  return { ok: true, result: writing };
}
