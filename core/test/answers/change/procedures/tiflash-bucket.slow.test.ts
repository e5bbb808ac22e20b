import { disaggregated, withLine } from '../../../examples/disaggregated';
import { objectsOf, v1, v2, yamlOf } from '../manifest-pairs';
import { table } from '../table';

const today = disaggregated();
const rebuilt = (...steps: string[]) => [
  'read and write',
  'SET TIFLASH REPLICA 0',
  ...steps,
  'SET TIFLASH REPLICA',
  'risk: ',
  'no query',
  'risk: ',
  'the objects',
];
const byTiup = (line: string) => rebuilt('tiup scale-in', 'tiup prune', line, 'tiup scale-out');
const toml = (bucket: string) =>
  `[flash]\ndisaggregated_mode = "tiflash_write"\n[storage.s3]\nendpoint = "https://s3.test"\nbucket = "${bucket}"\nroot = "/a"\n`;
const inV1 = (bucket: string) =>
  yamlOf(
    objectsOf(v1.base, [
      { 'TidbCluster orders': { spec: { tiflash: { config: { config: toml(bucket) } } } } },
    ]),
  );
const inV2 = (bucket: string) => {
  const volumes = [{ name: 'data', mounts: [{ type: 'data' }], storage: '500Gi' }];
  const template = { spec: { version: 'v8.5.0', config: toml(bucket), volumes } };
  const spec = { cluster: { name: 'orders' }, replicas: 2, template };
  return yamlOf(objectsOf(v2.base, [{ 'TiFlashGroup olap': { spec } }]));
};

table('TiFlash’s place in S3', [
  ['another bucket', today, withLine('analytics', 'olap'), byTiup('bucket: olap'), ['reload']],
  ['another root @all', today, withLine('/shop', '/store'), byTiup('root: /store'), ['reload']],
  ['another service', today, withLine('eu-central-1', 'us-east-1'), byTiup('us-east-1'), ['reload']],
  ['another scheme', today, withLine('https:', 'http:'), ['reload -R tiflash'], ['REPLICA']],
  ['a slash more', today, withLine('/shop', '/shop/'), ['reload -R tiflash'], ['REPLICA']],
  [
    'today’s bucket is unknown',
    withLine('    storage.s3.bucket: analytics\n', ''),
    today,
    ['refused: ', 'storage.s3.bucket'],
  ],
  [
    'Compute Nodes whose Write Nodes are in another file',
    inV1('old').replace('_write', '_compute'),
    inV1('new').replace('_write', '_compute'),
    ['risk: ', 'only Compute Nodes'],
    ['REPLICA'],
  ],
  ['Operator v1', inV1('old'), inV1('new'), rebuilt('"replicas":0', ' pvc ', 'bucket = \\"new')],
  ['Operator v2', inV2('old'), inV2('new'), rebuilt('"replicas":0', 'bucket = \\"new')],
]);
