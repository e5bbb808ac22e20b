import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { memorySizesBlock } from '#server/report/capacity/memory-sizes';
import { reportPage } from '#server/report/page';
import { size } from '../../../core/test/lazy-size/library';
import { threeZones } from '../../../core/test/three-zones';
import { reportData, textOf, topologyText } from './fixture';

function planOf(workload: string): string {
  return `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 256 GiB, disk: 1 TB } }\n`;
}

function dataOf(workload: string, more = '') {
  return reportData(topologyText(3, 2), { plan: planOf(workload) + more });
}

const oneTerabyte = once(() => dataOf('data: 1 TB'));

describe('the capacity in the report', () => {
  // Half of 2 GiB is less than an idle TiKV needs.
  for (const [memory, isFolded] of [
    ['256 GiB', true],
    ['2 GiB', false],
  ] as const)
    it(`${isFolded ? 'folds' : 'shows'} what memory buys with ${memory}`, () => {
      const answer = size(threeZones(planOf('data: 1 TB').replace('256 GiB', memory)));
      assert.ok(answer.ok);
      const block = memorySizesBlock(answer.result, { id: 'a', language: 'en' });
      assert.equal(JSON.stringify(block).includes('<details'), isFolded);
    });

  it('has What if in an editor, and not in a saved page', () => {
    const data = oneTerabyte();
    const hasControls = (page: string) => /data-(?:inputs|apply)/.test(page.slice(page.indexOf('<main')));
    assert.deepEqual([reportPage(data), reportPage(data, { hrefOf: String })].map(hasControls), [
      true,
      false,
    ]);
  });

  const bars = [
    [
      '1 TB',
      oneTerabyte,
      /^data \d+ GB, temporary files 130 GB, repair \d+ GB, free \d+ GB, reserve \d+ GB$/,
      false,
    ],
    [
      '5 TB',
      () => dataOf('data: 5 TB'),
      /^data [\d.]+ TB, repair [\d.]+ [GT]B, reserve \d+ GB$/,
      true,
      ' @all',
    ],
  ] as const;
  for (const [amount, data, words, isOutgrown, tier = ''] of bars)
    it(`labels at most five parts on each bar with ${amount}, and has no legend${tier}`, () => {
      const page = reportPage(data(), { hrefOf: String });
      const part = /class="tried-bars".*?data-part="plan"/s.exec(page)?.[0] ?? '';
      const drawn = part.match(/<svg class="gauge.*?<\/svg>/g) ?? [];
      assert.equal(drawn.length, 2);
      for (const bar of drawn) {
        const widths = [...bar.matchAll(/<foreignObject [^>]*width="([\d.]+)%"/g)].map(([, width]) =>
          Number(width),
        );
        assert.ok(widths.length <= 5 && Math.abs(widths.reduce((all, one) => all + one) - 100) < 0.05, bar);
      }
      assert.match(/aria-label="(.*?)"/.exec(part)?.[1] ?? '', words);
      assert.equal(/too small.*<line/.test(part), isOutgrown);
      assert.doesNotMatch(part, /legend|factor/);
      assert.match(textOf(page), /Calculation .+ old versions .+ usual factor of 1\.8/);
    });

  // PD keeps 20 % of a disk free. TiKV's placeholder file takes only 1 %.
  it('calls what a measured disk keeps back its reserve, and not the placeholder file', () => {
    const plan = `${planOf('qps: 1000')}observed: { storeUsed: 40 % }\n`;
    const page = reportPage(reportData(topologyText(3, 2), { plan }), { hrefOf: String });
    assert.match(
      /TiKV disk<small>.*?class="shade-kept" title="(.*?)"/s.exec(page)?.[1] ?? '',
      /^reserve 2\d0 GB$/,
    );
  });

  it('says in a saved page too that three TiKV cannot rebuild a lost store @all', () => {
    const page = reportPage(reportData(topologyText(3, 1), { plan: planOf('data: 100 GB') }), {
      hrefOf: String,
    });
    assert.match(
      textOf(page),
      /Shrink TiKV’s caches.*? 3 TiKV cannot rebuild a lost store\. .*? Role Have Need Machine’s memory today Disk today TiKV 3 3/,
    );
  });

  const tabOf = (page: string) => /<div class="capacity">.*?<div class="folds">/s.exec(page)?.[0] ?? '';
  const apart = topologyText(3, 2).replace(/(?<=(?:pd|tidb)_servers:\n)(?: {2}- host: .*\n)+/g, (hosts, at) =>
    hosts.replaceAll('10.0.', `10.${at % 200}.`),
  );
  for (const [what, text, workload, picture, tier = ''] of [
    ['growing data', apart, 'data: 1 TB, growth: 10 %/year', /class="use"/],
    [
      'data that does not grow',
      apart,
      'data: 1 TB',
      /data-part="plan"><\/div><div class="tried-bars"[^>]*><div/,
      ' @all',
    ],
    ['no workload', apart, '', /room for data/],
    ['too little memory', topologyText(3, 2), 'data: 1 TB, growth: 10 %/year', /memory-rows/, ' @all'],
  ] as const)
    it(`has the picture for ${what}, and no request if nothing is to be bought${tier}`, () => {
      const tab = tabOf(reportPage(reportData(text, { plan: planOf(workload) }), { hrefOf: String }));
      assert.match(tab, picture);
      assert.doesNotMatch(tab, /purchase request/);
    });

  it('draws no disk while the amount of data is unknown @all', () => {
    assert.doesNotMatch(
      textOf(reportPage(dataOf('qps: 1000'))).split('Calculation')[0] ?? '',
      /Disk of .*TiKV|TiKV disk ·/,
    );
  });

  it('has the objectives on the overview, also a missed one', () => {
    const page = textOf(reportPage(dataOf('data: 100 GB', 'objectives: { survive: zone, rto: 5 s }\n')));
    assert.match(page, /✕ Recovery takes up to .+goal 5 s.+ Survives the loss of Any zone/);
  });

  it('gives no tick to an objective that has a warning on its line', () => {
    const plan = 'data: 100 GB, growth: 5 GB/day';
    assert.match(
      textOf(reportPage(dataOf(plan, 'objectives: { survive: zone }\n'))),
      /Overview ▲ .+ Details ✓ Survives the loss of any one zone ▲ /,
    );
  });

  for (const [hosts, expected] of [
    [
      ['10.9.0.1', '10.9.0.2'],
      'unknown: Survives the loss of any one zone, if enough TiFlash nodes are elsewhere',
    ],
    [['10.0.1.2'], 'warning: Survives the loss of any one zone, but some losses make TiFlash queries fail'],
    [[], 'ok: Survives the loss of any one zone'],
  ] as const)
    it(`gives the objective the mark of the verdict, with ${hosts.length} TiFlash`, () => {
      const text = `${topologyText(3, 2)}tiflash_servers: ${JSON.stringify(hosts.map((host) => ({ host })))}\n`;
      const [cluster] = reportData(text, { plan: 'objectives: { survive: zone }\n' }).clusters;
      for (const shown of [cluster?.survive?.outcome, cluster?.objectives?.[0]])
        assert.equal(`${shown?.status}: ${shown?.headline}`, expected);
    });
});
