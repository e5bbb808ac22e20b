import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { wholeFiles } from '#core/commands/library/pasted';
import { importFiles } from '#core/generate/import/import';
import { check, survive } from '#core/index';
import { coresOf } from '#core/model/sizing/core-pools';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { withDumps } from '../../dumps';
import { display, pods, type Rows, tsv } from '../../input/import/pasted-texts';

const run = (texts: readonly string[]) =>
  importFiles(
    texts.map((text, at) => ({ path: `${at}.yaml`, text })),
    { language: 'en' },
  );

function filesOf(...texts: string[]): readonly InputFile[] {
  const answer = run(texts);
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return withDumps(wholeFiles(answer.result));
}

function refusalOf(...texts: string[]): string {
  const answer = run(texts);
  return answer.ok ? '' : render(answer.problem, 'en');
}

function findingsIn(files: readonly InputFile[], codes: RegExp): string[] {
  const checked = check(files);
  assert.ok(checked.ok);
  return checked.result.files.flatMap(({ findings }) =>
    findings.flatMap(({ code, message }) => (codes.test(code) ? `${code}: ${message}` : [])),
  );
}

const instancesIn = (files: readonly InputFile[]) =>
  openWorkspace(files).clusters.flatMap(({ instances }) => instances);
const idsIn = (files: readonly InputFile[], wanted: string) =>
  instancesIn(files).flatMap(({ role, id }) => (role === wanted ? id : []));
const stores = (...addresses: string[]) =>
  JSON.stringify({
    count: addresses.length,
    stores: addresses.map((address, at) => ({
      store: {
        id: at + 1,
        address,
        state_name: 'Up',
        labels: address.startsWith('f:') ? [{ key: 'engine', value: 'tiflash' }] : [],
      },
    })),
  });

/** Each row is a role, its ports on the machine `f`, and perhaps its data and deploy directories. */
const shown = (...rows: Rows) =>
  display([
    ['ID', 'Role', 'Host', 'Ports', 'Status', 'Data Dir', 'Deploy Dir'],
    ['k:20160', 'tikv', 'k', '20160/20180', 'Up', '-', '-'],
    ...rows.map(([role = '', ports = '', data = '-', deploy = '-']) => {
      return [`f:${ports.split('/')[0]}`, role, 'f', ports, 'Up', data, deploy];
    }),
  ]);

describe('the ports and directories of tiup cluster display', () => {
  // The last column has all that the topology says of them.
  const rows: [string, string[], string][] = [
    ['TiFlash with HTTP second', [shown(['tiflash', '9000/8123/3930/20170/20292/8234'])], ''],
    ['TiFlash with HTTP last', [shown(['tiflash', '9000/3930/20170/20292/8234/8123'])], ''],
    ['TiFlash without HTTP', [shown(['tiflash', '9000/3930/20170/20292/8234'])], ''],
    [
      'TiFlash with digits in front',
      [shown(['tiflash', '19000/18123/13930/20170/20292/8234'])],
      'tcp_port: 19000, http_port: 18123, flash_service_port: 13930',
    ],
    [
      'TiFlash whose order only PD tells',
      [shown(['tiflash', '7501/7502/7503/7504/7505/7506']), stores('k:20160', 'f:7503')],
      'tcp_port: 7501, metrics_port: 7506, http_port: 7502, flash_service_port: 7503, flash_proxy_port: 7504, flash_proxy_status_port: 7505',
    ],
    [
      'two TiFlash with one unused HTTP port',
      [shown(['tiflash', '9000/3930/20170/20292/8234/8123'], ['tiflash', '9001/3931/20171/20293/8235/8123'])],
      'tcp_port: 9001, metrics_port: 8235, http_port: 8124, flash_service_port: 3931, flash_proxy_port: 20171, flash_proxy_status_port: 20293',
    ],
    ['an old Prometheus', [shown(['prometheus', '9090/12021'])], 'ng_port: 12021'],
    ['a new Prometheus', [shown(['prometheus', '9090/9115/9100/12021'])], 'ng_port: 12021'],
    ['a new Prometheus without ng_port', [shown(['prometheus', '9090/9115/9100'])], ''],
    [
      'two Prometheus with other exporters',
      [shown(['prometheus', '9090/9215/9200'], ['prometheus', '9091/9215/9200'])],
      'node_exporter_port: 9200, blackbox_exporter_port: 9215, port: 9091, ng_port: -1',
    ],
    ['a node on an exporter’s default', [shown(['grafana', '9100'])], 'node_exporter_port: 9101, port: 9100'],
    [
      'a guess beside a known port',
      ['TYPE\tINSTANCE\npd\tf:2379\npd\tf:2380\ntikv\tk:20160\n'],
      'peer_port: 2381, client_port: 2380, peer_port: 2382',
    ],
    [
      'the other roles',
      [
        shown(
          ['pd', '2379/2390'],
          ['tiproxy', '6000/3090'],
          ['alertmanager', '9093/9099'],
          ['cdc', '8301'],
          ['tso', '3380'],
        ),
      ],
      'peer_port: 2390, port: 3380, status_port: 3090, port: 8301, cluster_port: 9099',
    ],
    [
      'one directory for all, as from TiDB Ansible',
      [shown(['pd', '2379/2380', '/app/data.pd', '/app'], ['tidb', '4000/10080', '-', '/app'])],
      'data_dir: /app/data.pd',
    ],
    ['relative directories', [shown(['pd', '2379/2380', 'data', 'deploy/pd-2379'])], ''],
  ];
  for (const [what, texts, wanted] of rows) {
    it(`reads ${what}`, () => {
      const files = filesOf(...texts);
      assert.equal(files[0]?.text.match(/\w*(?:port|_dir): [^\s,]+/g)?.join(', ') ?? '', wanted);
      assert.deepEqual(findingsIn(files, /^tiup\/.*(?:conflict|overlap|relative|range)|drift/), []);
    });
  }
});

describe('a Pod is its whole address', () => {
  const listed = (...names: string[]) => pods(...names.map((name) => [name]));
  const rows: [string, string[], string[]][] = [
    [
      'under TiDB Operator 2',
      [listed('a-pd-q1w2e3', 'a-tikv-z9x8c7'), stores('a-tikv-z9x8c7.a-tikv-peer.db:20160')],
      ['a-tikv-z9x8c7'],
    ],
    [
      'after a gap',
      [
        listed('a-pd-0', 'a-tikv-0', 'a-tikv-2'),
        stores('a-tikv-2.a-tikv-peer.db.svc:1', 'a-tikv-0.a-tikv-peer.db.svc:1'),
      ],
      ['a-tikv-0', 'a-tikv-2'],
    ],
    [
      'in a TidbCluster that joins another',
      [listed('b-tikv-0', 'a-pd-0', 'a-tikv-0')],
      ['a-tikv-0', 'b-tikv-0'],
    ],
    [
      'in two namespaces',
      [listed('a-pd-0'), stores('a-tikv-0.a-tikv-peer.x.svc:1', 'a-tikv-0.a-tikv-peer.y.svc:1')],
      ['a-tikv-0.x', 'a-tikv-0.y'],
    ],
    [
      'in two Kubernetes clusters',
      [listed('a-pd-0'), stores('a-tikv-0.a-tikv-peer.x.svc.east:1', 'a-tikv-0.a-tikv-peer.x.svc.west:1')],
      ['a-tikv-0.x.east', 'a-tikv-0.x.west'],
    ],
    [
      'beside a store outside Kubernetes',
      [listed('a-pd-0'), stores('a-tikv-0.a-tikv-peer.x.svc:1', '10.0.0.7:20160')],
      ['a-tikv-0', '10.0.0.7:20160'],
    ],
  ];
  for (const [what, texts, ids] of rows) {
    it(what, () => {
      const files = filesOf(...texts);
      assert.deepEqual([idsIn(files, 'tikv'), findingsIn(files, /drift/)], [ids, []]);
    });
  }

  it('refuses TidbClusters with a PD each, unless PD lists the Pods of both', () => {
    const both = listed('a-pd-0', 'b-pd-0');
    assert.match(refusalOf(both), /several clusters: a, b/);
    assert.match(refusalOf(both, stores('a-tikv-0.a-tikv-peer.x.svc:1')), /several clusters/);
    assert.equal(refusalOf(both, stores('a-tikv-0.a-tikv-peer.x.svc:1', 'b-tikv-0.b-tikv-peer.y.svc:1')), '');
  });

  it('warns of a listed Pod that may be in either of two namespaces', () => {
    const answer = run([
      listed('a-tikv-0'),
      stores('a-tikv-0.a-tikv-peer.x.svc:1', 'a-tikv-0.a-tikv-peer.y.svc:1'),
    ]);
    assert.match(
      answer.ok ? answer.result.result.warnings.join() : '',
      /Several namespaces have a Pod a-tikv-0/,
    );
  });

  const manifest = (namespace: string, more: string, annotations = '') =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a, namespace: ${namespace}, annotations: { ${annotations} } }\nspec: { tikv: { replicas: 2 }, ${more} }\n`;
  const group = (kind: string, replicas: number) =>
    `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}\nmetadata: { name: a }\nspec: { cluster: { name: c }, replicas: ${replicas}, template: { spec: {} } }\n`;
  const written: [string, string, string[]][] = [
    [
      'with delete-slots',
      manifest('x', 'pd: { replicas: 1 }', 'tikv.tidb.pingcap.com/delete-slots: "[1]"'),
      ['a-tikv-0.a-tikv-peer.x.svc', 'a-tikv-2.a-tikv-peer.x.svc'],
    ],
    [
      'in two namespaces',
      `${manifest('x', 'pd: { replicas: 1 }')}---\n${manifest('y', 'cluster: { name: a, namespace: x }')}`,
      ['y', 'x'].flatMap((namespace) => [0, 1].map((at) => `a-tikv-${at}.a-tikv-peer.${namespace}.svc`)),
    ],
    [
      'for TiDB Operator 2',
      `${group('PDGroup', 1)}---\n${group('TiKVGroup', 2)}`,
      ['a-tikv-q1w2e3.a-tikv-peer.x', 'a-tikv-z9x8c7.a-tikv-peer.x'],
    ],
  ];
  for (const [what, text, hosts] of written) {
    it(`matches the stores with a manifest ${what}`, () => {
      const dump = stores(...hosts.map((host) => `${host}:20160`));
      const files = withDumps([
        { path: 'a.yaml', text },
        { path: 'state/store.json', text: dump },
      ]);
      const { running } = openWorkspace(files).clusters[0] ?? {};
      const sizes = [running?.storeOf.size, running?.unlisted.size, new Set(idsIn(files, 'tikv')).size];
      assert.deepEqual(sizes, [hosts.length, 0, hosts.length]);
    });
  }
});

describe('Pods beside a manifest', () => {
  const tidbCluster = (namespace: string, more: string) =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a, namespace: ${namespace} }\nspec: { tikv: { replicas: 2 }, ${more} }\n`;

  it('give their states to the Pod of their namespace', () => {
    const text = `${tidbCluster('x', 'pd: { replicas: 3 }')}---\n${tidbCluster('y', 'cluster: { name: a, namespace: x }')}`;
    const listed = `$ kubectl get pods -n y\n${pods(['a-tikv-0'], ['a-tikv-1', '0/1', 'CrashLoopBackOff'])}`;
    const found = findingsIn(
      [
        { path: 'a.yaml', text },
        { path: 'pods.txt', text: listed },
      ],
      /^state\/node-down/,
    );
    assert.deepEqual(
      found.map((one) => /a-tikv\S+/.exec(one)?.[0]),
      ['a-tikv-1.y'],
    );
  });
});

describe('Pods on one Node', () => {
  const on = (role: string, nodes: string) =>
    [...nodes].map((node, at) => [`a-${role}-${at}`, '1/1', 'Running', '0', `node-${node}`]);
  // The Nodes of PD and of TiKV, and the start of each warning.
  const rows: [string, string, string[]][] = [
    ['123', '123', []],
    ['123', '1123', []],
    ['11234', '123', []],
    ['123', '444', ['3 of 3 TiKV run on the Node node-4']],
    ['123', '144', ['2 of 3 TiKV run on the Node node-4']],
    ['122', '123', ['2 of 3 PD run on the Node node-2']],
  ];
  for (const [pd, tikv, wanted] of rows) {
    it(`PD on ${pd} and TiKV on ${tikv}, with and without the stores`, () => {
      const listed = pods(...on('pd', pd), ...on('tikv', tikv));
      const dump = stores(...[...tikv].map((_, at) => `a-tikv-${at}.a-tikv-peer.x.svc:20160`));
      for (const files of [filesOf(listed), filesOf(dump, listed)]) {
        assert.deepEqual(
          findingsIn(files, /one-node/).map((text) => text.split(': ')[1]),
          wanted,
        );
      }
    });
  }
});

describe('CLUSTER_HARDWARE of two TiKV on a machine with 32 physical cores', () => {
  // The logical cores that each reports, and the cores that each has.
  const rows: [string, number[], number[]][] = [
    ['both see all threads', [64, 64], [32, 32]],
    ['both see all cores', [32, 32], [16, 16]],
    ['both have a quota', [12, 7.5], [12, 7.5]],
    ['one has a quota', [64, 8], [32, 8]],
    ['the quotas exceed the machine', [48, 48], [32, 32]],
  ];
  const hardware = (name: string, values: readonly number[]) =>
    filesOf(
      tsv([
        ['TYPE', 'INSTANCE', 'NAME', 'VALUE'],
        ...values.flatMap((value, at) => [
          ['tikv', `k:2016${at}`, name, String(value)],
          ['tikv', `k:2016${at}`, 'cpu-physical-cores', '32'],
        ]),
      ]),
    );
  for (const [what, logical, wanted] of rows)
    it(what, () => assert.deepEqual(coresOf(instancesIn(hardware('cpu-logical-cores', logical))), wanted));

  it('treats a smaller memory than the neighbour’s as a limit', () => {
    const all = instancesIn(hardware('capacity', [2 ** 37, 2 ** 35]));
    assert.deepEqual(
      all.map(({ resources }) => resources.memoryBytes?.value),
      [2 ** 37, 2 ** 35],
    );
  });
});

describe('a file that import does not read', () => {
  const values = 'pd:\n  replicas: 3\ntikv:\n  replicas: 3\n';
  const rows: [string, string, RegExp][] = [
    [
      'a topology',
      'pd_servers:\n  - host: a\ntidb_servers: []\ntikv_servers:\n  - host: a\n',
      /needs no import/,
    ],
    ['a manifest', 'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\n', /needs no import/],
    ['the values of the Helm chart', values, /helm get manifest/],
    [
      'Pods as YAML that is cut off',
      'apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Pod\n',
      /The YAML breaks off/,
    ],
    ['other YAML', 'name: x\n', /no known format/],
  ];
  for (const [what, text, wanted] of rows)
    it(`names the way out for ${what}`, () => assert.match(refusalOf(text), wanted));

  it('is also named in an answer', () => {
    const answer = survive([{ path: 'values.yaml', text: values }]);
    assert.match(JSON.stringify(answer), /helm get manifest/);
  });
});
