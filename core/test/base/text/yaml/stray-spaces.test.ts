import { strict as assert } from 'node:assert';
import { applyEdits } from '#core/base/text/edit/edit';
import { parseFile } from '#core/base/text/parse';
import { analyse } from '#core/check/analyse';

/** In each text, `»` is a space too many and `«` is a missing one. */
const rows = [
  'global:\n»  user: tidb\n  ssh_port: 22\n  arch: amd64\n',
  'global:\n  user: tidb\n»  ssh_port: 22\n  arch: amd64\n',
  'global:\r\n  user: tidb\r\n« ssh_port: 22\r\n',
  '»global:\n  user: tidb\npd_servers:\n  - host: a\n',
  'pd_servers:\n»  - host: a\n  - host: b\n  - host: c\n',
  'pd_servers:\n« - host: a\n  - host: b\n  - host: c\n',
  'pd_servers:\n  - host: a\n»  - host: b\n    name: b\n',
  'pd_servers:\n  - host: a\n»    name: a\n',
  'pd_servers:\n  - host: a\n»tidb_servers:\n  - host: a\n',
  'pd_servers:\n- host: a\n»tidb_servers:\n- host: a\n',
  'spec:\n  config: |\n    a: 1\n     b: 2\n»  replicas: 3\n',
  'a:\n    b: 1\n»    c: 2\n    d: 3\n    e: 4\n»    f: 5\n',
];

describe('a line that is one column out of place', () => {
  for (const row of rows)
    it(`gives one error, with the fix, in ${JSON.stringify(row)}`, () => {
      const text = row.replaceAll('»', ' ').replaceAll('«', '');
      const { problems } = parseFile('a.yaml', text);
      assert.equal(problems.length, row.match(/[«»]/g)?.length);
      const edits = problems.flatMap(({ repair = [] }) => repair);
      assert.equal(applyEdits(text, edits), row.replaceAll('»', '').replaceAll('«', ' '));
    });

  it('gives one error if the line fits two parents', () => {
    const text =
      'tikv_servers:\n  - host: a\n    resource_control:\n      cpu_quota: 200%\n     memory_limit: 32G\n';
    const findings = analyse([{ path: 'a.yaml', text }], { language: 'en' }).byFile.get('a.yaml');
    assert.deepEqual(
      findings?.flatMap(({ severity, code }) => (severity === 'error' ? code : [])),
      ['yaml/syntax'],
    );
  });
});
