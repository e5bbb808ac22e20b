import { strict as assert } from 'node:assert';
import { priceList } from '#core/base/facts/clouds/price-lists';
import { advisedShapes } from '#core/base/facts/hardware';
import { queryFactors } from '#core/base/facts/query-costs';
import { costOf } from '#core/generate/design/catalogue';
import { cloudCatalogue, cloudTestMachines } from '#core/generate/design/cloud-catalogue';
import { shownDesigns } from '#core/model/results/design-result';
import { stated } from '../../stated';
import { designed } from './wishes';

describe('catalogue: aws', () => {
  const list = priceList('aws');
  const [machines, testMachines] = list ? [cloudCatalogue(list), cloudTestMachines(list)] : [[], []];

  for (const [name, monthly] of [
    ['m6i.4xlarge+gp3-0.15t-3k', 0.768 * 730 + 140 * 0.08],
    ['i4i.4xlarge', 1.373 * 730],
    ['c6i.2xlarge+gp3-0.2t-3k', 0.34 * 730 + 187 * 0.08],
    ['m6i.4xlarge+gp3-2t-16k', 0.768 * 730 + 1863 * 0.08 + 13_000 * 0.005 + 275 * 0.04],
  ] as const)
    it(`${name} costs its instance and its volume`, () => {
      assert.deepEqual(
        machines.filter((one) => one.name === name).map((one) => costOf(one).toFixed(2)),
        [monthly.toFixed(2)],
      );
    });

  it('stays within the production requirements', () => {
    for (const role of ['pd', 'tidb', 'tikv', 'tiflash'] as const) {
      const { cpuCores, memoryBytes } = advisedShapes.physical[role];
      const own = machines.filter((one) => one.for?.includes(role));
      assert.ok(own.length > 0, role);
      for (const one of own)
        assert.ok(
          one.cpuCores >= cpuCores && one.memoryBytes >= memoryBytes && one.diskBytes <= 4e12,
          one.name,
        );
    }
  });

  for (const [platform, keys] of [
    ['tiup', 'objectives: { survive: zone }'],
    ['tiup', 'environment: test'],
    ['kubernetes', 'proxy: tiproxy'],
  ] as const)
    it(`writes the list, which bills the catalogue’s prices, on ${platform} with ${keys}${!keys.includes('survive') ? ' @all' : ''}`, () => {
      const workload = 'workload: { qps: 9k, tables: [{ name: t, size: 1 TB, tiflash: 2 }] }';
      const { result, files } = designed(`${workload}\n${keys}\ncatalogue: aws\n`, {
        platform,
        isBrief: true,
      });
      assert.match(files[1]?.text ?? '', /list: aws/);
      const { nodes = [], bill = [] } = shownDesigns(result)[0] ?? {};
      assert.ok(nodes.length > 0 && bill.every(({ what }) => what !== 'other'));
      for (const { machine, count, costPerMonth } of nodes.filter((one) => one.costPerMonth > 0)) {
        const offered = [...machines, ...testMachines].find(({ name }) => name === machine);
        assert.equal(costPerMonth.toFixed(2), offered && (count * costOf(offered)).toFixed(2), machine);
      }
    });

  const whole = (workload: string, survive: string, platform: 'tiup' | 'kubernetes' = 'tiup') =>
    designed(`workload: { ${workload} }\nobjectives: { survive: ${survive} }\ncatalogue: aws\n`, {
      onlyCheapest: false,
      platform,
    }).result;

  it('recommends EBS on Kubernetes, and names the measurement that saves most @all', () => {
    // Only a stated class of queries keeps a margin that a measurement can save.
    const workload = 'data: 4 TB, qps: 30k, costPerQuery: heavy';
    const result = whole(workload, 'zone', 'kubernetes');
    const [best] = shownDesigns(result);
    assert.match(best?.nodes[0]?.machine ?? '', /\+gp3-/);
    const guess = result.guesses.slice(0, 3).find(({ key }) => key === 'observed.tidbCpu');
    assert.ok(guess);
    const { tidb, tikv } = queryFactors.heavy;
    const confirmed = `formulas: { tidb_query_factor: ${tidb.mid}, tikv_query_factor: ${tikv.mid} }`;
    const plan = `workload: { ${workload} }\nobjectives: { survive: zone }\ncatalogue: aws\n${confirmed}`;
    const options = {
      platform: 'kubernetes',
      onlyCheapest: false,
      isBrief: true,
      written: 'recommended',
    } as const;
    const [measured] = shownDesigns(designed(plan, options).result);
    const saved = (best?.costPerMonth ?? 0) - (measured?.costPerMonth ?? 0);
    assert.ok(Math.abs(saved - (guess.savesPerMonth ?? 0)) < 1, `${saved} ${guess.savesPerMonth}`);
    assert.match(stated(result), /formulas\.query_bytes/);
  });

  it('offers smaller layouts for a small workload', () => {
    assert.match(
      stated(whole('data: 50 GB, qps: 500', 'host')),
      /`--choose shared`.* 3 machines.*\n.*`--environment test`/,
    );
  });

  it('keeps the price in the headline of a large design', () => {
    const { outcome } = designed('workload: { data: 60 TB, qps: 400k }\ncatalogue: aws\n', {
      isBrief: true,
    }).result;
    assert.match(outcome.headline, /^Use \d\d TiKV, .* USD a month$/);
  });

  for (const [keys, sources, traffic] of [
    ['objectives: { survive: host }', ['Instance', 'Volume'], undefined],
    ['objectives: { survive: zone }', ['Instance', 'Volume', 'Traffic'], undefined],
    [
      'objectives: { survive: zone }\nprices: { traffic: 0.005 USD/GB }',
      ['Instance', 'Volume'],
      '0.005 USD/GB',
    ],
  ] as const)
    it(`names the source of each price that it used: ${JSON.stringify(keys)}`, () => {
      const { result, files } = designed(`workload: { data: 200 GB, qps: 2000 }\n${keys}`, {
        flags: { catalogue: 'aws' },
        isBrief: true,
      });
      assert.deepEqual(
        result.priceSources.map(({ what }) => what),
        sources,
      );
      for (const { terms, date, source } of result.priceSources)
        assert.match(`${terms} ${date} ${source}`, /^us-east-1, on demand \d{4}-\d\d-\d\d \w/);
      const plan = files[1]?.text ?? '';
      assert.equal(/traffic: (.*)/.exec(plan)?.[1], traffic);
      assert.equal(plan.match(/^# \w+ prices: us-east-1/gm)?.length, sources.length);
      assert.match(plan, /iops: 4000, bandwidth: 400 MiB\/s/);
    });
});
