import { remembered } from '../../../base/collections/remembered';
import type { Node } from '../nodes';

/** The nodes that a verdict is about, by role: TiKV stores, TiFlash, PD members, TiDB servers and TiProxy. */
export interface NodesByRole {
  /** The TiKV stores only. */
  readonly stores: readonly Node[];
  readonly tiflash: readonly Node[];
  readonly pd: readonly Node[];
  readonly tidb: readonly Node[];
  readonly tiproxy: readonly Node[];
}

export const nodesByRole = remembered((nodes: readonly Node[]): NodesByRole => {
  const ofRole = (wanted: Node['role']) => nodes.filter(({ role }) => role === wanted);
  return {
    stores: ofRole('tikv'),
    tiflash: ofRole('tiflash'),
    pd: ofRole('pd'),
    tidb: ofRole('tidb'),
    tiproxy: ofRole('tiproxy'),
  };
});
