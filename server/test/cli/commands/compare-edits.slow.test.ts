import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesOf, threeZones } from '../../../../core/test/generate/reshape/clusters';
import { Desk } from '../command';

describe('compare with edits', () => {
  let desk: Desk;
  const files = Object.fromEntries(filesOf(threeZones).map(({ path, text }) => [path, text]));
  const compare = (...args: string[]) => desk.run(['compare', 'topology.yaml', ...args]);
  const read = (path: string) => readFileSync(join(desk.folder, path), 'utf8');
  beforeEach(() => {
    desk = new Desk().write(files);
  });
  afterEach(() => desk.clear());

  const exits = [
    ['add 3 tikv', 0, /TiKV, TiDB, PD +6, 3, 3 +9, 3, 3/],
    ['move machine=10.0.3.101 zone=z1', 1, /One zone fails +✓.* ✕/],
    ['remove zone=z9', 2, /`remove zone=z9` cannot/],
    ['fly', 2, /no such edit/],
  ] as const;
  for (const [edit, code, said] of exits)
    it(`exits with ${code} for ${edit}, and changes none of today’s files`, () => {
      const { out, err, code: actual } = compare('--edit', edit, '--output', 'new');
      assert.match(out + err, said);
      assert.equal(actual, code);
      assert.equal(read('topology.yaml'), files['topology.yaml']);
      assert.equal(readdirSync(desk.folder).includes('new'), code !== 2);
    });

  it('writes files that compare as the edits did, and overwrites nothing @all', () => {
    const lastOption = (...args: string[]) => {
      const { name, edits, notes, details, ...figures } = JSON.parse(compare(...args, '--format', 'json').out)
        .options[1];
      return figures;
    };
    const edited = lastOption('--edit', 'add tidb', '--edit', 'leaders zone=z1', '--output', 'new');
    assert.deepEqual(readdirSync(join(desk.folder, 'new')).sort(), [
      'leaders.json',
      'leaders.sh',
      'topology.plan.yaml',
      'topology.yaml',
    ]);
    assert.deepEqual(lastOption('new/topology.yaml'), edited);
    const written = read('new/topology.yaml');
    assert.equal(compare('--edit', 'add pd', '--output', 'new').code, 2);
    assert.equal(read('new/topology.yaml'), written);
  });

  it('writes a page that loads nothing, and in which names stay text', () => {
    const name = '<img src=x onerror=alert(1)>&';
    desk.write(
      Object.fromEntries(
        Object.entries(files).map(([path, text]) => [`odd/${path}`, text.replaceAll('z3', `"${name}"`)]),
      ),
    );
    compare('odd/topology.yaml', '--edit', 'add 3 tikv', '--html', 'options.html');
    const page = read('options.html');
    const pictures = [...page.matchAll(/href="data:image\/svg\+xml[^,]*,([^"]*)"/g)].map(([, text = '']) =>
      decodeURIComponent(text),
    );
    assert.equal(pictures.length, 3);
    for (const text of [page, ...pictures]) assert.doesNotMatch(text, /<img|<link|(?:src|href)="https?:/);
    for (const text of [page, pictures[1] ?? '']) assert.match(text, /(?:&lt;|&#60;)img src/);
  });
});
