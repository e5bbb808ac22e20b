import { strict as assert } from 'node:assert';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { testKeptWork } from './kept-work';
import { testSites } from './sites';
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

/** Tests the tab *Design* and *Refactor*. */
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

  await tally.step(
    'a PD is dragged to another zone, and that proposal is kept as an alternative',
    async () => {
      await workbench.openFile('orders/orders.yaml');
      await workbench.runCommand('Design: Reshape and Compare');
      await settled();
      await workbench.openFold('in full');
      await button('PD 10.9.3.8:2379').dragTo(tab().locator('[data-place="zone=z1"] .rows').first(), {
        steps: 5,
      });
      await row('One zone fails', /✓.*✕/);
      await settled();
      await workbench.openFold('Alternatives');
      await workbench.clickUntil(button('Keep as an alternative'), button('Reopen: Alternative 1'));
      await workbench.openFold('in full');
      await tab().getByRole('columnheader', { name: 'Alternative 1' }).waitFor();
      assert.match(read('orders.alternatives/list.json'), /"move \S+ zone=z1"/);
      assert.equal(read('orders.yaml'), topology);
    },
  );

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
      await row('One region fails', /✕.*east/);
      await tab()
        .locator('summary', { hasText: /\d+ steps/ })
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

  await tally.step('Refactor asks for the hardware of a new machine', async () => {
    await workbench.openFile('orders/orders.yaml');
    await workbench.goTo(read('orders.yaml').split('\n').indexOf('tidb_servers:') + 2, 12);
    const action = page.locator('.action-widget .monaco-list-row', { hasText: 'with other hardware' });
    await workbench.repeatUntil(() => page.keyboard.press('Control+.'), action);
    const box = page.locator('.quick-input-widget', { hasText: 'with other hardware' });
    await workbench.clickUntil(action, box);
    await box.locator('input[type=text]').fill('many');
    await box.getByText('not a valid').waitFor();
    await box.locator('input[type=text]').fill('48');
    await box.getByText('not a valid').waitFor({ state: 'hidden' });
    for (const next of ['(2/3)', '(3/3)']) {
      await page.keyboard.press('Enter');
      await box.getByText(next).waitFor();
    }
    await page.keyboard.press('Enter');
    await page.locator('.notification-toast', { hasText: 'orders.plan.yaml' }).waitFor();
    assert.match(read('orders.plan.yaml'), /cpu: 48/);
    await page.locator('.tab', { hasText: 'Change plan' }).first().waitFor();
  });

  await workbench.reset();
  await testSites(workbench, editor, tally);
  await workbench.reset();
  await testKeptWork(workbench, editor, tally);
}
