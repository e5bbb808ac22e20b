import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { display, stores } from '../../pasted';
import { Desk } from '../command';

describe('import FILE --update', () => {
  const desk = new Desk();
  after(() => desk.clear());

  it('extends an earlier import, and refuses the output of another cluster', () => {
    const read = (path: string) => readFileSync(join(desk.folder, 'prod', path), 'utf8');
    const add = (file: string) => desk.run(['import', file, '--output', 'prod', '--update']);
    desk.write({
      'display.txt': display,
      'store.json': stores,
      'other.json': stores.replaceAll('10.8.', '10.9.'),
    });
    assert.match(add('store.json').err, /prod has no earlier import/);
    desk.run(['import', 'display.txt', '--output', 'prod']);
    desk.write({ 'prod/topology.yaml': `# mine\n${read('topology.yaml')}` });
    assert.equal(add('store.json').code, 0);
    assert.match(read('topology.yaml'), /^# mine\n.*^pd_servers:/ms);
    assert.doesNotMatch(read('topology.yaml'), /store-labels/);
    assert.match(add('other.json').err, /of another cluster/);
    assert.equal(read('state/store.json').trim(), stores);
  });
});
