/** Operators that PD's cases ask for and no command needs. */

import type { Peer } from '#core/engines/placement/model/region';
import type { RuleRole } from '#core/engines/placement/model/rule';
import { peerRoleOf } from '#core/engines/placement/model/rule';
import { build, type Order } from '#core/engines/placement/operator/build';
import type { BuildResult } from '#core/engines/placement/operator/build-result';

/** The leader moves whatever the rules and the state of the target say. */
export function createForceTransferLeader(order: Order, toStore: number): BuildResult {
  return build(order, {
    changes: [{ do: 'setLeader', storeId: toStore }],
    allowsJointState: true,
    ignoresRules: true,
    forcesLeader: true,
  });
}

/** Moves a whole Region: what stands on each store in the end, by role. */
export function createMoveRegion(order: Order, roles: ReadonlyMap<number, RuleRole>): BuildResult {
  const { peers } = order.region;
  const wanted = peersOfRoles(roles, (at) => peers[at]?.isWitness === true);
  return build(order, { changes: [{ do: 'setPeers', peers: wanted }], expectedRoles: roles });
}

/** Two peers exchange which of them is the witness. */
export function createTransferWitness(order: Order, source: number, target: number): BuildResult {
  return build(order, {
    changes: [
      { do: 'becomeNonWitness', storeId: source },
      { do: 'becomeWitness', storeId: target },
    ],
  });
}

/** The peers that roles ask for, as an operator moves a whole Region to them. */
function peersOfRoles(
  roles: ReadonlyMap<number, RuleRole>,
  isWitness: (at: number) => boolean,
): readonly Peer[] {
  return [...roles].map(([storeId, role], at) => ({
    id: 0,
    storeId,
    role: peerRoleOf(role),
    isWitness: isWitness(at),
  }));
}
