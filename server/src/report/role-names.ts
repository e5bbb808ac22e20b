import type { Role } from '#core/base';
import type { TopologyInstance } from '#core/model';

const roleNames: Readonly<Partial<Record<Role, string>>> = {
  pd: 'PD',
  tso: 'TSO',
  scheduling: 'Sched',
  tidb: 'TiDB',
  tiproxy: 'TiProxy',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  ticdc: 'TiCDC',
};

/** Returns the display name of a role. */
export function roleName(role: Role): string {
  return roleNames[role] ?? role;
}

const modeNames = { write: 'TiFlash Write Node', compute: 'TiFlash Compute Node' };

/** Returns the display name of an instance's role, distinguishing TiFlash's Write and Compute Nodes. */
export function instanceRoleName({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? roleName(role) : modeNames[tiflashMode];
}
