/** A topology of three stores, and what `pd-ctl` says of the cluster made from it. */
import { exampleTopology, grid } from './topology';

interface StoreShown {
  readonly id: number;
  readonly address: string;
  readonly zone: string;
  readonly state?: string;
  readonly capacity?: string;
  readonly available?: string;
  readonly version?: string;
}

export function storeDump(stores: readonly StoreShown[]): string {
  const items = stores.map(
    ({ id, address, zone, state = 'Up', capacity = '1.5TiB', available = '1TiB', version }) => `    {
      "store": {
        "id": ${id},
        "address": "${address}",${version === undefined ? '' : `\n        "version": "${version}",`}
        "labels": [{ "key": "zone", "value": "${zone}" }],
        "state_name": "${state}"
      },
      "status": { "capacity": "${capacity}", "available": "${available}", "used_size": "500GiB" }
    }`,
  );
  return `{\n  "count": ${stores.length},\n  "stores": [\n${items.join(',\n')}\n  ]\n}\n`;
}

export const threeStores: readonly StoreShown[] = [1, 2, 3].map((index) => ({
  id: index,
  address: `10.0.${index}.1:20160`,
  zone: `z${index}`,
}));

/** One store in each zone. `settings` are further lines of `server_configs`, with their indentation. */
export function topologyOf(zones = ['z1', 'z2', 'z3'], settings = ''): string {
  const tikv = grid((n) => `zone: ${zones[n - 1]}`, zones.length);
  return `server_configs:
  pd:
    replication.location-labels: [zone]
${settings}${exampleTopology({ tikv })}`;
}
