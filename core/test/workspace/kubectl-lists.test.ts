import assert from 'node:assert/strict';
import { compare, type InputFile, size, survive } from '#core/index';
import { zoned } from '../cluster-of';
import { podForms } from '../examples/kubectl-forms';
import { crowded, emptyList, gate, manifest, nodes, pods, usesOf } from './named-files';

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
    ['a missing TiDB, beside others in two zones', [nodes(), pods({ tidb: 'a1 b1 -' })], 'ok safe'],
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
      'ok safe',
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

  for (const kind of ['PodList', 'NodeList', 'List'])
    for (const path of ['list.txt', 'list.yaml'])
      it(`is refused in ${path} wherever it ends inside the word ${kind}`, () => {
        for (let length = 0; length < kind.length; length++) {
          const text = `apiVersion: v1\nkind: ${kind.slice(0, length)}`;
          assert.equal(gate([manifest(), { path, text }]), 'refused', text);
        }
      });
});
