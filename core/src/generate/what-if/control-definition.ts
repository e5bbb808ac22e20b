/** Defines a control: a value of a cluster that *What if* can change. Its steps are the values that the user can choose. */

import type { Message, Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Edit } from '../../base/text/tree/node';
import type { PlanEntry } from '../../input/formats/plan/entries';
import type { RemedyKind } from '../../model/results/remedy';

export const workloadKeys = ['data', 'qps', 'growth'] as const;
/** The keys of the controls for the number of nodes of a component. */
export const nodeKeys = ['tikv', 'tidb', 'tiflash', 'tiflash-write', 'tiflash-compute'] as const;

/** The keys of all controls, in display order. `disk` and `memory` refer to TiKV. */
export const whatIfKeys = [...workloadKeys, ...nodeKeys, 'disk', 'memory', 'replicas'] as const;

export type WhatIfKey = (typeof whatIfKeys)[number];

/**
 * The wanted value of each control. Data, disk and memory are in bytes. Growth is a fraction a year, such as 0.3. An
 * omitted value is not changed.
 */
export type Wanted = Readonly<Partial<Record<WhatIfKey, number>>> & {
  /** A remedy to try in place of the values. */
  readonly remedy?: RemedyKind;
  /** Edits of the cluster, such as `add 1 tidb zone=z2`. They are made in their order, after the values or the remedy. */
  readonly edits?: readonly string[];
};

/** The changes to the files for one new value. */
export interface ControlEdits {
  /** Set if the entries give a QPS to try. It may then be far below the measured one. */
  readonly triesQps?: true;
  readonly edits?: readonly Edit[];
  /** The keys and values to set in the plan. The plan is created if it is missing. */
  readonly entries?: readonly PlanEntry[];
  /** Notes on what else is changed, or must be done by hand. */
  readonly notes?: readonly Message[];
  /** True if the edits change TiKV's hardware, but not its price. */
  readonly hasOldPrice?: boolean;
}

export interface ControlDefinition {
  readonly key: WhatIfKey;
  readonly label: Template;
  /** The present value. Undefined if no file gives it, or if the nodes differ. */
  readonly present: number | undefined;
  /** The text for the present value if `print` cannot express it, such as a range. */
  readonly presentText?: Message | undefined;
  /** The value at which the control starts if the present value is unknown. */
  readonly defaultValue?: number | undefined;
  /** Returns the steps in ascending order. They need not include the present value, because the caller adds it. */
  readonly steps: () => readonly number[];
  /** Formats a value for display. */
  readonly print: (value: number) => Message;
  /** Formats a limit with two significant digits, if `print` converts the value to another unit. */
  readonly printRoughly?: (value: number) => Message;
  /** The reason why no value can be written. */
  readonly refusal?: Message | undefined;
  /** Returns the changes to the files that set a value. Absent if an edit of `reshape` sets it. */
  readonly write?: (value: number) => Result<ControlEdits>;
}

/** Wraps the changes as a successful result of `ControlDefinition.write`. */
export function acceptedEdits(edits: ControlEdits): Result<ControlEdits> {
  return { ok: true, result: edits };
}
