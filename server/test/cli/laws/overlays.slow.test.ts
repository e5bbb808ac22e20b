import { strict as assert } from 'node:assert';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from '../command';

describe('an overlay on the command line', () => {
  let desk: Desk;
  beforeEach(() => {
    desk = new Desk();
    cpSync('samples/overlays', desk.folder, { recursive: true });
  });
  afterEach(() => desk.clear());

  const textOf = (path: string) => readFileSync(join(desk.folder, path), 'utf8');
  const jsonOf = (...args: string[]) => JSON.parse(desk.run([...args, '--format', 'json']).out);

  for (const path of ['', '/kustomization.yaml', '/sizes.yaml', '/tidb-cluster.plan.yaml'])
    it(`is the same cluster if overlays/prod${path} is named`, () => {
      const { cluster, stores } = jsonOf('survive', `overlays/prod${path}`);
      assert.deepEqual([cluster, stores], ['prod-orders', 6]);
    });

  for (const command of [
    'check',
    'survive',
    'size',
    'maintenance',
    'network',
    'alerts',
    'collect',
    'overview',
  ])
    it(`names only real files in ${command}${command === 'check' ? '' : ' @all'}`, () => {
      for (const flags of [[], ['--format', 'json']]) {
        const { out, err } = desk.run([command, 'overlays/staging', ...flags]);
        assert.doesNotMatch(out + err, /\.yaml#[^L]/);
      }
    });

  it('is read from git with the base of that revision @all', () => {
    desk.git('init').git('add', '.').git('commit', '-m', 'Add the cluster');
    desk.write({
      'base/tidb-cluster.yaml': textOf('base/tidb-cluster.yaml').replace(/(tidb\n +replicas:) 3/, '$1 4'),
    });
    for (const path of ['overlays/prod', 'overlays/prod/sizes.yaml'])
      assert.match(
        desk.run(['change', `HEAD:${path}`, path]).out,
        /kubectl patch -n orders-prod tidbcluster prod-orders .*"tidb":\{"replicas":4\}/,
      );
  });

  for (const [resource, said] of [
    ['../../bsae', /kustomization\.yaml:1: bsae is missing/],
    ['.', /kustomization\.yaml:1: .*(?:includes itself|cycle)/],
    ['../web', /None of/],
  ] as const)
    it(`is refused with the cause if it only lists ${resource}`, () => {
      desk.write({
        'overlays/new/kustomization.yaml': `resources: [${resource}]\n`,
        'overlays/web/kustomization.yaml': 'resources: [web.yaml]\n',
        'overlays/web/web.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n',
      });
      assert.match(desk.run(['survive', 'overlays/new']).err, said);
    });

  it('is not edited by an import', () => {
    desk.write({
      'pods.txt':
        'NAME                 READY   STATUS    RESTARTS   AGE\nprod-orders-tikv-0   1/1     Running   0          1d\n',
    });
    const { err } = desk.run(['import', 'pods.txt', '--update', '--output', 'overlays/prod']);
    assert.match(err, /is an overlay.*regionwise collect overlays\/prod/);
  });

  it('is found from inside its base', () => {
    const inBase: Desk = Object.create(desk, { folder: { value: join(desk.folder, 'base') } });
    const { out, err } = inBase.run(['survive', '.']);
    assert.match(err, / \.\.\/overlays\/prod, \.\.\/overlays\/staging\./);
    assert.match(out, /^\? /);
  });
});
