import type { Role } from '#core/base';

const names: Readonly<Partial<Record<Role, string>>> = {
  pd: 'PD',
  tso: 'TSO',
  scheduling: 'Sched',
  tidb: 'TiDB',
  tiproxy: 'TiProxy',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  ticdc: 'TiCDC',
};

/** How a role is written. */
export function roleName(role: Role): string {
  return names[role] ?? role;
}
