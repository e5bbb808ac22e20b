/** The components of a cluster, as the model tells them apart. */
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

const names = new Map(
  ['PD', 'TiDB', 'TiKV', 'TiFlash', 'TiProxy', 'TiCDC'].map((name) => [name.toLowerCase(), name]),
);

/** As people write it: `TiKV`. Any other word stays as it is. */
export function roleName(role: string): string {
  return names.get(role) ?? role;
}
