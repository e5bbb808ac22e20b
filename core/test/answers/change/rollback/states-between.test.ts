import { strict as assert } from 'node:assert';
import { adding, base, beside, cluster, table } from '../table';
import { type Files, runbookOf } from '../written';

table('fewer replicas with an isolation level', [
  [
    'the replicas go first, because three zones cannot isolate five',
    cluster({ 'replication.max-replicas': 5 }),
    cluster({ 'replication.isolation-level': 'zone' }),
    ['config set max-replicas 3', 'config set isolation-level zone'],
  ],
]);

describe('a state between two sound ends is a risk', () => {
  const twin = adding(
    'tikv_servers',
    '{ host: 10.0.1.2, port: 20161, status_port: 20181, config: { server.labels: { zone: z1, host: z1h2 } } }',
  );
  const policy = (followers: number, text: string) =>
    beside(
      {
        'p.sql': `CREATE PLACEMENT POLICY p FOLLOWERS=${followers};\nALTER TABLE d.t PLACEMENT POLICY = p;\n`,
      },
      text,
    );
  const oneTidb = base.replace(/(tidb_servers:\n.*\n).*\n.*\n/, '$1');
  const fivePd = adding('pd_servers', 'host: 10.0.1.2', adding('pd_servers', 'host: 10.0.2.2', oneTidb));
  const rows: readonly (readonly [string, Files, Files, string])[] = [
    [
      'a leaving store keeps the old name of its zone',
      twin,
      base.replaceAll('zone: z1', 'zone: east'),
      'labels/machine-split zone, survive host',
    ],
    ['four PD members, although no end survives a zone', fivePd, oneTidb, 'pd/zone-majority'],
    [
      'a policy has fewer replicas while a machine has two stores',
      policy(4, twin),
      policy(2, base),
      'survive host',
    ],
    [
      'a leaving store lacks a new level, on which the others differ',
      adding('tikv_servers', '{ host: 10.0.1.9, config: { server.labels: { zone: z1, host: h9 } } }'),
      base.replace(/host: (z\dh\d)/g, 'rack: $1, $&').replace('[zone, host]', '[zone, rack, host]'),
      'labels/missing-level',
    ],
  ];
  for (const [name, today, wanted, key] of rows)
    it(name, () =>
      assert.deepEqual(
        runbookOf(today, wanted).temporaryFlaws.map((flaw) => flaw.key),
        key.split(', '),
      ),
    );
});
