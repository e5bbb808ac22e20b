import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { memorySizesBlock } from '#server/report/capacity/memory-sizes';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

describe('the chips and the buttons of a report', () => {
  const topology = `global: { ssh_prot: 22 }\n${topologyText(3, 1)}`;
  const plan =
    'workload: { data: 500 GB, qps: 5k, costPerQuery: simple }\nhardware: { default: { cpu: 16, memory: 128 GiB } }\n';
  const planned = once(() => reportData(topologyText(3, 1), { plan }));

  it('ask for the fact that the verdict lacks, show the values behind the capacity, and fold the assumptions', () => {
    const page = reportPage(planned());
    const capacity = page.slice(
      page.indexOf('id="cluster-1-capacity"'),
      page.indexOf('id="cluster-1-design"'),
    );
    const rows = [...capacity.matchAll(/<p class="acts assumptions.*?<\/p>/g)].map(([row]) => textOf(row));
    assert.match(rows[0] ?? '', /^Based on 500 GB .* no growth ✎ 5k QPS.* Add an event…$/);
    assert.match(capacity, /data-act="[^"]*hardware\.tikv\.disk&quot;/);
    assert.deepEqual(
      rows.map((row) => row.split('✎').length - 1),
      [4, 8],
    );
  });

  it('offer to enter the rates of failures until the year is known', () => {
    assert.match(textOf(reportPage(planned())), /Estimate a year’s outage…/);
    const rates = 'failures: { host: 0.5/year, repair: 24 h }\n';
    const known = textOf(reportPage(reportData(topologyText(3, 1), { plan: rates })));
    assert.match(known, /Outage in an average year/);
    assert.doesNotMatch(known, /Estimate the outage/);
  });

  it('stand for the keys below the table of memory sizes', () => {
    const size = planned().clusters[0]?.size ?? assert.fail();
    const text = textOf(memorySizesBlock(size, { id: 'a', language: 'en' })?.text ?? '');
    assert.match(text, /128 GiB[^.]*The reads of the busiest store are estimated\. (?!observed)/);
  });

  it('are text in a saved page', () => {
    const data = reportData(topology);
    assert.match(reportPage(data), /data-act=[^>]*>[^<]*ssh_port/);
    const saved = reportPage(data, { hrefOf: () => undefined });
    assert.doesNotMatch(saved.slice(saved.indexOf('<main'), saved.indexOf('</main>')), /data-act|✎/);
    assert.match(textOf(saved), /Fix: .*ssh_port/);
  });
});
