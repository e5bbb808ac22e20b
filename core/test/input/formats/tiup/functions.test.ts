import { strict as assert } from 'node:assert';
import { absDir, cleanDir, withParents } from '#core/input/formats/tiup/dirs';
import { retentionSize, retentionTime } from '#core/input/formats/tiup/retention';
import { supportsTiKVCdc } from '#core/input/formats/tiup/version-gates';

describe('directories', () => {
  for (const [dir, clean] of [
    ['/a//b/./c/..', '/a/b'],
    ['/..', '/'],
    ['a/../..', '..'],
    ['', '.'],
    ['/a/', '/a'],
  ] as const) {
    it(`${JSON.stringify(dir)} is ${clean}`, () => assert.equal(cleanDir(dir), clean));
  }

  it('are below the user’s home where they are relative', () => {
    assert.equal(absDir('tidb', ' deploy '), '/home/tidb/deploy');
    assert.equal(absDir('tidb', '/deploy/'), '/deploy');
  });

  it('are listed with all their parents', () => {
    assert.deepEqual(withParents('/a/b'), ['/a/b', '/a', '/']);
    assert.deepEqual(withParents('/'), ['/']);
    assert.deepEqual(withParents('a'), ['a']);
  });
});

describe('versions and retention', () => {
  it('support a feature from its release on', () => {
    const before = ['latest', 'v6.1.7', 'v6.2.0-alpha', 'v6.2.0-rc.1'];
    const since = ['v6.2.0', 'v6.2.1-rc', 'v6.10.0', 'nightly', 'v6.2.0-alpha-nightly-20220801'];
    assert.deepEqual([...before, ...since].filter(supportsTiKVCdc), since);
  });

  it('accept retention only in whole days and whole sizes', () => {
    assert.deepEqual(['15d', '0d', '2w', ''].map(retentionTime), ['15d', '30d', '30d', '30d']);
    assert.deepEqual(['20gb', '1.5GB', '512'].map(retentionSize), ['20GB', '', '']);
  });
});
