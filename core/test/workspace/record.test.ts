import assert from 'node:assert/strict';
import { check, compare, type InputFile, simulate, size, survive, why } from '#core/index';
import { withNeighbours } from '#core/workspace/tree/neighbourhood';
import { zoned } from '../cluster-of';
import { nodeForms, password, podForms, zoneKey } from '../examples/kubectl-forms';

const manifest = ({ tikv = 3, tidb = 3 } = {}) => ({
  path: 'db.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: shop }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: ${zoneKey} }]
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: ${tikv}, requests: { storage: 500Gi }, config: {} }
  tidb: { replicas: ${tidb}, config: {} }
`,
});

/** Lists Nodes whose names begin with their zones. A `!` marks one that is not ready. */
const nodes = (names = 'a1 a2 b1 b2 c1 c2', path = 'nodes.txt', form = '--show-labels') => ({
  path,
  text:
    nodeForms.get(form)?.(
      names.split(' ').map((word) => {
        const name = word.slice(0, 2);
        return {
          name,
          labels: { 'kubernetes.io/hostname': name, [zoneKey]: name.slice(0, 1) },
          isLost: word.endsWith('!'),
        };
      }),
    ) ?? '',
});

/** Lists the Pods of each component on these Nodes. A `-` stands for a Pod that the list lacks. */
const pods = (
  { pd = 'a1 b1 c1', tikv = 'a1 b1 c1', tidb = 'a1 b1 c1' } = {},
  path = 'pods.txt',
  form = '-o wide',
) => ({
  path,
  text:
    podForms.get(form)?.(
      Object.entries({ pd, tikv, tidb }).flatMap(([role, places]) =>
        places.split(' ').flatMap((node, at) => (node === '-' ? [] : { name: `db-${role}-${at}`, node })),
      ),
    ) ?? '',
});
const crowded = { tikv: 'a1 a2 b1' };

/** Returns the mark and the answer of the gate, or that the command refuses. */
function gate(files: readonly InputFile[]): string {
  const answer = survive(files, { require: 'zone' });
  return answer.ok ? `${answer.result.outcome.status} ${answer.result.safety?.answer}` : 'refused';
}

function usesOf(files: readonly InputFile[]): Record<string, string> {
  const answer = survive(files);
  assert.ok(answer.ok);
  return Object.fromEntries(answer.result.inputFiles?.map(({ path, use }) => [path, use]) ?? []);
}

const service = 'apiVersion: v1\nkind: Service\nmetadata: { name: db }\n';
const pod = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: client\nspec:\n  containers:\n  - env:\n    - name: X\n      value: ${password}\n`;
const emptyList = 'apiVersion: v1\nitems: []\nkind: List\n';

describe('a named file beside a healthy manifest', () => {
  for (const [path, text, expected] of [
    ['service.yaml', service, 'ok safe'],
    ['service.json', '{"apiVersion": "v1", "kind": "Service"}', 'ok safe'],
    ['<stdin>', service, 'ok safe'],
    ['client.yaml', pod, 'ok safe'],
    ['endpoints.yaml', 'apiVersion: v1\nkind: Endpoints\nsubsets:\n- targetRef:\n    kind: Pod\n', 'ok safe'],
    ['chart.yaml', `${service}{{- if .Values.x }}\nspec: {{ .Values.x }}\n{{- end }}\n`, 'ok safe'],
    ['values.yaml', 'image: nginx\n', 'ok safe'],
    ['kustomization.yaml', 'resources: [db.yaml]\n', 'ok safe'],
    ['ingress.yaml', '# kind: Ingress\n', 'ok safe'],
    ['README.md', `For example:\n\n${pods(crowded).text}`, 'ok safe'],
    ['schema.sql', 'CREATE TABLE t (id int);\n', 'ok safe'],
    ['pods.yaml', '', 'refused'],
    ['rules.json', '\n', 'refused'],
    ['policies.sql', '', 'refused'],
    ['policies.sql', "ERROR 1045 (28000): Access denied for user 'root'\n", 'refused'],
    ['pods.yaml', emptyList, 'refused'],
    ['pods.json', '{"apiVersion": "v1", "items": [], "kind": "List"}', 'refused'],
    ['pods.yaml', 'error: You must be logged in to the server (Unauthorized)\n', 'refused'],
    ['pods.txt', 'No resources found in shop namespace.\n', 'refused'],
    ['pods.yaml', 'apiVersion: v1\nitems:\n- apiVersion: v1\n', 'refused'],
    ['pods.txt', pods().text.replaceAll('db-', 'web'), 'refused'],
    ['pods.txt', pods().text.replace(/.*\n/, ''), 'refused'],
    ['service.yaml', `${service}spec: [\n`, 'refused'],
    ['notes.txt', 'All is well.\n', 'refused'],
  ] as const)
    it(`gives "${expected}" for ${path} with ${JSON.stringify(text.slice(0, 40))}`, () => {
      const files = [manifest(), { path: 'db.plan.yaml', text: 'sites: [a, b, c]\n' }, { path, text }];
      assert.equal(gate(files), expected);
      if (expected === 'refused')
        assert.ok(JSON.stringify(survive(files, { require: 'zone' })).includes(path));
      else assert.equal(usesOf(files)[path], 'other');
      if (path.startsWith('pods'))
        assert.match(JSON.stringify(survive(files, { require: 'zone' })), /kubectl get pods -o wide/);
      const checked = check(files);
      assert.ok(checked.ok && checked.result.summary.errors === 0);
    });

  for (const text of ['', emptyList, 'Error from server (Forbidden): pods is forbidden\n'])
    it(`makes every answer refuse ${JSON.stringify(text)}`, () => {
      const files = [manifest(), { path: 'pods.yaml', text }];
      const answers = [survive(files), size(files), why(files), simulate(files, { fail: 'db-tikv-0' })];
      assert.deepEqual(
        answers.map(({ ok }) => ok),
        [false, false, false, false],
      );
    });

  for (const kind of ['Pod', 'Deployment', 'TidbCluster'])
    for (const line of [
      `value: ${password}: [`,
      `value: "${password}`,
      `value: a: ${password}`,
      `${password}`,
      `value: @${password}`,
    ])
      it(`never quotes \`${line}\` from the environment of a ${kind}`, () => {
        const text = pod.replace('Pod', kind).replace(/value: .*/, line);
        const file = {
          path: 'pod.yaml',
          text: kind === 'TidbCluster' ? text.replace('v1', 'pingcap.com/v1alpha1') : text,
        };
        const answers = [why([file]), survive([file]), survive([manifest(), file])];
        assert.doesNotMatch(JSON.stringify(answers), new RegExp(password));
      });
});

describe('lists that leave something open', () => {
  const both = (...lists: InputFile[]) => ({
    path: 'kubectl.txt',
    text: lists.map(({ text }) => text).join(''),
  });
  const observed = { path: 'db.plan.yaml', text: 'observed: { nodes: { tikv: 3 } }\n' };
  for (const [name, files, expected] of [
    ['whole lists', [nodes(), pods()], 'ok safe'],
    ['a missing TiKV', [nodes(), pods({ tikv: 'a1 - c1' })], 'unknown unknown'],
    ['a missing PD', [nodes(), pods({ pd: 'a1 b1 -' })], 'unknown unknown'],
    ['a missing TiDB, beside others in two zones', [nodes(), pods({ tidb: 'a1 b1 -' })], 'unknown safe'],
    ['two missing TiDB', [nodes(), pods({ tidb: 'a1 - -' })], 'unknown unknown'],
    ['a missing TiKV, and two in one zone', [nodes(), pods({ tikv: 'a1 a2 -' })], 'failed unsafe'],
    [
      'a Pod on an unlisted Node',
      [nodes('a1 b1 c2'), pods({ pd: 'a1 b1 c2', tidb: 'a1 b1 c2' })],
      'unknown unknown',
    ],
    ['Pods in a Markdown file', [nodes(), pods(crowded, 'pods.md')], 'failed unsafe'],
    ['a table after a YAML list', [both(nodes(undefined, '', '-o yaml'), pods(crowded))], 'failed unsafe'],
    ['a table before a YAML list', [both(pods(crowded), nodes(undefined, '', '-o yaml'))], 'failed unsafe'],
    [
      'an empty list of Pods after the Nodes',
      [both(nodes(), { path: '', text: emptyList })],
      'unknown unknown',
    ],
    [
      'an error after the Nodes',
      [both(nodes(), { path: '', text: 'No resources found\n' })],
      'unknown unknown',
    ],
    [
      'Pods without their header',
      [both(nodes(), { path: '', text: pods(crowded).text.replace(/.*/, '') })],
      'unknown unknown',
    ],
    ['a lost Node in a table of zones', [nodes('a1 b1! c1', 'nodes.txt', '-L'), pods()], 'failed unsafe'],
    [
      'two found lists that agree',
      [nodes(), pods({}, 'state/pods.txt'), pods({}, 'state/pods.json', '-o json')],
      'ok safe',
    ],
    [
      'a bad found list before a good one',
      [nodes(), pods(crowded, 'state/pods.txt'), pods({}, 'state/pods.yml', '-o yaml')],
      'unknown unknown',
    ],
    [
      'a good found list before a bad one',
      [nodes(), pods({}, 'state/pods.txt'), pods(crowded, 'state/pods-wide.txt')],
      'unknown unknown',
    ],
    [
      'a found list that lacks a Pod of the other',
      [nodes(), pods({}, 'state/pods.json', '-o json'), pods({ pd: 'a1 b1 -' }, 'state/pods.txt')],
      'unknown unknown',
    ],
    [
      'two found lists that are both safe',
      [nodes(), pods({}, 'state/pods.txt'), pods({ tikv: 'a2 b1 c1' }, 'state/pods-old.txt')],
      'unknown safe',
    ],
    [
      'two found lists of Nodes that disagree',
      [pods(), nodes(undefined, 'state/nodes.json', '-o json'), nodes('a1! b1 c1', 'state/nodes.txt')],
      'unknown unknown',
    ],
    ['a named list beside a found one', [nodes(), pods(), pods(crowded, 'state/pods.txt')], 'ok safe'],
    [
      'a named list beside an empty found one',
      [nodes(), pods(), { path: 'state/pods.txt', text: '' }],
      'ok safe',
    ],
    [
      'one list for each component',
      [nodes(), pods({ pd: '-' }), pods({ tikv: '-', tidb: '-' }, 'pd.txt')],
      'ok safe',
    ],
  ] as const)
    it(`gives "${expected}" for ${name}`, () => assert.equal(gate([manifest(), ...files]), expected));

  it('reads the Pods in the file of the manifest', () => {
    const text = `${manifest().text}---\n${pods(crowded, '', 'separate documents').text}`;
    assert.equal(gate([{ path: 'db.yaml', text }, nodes()]), 'failed unsafe');
  });

  it('counts the Pods of each group of Operator 2', () => {
    const group = (kind: string, name: string) =>
      `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}Group\nmetadata: { name: ${name} }\nspec: { cluster: { name: db }, replicas: 3, template: { spec: { version: v8.5.2 } } }\n`;
    const names = ['db-pd', 'hot-tikv', 'cold-tikv'].flatMap((prefix) =>
      [0, 1, 2].map((at) => `${prefix}-x7k2p${at}`),
    );
    const listed = [...names.slice(0, -1), 'hot-tikv-x7k2p9'].map((name) => ({ name, node: 'a1' }));
    const answer = survive([
      {
        path: 'db.yaml',
        text: [group('PD', 'db'), group('TiKV', 'hot'), group('TiKV', 'cold')].join('---\n'),
      },
      { path: 'pods.txt', text: podForms.get('-o wide')?.(listed) ?? '' },
    ]);
    assert.match(String(answer.ok && answer.result.warnings), /does not list cold-tikv-2, which/);
  });

  it('does not miss the Pods that are added later', () => {
    const lists = [nodes(), pods()];
    const answers = [
      compare([manifest(), ...lists], [[manifest({ tikv: 6 })]]),
      compare([manifest(), ...lists], [], { edits: ['add 3 tikv'] }),
      size([manifest(), { path: 'db.plan.yaml', text: 'workload: { data: 5 TB }\n' }, ...lists]),
      survive([manifest({ tikv: 6 }), observed, ...lists]),
    ];
    assert.deepEqual(
      answers.map(({ ok }) => ok),
      [true, true, true, true],
    );
    assert.doesNotMatch(JSON.stringify(answers), /does not list/);
  });

  it('says which list counts', () => {
    assert.deepEqual(
      usesOf([manifest(), pods(), pods(crowded, 'state/pods.txt'), nodes(undefined, 'state/nodes.txt')]),
      {
        'db.yaml': 'used',
        'pods.txt': 'used',
        'state/pods.txt': 'outranked',
        'state/nodes.txt': 'used',
      },
    );
  });
});

describe('placement rules and policies', () => {
  const zones = ['a', 'b', 'c'];
  const servers = (count: number, labelled = false) =>
    zones
      .flatMap((zone, at) =>
        Array.from(
          { length: count },
          (_, host) =>
            `  - { host: 10.0.${at}.${host + 1}${labelled ? `, config: { server.labels: { zone: ${zone}, host: ${zone}${host} } }` : ''} }\n`,
        ),
      )
      .join('');
  const topology = (path = 'topology.yaml', subnet = 0) => ({
    path,
    text: `server_configs: { pd: { replication.location-labels: [zone, host] } }\npd_servers:\n${servers(1)}tidb_servers:\n${servers(1)}tikv_servers:\n${servers(2, true)}`.replaceAll(
      '10.0.',
      `10.${subnet}.`,
    ),
  });
  /** Gives each zone this number of voters. */
  const rules = (path: string, voters: readonly number[], group = 'pd') => {
    const list = voters.flatMap((count, at) =>
      count === 0
        ? []
        : {
            group_id: group,
            id: zones[at],
            role: 'voter',
            count,
            label_constraints: [{ key: 'zone', op: 'in', values: [zones[at]] }],
          },
    );
    return { path, text: JSON.stringify({ group_id: group, rules: list }) };
  };
  const [safe, unsafe] = [rules('even.json', [1, 1, 1]), rules('near.json', [2, 1, 0])];
  const dump = (file: InputFile) => ({ path: 'state/rules.json', text: `[${file.text}]` });
  const beside = (file: InputFile) => ({ ...file, companion: true as const });
  const inTree = (file: InputFile) => ({
    ...file,
    inFolder: true as const,
    ...(file.path.includes('/') && { inSubfolder: true as const }),
  });
  const policy = (path: string) => ({
    path,
    text: "CREATE PLACEMENT POLICY near CONSTRAINTS='{+zone=a: 2, +zone=b: 1}';\nALTER TABLE t PLACEMENT POLICY = near;\n",
  });
  for (const [name, files, expected] of [
    ['named bad rules beside good ones', [topology(), unsafe, beside(safe)], 'failed unsafe'],
    ['named good rules beside bad ones', [topology(), safe, beside(unsafe)], 'ok safe'],
    ['found rules, the bad ones last', [topology(), beside(safe), beside(unsafe)], 'unknown unknown'],
    ['found rules, the good ones last', [topology(), beside(unsafe), beside(safe)], 'unknown unknown'],
    [
      'two copies of the same rules',
      [topology(), beside(safe), beside({ ...safe, path: 'copy.json' })],
      'ok safe',
    ],
    ['named bad rules beside a good dump', [topology(), unsafe, dump(safe)], 'failed unsafe'],
    ['found good rules beside a bad dump', [topology(), beside(safe), dump(unsafe)], 'failed unsafe'],
    ['rules that break off', [topology(), { ...safe, text: safe.text.slice(0, -3) }], 'unknown unknown'],
    [
      'a policy with an error',
      [topology(), { path: 'p.sql', text: policy('').text.replace('CONSTRAINTS', 'CONSTRAINT') }],
      'unknown unknown',
    ],
    ['a policy in a subfolder', [topology(), policy('db/p.sql')].map(inTree), 'failed unsafe'],
    [
      'a policy in a sibling folder',
      [topology('deploy/topology.yaml'), policy('app/sql/p.sql')].map(inTree),
      'failed unsafe',
    ],
    [
      'a policy in a folder with two clusters',
      withNeighbours('a.yaml', [topology('a.yaml'), topology('b.yaml', 1), policy('p.sql')]),
      'unknown unknown',
    ],
    [
      'the same, if the policy is named too',
      [topology('a.yaml'), beside(topology('b.yaml', 1)), policy('p.sql')],
      'failed unsafe',
    ],
    [
      'a load that cannot be read',
      [topology(), { path: 'topology.plan.yaml', text: 'workload: { qps: many }\n' }],
      'unknown unknown',
    ],
    [
      'a topology that breaks off',
      [{ ...topology(), text: `${topology().text}  - { host: [\n` }],
      'failed unknown',
    ],
  ] as const)
    it(`gives "${expected}" for ${name}`, () => assert.equal(gate(files), expected));

  for (const [path, expected] of [
    ['db/p.sql', ['unknown', 'unknown']],
    ['prod/db/p.sql', ['failed', 'ok']],
  ] as const)
    it(`marks prod and dev as ${expected.join(' and ')} beside ${path}`, () => {
      const clusters = ['prod/topology.yaml', 'dev/topology.yaml'];
      const files = [...clusters.map(topology), policy(path)].map(inTree);
      const quorums = clusters.map((cluster) => {
        const answer = survive(files, { cluster });
        return answer.ok && answer.result.outcome.conditions.find(({ what }) => what === 'quorums')?.status;
      });
      assert.deepEqual(quorums, expected);
    });
});

describe('a named list of Pods beside a TiUP topology', () => {
  const topology = { path: 'topology.yaml', text: zoned(3, 1) };
  const list = pods({}, 'pods.json', '-o json');

  it('is of another kind if it is whole', () => assert.equal(usesOf([topology, list])['pods.json'], 'other'));

  it('is refused if it breaks off', () =>
    assert.equal(gate([topology, { ...list, text: list.text.slice(0, -40) }]), 'refused'));

  it('is not listed if it was only found in the folder', () =>
    assert.equal(usesOf([topology, { ...list, inFolder: true }])['pods.json'], undefined));

  it('stops nothing if it breaks off, but was not named', () =>
    assert.equal(
      gate([topology, { ...list, text: list.text.slice(0, -40), companion: true }]),
      gate([topology]),
    ));
});

describe('a table of Nodes with only a column for the zone', () => {
  for (const [selector, isLacking] of [
    ['{}', false],
    ['{ pool: db }', true],
  ] as const)
    it(`${isLacking ? 'lacks' : 'has'} the labels for the selector ${selector}`, () => {
      const selecting = { ...manifest(), text: `${manifest().text}  nodeSelector: ${selector}\n` };
      const answer = survive([selecting, nodes(undefined, undefined, '-L')]);
      assert.equal(JSON.stringify(answer).includes('does not show the labels'), isLacking);
    });
});

describe('a table whose rows begin like the prompt of an SQL client', () => {
  for (const name of ['tidb', 'tidb-prod', 'mysql', 'mariadb'])
    for (const form of ['-o wide', '-A -o wide --show-labels'])
      it(`is read for the name ${name}, with ${form}`, () => {
        const files = [manifest(), nodes(), pods(crowded, undefined, form)].map(({ path, text }) => ({
          path,
          text: text.replace(/\b(?:db|shop)\b/g, name).replace(/\b[abc][12]\b/g, `${name}-$&`),
        }));
        assert.equal(gate(files), 'failed unsafe');
      });
});

describe('an object that breaks off before its name', () => {
  for (const kind of ['Pod', 'Node'])
    for (const end of ['', 'metadata:\n  creati', 'metadata:\n  annotations:\n    a: b\n'])
      it(`is refused as a ${kind} that ends in ${JSON.stringify(end)}`, () =>
        assert.equal(
          gate([manifest(), { path: 'list.txt', text: `apiVersion: v1\nkind: ${kind}\n${end}` }]),
          'refused',
        ));
});
