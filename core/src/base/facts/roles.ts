/** The kinds of component that a cluster can have. */
export type Role =
  | 'pd'
  | 'tidb'
  | 'tikv'
  | 'tiflash'
  | 'tiproxy'
  | 'ticdc'
  | 'pump'
  | 'drainer'
  | 'tso'
  | 'scheduling'
  | 'monitoring'
  | 'grafana'
  | 'alertmanager'
  | 'other';

const displayNames = new Map(
  ['PD', 'TiDB', 'TiKV', 'TiFlash', 'TiProxy', 'TiCDC'].map((name) => [name.toLowerCase(), name]),
);

/** Returns the usual spelling of a role, such as `TiKV`. Any other word is returned unchanged. */
export function roleName(role: string): string {
  return displayNames.get(role) ?? role;
}
