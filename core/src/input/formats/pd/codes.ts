/** What the readers of dumps report, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';
import { dumpCode } from './messages';

interface ShownStore {
  readonly id: number;
  readonly host?: number;
  readonly capacity?: string;
}

function stores(count: number, shown: readonly ShownStore[]): string {
  const items = shown.map(
    ({ id, host = id, capacity = '1.5TiB' }) =>
      `    { "store": { "id": ${id}, "address": "10.0.${host}.1:20160" }, "status": { "capacity": "${capacity}" } }`,
  );
  return `{\n  "count": ${count},\n  "stores": [\n${items.join(',\n')}\n  ]\n}\n`;
}

const regions = (store: number) =>
  `{ "count": 1, "regions": [{ "id": 8, "peers": [{ "store_id": ${store} }], "leader": { "store_id": 1 } }] }\n`;

const two = [{ id: 1 }, { id: 2 }];
const good = stores(2, two);
const path = 'state/store.json';
const topology = `pd_servers:
  - host: 10.0.1.1
tidb_servers:
  - host: 10.0.1.1
tikv_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
`;

const sources = ['https://docs.pingcap.com/tidb/stable/pd-control', 'tikv/pd: pkg/response'];

const unused = tr(
  'A dump that cannot be read completely is not used at all: half of it would give answers about half of a cluster.',
);

export const dumpDescribed: readonly Described[] = [
  {
    code: dumpCode.broken,
    severity: 'error',
    title: tr('A dump of pd-ctl that is not complete JSON'),
    why: unused,
    sources,
    example: { bad: good.slice(0, -10), good, path },
  },
  {
    code: dumpCode.empty,
    severity: 'warning',
    title: tr('A dump of pd-ctl with nothing in it'),
    why: tr(
      'Every cluster has stores, Regions and members: an empty list comes from another cluster, or from a PD that was not ready.',
    ),
    sources,
    example: { bad: stores(0, []), good, path },
  },
  {
    code: dumpCode.wrongFile,
    severity: 'warning',
    title: tr('A dump that contains something other than its name says'),
    why: tr(
      'A dump is read as what it holds. Where it holds the answer for a single store or Region, or no answer of pd-ctl at all, it is not used, and that is an error.',
    ),
    sources,
    example: { bad: regions(1), good, path, beside: { 'state/stores.json': good } },
  },
  {
    code: dumpCode.count,
    severity: 'warning',
    title: tr('A dump that lists fewer than it counts'),
    why: tr(
      'The list was cut, by a filter or by hand. Missing entries are treated as if they did not exist.',
    ),
    sources,
    example: { bad: stores(3, two), good, path },
  },
  {
    code: dumpCode.duplicate,
    severity: 'warning',
    title: tr('A store or Region that is listed twice'),
    why: tr(
      'PD lists every store and Region once. Two dumps were put together, or PD split and merged Regions while it was asked page by page.',
    ),
    sources,
    example: { bad: stores(3, [...two, { id: 2 }]), good, path },
  },
  {
    code: dumpCode.address,
    severity: 'error',
    title: tr('Two stores with one address'),
    why: tr(
      'If a TiKV lost its data and was started again at the same address, PD treats it as a new store. The old store keeps its peers in PD’s records, but no process has them: each of their Regions is missing a copy, and the new TiKV cannot join (“duplicated store address”) until the old one is removed.',
    ),
    sources: [...sources, 'https://docs.pingcap.com/tidb/stable/deploy-and-maintain-faq'],
    example: { bad: stores(3, [...two, { id: 7, host: 2 }]), good, path },
  },
  {
    code: dumpCode.value,
    severity: 'warning',
    title: tr('A value of a dump that cannot be read'),
    why: tr('The value is left out, and what depends on it is worked out as if it were not known.'),
    sources,
    example: { bad: stores(2, [{ id: 1 }, { id: 2, capacity: 'much' }]), good, path },
  },
  {
    code: dumpCode.orphan,
    severity: 'warning',
    title: tr('Peers on a store that PD does not list'),
    why: tr(
      'Regions name stores by number. Without the output of `pd-ctl store` the numbers mean nothing; a number that it does not list is a store that has left (Tombstone), or the two dumps are of two moments.',
    ),
    sources,
    example: { bad: regions(5), good: regions(2), path: 'state/region.json', beside: { [path]: good } },
  },
  {
    code: dumpCode.noCluster,
    severity: 'warning',
    title: tr('Dumps of another cluster'),
    why: tr(
      'No store of the dumps has an address of these files, so the dumps are not used. On machines with several addresses, compare what TiKV advertises (`advertise-addr`).',
    ),
    sources,
    example: {
      bad: stores(2, [
        { id: 1, host: 8 },
        { id: 2, host: 9 },
      ]),
      good,
      path,
      beside: { 'topology.yaml': topology },
    },
  },
];
