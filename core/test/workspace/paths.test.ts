import { strict as assert } from 'node:assert';
import { isLocalYaml } from '#core/workspace/neighbours';
import { resolvePath } from '#core/workspace/paths';

describe('a path that a file names', () => {
  for (const [from, written, path] of [
    ['a/b.yaml', '../c.yaml', 'c.yaml'],
    ['b.yaml', '../../c.yaml', '../../c.yaml'],
    ['a/b.yaml', '/c.yaml', '/c.yaml'],
    ['/a/b.yaml', '../../c.yaml', '/c.yaml'],
    ['tests/b.yaml', '..\\prod\\c.yaml', 'prod/c.yaml'],
    ['D:/ops/b.yaml', '.\\c.yaml', 'D:/ops/c.yaml'],
    ['D:/ops/b.yaml', '../../c.yaml', 'D:/c.yaml'],
    ['//nas/share/prod/b.yaml', 'state', '//nas/share/prod/state'],
    ['//nas/share/b.yaml', '../../other/c.yaml', '//nas/share/other/c.yaml'],
    ['//wsl.localhost/Debian/home/b.yaml', 'b.plan.yaml', '//wsl.localhost/Debian/home/b.plan.yaml'],
  ] as const) {
    it(`${written} in ${from} is ${path}`, () => assert.equal(resolvePath(from, written), path));
  }

  for (const [written, isRead] of [
    ['..\\prod\\topology.yaml', true],
    ['\\\\nas\\share\\topology.yaml', false],
    ['/\\nas/share/topology.yaml', false],
    ['\\/nas/share/topology.yaml', false],
    ['//nas/share/topology.yaml', false],
    ['D:\\topology.yaml', false],
  ] as const) {
    it(`${written} is ${isRead ? '' : 'not '}read`, () => assert.equal(isLocalYaml(written), isRead));
  }
});
