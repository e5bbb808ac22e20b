/** A PD of three stores in three zones, with any number of Regions. */
import type { Handler } from './http';

const ids = [1, 2, 3];
const members = ids.map((id) => ({
  name: `pd-${id}`,
  client_urls: [`http://10.0.${id}.9:2379`],
  health: true,
}));
const stores = ids.map((id) => ({
  store: {
    id,
    address: `10.0.${id}.1:20160`,
    status_address: `10.0.${id}.1:20180`,
    labels: [{ key: 'zone', value: `z${id}` }],
    version: '8.5.0',
    state_name: 'Up',
  },
  status: { capacity: '2TiB', available: '1.5TiB', used_size: '500GiB', region_count: 30, leader_count: 10 },
}));
const replies: Readonly<Record<string, unknown>> = {
  version: { version: 'v8.5.0' },
  stores: { count: 3, stores },
  members: { members },
  health: members,
  config: { replication: { 'max-replicas': 3, 'location-labels': 'zone' } },
  'config/placement-rule': [
    {
      group_id: 'pd',
      rules: [{ group_id: 'pd', id: 'default', role: 'voter', count: 3, location_labels: ['zone'] }],
    },
  ],
  schedulers: ['balance-leader-scheduler', 'balance-region-scheduler'],
};

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).toUpperCase().padStart(2, '0'));
const hex = (value: number) =>
  `${hexBytes[value >>> 24]}${hexBytes[(value >>> 16) & 255]}${hexBytes[(value >>> 8) & 255]}${hexBytes[value & 255]}`;
const tablePrefix = '7480000000000000FF645F72';

/** As long as a row's key, and with a part that does not compress. */
function keyOf(index: number): string {
  return `${tablePrefix}${hex(index)}${hex(Math.imul(index, 0x9e3779b1) >>> 0)}${hex(Math.imul(index, 0x85ebca6b) >>> 0)}0000FA`;
}

/** Put together as text, so that a benchmark does not wait for its server. */
function regionText(index: number, count: number): string {
  const peers = ids.map((id) => `{"role_name":"Voter","id":${10 + index * 4 + id},"store_id":${id}}`);
  const [start, end] = [index === 0 ? '' : keyOf(index), index === count - 1 ? '' : keyOf(index + 1)];
  return (
    `{"id":${10 + index * 4},"start_key":"${start}","end_key":"${end}","epoch":{"conf_ver":5,"version":2},` +
    `"peers":[${peers.join()}],"leader":${peers[index % 3]},` +
    '"cpu_usage":0,"written_bytes":0,"read_bytes":0,"written_keys":0,"read_keys":0,' +
    `"approximate_size":${60 + (index % 37)},"approximate_keys":${600_000 + ((index * 7919) % 360_000)}}`
  );
}

export function regionOf(index: number, count: number): { readonly start_key: string } {
  return JSON.parse(regionText(index, count));
}

export function madeUpPd(count: number): Handler {
  return ({ url = '' }) => {
    const [, key, limit] = /regions\/key\?key=(.*)&limit=(\d+)/.exec(url) ?? [];
    if (key !== undefined) {
      const first = Number.parseInt(key.replaceAll('%', '').substr(tablePrefix.length, 8) || '0', 16);
      const length = Math.min(Number(limit), 10_240, count - first);
      const regions = Array.from({ length }, (_, index) => regionText(first + index, count));
      return { body: `{"count":${length},"regions":[${regions.join()}]}` };
    }
    if (url.includes('status=paused')) return { body: '[]' };
    const name = url.replace('/pd/api/v1/', '').replace(/\?.*/, '');
    const json = name === 'regions/count' ? { count } : replies[name];
    return json === undefined ? { status: 404, body: '404 page not found' } : { body: JSON.stringify(json) };
  };
}
