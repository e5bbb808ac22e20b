import { strict as assert } from 'node:assert';
import { analyse } from '#core/check';
import { check, survive } from '#core/index';

const pd = '[replication]\nlocation-labels = ["zone", "host"]\n';
const tikv = '[server]\nlabels = { zone = "z1", host = "h1" }\n';

/** Returns each finding as `PATH:LINE CODE`. */
function found(texts: Record<string, string>): string[] {
  const answer = check(
    Object.entries(texts).map(([path, text]) => ({ path, text })),
    { clusterVersion: 'v8.5.2' },
  );
  assert.ok(answer.ok);
  return answer.result.files.flatMap(({ path, findings }) =>
    findings.map(({ code, range }) => `${path}:${range.start.line + 1} ${code}`),
  );
}

describe('the configuration files of single servers', () => {
  for (const [what, texts, expected] of [
    ['a clean pair', { 'tikv.toml': tikv, 'pd.toml': pd }, []],
    ['the same from Windows', { 'tikv.toml': `\ufeff${tikv.replaceAll('\n', '\r\n')}`, 'pd.toml': pd }, []],
    [
      'a label that PD lacks',
      { 'tikv.toml': tikv.replace('host', 'hots'), 'pd.toml': pd },
      ['tikv.toml:2 labels/unknown-key'],
    ],
    ['a label without PD’s file', { 'tikv-1.toml': tikv.replace(', host = "h1"', '') }, []],
    ['PD’s file in another folder', { 'a/tikv.toml': tikv.replace('host', 'rack'), 'b/pd.toml': pd }, []],
    [
      'an unknown isolation level',
      { 'pd.toml': `${pd}isolation-level = "rack"\n` },
      ['pd.toml:3 labels/isolation-level-unknown'],
    ],
    [
      'a wrong unit',
      { 'tikv.toml': '[storage.block-cache]\ncapacity = "12gb"\n' },
      ['tikv.toml:2 config/bad-unit'],
    ],
    ['a misspelt key', { 'tidb.toml': 'tokn-limit = 5\n' }, ['tidb.toml:1 config/unknown-key']],
    ['a key that a deployer would set', { 'tikv.toml': '[storage]\ndata-dir = "/data"\n' }, []],
    ['a broken line', { 'pd.toml': `${pd}lease =\n` }, ['pd.toml:3 operator/config-syntax']],
    [
      'a silenced finding',
      { 'tidb.toml': '# regionwise-disable-next-line config/unknown-key\ntokn-limit = 5\n' },
      [],
    ],
    ['the file of another tool', { 'tidb-lightning.toml': 'x = 1\n', 'Cargo.toml': 'x =\n' }, []],
  ] as const)
    it(`give ${expected.length} findings for ${what}`, () => assert.deepEqual(found(texts), expected));

  for (const name of [
    'tiflash-wn',
    'tiflash_cn2',
    'tiflash-write-node',
    'tikv-a',
    'tikv-10.0.1.1',
    'pd.prod',
  ])
    it(`include ${name}.toml`, () =>
      assert.deepEqual(found({ [`${name}.toml`]: 'x =\n' }), [`${name}.toml:1 operator/config-syntax`]));

  it('are refused by the other commands, with the reason', () => {
    const answer = survive([{ path: 'pd.toml', text: pd }]);
    assert.match(JSON.stringify(answer), /has the settings of one server/);
  });
});

describe('a fix in TOML', () => {
  for (const [what, text, newText] of [
    ['a misspelt key', 'tokn-limit = 5\nlease = "45s"\n', 'token-limit'],
    ['an unknown key', 'zzzzzzzz = 5\nlease = "45s"\n', ''],
  ] as const)
    it(`is built only when it is read, for ${what}`, () => {
      const fix = analyse([{ path: 'tidb.toml', text }], { language: 'en' }).allFindings[0]?.fixes[0];
      assert.ok(Object.getOwnPropertyDescriptor(fix, 'edits')?.get);
      assert.equal(fix?.edits[0]?.newText, newText);
    });
});
