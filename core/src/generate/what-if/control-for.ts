/** Finds the control of *What if* for a key. */

import type { ControlDefinition, WhatIfKey } from './control-definition';
import type { Draft } from './draft';
import { diskControl, memoryControl } from './hardware';
import { nodeControl } from './nodes';
import { replicasControl } from './replicas';
import { dataControl, growthControl, qpsControl } from './workload';

/**
 * Returns the control for a draft, which is an editable copy of a cluster's files. Returns undefined if the cluster
 * has no such value, such as the number of TiFlash nodes in a cluster without TiFlash.
 */
export function controlFor(draft: Draft, key: WhatIfKey): ControlDefinition | undefined {
  switch (key) {
    case 'data':
      return dataControl(draft);
    case 'qps':
      return qpsControl(draft);
    case 'growth':
      return growthControl(draft);
    case 'disk':
      return diskControl(draft);
    case 'memory':
      return memoryControl(draft);
    case 'replicas':
      return replicasControl(draft);
    default:
      return nodeControl(draft, key);
  }
}
