import { strict as assert } from 'node:assert';
import { SecretVariables } from '#core/answers/actions/secret-variables';
import type { Json } from '#core/base/text/json/value';
import { parseFile } from '#core/base/text/parse';

describe('the variables of secrets', () => {
  const rows: readonly (readonly [Json, Record<string, string>])[] = [
    [{ env: [{ name: 'DB_PASSWORD', value: 'a b' }] }, { DB_ENV_DB_PASSWORD: 'a b' }],
    [{ env: [{ name: 'SIGNING_KEY', value: 'a' }] }, { DB_ENV_SIGNING_KEY: 'a' }],
    [{ env: [{ name: 'DSN', value: 'me:pw@(h:4000)/' }] }, { DB_ENV_DSN: 'me:pw@(h:4000)/' }],
    [{ dsn: 'me:pw@(h:4000)/' }, { DB_DSN_USER_AND_PASSWORD: 'me:pw' }],
    [{ env: [{ name: 'DB_PW', value: 'a' }] }, { DB_ENV_DB_PW: 'a' }],
    [{ env: [{ name: 'DB_PW', valu: 'a' }] }, { DB_ENV_DB_PW: 'a' }],
    [{ env: [{ name: 'TZ', value: 'UTC' }], labels: { env: 'prod' } }, {}],
    [
      { envs: { REDISCLI_AUTH: 'a' }, token: 'b' },
      { DB_ENVS_REDISCLI_AUTH: 'a', DB_TOKEN: 'b' },
    ],
    [{ headers: { Cookie: 'a', Accept: 'b' } }, { DB_HEADERS_COOKIE: 'a' }],
    [{ httpHeaders: [{ name: 'Cookie', value: 'a' }] }, { DB_HTTPHEADERS_COOKIE: 'a' }],
    [{ webhook: 'https://example.com/a' }, { DB_WEBHOOK: 'https://example.com/a' }],
    [{ config: { s3: { 'secret-access-key': '123' } } }, { DB_CONFIG_S3_SECRET_ACCESS_KEY: '123' }],
    [
      { config: '[a]\nkey-id = "a"\n[b]\nkey-id = \'b\'\n' },
      { DB_CONFIG_A_KEY_ID: 'a', DB_CONFIG_B_KEY_ID: 'b' },
    ],
    [{ config: 'password = "a\\"b" # Why.\n' }, { DB_CONFIG_PASSWORD: 'a\\"b' }],
    [{ config: 'private-key = """\na\nb"""\n' }, { DB_CONFIG_PRIVATE_KEY: '\na\nb' }],
    [{ config: 'url = "http://me:pw@host"' }, { DB_CONFIG_URL_USER_AND_PASSWORD: 'me:pw' }],
    [
      { 'a.token': 'a', a_token: 'b' },
      { DB_A_TOKEN: 'a', DB_A_TOKEN_2: 'b' },
    ],
    [{ args: ['--token=abc', '--password', 'd'] }, { DB_ARGS_0_TOKEN: 'abc', DB_ARGS_2_PASSWORD: 'd' }],
    [{ headers: { Authorization: 'Bearer a' } }, { DB_HEADERS_AUTHORIZATION: 'Bearer a' }],
    [{ authorization: { type: 'Bearer', credentials: 'a' } }, { DB_AUTHORIZATION_CREDENTIALS: 'a' }],
    [{ remoteWrite: [{ bearerToken: 'a' }] }, { DB_REMOTEWRITE_0_BEARERTOKEN: 'a' }],
    // Where the end of the secret is a guess, the variable is the whole value.
    [{ command: ['mysql --password=a -h db'] }, { DB_COMMAND_0: 'mysql --password=a -h db' }],
    [{ url: 'http://h:9090/a?to=b@c' }, { DB_URL: 'http://h:9090/a?to=b@c' }],
    [{ config: 'disconnect-on-expired-password = false\ntoken-limit = 5\npassword = ""' }, {}],
    [{ config: { 'disconnect-on-expired-password': false, password: null } }, {}],
    [{ env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }] }, {}],
    [{ volumes: [{ name: 'tls', secret: { secretName: 'a', defaultMode: 420 } }] }, {}],
    [{ args: ['--password=$(DB_PASSWORD)', '-p', '80'], image: 'tikv:v8@sha256:ab' }, {}],
    [{ note: `\0 \ue000 \u202e \${HOME}` }, {}],
  ];
  for (const [spec, expected] of rows)
    it(JSON.stringify(spec), () => {
      const variables = new SecretVariables();
      const parts = variables.json('db', { spec }).split('\0');
      assert.deepEqual(Object.fromEntries(variables.secrets), expected);
      const filled = parts.map((part, at) =>
        at % 2 === 0
          ? part
          : JSON.stringify(expected[part.replace('__quoted', '').toUpperCase()]).slice(1, -1),
      );
      assert.deepEqual(JSON.parse(filled.join('')), { spec });
    });

  it('are shared by nodes only for the same value at the same key', () => {
    const variables = new SecretVariables();
    for (const [owner, text] of [
      ['a', 'password: one\ntoken: one'],
      ['b', 'password: one'],
      ['c', 'password: two'],
    ] as const)
      variables.yaml(owner, parseFile('', text).documents[0]?.root);
    assert.deepEqual(Object.fromEntries(variables.secrets), {
      A_PASSWORD: 'one',
      A_TOKEN: 'one',
      C_PASSWORD: 'two',
    });
  });

  it('are reused by the rollback, which adds a variable for an old value that the step lacks', () => {
    const step = new SecretVariables();
    step.json('db', { key: { token: 'new' }, previous: { token: 'old' } });
    const rollback = new SecretVariables(step.secrets);
    rollback.json('db', { key: { token: 'old' }, previous: { token: 'new' }, password: 'gone' });
    assert.deepEqual(Object.fromEntries(rollback.secrets), {
      DB_PREVIOUS_TOKEN: 'old',
      DB_KEY_TOKEN: 'new',
      OLD_DB_PASSWORD: 'gone',
    });
  });
});
