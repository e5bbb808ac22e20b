import type { Role } from '#core/base/facts/roles';

/** How a role is written: in full on a chip with room, in a letter or two where there is little. */
const names: Readonly<Partial<Record<Role, readonly [long: string, short: string]>>> = {
  pd: ['PD', 'PD'],
  tso: ['TSO', 'TS'],
  scheduling: ['Sched', 'SC'],
  tidb: ['TiDB', 'DB'],
  tiproxy: ['TiProxy', 'PX'],
  tikv: ['TiKV', 'KV'],
  tiflash: ['TiFlash', 'FL'],
  ticdc: ['TiCDC', 'DC'],
};

export function roleName(role: Role): string {
  return names[role]?.[0] ?? role;
}

export function shortRoleName(role: Role): string {
  return names[role]?.[1] ?? role.slice(0, 2);
}
