/** Made-up output of a cluster whose first machine has two of three PD. */
const row = (role: string, host: string, port: number, other: number) =>
  [
    `${host}:${port}`.padEnd(14),
    role.padEnd(4),
    host,
    `${port}/${other}`.padEnd(11),
    'linux/x86_64',
    'Up    ',
    (role === 'tidb' ? '-' : `/data/${role}-${port}`).padEnd(16),
    `/deploy/${role}-${port}`,
  ].join('  ');

export const display = `Cluster type:       tidb
Cluster name:       shop
Cluster version:    v8.5.0
ID              Role  Host      Ports        OS/Arch       Status  Data Dir          Deploy Dir
--              ----  ----      -----        -------       ------  --------          ----------
${row('pd', '10.8.1.1', 2379, 2380)}
${row('pd', '10.8.1.1', 2381, 2382)}
${row('pd', '10.8.1.2', 2379, 2380)}
${row('tidb', '10.8.3.1', 4000, 10080)}
${row('tidb', '10.8.3.2', 4000, 10080)}
${[1, 2, 3].map((n) => row('tikv', `10.8.2.${n}`, 20160, 20180)).join('\n')}
Total nodes: 8
`;

export const brokenDisplay = display.slice(0, display.indexOf('10.8.2.3') + 20);

/** The third store is being removed. */
export const stores = JSON.stringify(
  {
    count: 3,
    stores: [1, 2, 3].map((id) => ({
      store: { id, address: `10.8.2.${id}:20160`, version: '8.5.0', state_name: id === 3 ? 'Offline' : 'Up' },
      status: { capacity: '1TiB', available: '800GiB', used_size: '200GiB', region_count: 900 },
    })),
  },
  null,
  2,
);
