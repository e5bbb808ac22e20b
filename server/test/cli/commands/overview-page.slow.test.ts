import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OverviewResult } from '#core/model';
import { scaleOut } from '../../lsp/topologies';
import { cleanTopologyText, textOf } from '../../report/fixture';
import { Desk } from '../command';

const sound = cleanTopologyText(3, 1);

/** The arguments, the names in the table, and the number of reports in the page. */
const pages = [
  ['overview infra', ['a&amp;b', 'broken', 'prod/shop', 'test/shop'], 4],
  ['overview infra/prod infra/test', ['prod/shop', 'test/shop'], 2],
  ['overview infra --cluster a&b', [], 1],
  ['overview infra/prod', [], 1],
  ['demo infra/prod infra/test', ['prod/shop', 'test/shop'], 3],
] as const;

describe('overview --html', () => {
  const desk = new Desk().write({
    'infra/prod/shop/topology.yaml': sound,
    'infra/prod/shop/scale-out.yaml': scaleOut,
    'infra/test/shop/topology.yaml': sound,
    'infra/a&b/topology.yaml': sound,
    'infra/broken/topology.yaml': 'pd_servers:\n  - host: 10.0.0.1\ntikv_servers: [\n',
  });
  after(() => desk.clear());

  for (const [args, names, reports] of pages) {
    it(`\`${args}\` writes ${names.length} rows and ${reports} reports, and every link leads somewhere`, () => {
      const done = desk.run([...args.split(' '), '--html', 'out/all.html']);
      assert.equal(done.code, 0, done.err);
      const page = readFileSync(join(desk.folder, 'out/all.html'), 'utf8');
      const links = [...page.matchAll(/class="cluster-name" href="#([^"]*)">([^<]*)/g)];
      assert.deepEqual(links.map(([, , name]) => name).sort(), names);
      assert.equal(new Set(links.map(([, id]) => id)).size, names.length);
      assert.equal(page.match(/<section class="cluster[^>]* id="cluster-\d+"/g)?.length, reports);
      for (const [, id] of page.matchAll(/<a [^>]*href="#([^"]*)"/g))
        assert.ok(page.includes(` id="${id}"`), id);
      for (let index = 1; reports > 1 && index <= reports; index++)
        assert.ok(page.split('id="cluster-1"')[0]?.includes(`href="#cluster-${index}-overview"`));
      assert.doesNotMatch(textOf(page), /undefined|\{\{/);
    });
  }

  it('keeps standard output for the JSON', () => {
    const { out, err } = desk.run(['overview', 'infra/test', '--format', 'json', '--html', 'all.html']);
    assert.equal(JSON.parse(out).clusters.length, 1);
    assert.match(err, /in all\.html/);
  });
});

describe('overview of a folder with a topology that cannot be opened', () => {
  const ways = [
    ['a broken link', (path: string) => symlinkSync('gone.yaml', path), /no file/, false],
    ['no permission', (path: string) => writeFileSync(path, sound, { mode: 0 }), /EACCES/, true],
  ] as const;
  for (const [title, spoil, cause, humbly] of process.platform === 'win32' ? [] : ways)
    it(`gives the one with ${title} a row, and hides no other`, () => {
      const desk = new Desk().write({ 'shop/topology.yaml': sound });
      mkdirSync(join(desk.folder, 'pay'));
      spoil(join(desk.folder, 'pay/topology.yaml'));
      const { code, out, err } = desk.run(['overview', '--format', 'json'], { humbly });
      desk.clear();
      assert.equal(code, 0, err);
      const { clusters }: OverviewResult = JSON.parse(out);
      assert.deepEqual(clusters.map(({ name }) => name).sort(), ['pay', 'shop']);
      assert.match(clusters.find(({ name }) => name === 'pay')?.problem ?? '', cause);
    });
});
