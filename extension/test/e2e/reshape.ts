import { strict as assert } from 'node:assert';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const zones = [1, 2, 3];
const perZone = (line: (zone: number) => string) => zones.map(line).join('');
const store = (zone: number, number: number) =>
  `  - host: 10.9.${zone}.${number}\n    config:\n      server.labels: { zone: z${zone}, host: h${zone}${number} }\n`;

const topology = `# The order database.
server_configs:
  pd:
    replication.location-labels: [zone, host]
    replication.isolation-level: zone
pd_servers:
${perZone((zone) => `  - host: 10.9.${zone}.8\n`)}tidb_servers:
${perZone((zone) => `  - host: 10.9.${zone}.9\n`)}tikv_servers:
${perZone((zone) => store(zone, 1) + store(zone, 2) + store(zone, 3))}`;

const plan = `version: v8.5.0
workload: { data: 4 TB, qps: 15000, costPerQuery: simple, growth: 30 %, zone: z1 }
objectives: { survive: zone }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 200 GB }
  tikv: { cpu: 32, memory: 128 GiB, disk: 2 TB }
prices: { list: aws }
hosts:
${perZone((zone) => [8, 9].map((number) => `  10.9.${zone}.${number}: { labels: { zone: z${zone} } }\n`).join(''))}`;

/** Tests the tab *Design* and *Refactor*. No wish takes more than four gestures. */
export async function reshape(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'orders');
  mkdirSync(folder);
  writeFileSync(join(folder, 'orders.yaml'), topology);
  writeFileSync(join(folder, 'orders.plan.yaml'), plan);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const tab = () => workbench.webview().locator('.reshape');
  const button = (name: string | RegExp) => tab().getByRole('button', { name, exact: true });
  const choose = async (opener: Locator, item: string) => {
    const entry = tab().getByRole('menuitem', { name: item, exact: true });
    await workbench.clickUntil(opener, entry);
    await entry.click();
  };
  const row = (title: string, cells: RegExp) =>
    tab().locator('tr', { hasText: title }).filter({ hasText: cells }).waitFor();
  const settled = () => tab().locator('.verdict:not(.pending)').waitFor();
  const discard = () => workbench.clickUntil(button('Discard'), tab().getByText('Reshape the cluster here'));

  await tally.step(
    'the palette opens Design, which takes five replicas, racks, TiFlash and two TiKV a machine',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('orders/orders.yaml');
      await workbench.runCommand('Design: Reshape and Compare');
      await tab().getByText('survives the loss of any zone, but not of two machines').waitFor();
      await workbench.screenshot('reshape-1-today');
      await workbench.openFold('in full');
      await row('TiKV, TiDB, PD', /9, 3, 3/);
      await button('Increase: Replicas').click();
      await row('Replicas', /35/);
      await tab().locator('.tasks', { hasText: 'isolation-level is lowered to host' }).waitFor();
      await button('Take back: Replicas: 5').click();
      await choose(button('More ▾'), 'Divide each zone into 3 racks');
      await row('One rack fails', /✓/);
      await choose(button('More ▾'), 'Add TiFlash…');
      await tab().getByLabel('Data in TiFlash').fill('500 GB');
      await button('Propose').click();
      await row('TiFlash', /02/);
      await choose(button('More ▾'), 'Run 2 TiKV on each machine');
      await row('TiKV, TiDB, PD', /18, 3, 3/);
      await settled();
      await workbench.screenshot('reshape-2-racks');
      await discard();
    },
  );

  await tally.step('a PD is dragged to another zone, and the table shows what that costs', async () => {
    await button('PD 10.9.3.8:2379').dragTo(tab().locator('[data-place="zone=z1"] .rows').first(), {
      steps: 5,
    });
    await tab().getByText('Removed: 1 PD in z3.').waitFor();
    await row('One zone fails', /✓.*✕/);
    await settled();
    await workbench.screenshot('reshape-3-moved');
    await workbench.openFold('Alternatives');
    await workbench.clickUntil(button('Keep as an alternative'), button('Reopen: Alternative 1'));
    await workbench.openFold('in full');
    await tab().getByRole('columnheader', { name: 'Alternative 1' }).waitFor();
    assert.match(read('orders.alternatives/list.json'), /"move \S+ zone=z1"/);
    assert.equal(read('orders.yaml'), topology);
  });

  await tally.step(
    'two cities stand beside today and the alternative, and are saved as one page',
    async () => {
      await choose(button('Layout: Three zones'), 'Two cities');
      await tab().getByRole('radio', { name: 'z3' }).check();
      await button('Propose').click();
      await button(/^Take back: Two cities/).waitFor();
      await workbench.clickUntil(button('zone z1'), button('Keep the leaders here'));
      await button('Keep the leaders here').click();
      await tab().locator('[data-place="zone=z1"]').getByText('all leaders').waitFor();
      await choose(button('Add a node in z2'), 'TiDB');
      await row('One region fails', /✕ .*, if region east fails/);
      await tab()
        .getByText(/steps to get there/)
        .waitFor();
      await button('Try three regions').waitFor();
      await workbench.screenshot('reshape-4-cities');
      await button('Save as page…').click();
      await page
        .locator('.quick-input-widget', { hasText: 'OK' })
        .getByRole('button', { name: 'OK' })
        .click();
      await page.locator('.notification-toast', { hasText: 'Saved' }).waitFor();
      const saved = await page.context().browser()?.newPage();
      assert.ok(saved);
      await saved.goto(pathToFileURL(join(folder, 'orders-options.html')).href);
      assert.equal(await saved.locator('.drawings svg').count(), 3);
      await saved.screenshot({ path: 'out/screenshots/reshape-5-page.png', fullPage: true });
      await saved.close();
    },
  );

  await tally.step('typing makes the edits again, and Apply writes them all at once', async () => {
    await workbench.goTo(1, 2);
    await workbench.type(' New.');
    await button(/^Take back: Two cities/).waitFor();
    await settled();
    await workbench.clickUntil(button('Apply'), button('Write the files'));
    await workbench.clickUntil(button('Write the files'), workbench.tab('Change plan'));
    await workbench.save();
    assert.match(
      read('orders.yaml'),
      /^# New\. The order database.*\[region, zone, host\].*max-replicas: 5/s,
    );
    assert.ok(existsSync(join(folder, 'leaders.json')));
    await workbench.closeAll();
  });

  await tally.step('Refactor moves a machine', async () => {
    await workbench.openFile('orders/orders.yaml');
    await workbench.goTo(read('orders.yaml').split('\n').indexOf('  - host: 10.9.1.9') + 1, 12);
    await workbench.quickFix('Move this machine to z2');
    await workbench.save();
    assert.doesNotMatch(read('orders.yaml'), /10\.9\.1\.9\n/);
    assert.doesNotMatch(editor.log(), /\[error\]/i);
    assert.deepEqual(workbench.policyViolations, []);
    await workbench.closeAll();
  });

  await tally.step('Refactor asks for the hardware of a new machine', async () => {
    await workbench.runCommand('Notifications: Clear All Notifications');
    await workbench.openFile('orders/orders.yaml');
    await workbench.goTo(read('orders.yaml').split('\n').indexOf('tidb_servers:') + 2, 12);
    const action = page.locator('.action-widget .monaco-list-row', { hasText: 'with other hardware' });
    await workbench.repeatUntil(() => page.keyboard.press('Control+.'), action);
    const box = page.locator('.quick-input-widget', { hasText: 'with other hardware' });
    await workbench.clickUntil(action, box);
    await box.locator('input[type=text]').fill('many');
    await box.getByText('is not a valid hardware size').waitFor();
    await box.locator('input[type=text]').fill('48');
    await box.getByText('is not a valid hardware size').waitFor({ state: 'hidden' });
    for (const next of ['(2/3)', '(3/3)']) {
      await page.keyboard.press('Enter');
      await box.getByText(next).waitFor();
    }
    await page.keyboard.press('Enter');
    await page.locator('.notification-toast', { hasText: 'orders.plan.yaml' }).waitFor();
    assert.match(read('orders.plan.yaml'), /cpu: 48/);
    await page.locator('.tab', { hasText: 'Change plan' }).first().waitFor();
    await workbench.openFile('orders/orders.yaml');
    await workbench.save();
    await workbench.closeAll();
  });
}
