import { strict as assert } from 'node:assert';
import { priceList } from '#core/base/facts/clouds/price-lists';
import { costOf } from '#core/generate/design/catalogue';
import { cloudCatalogue } from '#core/generate/design/cloud-catalogue';
import { shownDesigns } from '#core/model/results/design-result';
import { read } from '../plan/pasted';
import { designed, screenOf } from './wishes';

describe('catalogue: gcp', () => {
  const list = priceList('gcp/europe-west4');
  const machines = list ? cloudCatalogue(list) : [];
  const wish = (survive: string, more = '') =>
    `workload: { data: 1 TB, qps: 9k }\nobjectives: { survive: ${survive}${more} }\ncatalogue: gcp/europe-west4\n`;

  // 500 GB are 466 GiB, which give 6,000 + 30 × 466 IOPS and 240 + 0.48 × 466 MiB/s. With 3 TB, the machine is the limit.
  for (const [name, monthly, iops, mibps] of [
    ['n2-standard-16+pd-ssd-0.5t', 499.64 + 466 * 0.187, 19_980, 463],
    ['n2-standard-16+pd-ssd-3t', 499.64 + 2794 * 0.187, 25_000, 1200],
  ] as const)
    it(`offers ${name} once, with its price and its speed`, () => {
      assert.deepEqual(
        machines
          .filter((one) => one.name === name && one.for?.includes('tikv'))
          .map((one) => [costOf(one).toFixed(1), one.diskIops, one.diskBytesPerSecond]),
        [[monthly.toFixed(1), iops, mibps * 2 ** 20]],
      );
    });

  for (const platform of ['tiup', 'kubernetes'] as const)
    it(`writes files for ${platform} whose bill is that of the design${platform === 'kubernetes' ? ' @all' : ''}`, () => {
      const { result, files } = designed(wish('zone'), { platform, isBrief: true });
      const [design] = shownDesigns(result);
      assert.match(files[1]?.text ?? '', /list: gcp\/europe-west4/);
      assert.equal(/tikv: \{ type: n2-/.test(files[1]?.text ?? ''), platform === 'tiup');
      assert.equal(read(files).size.costPerMonth, design?.costPerMonth);
      for (const { machine, count, costPerMonth } of design?.nodes.filter((one) => one.costPerMonth > 0) ??
        []) {
        const offered = machines.find(({ name }) => name === machine);
        assert.equal(costPerMonth.toFixed(2), offered && (count * costOf(offered)).toFixed(2), machine);
      }
    });

  it('says that the traffic between regions is left out, and checks no budget without it', () => {
    const { result } = designed(wish('region'), { isBrief: true });
    assert.ok(shownDesigns(result)[0]?.bill.every(({ what }) => what !== 'traffic'));
    assert.match(screenOf(result).text, /not the whole bill.*traffic between regions/);
    const limited = designed(wish('region', ', budget: 90000 USD/month')).result;
    assert.match(limited.rejected[0]?.reason ?? '', /budget cannot be checked/);
  });

  for (const [type, unit] of [
    ['n2d-standard-16', 'USD'],
    ['m6i.4xlarge', 'relative'],
  ] as const)
    it(`adds nodes of the type ${type} to a cluster that has it, with costs in ${unit}`, () => {
      const from = designed(wish('zone'), { platform: 'tiup', isBrief: true }).files.map(
        ({ path, text }) => ({
          path,
          text: text.replace(/tikv: \{ type: [\w-]+/, `tikv: { type: ${type}`),
        }),
      );
      const [design] = shownDesigns(
        designed(wish('zone').replace('1 TB', '5 TB'), { from, isBrief: true }).result,
      );
      const stores = design?.nodes.find(({ component }) => component === 'tikv');
      assert.deepEqual([stores?.machine, design?.costUnit], [type, unit]);
    });
});
