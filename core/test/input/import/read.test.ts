import { strict as assert } from 'node:assert';
import { importFiles } from '../../../src/generate/import/import';
import {
  briefly,
  created,
  dumpsOf,
  info,
  nodesOf,
  partsOf,
  shown,
  shownJson,
  shownNodes,
  tablesOf,
  warningsOf,
} from './pasted-parts';
import { aligned, box, display, instances, pods, stores, wrappings } from './pasted-texts';

describe('pasted tiup cluster display', () => {
  const optional = ['Memory', 'Memory Limit', 'CPU Quota', 'Since', 'Numa Node', 'Numa Cores', 'Version'];
  const values = ['1.2G', '-', '', '3d4h', '0,1', '-', 'v8.5.2'];
  const wide = instances.map((row, index) =>
    row
      .toSpliced(6, 0, ...(index === 0 ? optional : values))
      .toSpliced(3, 0, index === 0 ? 'Manage Host' : 'm'),
  );
  const forms = {
    'all optional columns': display(wide),
    'JSON after a line of TiUP': `Starting component \`cluster\`: /home/t/tiup-cluster display shop\n${shownJson}`,
    'prompts and notes': `t@ctl:~$ tiup cluster display shop\ntiup is checking updates...\n${shown}\nWARN: labels\nt@ctl:~$ `,
    colours: shown.replace(/shop|Down|a:\d+/g, '\x1b[36;1m$&\x1b[0m'),
    'colours as less shows them': shown.replace(/Down/g, 'ESC[31m$&ESC[0m'),
    'a byte order mark and CRLF': `\uFEFF${shown.replaceAll('\n', '\r\n')}`,
    'a pager': shown.replace('b:20160', '--More--(50%)\n--More--\r        \r$&'),
    'an indent': shown.replace(/^/gm, '    '),
    'empty lines': shown.replaceAll('\n', '\n\n'),
    'collapsed spaces': shown.replace(/ +/g, ' '),
  };
  for (const [form, text] of Object.entries(forms)) {
    it(`reads the same with ${form}`, () => assert.deepEqual(partsOf(text), partsOf(shown)));
  }

  it('has the cluster, the ports and the directories', () => {
    const [{ name, version, hasTls, nodes = [] } = {}] = partsOf(
      display(instances, 'TLS encryption:     enabled\n'),
    );
    assert.deepEqual([name, version, hasTls, briefly(shown)], ['shop', 'v8.5.2', true, shownNodes]);
    assert.deepEqual(nodes[1], {
      component: 'tidb',
      address: 'a:4000',
      ports: { status_port: 10080 },
      state: 'Down',
      deployDir: '/o/db',
    });
    assert.deepEqual([nodes[3]?.tiflashMode, nodes[3]?.ports?.flash_service_port], ['write', 3930]);
  });

  it('takes labels from --labels, but not its status', () => {
    const text = display(
      [
        ['Machine', 'Port', 'Store', 'Status', 'Leaders', 'Regions', 'Capacity', 'Available', 'Labels'],
        ['b', '', '', '', '', '', '', '', ''],
        ['', '20160', '1', 'Up', '5', '9', '1TiB', '1GiB', '{zone: x,host: b}'],
        ['', '3930', '2', 'Up', '0', '0', '1TiB', '1GiB', '{engine: tiflash}'],
      ],
      'Location labels:    zone,host\n',
    );
    assert.deepEqual(nodesOf(text), [
      { component: 'tikv', address: 'b:20160', labels: { zone: 'x', host: 'b' }, diskBytes: 2 ** 40 },
      { component: 'tiflash', address: 'b:3930', labels: {}, diskBytes: 2 ** 40 },
    ]);
    assert.match(String(dumpsOf(text)[0]?.text), /"location-labels": "zone,host"/);
  });
});

describe('pasted pd-ctl', () => {
  const answers = {
    stores: { count: 1, stores: [{ store: { id: 1, address: 'a:20160' } }] },
    config: { replication: { 'max-replicas': 5 } },
    members: { header: { cluster_id: 1 }, members: [] },
    health: [{ name: 'pd-1', health: true }],
    rules: [{ group_id: 'pd', rules: [] }],
    regions: { count: 0, regions: [] },
  };
  for (const prompt of ['', '» ', '» command\n', '$ tiup ctl:v8.5.2 pd x\nStarting component ctl: /x\n']) {
    it(`gives each answer as a dump after ${JSON.stringify(prompt)}`, () => {
      const text = Object.values(answers).map(
        (answer, index) => `${prompt}${JSON.stringify(answer, undefined, index % 2)}\n`,
      );
      const dumps = dumpsOf(text.join('')).map(({ kind, text }) => [kind, JSON.parse(String(text))]);
      assert.deepEqual(dumps, Object.entries(answers));
    });
  }
});

for (const [name, wrap] of Object.entries(wrappings)) {
  describe(`pasted query results: ${name}`, () => {
    it('reads TIKV_STORE_STATUS, in any order of columns', () => {
      const text = wrap(stores);
      assert.deepEqual(briefly(text), [
        'tikv a:20160 Down',
        'tikv b:20160 Disconnected',
        'tiflash c:3931 Up',
      ]);
      const [first, second] = JSON.parse(String(dumpsOf(text)[0]?.text)).stores;
      assert.deepEqual(first, {
        store: {
          id: 1,
          address: 'a:20160',
          labels: [{ key: 'zone', value: 'x' }],
          version: '8.5.2',
          state: 0,
          state_name: 'Down',
        },
        status: { capacity: '1TiB', available: '24GiB', leader_size: 700 },
      });
      assert.equal(second.status.used_size, undefined);
      assert.deepEqual(partsOf(wrap(stores.map((row) => row.toReversed()))), partsOf(text));
    });

    it('reads CLUSTER_INFO, with the version of PD', () => {
      const nodes = [
        { component: 'tidb', address: 'a:4000', ports: { status_port: 10081 } },
        { component: 'pd', address: 'a:2379' },
      ];
      assert.deepEqual(partsOf(wrap(info)), [{ version: 'v8.5.2', nodes }]);
    });

    it('reads CLUSTER_HARDWARE', () => {
      const rows = [
        ['cpu', 'cpu', 'cpu-logical-cores', '7.5'],
        ['cpu', 'cpu', 'cpu-physical-cores', '4'],
        ['memory', 'memory', 'capacity', '6,4E+10'],
        ['disk', 'sdb', 'total', '900'],
        ['disk', 'sdb', 'path', '/data'],
      ].map((row) => ['tikv', 'b:20160', ...row]);
      assert.deepEqual(
        nodesOf(wrap([['TYPE', 'INSTANCE', 'DEVICE_TYPE', 'DEVICE_NAME', 'NAME', 'VALUE'], ...rows])),
        [
          {
            component: 'tikv',
            address: 'b:20160',
            cores: 7.5,
            physicalCores: 4,
            memoryBytes: 64e9,
            disks: [{ path: '/data', bytes: 900 }],
          },
        ],
      );
    });

    it('reads TABLES with delimiters and line breaks in a comment', () => {
      const text = wrap([
        ['TABLE_NAME', 'TABLE_COMMENT', 'TABLE_ROWS'],
        ['a', 'x | y; "z",\nmore', '10'],
        ['b', '', '20'],
      ]);
      assert.deepEqual(
        tablesOf(text).map(({ name, rows }) => [name, rows]),
        [
          ['a', 10],
          ['b', 20],
        ],
      );
    });

    it('reads SHOW CREATE TABLE, in the database of the prompt', () => {
      const [table] = tablesOf(`MySQL [shop]> show create table t;\n${wrap(created)}`);
      assert.deepEqual([table?.name, table?.primary, table?.indexes], ['shop.t', 'auto_increment', 1]);
    });

    it('reads the output of several commands in one text', () => {
      const text = [shown, wrap(info), wrap(created), wrap(stores), pods(['c-pd-0'])].join('$ next\n');
      assert.deepEqual([nodesOf(text).length, tablesOf(text).length, warningsOf(text)], [10, 1, []]);
    });
  });
}

describe('pasted SQL', () => {
  it('reads a statement that was typed at the prompt', () => {
    const text = 'mysql> use shop\nmysql> create table t (\n    -> id int primary key\n    -> );\nQuery OK\n';
    assert.deepEqual(
      tablesOf(text).map(({ name }) => name),
      ['shop.t'],
    );
  });

  it("gives way to PD's own entry of a store, in either order", () => {
    const own = `${JSON.stringify({ count: 1, stores: [{ store: { id: 1, address: 'a:20160', state_name: 'Down' } }] })}\n`;
    for (const text of [box(stores) + own, own + box(stores)]) {
      const answer = importFiles([{ path: 'paste.txt', text }], { language: 'en' });
      assert.ok(answer.ok);
      const saved = answer.result.files.find(({ path }) => path === 'state/store.json')?.text;
      assert.deepEqual(JSON.parse(String(saved)).stores[0], JSON.parse(own).stores[0]);
    }
  });
});

describe('pasted kubectl', () => {
  const cases: readonly (readonly [string, string, readonly string[]])[] = [
    [
      'Pods of Operator v1',
      pods(
        ['a-b-pd-0'],
        ['a-b-tikv-1', '0/1', 'Running', '3 (2d ago)', 'n2'],
        ['a-b-tidb-0', '0/2', 'Pending', '0', '<none>'],
      ),
      ['pd a-b-pd-0 Running n1', 'tikv a-b-tikv-1 NotReady n2', 'tidb a-b-tidb-0 Pending'],
    ],
    [
      'Pods of Operator v2',
      pods(['pd-pd-x7k2mq'], ['hot-tikv-123456']),
      ['pd pd-pd-x7k2mq Running n1', 'tikv hot-tikv-123456 Running n1'],
    ],
    [
      'other Pods',
      pods(['c-pd-0'], ['my-tidb-client'], ['c-tidb-initializer-w7n4d'], ['c-monitor-0']),
      ['pd c-pd-0 Running n1'],
    ],
    [
      'a list that is not wide',
      'NAME READY STATUS RESTARTS AGE\npod/c-ticdc-0 1/1 Running 0 1d\n',
      ['ticdc c-ticdc-0 Running'],
    ],
  ];
  for (const [name, text, nodes] of cases) it(`reads ${name}`, () => assert.deepEqual(briefly(text), nodes));

  it('takes the namespace from the command or from its column', () => {
    const all =
      'NAMESPACE NAME READY STATUS RESTARTS AGE\ndb c-pd-0 1/1 Running 0 1d\nweb nginx 1/1 Running 0 1d\n';
    for (const text of [`$ kubectl -n db get po\n${pods(['c-pd-0'])}`, all]) {
      assert.deepEqual(
        partsOf(text).map(({ name, namespace }) => [name, namespace]),
        [['c', 'db']],
      );
    }
  });

  const withColumns = aligned([
    ['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION', 'ZONE', 'RACK', 'LABELS'],
    ['n1', 'Ready', '<none>', '9d', 'v1.30.1', 'x', '', 'ssd=,zone=x'],
    ['n2', 'NotReady', '<none>', '9d', 'v1.30.1', '', 'r2', '<none>'],
  ]);
  const withoutLabels = withColumns.replace(/ +\S+$/gm, '');
  for (const [command, table, expected] of [
    ['-L zone,my.io/rack --show-labels', withColumns, ['ssd=,zone=x', '']],
    ['-L zone,my.io/rack', withoutLabels, ['zone=x', 'my.io/rack=r2']],
    ['', withoutLabels, ['topology.kubernetes.io/zone=x', 'rack=r2']],
  ] as const)
    it(`reads the labels of Nodes below "kubectl get no ${command}"`, () => {
      const nodes = partsOf(`$ kubectl get no ${command}\n${table}`)[0]?.kubernetesNodes ?? [];
      assert.deepEqual(
        nodes.map(({ labels }) => [...labels].map((pair) => pair.join('=')).join()),
        expected,
      );
    });
});
