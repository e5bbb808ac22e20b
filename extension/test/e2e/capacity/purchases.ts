import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, everyRule } from '../../../../server/test/browser/audit';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';
import { testQuarterlyReview } from './quarterly';

const zones = [1, 2, 3];
const store = (zone: number, number: number) =>
  `  - { host: 10.8.${zone}.${number}, config: { server.labels: { zone: z${zone}, host: h${zone}${number} } } }\n`;

const topology = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers: [{ host: 10.8.1.8 }, { host: 10.8.2.8 }, { host: 10.8.3.8 }]
tidb_servers: [{ host: 10.8.1.9 }, { host: 10.8.2.9 }, { host: 10.8.3.9 }]
tikv_servers:
${zones.map((zone) => store(zone, 1) + store(zone, 2)).join('')}`;

/** Six disks of 2 TB hold 6.6 TB, so they have no room for the copies of a lost zone. */
const plan = `workload: { sizeOnDisk: 6.6 TB, qps: 25000, costPerQuery: simple, growth: 1 %/month }
objectives: { survive: zone, rebuild: zone }
observed: { otherFiles: 0 }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 500 GB }
  tikv: { disk: 2 TB }
prices: { list: aws }
hosts:
${zones.flatMap((zone) => [8, 9].map((number) => `  10.8.${zone}.${number}: { labels: { zone: z${zone} } }\n`)).join('')}`;

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

/** The data needs stores in each of the next two years, and a sale needs TiDB for two days. */
const datedPlan = `asOf: ${inDays(0)}
workload:
  sizeOnDisk: 6.6 TB
  growthOnDisk: { low: 8 GB/day, mid: 10 GB/day, high: 13 GB/day }
  qps: 20000
  events:
    - { name: Archive, from: ${inDays(270)}, sizeOnDisk: 2 TB }
    - { name: Sale, from: ${inDays(310)}, until: ${inDays(311)}, qps: 3x }
observed: { qps: 20000, tidbCpu: 40 %, tikvCpu: 15 %, otherFiles: 0 }
objectives: { leadTime: 6 weeks }
${plan.slice(plan.indexOf('hardware:'))}`;

/** Tests the purchase plan up to its saved page. Writing an option buys nothing: it gets its change plan, and its purchase request stays the same. */
export async function purchases(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'billing');
  mkdirSync(folder);
  for (const [name, text] of Object.entries({ prod: datedPlan, short: plan })) {
    writeFileSync(join(folder, `${name}.yaml`), topology);
    writeFileSync(join(folder, `${name}.plan.yaml`), text);
  }
  const button = (name: string) => workbench.webview().getByRole('button', { name, exact: true });
  const settled = () =>
    workbench.webview().locator('main:not([data-stale]) .what-if[data-kept=""]:not(:has([aria-busy]))');
  /** Presses a switch, or the card of an option, whose name is followed by what it changes. */
  const choose = async (label: string) => {
    const name = new RegExp(`^${label}(?: |$)`);
    await workbench.clickUntil(
      workbench.webview().locator('.switch, .option-cards').getByRole('button', { name }),
      settled().getByRole('button', { name, pressed: true }),
    );
  };
  const copiedRequest = async () => {
    await workbench.clickUntil(
      settled().getByRole('button', { name: 'Purchase request…' }),
      button('Close the request'),
    );
    if (await button('Go on without').isVisible())
      await workbench.clickUntil(button('Go on without'), button('Copy as Markdown'));
    await workbench.clickUntil(button('Copy as Markdown'), button('Copied'));
    const text = await page.evaluate(() => navigator.clipboard.readText());
    await workbench.clickUntil(button('Close the request'), button('Purchase request…'));
    return text;
  };
  /** Saves the previewed request, checks that it prints on one sheet, and returns its text. */
  const printedRequest = async (name: string) => {
    await workbench.clickUntil(button('Save as page…'), page.locator('.quick-input-widget:visible input'));
    await workbench.repeatUntil(
      () => page.keyboard.press('Enter'),
      page.locator('.notification-toast', { hasText: `${name}-request.html` }),
    );
    const sheet = await page.context().browser()?.newPage();
    await sheet?.setContent(readFileSync(join(folder, `${name}-request.html`), 'utf8'));
    const text = (await sheet?.locator('main').innerText()) ?? '';
    const pdf = await sheet?.pdf({ format: 'Letter' });
    await sheet?.close();
    assert.equal(pdf?.toString('latin1').match(/\/Type \/Page\b/g)?.length, 1);
    return text;
  };

  await tally.step('the sample that grows opens on its own period', async () => {
    await workbench.openFile('growing/topology.yaml');
    await workbench.showReport('Capacity');
    await settled().getByRole('button', { name: '2 years', pressed: true }).waitFor();
    await workbench.screenshot('plan-growing');
  });

  await tally.step(
    'the plan fits on the first screen, and its request for two years prints on one sheet',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('billing/prod.yaml');
      await workbench.showReport('Capacity');
      await choose('2 years');
      await choose('Add nodes');
      const firstFold = settled().locator('[id$=-order-list] > summary');
      assert.ok(
        await firstFold.evaluate(
          (title) => title.getBoundingClientRect().bottom <= innerHeight && scrollY === 0,
        ),
      );
      await workbench.openCapacityFold('order-list');
      const orders = settled().locator('.orders');
      assert.match(
        await orders.innerText(),
        /3 TiKV\s+disk space.*3 TiDB\s+CPU\s+Sale.*3 TiKV\s+disk space.*in 2 years/s,
      );
      await orders.evaluate(() => scrollTo(0, 0));
      const frame = await (await orders.elementHandle())?.ownerFrame();
      assert.deepEqual(frame && (await audit(frame, everyRule)), []);
      await settled().locator('.point').first().focus();
      await page.keyboard.press('ArrowRight');
      await settled().locator('.pointed', { hasText: 'limit' }).waitFor();
      await workbench.clickUntil(button('Purchase request…'), button('Save as page…'));
      assert.match(await printedRequest('prod'), /6 TiKV.*3 TiDB.*2 years.*12 TiKV/s);
    },
  );

  await tally.step(
    'a written option has a change plan, and its purchase request stays the same',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('billing/short.yaml');
      await workbench.showReport('Capacity');
      await choose('Add nodes');
      const request = await copiedRequest();
      assert.match(request, /\| Order \|/);
      await workbench.clickUntil(
        settled().getByRole('button', { name: /^Add \d+ TiKV to the file/ }),
        workbench.tab('Change plan'),
      );
      await workbench
        .webview()
        .getByRole('heading', { name: /^1\. Add \d+ TiKV/ })
        .waitFor();
      await workbench.save();
      await workbench.showReport('Capacity');
      await workbench.webview().getByText('deployed cluster').first().waitFor();
      assert.equal(await copiedRequest(), request);
    },
  );

  await workbench.reset();
  await testQuarterlyReview(workbench, editor, tally);
}
