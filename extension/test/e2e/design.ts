import { strict as assert } from 'node:assert';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests designing a cluster for a workload, starting from an empty folder. */
export async function design(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const folder = join(editor.workspace, '../shop');
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const button = (name: string) =>
    workbench
      .webview()
      .getByRole('region', { name })
      .first()
      .getByRole('button', { name: 'Write this design' });
  const result = (hasText: string | RegExp) =>
    workbench.webview().locator('#result:not([inert]):has(.write:enabled)', { hasText });
  const field = (name: string) => workbench.webview().getByRole('textbox', { name });

  await tally.step('the form opens at once in an empty folder, and leads to designs', async () => {
    mkdirSync(folder);
    await workbench.page.goto(editor.url.replace(editor.workspace, folder));
    await workbench.page.locator('.explorer-folders-view').waitFor();
    await workbench.runCommand('Regionwise: New Topology…');
    await workbench.webview().getByText('Fill in “Data”').waitFor();
    await workbench.screenshot('design-1-empty');
    await field('Peak QPS').fill('40k');
    await field('Data growth').fill('20％');
    await workbench.webview().getByRole('combobox', { name: 'Kind of size' }).selectOption('data');
    await field('Data').first().fill('2T');
    await result('5 replicas').waitFor();
    await workbench.screenshot('design-5-page');
    assert.deepEqual(readdirSync(folder), []);
  });

  await tally.step('the designs update when prices and TiFlash data are added', async () => {
    await field('Data in TiFlash').fill('5 TB');
    await workbench.webview().getByText('Enter at most 2 TB.').waitFor();
    await workbench.screenshot('design-5-refused');
    await workbench.webview().getByRole('switch', { name: 'Prices in USD' }).check();
    await field('Data in TiFlash').fill('500 GB');
    await result(/USD a month.*\d TiFlash/s).waitFor();
    await workbench.screenshot('design-5-prices');
  });

  await tally.step('the chosen design is written, and opens in Design with a next step', async () => {
    await workbench.clickUntil(button('Recommended'), workbench.tab('topology.yaml'));
    await workbench.page.locator('.notification-toast', { hasText: 'Next: replace the example' }).waitFor();
    await workbench.webview().getByRole('tab', { name: 'Design', selected: true }).waitFor();
    await workbench.lenses('Survives any one zone');
    await workbench.screenshot('design-6-written');
    assert.match(
      read('topology.plan.yaml'),
      /data: 2 TB.*qps: 40k.*growth: 20 %\/year.*tiflash: 2.*survive: zone/s,
    );
    await workbench.closeAll();
  });

  await tally.step(
    'a plan without a topology shows the cost of its objective, and Design overwrites no file',
    async () => {
      const before = read('topology.yaml');
      writeFileSync(
        join(folder, 'big.plan.yaml'),
        'workload:\n  data: 8 TB\n  qps: 40k\nobjectives:\n  survive: zone\n',
      );
      await workbench.openFile('big.plan.yaml');
      await workbench.lenses('Surviving a zone');
      await workbench.screenshot('design-7-lenses');
      await workbench.clickUntil(
        workbench.page.locator('.codelens-decoration a', { hasText: 'Design…' }),
        workbench.tab('Designs'),
      );
      await workbench.webview().getByRole('combobox', { name: 'Platform' }).selectOption('kubernetes');
      await result(/5 replicas.*Pod/s).waitFor();
      assert.equal(await field('Data').first().inputValue(), '8 TB');
      await workbench.screenshot('design-8-kubernetes');
      await workbench.clickUntil(
        button('5 replicas'),
        workbench.page.locator('.view-lines', { hasText: 'TidbCluster' }),
      );
      await workbench.screenshot('design-9-folder');
      assert.match(read('cluster/topology.yaml'), /max-replicas = 5/);
      assert.equal(read('topology.yaml'), before);
      assert.deepEqual(workbench.policyViolations, []);
    },
  );
}
