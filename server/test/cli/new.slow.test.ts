import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from './command';

describe('regionwise new', () => {
  const desk = new Desk();
  after(() => desk.clear());

  it('writes a topology and its plan, in which nothing is found', () => {
    const made = desk.run(['new', '--machines', '9', '--zones', '3', '-o', 'shop/tidb.yaml']);
    assert.deepEqual(made, {
      code: 0,
      out: 'shop/tidb.yaml: written\nshop/tidb.plan.yaml: written\n',
      err: '',
    });
    const checked = desk.run(['check', 'shop', '--fail-on', 'hint']);
    assert.deepEqual([checked.code, checked.out], [0, 'No findings in 2 files\n']);
    assert.match(desk.run(['survive', 'shop']).out, /Survives the loss of any one zone/);
  });

  it('never writes over a file, and then writes none', () => {
    desk.write({ 'old/topology.plan.yaml': 'mine' });
    const { code, err } = desk.run(['new', '--output', 'old/topology.yaml']);
    assert.equal(code, 2);
    assert.match(err, /old\/topology\.plan\.yaml already exists/);
    assert.deepEqual(readdirSync(join(desk.folder, 'old')), ['topology.plan.yaml']);
    assert.equal(readFileSync(join(desk.folder, 'old/topology.plan.yaml'), 'utf8'), 'mine');
  });

  it('prints a topology that can be piped on', () => {
    const { out } = desk.run(['new', '--platform', 'kubernetes']);
    assert.match(out, /^kind: TidbCluster$/m);
    assert.equal(desk.run(['check', '-', '--fail-on', 'hint'], { stdin: out }).code, 0);
  });

  const refused: readonly (readonly [readonly string[], RegExp])[] = [
    [['--survive', 'zone'], /^regionwise: --survive: .*three zones/],
    [['--data', 'much'], /^regionwise: --data: .*like 500 GB/],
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
