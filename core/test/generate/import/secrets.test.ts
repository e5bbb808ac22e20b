import { strict as assert } from 'node:assert';
import { withoutPasswords } from '#core/generate/import/secrets';

describe('the secrets of an imported dump', () => {
  for (const [kind, text, written = text] of [
    ['config', '{"a": "http://ann:pw@h:9090"}', '{"a": "http://***@h:9090"}'],
    ['config', String.raw`{"a": "https:\/\/ann:p@s\/\"w'@h"}`, String.raw`{"a": "https:\/\/***@h"}`],
    ['config', '{"a": "x=http://h:1,y=http://ann:pw@i:2"}', '{"a": "x=http://h:1,y=http://***@i:2"}'],
    ['config', '{"a": "ann:pw@h:9090"}', '{"a": "***@h:9090"}'],
    [
      'config',
      String.raw`{"a": "s3://b?secret-access-key=pw\u0026region=r&token=pw"}`,
      String.raw`{"a": "s3://b?secret-access-key=***\u0026region=r&token=***"}`,
    ],
    ['config', '{"password" : "pw", "SSLKEYBytes": "pw"}', '{"password" : "***", "SSLKEYBytes": "***"}'],
    ['config', '{"token": null, "initial-cluster-token": "pd", "key-path": "/k", "id": 7723207761810651476}'],
    ['members', '{"client_urls": ["http://ann:pw@h:2379"]}', '{"client_urls": ["http://h:2379"]}'],
    ['stores', '{"key": "wiki", "value": "http://ann:pw@h"}', '{"key": "wiki", "value": "http://***@h"}'],
    ['rules', '{"start_key": "7480", "id": "a:b", "values": ["ann@h"]}'],
  ] as const) {
    it(`writes ${written} for ${text}`, () => assert.equal(withoutPasswords({ kind, text }).text, written));
  }
});
