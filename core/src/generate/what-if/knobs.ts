/** Finds the control of *What if* for a key. */

import type { Draft } from './draft';
import { diskKnob, memoryKnob } from './hardware';
import type { Knob, WhatIfKey } from './knob';
import { nodeKnob } from './nodes';
import { replicasKnob } from './replicas';
import { dataKnob, growthKnob, qpsKnob } from './workload';

/** Returns the control, or undefined if the cluster has no such value, such as the count of a missing TiFlash. */
export function knobOf(draft: Draft, key: WhatIfKey): Knob | undefined {
  switch (key) {
    case 'data':
      return dataKnob(draft);
    case 'qps':
      return qpsKnob(draft);
    case 'growth':
      return growthKnob(draft);
    case 'disk':
      return diskKnob(draft);
    case 'memory':
      return memoryKnob(draft);
    case 'replicas':
      return replicasKnob(draft);
    default:
      return nodeKnob(draft, key);
  }
}
