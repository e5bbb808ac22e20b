import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from './command';

describe('regionwise new', () => {
  const desk = new Desk();
  after(() => desk.clear());

  it('writes a topology and its plan that have no findings', () => {
    const made = desk.run(['new', '--machines', '9', '--zones', '3', '-o', 'shop/tidb.yaml']);
    assert.deepEqual(made, {
      code: 0,
      out: 'shop/tidb.yaml: written\nshop/tidb.plan.yaml: written\n',
      err: '',
    });
    const checked = desk.run(['check', 'shop', '--fail-on', 'hint']);
    assert.deepEqual([checked.code, checked.out], [0, 'No findings in 2 files\n']);
    assert.match(desk.run(['survive', 'shop']).out, /Survives .*one zone/);
  });

  it('never overwrites a file, and writes nothing if one exists', () => {
    desk.write({ 'old/topology.plan.yaml': 'mine' });
    const { code, err } = desk.run(['new', '--output', 'old/topology.yaml']);
    assert.equal(code, 2);
    assert.match(err, /old\/topology\.plan\.yaml already exists/);
    assert.deepEqual(readdirSync(join(desk.folder, 'old')), ['topology.plan.yaml']);
    assert.equal(readFileSync(join(desk.folder, 'old/topology.plan.yaml'), 'utf8'), 'mine');
  });

  it('prints a topology that can be piped to another command', () => {
    const { out } = desk.run(['new', '--platform', 'kubernetes']);
    assert.match(out, /^kind: TidbCluster$/m);
    assert.equal(desk.run(['check', '-', '--fail-on', 'hint'], { stdin: out }).code, 0);
  });

  for (const [args, stores, zones] of [
    ['--data 8TB --qps 40k --zones 3', 12, 'z1 z2 z3'],
    ['--data 8TB --zones a,b,c', 9, 'a b c'],
    ['--qps 2000', 3, ''],
  ] as const)
    it(`counts the machines for ${args}${zones === '' ? '' : ' @all'}`, () => {
      const folder = `counted-${args.length}`;
      assert.equal(desk.run(['new', ...args.split(' '), '-o', `${folder}/shop.yaml`]).code, 0);
      const text = readFileSync(join(desk.folder, folder, 'shop.yaml'), 'utf8');
      assert.match(text, /tiup cluster check shop\.yaml/);
      assert.equal(text.match(/server\.labels/g)?.length, stores);
      assert.equal([...new Set(text.match(/(?<=zone: )\w+/g))].join(' '), zones);
      assert.match(desk.run(['size', folder]).out, /are (probably )?enough|^\? The data fits, but the load/);
    });

  const refused: readonly (readonly [readonly string[], RegExp])[] = [
    [['--survive', 'zone'], /^regionwise: --survive: .*three zones/],
    [['--data', 'much'], /^regionwise: --data: .*like 500 GB/],
    [['--qps', 'many'], /^regionwise: --qps: “many”/],
    [['--qps', '40k', '--machines', '9'], /^regionwise: --qps: .*Leave out --machines/],
    [['--qps', '40k', '--platform', 'kubernetes'], /^regionwise: --qps: .*--zones 3/],
    [['--data', '1TB', '--survive', 'zone'], /^regionwise: --survive: .*three zones/],
    [['--platform', 'docker'], /--platform is one of tiup, kubernetes/],
    [['topology.yaml'], /new --output topology\.yaml/],
  ];
  for (const [args, says] of refused) {
    it(`refuses ${args.join(' ')}`, () => {
      const { code, out, err } = desk.run(['new', ...args]);
      assert.deepEqual([code, out], [2, '']);
      assert.match(err, says);
    });
  }
});
