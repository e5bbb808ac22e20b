import assert from 'node:assert/strict';
import { check, type InputFile, simulate, size, survive, why } from '#core/index';
import { withNeighbours } from '#core/workspace/tree/neighbourhood';
import { password } from '../examples/kubectl-forms';
import { crowded, emptyList, gate, manifest, pods, usesOf } from './named-files';

const service = 'apiVersion: v1\nkind: Service\nmetadata: { name: db }\n';
const pod = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: client\nspec:\n  containers:\n  - env:\n    - name: X\n      value: ${password}\n`;

describe('a named file beside a healthy manifest', () => {
  for (const [path, text, expected, tag = ''] of [
    ['service.yaml', service, 'ok safe'],
    ['service.json', '{"apiVersion": "v1", "kind": "Service"}', 'ok safe', ' @all'],
    ['<stdin>', service, 'ok safe', ' @all'],
    ['client.yaml', pod, 'ok safe'],
    [
      'endpoints.yaml',
      'apiVersion: v1\nkind: Endpoints\nsubsets:\n- targetRef:\n    kind: Pod\n',
      'ok safe',
      ' @all',
    ],
    ['chart.yaml', `${service}{{- if .Values.x }}\nspec: {{ .Values.x }}\n{{- end }}\n`, 'ok safe', ' @all'],
    ['values.yaml', 'image: nginx\n', 'ok safe'],
    ['kustomization.yaml', 'resources: [db.yaml]\n', 'ok safe', ' @all'],
    ['ingress.yaml', '# kind: Ingress\n', 'ok safe', ' @all'],
    ['README.md', `For example:\n\n${pods(crowded).text}`, 'ok safe', ' @all'],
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
    it(`gives "${expected}" for ${path} with ${JSON.stringify(text.slice(0, 40))}${tag}`, () => {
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
    ['found rules, the bad ones last @all', [topology(), beside(safe), beside(unsafe)], 'unknown unknown'],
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
