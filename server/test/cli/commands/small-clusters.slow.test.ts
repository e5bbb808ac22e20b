import { strict as assert } from 'node:assert';
import { tmpdir } from 'node:os';
import { runInProcess } from '../in-process';

const manifest = ({
  pd = 3,
  tikv = 3,

  storage = '100Gi',
  labels = '',
}) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: ${pd}, requests: { storage: 20Gi }, config: { replication: { location-labels: [${labels}] } } }
  tikv: { baseImage: pingcap/tikv, replicas: ${tikv}, requests: { storage: ${storage} }, config: { storage: { reserve-space: 0MB } } }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
`;

const withLoad = 'size - --data 5GB --qps 500';
const archived = manifest({}).replace('pingcap.com', 'tikv.org').replace('TidbCluster', 'TikvCluster');

describe('the first screen for a small cluster', () => {
  const rows: readonly (readonly [
    name: string,
    command: string,
    text: string,
    has: RegExp,
    lacks?: RegExp,
  ])[] = [
    [
      'has one order for a trial with two PD',
      withLoad,
      manifest({ pd: 2, tikv: 1 }),
      /^✕ Add 2 TiKV and 1 PD now.*PD +2 +3.*To do.*Add 2 TiKV and 1 PD\./s,
    ],
    [
      'has one order for a trial on one machine',
      withLoad,
      ['pd', 'tidb', 'tikv'].map((role) => `${role}_servers: [{ host: a }]\n`).join(''),
      /^✕ Add 2 TiKV, 1 TiDB and 2 PD now.*TiDB +1 +2.*PD +1 +3.*To do.*Add 2 TiKV, 1 TiDB and 2 PD\./s,
    ],
    [
      'claims no workload that it was not given',
      'size -',
      manifest({ pd: 1 }),
      /To do.*Add 2 PD/s,
      /today’s data|^ +$/m,
    ],
    [
      'names the Raft log on a tiny volume',
      'size -',
      manifest({ storage: '1Gi' }),
      /Raft\s+log,\s+which\s+takes/,
    ],
    ['leaves it out on a large one', 'size -', manifest({ storage: '1Ti' }), /of MySQL data/, /Raft\s+log/],
    [
      'prints no command that its advice does not need',
      'survive -',
      manifest({ labels: 'zone, host' }),
      /Spread the TiKV Pods/,
      /--show-labels/,
    ],
    ['names a kind that it does not read', 'check -', archived, /TikvCluster of the archived/],
  ];
  for (const [name, command, text, has, lacks] of rows)
    it(name, async () => {
      const { out, err } = await runInProcess({
        args: command.split(' '),
        cwd: tmpdir(),
        env: {},
        stdin: Buffer.from(text),
      });
      assert.match(out + err, has);
      if (lacks) assert.doesNotMatch(out, lacks);
    });
});
