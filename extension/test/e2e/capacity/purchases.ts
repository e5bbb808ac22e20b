import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { audit, everyRule } from '../../../../server/test/browser/audit';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';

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

/** The manifest names no zone, and TiDB has a request without a limit. */
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: clicks }
spec:
  version: v8.5.0
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
  pd:
    baseImage: pingcap/pd
    replicas: 3
    requests: { cpu: 4, memory: 8Gi, storage: 50Gi }
    config: |
      [replication]
      location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
  tikv:
    baseImage: pingcap/tikv
    replicas: 6
    requests: { cpu: 14, memory: 56Gi, storage: 1Ti }
    limits: { cpu: 16, memory: 56Gi }
    config: {}
  tidb:
    baseImage: pingcap/tidb
    replicas: 3
    requests: { cpu: 14, memory: 28Gi }
    config: {}
`;

/** Tests the purchase plan up to its saved page. Writing an option buys nothing: it gets its change plan, and its purchase request stays the same. */
export async function purchases(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const remedies = [
    ['machines', 'Larger disks', /^Write this option/, /^1\. Grow the 6 disks of TiKV from 2 TB/],
    ['nodes', 'Add nodes', /^Add \d+ TiKV to the file/, /^1\. Add \d+ TiKV/],
  ] as const;
  // All files are created now, because Quick Open caches the file list.
  mkdirSync(join(editor.workspace, 'billing'));
  for (const [kind] of remedies) {
    mkdirSync(join(editor.workspace, 'billing', kind));
    writeFileSync(join(editor.workspace, 'billing', kind, `by-${kind}.yaml`), topology);
    writeFileSync(join(editor.workspace, 'billing', kind, `by-${kind}.plan.yaml`), plan);
  }
  writeFileSync(join(editor.workspace, 'billing', 'prod.yaml'), topology);
  writeFileSync(join(editor.workspace, 'billing', 'prod.plan.yaml'), datedPlan);
  mkdirSync(join(editor.workspace, 'fresh'));
  writeFileSync(join(editor.workspace, 'fresh', 'six.yaml'), topology);
  mkdirSync(join(editor.workspace, 'clicks'));
  writeFileSync(join(editor.workspace, 'clicks', 'clicks.yaml'), manifest);
  writeFileSync(
    join(editor.workspace, 'clicks', 'clicks.plan.yaml'),
    'workload: { data: 3.4 TiB, qps: 70k, costPerQuery: simple }\nobjectives: { survive: zone }\nprices: { list: aws }\n',
  );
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
  const printedRequest = async (folder: string, name: string) => {
    await workbench.clickUntil(button('Save as page…'), page.locator('.quick-input-widget:visible input'));
    await workbench.repeatUntil(
      () => page.keyboard.press('Enter'),
      page.locator('.notification-toast', { hasText: `${name}-request.html` }),
    );
    const sheet = await page.context().browser()?.newPage();
    await sheet?.setContent(readFileSync(join(editor.workspace, folder, `${name}-request.html`), 'utf8'));
    const text = (await sheet?.locator('main').innerText()) ?? '';
    const pdf = await sheet?.pdf({ format: 'Letter', path: `out/screenshots/${name}-request.pdf` });
    await sheet?.close();
    assert.equal(pdf?.toString('latin1').match(/\/Type \/Page\b/g)?.length, 1);
    return text;
  };

  await tally.step('at most ten clicks lead from a bare file to a saved page with an event', async () => {
    const field = (name: string) => workbench.webview().getByRole('textbox', { name, exact: true });
    // Only clicks count. The Tab key leads from one text field to the next.
    let clicks = 0;
    const counted = <Result>(click: Promise<Result>) => {
      clicks += 1;
      return click;
    };
    const click = (target: Locator, result: Locator) => counted(workbench.clickUntil(target, result));
    const saveForm = async () => {
      await counted(button('Save plan file').click());
      await workbench.tab(/^(?:Size|Event of) /).waitFor({ state: 'detached' });
      await settled().locator('.option-cards').waitFor();
    };
    await workbench.closeAll();
    await workbench.openFile('fresh/six.yaml');
    await click(page.locator('.codelens-decoration a', { hasText: /^Size/ }), field('Data'));
    await field('Data').fill('55 % full');
    await field('Data growth').fill('40 %');
    await workbench.lenses(/Add\s3\sTiKV\sbefore/);
    await workbench.screenshot('fresh-form');
    await counted(workbench.openMore());
    await counted(workbench.webview().getByRole('radio', { name: 'AWS list' }).check());
    await field('Lead time').fill('2 weeks');
    await workbench.screenshot('fresh-more');
    await saveForm();
    await counted(workbench.openCapacityFold('assumptions'));
    await click(button('Add an event…'), field('First day'));
    await field('Name').fill('Billing moves in');
    await field('First day').fill(inDays(87));
    await field('Data').fill('1 TB');
    await field('Size of a TiKV disk').fill('2 TB');
    await workbench.screenshot('fresh-event');
    await saveForm();
    await counted(choose('2 years'));
    await settled()
      .getByRole('button', { name: /^Larger disks .*\+[\d,]+ USD a month$/, pressed: true })
      .waitFor();
    await workbench.screenshot('fresh-plan');
    await click(button('Purchase request…'), button('Save as page…'));
    await workbench.screenshot('fresh-request');
    const request = await counted(printedRequest('fresh', 'six'));
    const firstDay = new Date(inDays(87)).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
    assert.match(request, new RegExp(`Billing moves in, ${firstDay}.*USD`, 's'));
    assert.ok(clicks <= 10, `${clicks} clicks`);
    assert.match(readFileSync(join(editor.workspace, 'fresh', 'six.plan.yaml'), 'utf8'), /asOf: \d{4}-/);
  });

  await tally.step('the sample that grows opens on its own period', async () => {
    await workbench.closeAll();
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
      await workbench.screenshot('plan-two-years');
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
      await settled().locator('.pointed', { hasText: 'Last day within the limit' }).waitFor();
      await workbench.clickUntil(button('Purchase request…'), button('Save as page…'));
      await workbench.screenshot('plan-request');
      assert.match(await printedRequest('billing', 'prod'), /Add 6 TiKV and 3 TiDB.*in 2 years.*12 TiKV/s);
    },
  );

  for (const [kind, option, write, firstStep] of remedies)
    await tally.step(
      `the remedy “${kind}” has a change plan, and the same request once it is written`,
      async () => {
        await workbench.closeAll();
        await workbench.openFile(`billing/${kind}/by-${kind}.yaml`);
        await workbench.showReport('Capacity');
        await choose(option);
        const request = await copiedRequest();
        assert.match(request, /\| Order \|/);
        await workbench.clickUntil(
          settled().getByRole('button', { name: write }),
          workbench.tab('Change plan'),
        );
        await workbench.webview().getByRole('heading', { name: firstStep }).waitFor();
        await workbench.screenshot(`bought-${kind}-plan`);
        await workbench.save();
        await workbench.focusEditor();
        await workbench.showReport('Capacity');
        await workbench.webview().getByText('The deployed cluster lacks these').waitFor();
        await workbench.screenshot(`bought-${kind}-request`);
        assert.equal(await copiedRequest(), request);
        assert.doesNotMatch(editor.log(), /\[error\]/i);
      },
    );

  await tally.step(
    'an ordinary manifest has zones in its drawing, and a request with its arithmetic',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('clicks/clicks.yaml');
      await workbench.showReport('Overview');
      await workbench.webview().getByText('zone-c', { exact: true }).first().waitFor();
      await workbench.screenshot('manifest-overview');
      await workbench.openTab('Capacity');
      // Two more TiDB cost less than twice the cores for all three, so only the disks grow.
      await choose('Larger disks');
      await workbench.screenshot('manifest-capacity');
      const request = await copiedRequest();
      assert.match(request, /Why 5 TiDB: CPU.*3 TiDB \(present\).*÷ 14 cores/s);
      assert.match(request, /Why 6 TiKV of 1\.5 TiB: disk space.*6 TiKV of 1 TiB \(present\)/s);
    },
  );
}
