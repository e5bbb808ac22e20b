/** A Region needs three copies to spare one, so a small cluster must grow before anything restarts. */

import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { eachValueOnce } from '../../../../../tools/mocha/combinations';
import { inputFiles } from '../written';

const usual = {
  stores: 3,
  others: 3,
  replicas: 3,
  hasLabels: false,
  memory: 32,
  threads: 4,
  version: 'v8.1.0',
};

type Shape = typeof usual;

/** The first machines each run a TiKV, a PD and a TiDB. */
function topologyOf({ stores, others, replicas, hasLabels, memory, threads, version }: Shape) {
  const hosts = (count: number) => Array.from({ length: count }, (_, at) => ({ host: `10.0.0.${at + 1}` }));
  return {
    'topology.yaml': JSON.stringify({
      server_configs: {
        tikv: { 'server.grpc-concurrency': threads, 'storage.block-cache.capacity': '4GiB' },
        pd: {
          'replication.max-replicas': replicas,
          ...(hasLabels && { 'replication.location-labels': ['host'] }),
        },
      },
      pd_servers: hosts(others),
      tidb_servers: hosts(others),
      tikv_servers: hosts(stores).map((one) => ({
        ...one,
        ...(hasLabels && { config: { 'server.labels': one } }),
      })),
    }),
    'topology.plan.yaml': `version: ${version}\nworkload: { data: 5 GB }\nhardware: { default: { cpu: 16, memory: ${memory} GiB, disk: 1 TB } }\n`,
  };
}

function manifestOf({ stores, others, replicas, hasLabels, memory, threads, version }: Shape) {
  const labels = hasLabels ? 'location-labels = ["host"]\n' : '';
  return {
    'cluster.yaml': JSON.stringify({
      apiVersion: 'pingcap.com/v1alpha1',
      kind: 'TidbCluster',
      metadata: { name: 'db' },
      spec: {
        version,
        configUpdateStrategy: 'RollingUpdate',
        pd: {
          baseImage: 'pingcap/pd',
          replicas: others,
          requests: { storage: '10Gi' },
          config: `[replication]\nmax-replicas = ${replicas}\n${labels}`,
        },
        tidb: { baseImage: 'pingcap/tidb', replicas: others, config: '' },
        tikv: {
          baseImage: 'pingcap/tikv',
          replicas: stores,
          requests: { storage: '100Gi', memory: `${memory}Gi` },
          config: `[server]\ngrpc-concurrency = ${threads}\n`,
        },
      },
    }),
    'cluster.plan.yaml': 'workload: { data: 5 GB }\n',
  };
}

const starts: Partial<Shape>[] = [
  { stores: 1 },
  { stores: 2 },
  { replicas: 1 },
  { stores: 1, others: 1, replicas: 1 },
];
const single: Partial<Shape>[] = [{ hasLabels: true }, { memory: 64 }, { threads: 6 }, { version: 'v8.5.0' }];
const together: Partial<Shape> = Object.assign({}, ...single);
/** Each platform meets each start and each wish, in other pairs than the other platform. */
const rows = [
  ...eachValueOnce([['TiUP', topologyOf, ''] as const], starts, [...single, together]),
  ...eachValueOnce([['Kubernetes', manifestOf, ''] as const], [{ stores: 2 }], [together]),
  ...eachValueOnce([['Kubernetes', manifestOf, ' @all'] as const], [...starts].reverse(), single),
];

describe('a cluster that grows to three copies', () => {
  for (const [[platform, filesOf, tag], start, wish] of rows)
    it(`keeps serving on ${platform} from ${JSON.stringify(start)} to ${JSON.stringify(wish)}${tag}`, () => {
      const side = (shape: Partial<Shape>) => inputFiles(filesOf({ ...usual, ...shape }));
      const answer = change({ today: side(start), wanted: side(wish) }, { language: 'en' });
      assert.ok(answer.ok);
      assert.deepEqual(answer.result.refused, []);
      const stopping = answer.result.steps.filter(
        ({ effect }) => effect.stopsService || effect.unavailable > 0,
      );
      assert.deepEqual(
        stopping.map(({ title }) => title),
        [],
      );
    });
});
