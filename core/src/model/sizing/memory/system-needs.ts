/** What the operating system and its page cache need of a machine or a Pod. */

import { tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import { derived } from '../../../engines/formula/formula';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import { value } from '../given';
import { memorySheet, type ProcessNeeds } from './process-needs';

export interface SystemNeeds {
  /** Derives `system_memory`. */
  readonly sheet: Sheet;
  readonly bytes: Interval;
}

const outside = {
  name: 'operating_system',
  expression: '0 B',
  source: tr('outside the limit of the Pod or process'),
};

/** The memory of an idle process that the page cache is measured against: that of stores and of Prometheus. */
export function storingBytes({ role }: Instance, idle: ProcessNeeds): number {
  return role === 'tikv' || role === 'tiflash' || role === 'monitoring' ? idle.bytes : 0;
}

/** A cgroup pays for its page cache, and only a whole machine for the operating system. */
export function systemNeeds(storing: number, isMachine: boolean, plan: Plan | undefined): SystemNeeds {
  const sheet = memorySheet([['storing_memory', value(storing, derived)]], isMachine ? [] : [outside], plan);
  return { sheet, bytes: sheet.value('system_memory') ?? exactly(0) };
}
