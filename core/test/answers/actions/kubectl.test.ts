import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { commandJson } from '#core/answers/actions/kubectl-json';
import { inversePatch, mergePatch } from '#core/answers/actions/kubectl-objects';
import type { Json } from '#core/input/schemas/operator/schema';
import { runs } from '../../../../tools/mocha/runs';

describe('secrets in the JSON of a command', () => {
  const rows: readonly (readonly [Json, Record<string, string>])[] = [
    [{ env: [{ name: 'DB_PASSWORD', value: 'a b' }] }, { DB_ENV_DB_PASSWORD: 'a b' }],
    [{ env: [{ name: 'SIGNING_KEY', value: 'a' }] }, { DB_ENV_SIGNING_KEY: 'a' }],
    [{ config: { s3: { 'secret-access-key': 123 } } }, { DB_CONFIG_S3_SECRET_ACCESS_KEY: '123' }],
    [{ config: 'key-id = "a"\nkey-id = \'b\'\n' }, { DB_CONFIG_KEY_ID: 'a', DB_CONFIG_KEY_ID_2: 'b' }],
    [{ config: 'password = "a\\"b" # Why.\n' }, { DB_CONFIG_PASSWORD: 'a\\"b' }],
    [{ config: 'private-key = """\na\nb"""\n' }, { DB_CONFIG_PRIVATE_KEY: '\na\nb' }],
    [{ config: 'url = "http://me:pw@host"' }, { DB_CONFIG_USER_AND_PASSWORD: 'me:pw' }],
    [{ args: ['--token=abc'] }, { DB_ARGS_0_TOKEN: 'abc' }],
    [{ headers: { Authorization: 'Bearer a' } }, { DB_HEADERS_AUTHORIZATION: 'Bearer a' }],
    [{ remoteWrite: [{ bearerToken: 'a' }] }, { DB_REMOTEWRITE_0_BEARERTOKEN: 'a' }],
    [{ config: 'disconnect-on-expired-password = false\ntoken-limit = 5\npassword = ""' }, {}],
    [{ config: { 'disconnect-on-expired-password': false, password: null } }, {}],
    [{ env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }] }, {}],
    [{ note: `\ue000 \u202e \${HOME}` }, {}],
  ];
  for (const [spec, expected] of rows)
    it(JSON.stringify(spec), () => {
      const { parts, secrets } = commandJson('db', { spec });
      assert.deepEqual(Object.fromEntries(secrets), expected);
      const filled = parts.map((part, at) =>
        at % 2 === 0 ? part : JSON.stringify(expected[part]).slice(1, -1),
      );
      assert.deepEqual(JSON.parse(filled.join('')), { spec });
    });
});

describe('a merge patch', () => {
  const rows: readonly (readonly [Json, Json, Json])[] = [
    [{ a: 1, b: 2 }, { a: 3 }, { a: 3, b: 2 }],
    [{ a: 1, b: 2 }, { a: null }, { b: 2 }],
    [{ a: [1, 2] }, { a: [3] }, { a: [3] }],
    [{ a: 'text' }, { a: { b: 1, c: null } }, { a: { b: 1 } }],
  ];
  for (const [target, patch, result] of rows)
    it(JSON.stringify([target, patch]), () => assert.deepEqual(mergePatch(target, patch), result));

  it('is taken back by its inverse', () => {
    const tree = (leaf: fc.Arbitrary<Json>, depth: number): fc.Arbitrary<Json> =>
      fc.dictionary(
        fc.constantFrom('a', 'b', 'constructor'),
        depth === 0 ? leaf : fc.oneof(leaf, tree(leaf, depth - 1)),
        {
          noNullPrototype: true,
        },
      );
    const [targets, patches] = [tree(fc.constantFrom(1, 'x'), 2), tree(fc.constantFrom(2, null), 2)];
    fc.assert(
      fc.property(targets, patches, (target, patch) =>
        assert.deepEqual(mergePatch(mergePatch(target, patch), inversePatch(target, patch)), target),
      ),
      runs(500),
    );
  });
});
