/** Prints a list of stores as `pd-ctl store` or as TIKV_STORE_STATUS, without some of its fields. */

type Fields = Readonly<Record<string, unknown>>;

export interface StoreList {
  readonly count: number;
  readonly stores: readonly { readonly store: Fields; readonly status: Fields }[];
}

/** The fields that both forms have, besides the id and the address. */
export const sharedFields = [
  ...['state_name', 'version', 'capacity', 'available', 'start_ts', 'last_heartbeat_ts', 'uptime'],
  ...['leader', 'region'].flatMap((kind) =>
    ['count', 'weight', 'score', 'size'].map((of) => `${kind}_${of}`),
  ),
];

const columnNames: Readonly<Record<string, string>> = {
  id: 'store_id',
  state_name: 'store_state_name',
  labels: 'label',
};

export function asJson(list: StoreList, ...without: readonly string[]): string {
  // PD prints the heartbeat twice, once without `_ts`.
  return JSON.stringify(list, (key, value) =>
    without.includes(key) || without.includes(`${key}_ts`) ? undefined : value,
  );
}

export function asSql({ stores }: StoreList, ...without: readonly string[]): string {
  const keys = ['id', 'address', 'labels', ...sharedFields].filter((key) => !without.includes(key));
  const cell = (key: string, value: unknown) => {
    if (value === undefined) return 'NULL';
    if (key.endsWith('_ts')) return String(value).slice(0, 19).replace('T', ' ');
    return key === 'labels' ? JSON.stringify(value) : value;
  };
  const rows = stores.map(({ store, status }) => keys.map((key) => cell(key, store[key] ?? status[key])));
  const header = keys.map((key) => (columnNames[key] ?? key).toUpperCase());
  return [header, ...rows].map((row) => `${row.join('\t')}\n`).join('');
}
