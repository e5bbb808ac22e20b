import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { parseFile } from '#core/base/text/parse';
import { readParsed } from '#core/input/formats/read';
import { mayBeOurs } from '#core/input/formats/sniff';
import { documentedRules } from '#core/rules/documented';
import { pagesOf } from '../../examples/pages';

describe('the quick check before parsing', () => {
  it('accepts every file that Regionwise can read', () => {
    const texts = pagesOf(documentedRules).flatMap(({ example: { path, bad, good } }) => [
      { path, text: bad },
      { path, text: good },
    ]);
    texts.push({ path: 'a.yaml', text: readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8') });
    const missed = texts.filter(({ path, text }) => {
      if (mayBeOurs(path, text)) return false;
      const { kind } = readParsed(parseFile(path, text));
      return kind !== 'none' && kind !== 'settings';
    });
    assert.deepEqual(missed, []);
    assert.ok(mayBeOurs('topology.plan.yaml', 'version: v8.5.0\n'));
  });

  it('rejects unrelated files without parsing them', () => {
    const others = [
      'name: build\non: [push]\njobs: { test: { runs-on: ubuntu-latest } }\n',
      'openapi: 3.1.0\npaths: {}\n',
      'apiVersion: v1\nkind: ConfigMap\ndata: {}\n',
      '',
    ];
    assert.deepEqual(
      others.filter((text) => mayBeOurs('a.yaml', text)),
      [],
    );
    const json = [
      '{"name": "server", "scripts": {"start": "node server.js"}, "events": []}',
      '{"overrides": {"a": "1"}}',
    ];
    assert.deepEqual(
      json.filter((text) => mayBeOurs('package.json', text)),
      [],
    );
    assert.equal(mayBeOurs('a.sql', 'CREATE TABLE servers (id INT); -- events'), false);
  });
});
