import { strict as assert } from 'node:assert';
import { objectsOf, v1, v2, yamlOf } from '../manifest-pairs';
import { adding, base, beside, configured, table } from '../table';
import { healthDump, runbookOf } from '../written';

const secured = (text = base) => `${text}global: { enable_tls: true }\n`;
const certificates = (folder: string, text = base) =>
  configured(
    `tikv: { security: { ca-path: ${folder}/ca, cert-path: ${folder}/crt, key-path: ${folder}/key } }`,
    text,
  );
const onePd = base.replace(/(pd_servers:\n.*\n).*\n.*\n/, '$1');
const dead = { 'state/health.json': healthDump(['10.0.1.1', '10.0.2.1', '10.0.3.1'], '10.0.3.1') };
const pods = (config: string) =>
  yamlOf(objectsOf(v1.base, [{ 'TidbCluster orders': { spec: { tidb: { config } } } }]));

describe('the commands around a switch of TLS', () => {
  it('restore the old topology when they are rolled back', () => {
    const { rollback } = runbookOf(base, secured());
    assert.deepEqual(
      rollback.map(({ unrestored: keeps, noWayBackReasons: ends }) => [...keeps, ...ends]),
      [[], [], [], []],
    );
  });

  it('pass the certificate only while TLS is on', () => {
    const hasTls = (today: string, wanted: string) =>
      runbookOf(today, wanted).steps.map(({ access }) => access.hasTls);
    assert.deepEqual(hasTls(base, secured()), [false, false, false, true]);
    assert.deepEqual(hasTls(secured(), base), [true, true, true, false]);
  });
});

table('TLS between the components', [
  [
    'PD shrinks to one member and grows again',
    base,
    secured(),
    [
      'leader transfer pd-10.0.1.1-2379',
      'scale-in -N 10.0.2.1:2379',
      'scale-in -N 10.0.3.1:2379',
      'maintenance window',
      'tiup tls enable',
      'host: 10.0.2.1',
      'host: 10.0.3.1',
      'tiup scale-out',
      'risk: ',
      'one member',
      'rollback: tiup tls disable',
    ],
  ],
  ['one member stays as it is', secured(onePd), onePd, ['tiup tls disable'], ['scale-', 'risk: ']],
  [
    'with a new member',
    base,
    secured(adding('pd_servers', 'host: 10.0.4.1')),
    ['host: 10.0.4.1', 'scale-in -N 10.0.4.1:2379', 'tiup tls enable', 'host: 10.0.4.1'],
  ],
  [
    'with a member on another disk',
    base,
    secured(base.replace('host: 10.0.2.1', '{ host: 10.0.2.1, data_dir: /new }')),
    ['instead: ', 'two changes'],
  ],
  ['with a dead member', beside(dead), secured(), ['refused: ', '10.0.3.1:2379 is down']],
  ['certificates without enable_tls', base, certificates('/tls'), ['refused: ', 'change global.enable_tls']],
  ['certificates that go', certificates('/tls'), base, ['refused: ', 'single nodes']],
  [
    'certificates that would outlast enable_tls',
    secured(certificates('/tls')),
    certificates('/tls'),
    ['refused: ', 'security.ca-path out'],
  ],
  ['certificates that TiUP overrides', secured(certificates('/tls')), secured(), ['reload -R tikv']],
  [
    'Operator v2 keeps tlsCluster as it is',
    yamlOf(objectsOf(v2.base, [])),
    yamlOf(objectsOf(v2.base, [{ 'Cluster orders': { spec: { tlsCluster: { enabled: true } } } }])),
    ['refused: ', 'tlsCluster'],
  ],
  [
    'certificates on Kubernetes',
    pods(''),
    pods('[security]\ncluster-ssl-ca = "/tls/ca"\n'),
    ['refused: ', 'single Pods'],
  ],
]);
