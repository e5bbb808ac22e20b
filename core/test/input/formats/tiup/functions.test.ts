import { strict as assert } from 'node:assert';
import { absDir, cleanDir, withParents } from '#core/input/formats/tiup/dirs';
import { retentionSize, retentionTime } from '#core/input/formats/tiup/retention';
import { compareVersions } from '#core/input/formats/tiup/version-gates';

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

  it('lie in their parents', () => {
    assert.deepEqual(withParents('/a/b'), ['/a/b', '/a', '/']);
    assert.deepEqual(withParents('/'), ['/']);
    assert.deepEqual(withParents('a'), ['a']);
  });
});

describe('versions and retention', () => {
  it('come one after the other', () => {
    const sorted = ['latest', 'v5.0.0-alpha', 'v5.0.0-rc', 'v5.0.0-rc.1', 'v5.0.0-rc.2', 'v5.0.0', 'v5.0.10'];
    for (const [at, version] of sorted.entries()) {
      for (const [other, against] of sorted.entries()) {
        assert.equal(compareVersions(version, against), Math.sign(at - other), `${version} ${against}`);
      }
    }
  });

  it('keep metrics for whole days and up to whole sizes', () => {
    assert.deepEqual(['15d', '0d', '2w', ''].map(retentionTime), ['15d', '30d', '30d', '30d']);
    assert.deepEqual(['20gb', '1.5GB', '512'].map(retentionSize), ['20GB', '', '']);
  });
});
