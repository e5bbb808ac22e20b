import { strict as assert } from 'node:assert';
import type { Json } from '#core/base/text/json/value';
import { type Manifests, objectsOf, v1, v2, yamlOf } from '../manifest-pairs';
import { adding, base, configured, table } from '../table';
import { runbookOf } from '../written';

const method = (name: string) => `security.encryption.data-encryption-method: ${name}`;
const file = (name: string, table = 'master-key') =>
  `security.encryption.${table}: { type: file, path: /keys/${name} }`;
const previous = (name: string) => file(name, 'previous-master-key');
const kms = (fields: string) => `security.encryption.master-key: { type: kms, region: r1, ${fields} }`;
const aes = method('aes128-ctr');
const shared = (section: string, lines: readonly string[], text = base) =>
  configured(`${section}: { ${lines.join(', ')} }`, text);
const tikv = (...lines: string[]) => shared('tikv', lines);
const pd = (...lines: string[]) =>
  base.replace('  pd:\n', `  pd:\n${lines.map((one) => `    ${one}\n`).join('')}`);
const learner = (...lines: string[]) =>
  shared('tiflash-learner', lines, adding('tiflash_servers', 'host: 10.0.5.1'));
const firstStore = (...lines: string[]) =>
  base.replace('    config:\n', `    config:\n${lines.map((one) => `      ${one}\n`).join('')}`);
const needsPrevious = ['refused: ', 'would not start', 'instead: Copy today’s', 'previous-master-key'];

table('encryption at rest on TiUP', [
  [
    'it goes on, and the rollback keeps the key',
    base,
    tikv(aes, file('a')),
    ['new master key', 'has a backup', 'reload -R tikv', 'rollback: ', 'method: plaintext'],
    ['- server_configs > tikv > security.encryption.master-key'],
  ],
  ['a new key alone', tikv(aes, file('a')), tikv(aes, file('b')), needsPrevious],
  ['a wrong previous key', tikv(aes, file('a')), tikv(aes, file('b'), previous('c')), needsPrevious],
  ['another key of the KMS', tikv(aes, kms('key-id: a')), tikv(aes, kms('key-id: b')), needsPrevious],
  [
    'the same name in another vault',
    tikv(aes, kms('key-id: a, vendor: azure, azure.keyvault-url: one')),
    tikv(aes, kms('key-id: a, vendor: azure, azure.keyvault-url: two')),
    needsPrevious,
  ],
  ['a new key while it is off', tikv(file('a')), tikv(file('b')), needsPrevious],
  ['a new key for one store', firstStore(aes, file('a')), firstStore(aes, file('b')), needsPrevious],
  ['a new key for TiFlash', learner(aes, file('a')), learner(aes, file('b')), needsPrevious],
  [
    'new stores take a shared key that the old ones cannot use',
    tikv(aes, file('a')),
    tikv(aes, file('b')).replace(/tikv_servers:.*/s, (stores) =>
      stores.replaceAll('host: 10.0.', 'host: 10.9.'),
    ),
    needsPrevious,
  ],
  [
    'a rotation, and the rollback swaps the keys',
    tikv(aes, file('a')),
    tikv(aes, file('b'), previous('a')),
    [
      'old master key',
      'rollback: ',
      '+ server_configs > tikv > security.encryption.master-key > path: /keys/a',
      '+ server_configs > tikv > security.encryption.previous-master-key.path: /keys/b',
    ],
  ],
  [
    'the previous key goes',
    tikv(aes, file('b'), previous('a')),
    tikv(aes, file('b')),
    ['last rotation', 'reload -R tikv'],
  ],
  ['it goes off', tikv(aes, file('a')), tikv(file('a')), ['stays readable', 'reload -R tikv']],
  [
    'it goes off, and the key goes too',
    tikv(aes, file('a')),
    base,
    ['refused: ', 'without', 'master key', 'instead: Keep security.encryption.master-key'],
  ],
  [
    'the data keys are written in plain text, for good',
    tikv(aes, file('a')),
    tikv(previous('a')),
    ['reload -R tikv', 'destroys: ', 'old configuration'],
  ],
  ['and take no key again', tikv(previous('a')), tikv(aes, file('b')), ['refused: ', 'one again']],
  [
    'PD finds its old key by itself',
    pd(aes, file('a')),
    pd(aes, file('b')),
    ['stays readable', 'PD member', 'reload -R pd'],
  ],
]);

const toml = (key: string, old?: string) =>
  [
    '[security.encryption]\ndata-encryption-method = "aes128-ctr"\n',
    `[security.encryption.master-key]\ntype = "file"\npath = "/keys/${key}"\n`,
    old === undefined
      ? ''
      : `[security.encryption.previous-master-key]\ntype = "file"\npath = "/keys/${old}"\n`,
  ].join('');
const inV1 = (spec: Json): Manifests => ({ 'TidbCluster orders': { spec } });
const places: Readonly<Record<string, (config: string) => string>> = {
  'TiKV of Operator v1': (config) => yamlOf(objectsOf(v1.base, [inV1({ tikv: { config } })])),
  'TiFlash of Operator v1': (proxy) => yamlOf(objectsOf(v1.base, [inV1({ tiflash: { config: { proxy } } })])),
  'TiKV of Operator v2': (config) =>
    yamlOf(objectsOf(v2.base, [{ 'TiKVGroup kv': { spec: { template: { spec: { config } } } } }])),
};
const plain = '[log]\nlevel = "info"\n';

for (const [name, manifest] of Object.entries(places))
  table(`encryption at rest for ${name}`, [
    ['it goes on', manifest(plain), manifest(plain + toml('a')), ['aes128', 'rollback: ', '/keys/a']],
    ['a new key alone', manifest(toml('a')), manifest(toml('b')), needsPrevious],
    [
      'a second rotation',
      manifest(toml('b', 'a')),
      manifest(toml('c', 'b')),
      ['rollback: ', '.master-key]', '/keys/b', 'previous-master-key]', '/keys/c'],
    ],
    ['the key goes', manifest(toml('a')), manifest(plain), ['refused: ', 'without', 'master key']],
  ]);

describe('the key that the data needs', () => {
  it('is named in the text of the rollback', () => {
    const undoOf = (today: string, wanted: string) => runbookOf(today, wanted).steps[0]?.kind.undo.en ?? '';
    const on = tikv(aes, file('a'));
    assert.match(undoOf(base, on), /^Keep .*master key/);
    assert.match(undoOf(on, tikv(aes, file('b'), previous('a'))), /new key .*previous-master-key/);
    assert.match(undoOf(on, tikv(file('a'))), /old values/);
  });

  it('makes the restart refuse the old configuration after a rotation', () => {
    const [old, rotated] = [tikv(aes, file('a')), tikv(aes, file('b'), previous('a'))];
    const { state } = runbookOf(old, rotated);
    const [restart] = runbookOf(rotated, old).steps.flatMap(({ commands }) => commands);
    assert.ok(typeof restart === 'object' && 'refusal' in restart.apply(state));
  });
});
