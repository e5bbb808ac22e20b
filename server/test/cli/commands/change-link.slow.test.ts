import { strict as assert } from 'node:assert';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { healthy } from '../../lsp/topologies';
import { Desk } from '../command';

describe('change from a committed symbolic link', () => {
  let desk: Desk;
  const links = {
    'current.yaml': 'prod/topology.yaml',
    'twice.yaml': 'current.yaml',
    folder: 'prod',
    'lost.yaml': 'gone.yaml',
    'outside.yaml': '../topology.yaml',
  };

  before(() => {
    desk = new Desk().write({ 'prod/topology.yaml': healthy });
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(desk.folder, name));
    desk.git('init').git('add', '.').git('commit', '-m', 'Add the cluster');
    desk.write({ 'prod/topology.yaml': healthy.replace('10.1.1.12', '10.1.1.13') });
  });
  after(() => desk.clear());

  for (const [link, said] of [
    ['current.yaml', /scale-in.*10\.1\.1\.12:20160/],
    ['twice.yaml', /scale-in.*10\.1\.1\.12:20160/],
    ['folder', /scale-in.*10\.1\.1\.12:20160/],
    ['lost.yaml', /HEAD:lost\.yaml is a symbolic link/],
    ['outside.yaml', /HEAD:outside\.yaml is a symbolic link/],
  ] as const) {
    it(`${link}${link === 'twice.yaml' ? ' @all' : ''}`, () => {
      const { out, err } = desk.run(['change', `HEAD:${link}`, 'current.yaml']);
      assert.match(out + err, said);
    });
  }
});
