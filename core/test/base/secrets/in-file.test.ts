import { strict as assert } from 'node:assert';
import { coveredText } from '#core/base/secrets/in-file';
import { maskText } from '#core/base/secrets/patterns/span';

/** What stands between ⟦ and ⟧ is covered, and nothing else. */
const rows: Readonly<Record<string, readonly string[]>> = {
  'a.yaml': [
    'storage.s3.access_key_id: ⟦AKIA123⟧',
    'secret_access_key: "⟦a b/c+⟧"  # comment',
    "s3: { access_key_id: '⟦x⟧', bucket: b, secret_access_key: ⟦yy⟧ }",
    'secret-access-key: ⟦Kq#7, tail⟧',
    'password: ⟦a\n  b⟧\nuser: c',
    'password: |\n  ⟦a\n  b⟧\nuser: c',
    'password: ⟦a #b⟧',
    'password: ⟦!a b⟧',
    'password: {⟦word⟧}',
    'a: { password: ⟦b⟧,⟦c⟧, user: d }',
    'shared: &word ⟦a⟧\npassword: *word',
    'pasword: ⟦a⟧\ngrafana_pwd: ⟦b⟧\nPGPASSWORD: ⟦c⟧\nDB_PASSWORD_ROOT: ⟦d⟧',
    'endpoint: https://⟦user:p/w@rd⟧@s3.example.com',
    'url: s3://b/p?region=eu&secret-access-key=⟦a/b⟧&x=1',
    'dsn: ⟦user:a b⟧@tcp(db:4000)/',
    'env: [{ value: ⟦a⟧, name: TOKEN }, { name: TZ, value: UTC }]',
    'credentials: { values: ⟦a⟧ }',
    ...['valu', 'vaule', 'Value', 'values'].map((key) => `env: [{ name: DB_PASSWORD, ${key}: ⟦a⟧ }]`),
    '[{ op: add, path: /spec/a/password, value: ⟦a⟧ }, { op: add, path: /spec/tikv/replicas, value: 3 }]',
    'patch: |\n  - { op: replace, path: /spec/tidb/env/0/value, value: ⟦a⟧ }',
    'args: [--password, ⟦a⟧, --token=⟦b⟧, -u, root, -p⟦c⟧]',
    'kind: Secret\nstringData: { root: ⟦a⟧ }',
    'config: |\n  [s3]\n  bucket = "b"\n  secret-access-key = "⟦a#b⟧" # why',
    'config: \'{"db": {"password": "⟦a⟧", "user": "b"}}\'',
    '# ⟦password: old⟧\nuser: a',
    "user: a # ⟦root's password is tiger⟧\nport: 1 # the usual port",
    'user: "a b" ## ⟦tiger is the pw⟧',
    'user: a # ⟦ssh root/tiger⟧\ndir: b # was /root/data',
    'user: a # ⟦密码是tiger⟧\nzone: b # 北京机房',
    'config: |\n  a = 1 # ⟦login ann, tiger⟧\n  token-limit = 5 # see token-limit',
    'url: https://example.com/#password',
    "a: 'b\n  ' # ⟦tiger is ann's pw⟧",
    // With a syntax error, all that may belong to the value is covered.
    'password: ⟦"a, b⟧\nuser: c',
    'password: ⟦@a: b\n  c⟧\nuser: d',
    'endpoint: https://s3.example.com\nhost: 10.0.0.1\nimage: tikv:v8@sha256:ab\nmail: mailto:ann@example.com',
    'tokens: 3\ntoken-limit: 5\npassword_file: /a\nsecretName: a\ntopologyKey: zone\nbypass: a\nssl-key: /k',
    'password: ""\ndisconnect-on-expired-password: true\nauthorization: { type: Bearer }',
  ],
  'a.json': ['{ "password": "⟦a\\"b⟧", "user": "c" }', '{ "a": 1 // ⟦the token is tiger⟧\n}'],
  'a.toml': ['a = 1#⟦pwd tiger⟧\nb = "#pwd"'],
  'a.sql': [
    "CREATE USER 'a'@'%' IDENTIFIED BY '⟦it''s⟧'; CREATE PLACEMENT POLICY p FOLLOWERS=2;",
    "SELECT '-- pwd'; -- ⟦the password is tiger⟧\nSELECT 1; /* ⟦口令 tiger */⟧",
    "SET PASSWORD FOR a = '⟦b⟧';",
    "BACKUP DATABASE * TO 's3://b?access-key=⟦a⟧&region=eu';",
  ],
};

describe('the covered text of a file', () => {
  for (const [path, texts] of Object.entries(rows))
    for (const marked of texts)
      it(JSON.stringify(marked), () => {
        const expected = marked.replace(/⟦(.*?)⟧/gs, (_, secret: string) => maskText(secret));
        assert.equal(coveredText(path, marked.replace(/[⟦⟧]/g, '')), expected);
      });
});
