/** Finds the control of *What if* for a key. */

import type { Proposal } from '../../workspace/proposal/proposal';
import type { ControlDefinition, WhatIfKey } from './control-definition';
import { diskControl, memoryControl } from './hardware';
import { nodeControl } from './nodes';
import { replicasControl } from './replicas';
import { dataControl, growthControl, qpsControl } from './workload';

/**
 * Returns the control for a proposal, which is a changed copy of a cluster's files. Returns undefined if the cluster
 * has no such value, such as the number of TiFlash nodes in a cluster without TiFlash.
 */
export function controlFor(proposal: Proposal, key: WhatIfKey): ControlDefinition | undefined {
  switch (key) {
    case 'data':
      return dataControl(proposal);
    case 'qps':
      return qpsControl(proposal);
    case 'growth':
      return growthControl(proposal);
    case 'disk':
      return diskControl(proposal);
    case 'memory':
      return memoryControl(proposal);
    case 'replicas':
      return replicasControl(proposal);
    default:
      return nodeControl(proposal, key);
  }
}
