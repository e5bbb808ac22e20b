import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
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
    assert.match(add('store.json').err, /prod .*earlier import/);
    desk.run(['import', 'display.txt', '--output', 'prod']);
    desk.write({ 'prod/topology.yaml': `# mine\n${read('topology.yaml')}` });
    assert.equal(add('store.json').code, 0);
    assert.match(read('topology.yaml'), /^# mine\n.*^pd_servers:/ms);
    assert.doesNotMatch(read('topology.yaml'), /store-labels/);
    assert.match(add('other.json').err, /of another cluster/);
    assert.equal(read('state/store.json').trim(), stores);
  });

  it('reads a history in UTF-16 beside a topology of any name, and keeps all files if the next one fails', () => {
    const sample = (name: string) => readFileSync(`samples/quarterly/${name}`, 'utf8');
    const texts = () =>
      ['shop.yaml', 'shop.plan.yaml', 'state/history.csv'].map((path) =>
        readFileSync(join(desk.folder, 'own', path), 'utf8'),
      );
    const add = (file: string) =>
      desk.run(['import', file, '--output', 'own', '--update', '--today', '2027-01-01']);
    desk.write({
      'own/shop.yaml': sample('topology.yaml'),
      'own/shop.plan.yaml': sample('topology.plan.yaml'),
      'cut.csv': sample('store-size.csv').slice(0, -5),
    });
    writeFileSync(
      join(desk.folder, 'excel.csv'),
      `\ufeff${sample('store-size.csv').replaceAll(',', '\t')}`,
      'utf16le',
    );
    // The guide shows this screen.
    const guide = readFileSync('docs/guide/quarterly-review.md', 'utf8');
    const lines = add('excel.csv').out.split('\n').slice(0, 13);
    assert.match(lines.join(' '), /^▲ Grow the 6 TiKV disks .*order by .* faster than expected/);
    assert.deepEqual(
      lines.filter((line) => !guide.includes(line)),
      [],
    );
    const before = texts();
    assert.equal(before[0], sample('topology.yaml'));
    assert.deepEqual([add('cut.csv').code, texts()], [2, before]);
  });
});
