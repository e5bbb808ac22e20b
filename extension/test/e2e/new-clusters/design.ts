import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { grown, peak, printed, valuesOf } from '../../../../core/test/input/import/statuses';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { emptyFolder, openEmptyFolder } from '../empty-folder';
import type { Workbench } from '../workbench';

/** Tests designing a cluster for a workload, starting from an empty folder. */
export async function testDesign(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const folder = emptyFolder(editor);
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const shownButton = () => workbench.webview().locator('.main-acts .write');
  const cardButton = (name: string) =>
    workbench.webview().getByRole('region', { name }).getByRole('button', { name: 'Write this design' });
  const result = (hasText: string | RegExp) =>
    workbench.webview().locator('#result:not([inert]):has(.write:enabled)', { hasText });
  const field = (name: string) => workbench.webview().getByRole('textbox', { name });

  await tally.step('the form opens at once in an empty folder, and leads to designs', async () => {
    await workbench.runCommand('Regionwise: New Topology…');
    await workbench.webview().getByText('Fill in “Data”').waitFor();
    assert.equal(await field('Data').first().getAttribute('aria-invalid'), 'false');
    await field('Peak QPS').fill('40k');
    await field('Data growth').fill('20％');
    await workbench.webview().getByRole('combobox', { name: 'Kind of size' }).selectOption('data');
    await field('Data').first().fill('2T');
    await result('5 replicas').waitFor();
    await workbench.screenshot('design-5-page');
    assert.deepEqual(readdirSync(folder), []);
  });

  await tally.step('the chosen design is written, and opens in Design with a next step', async () => {
    await workbench.clickUntil(shownButton(), workbench.tab('topology.yaml'));
    await workbench.page.locator('.notification-toast', { hasText: 'Next:' }).waitFor();
    await workbench.webview().getByRole('tab', { name: 'Design', selected: true }).waitFor();
    await workbench.lenses('Survives a zone');
    assert.match(read('topology.plan.yaml'), /data: 2 TB.*qps: 40k.*growth: 20 %\/year.*survive: zone/s);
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
      await workbench.clickUntil(
        workbench.page.locator('.codelens-decoration a', { hasText: 'Design…' }),
        workbench.tab('Designs'),
      );
      await workbench.webview().getByRole('combobox', { name: 'Platform' }).selectOption('kubernetes');
      await result(/5 replicas.*Pod/s).waitFor();
      assert.equal(await field('Data').first().inputValue(), '8 TB');
      await workbench.clickUntil(
        cardButton('5 replicas'),
        workbench.page.locator('.view-lines', { hasText: 'TidbCluster' }),
      );
      // The report opens after the files. If it came after the next step had closed all tabs, it would cover that step's file.
      await workbench.tab(/report · topology\.yaml/).waitFor();
      assert.match(read('cluster/topology.yaml'), /max-replicas = 5/);
      assert.equal(read('topology.yaml'), before);
    },
  );

  await tally.step('the pasted status of a MySQL fills the form', async () => {
    const { page } = workbench;
    const before = valuesOf('mysql-8.4.2');
    const paste = async (text: string) => {
      await page.evaluate((textInPage) => navigator.clipboard.writeText(textInPage), text);
      await field('Measure it on MySQL…').press('Control+A');
      await field('Measure it on MySQL…').press('Control+V');
    };
    await openEmptyFolder(workbench, editor);
    await workbench.runCommand('Regionwise: New Topology…');
    await field('Peak QPS').fill('1k');
    await workbench.clickUntil(
      workbench.webview().getByText('Measure it on MySQL…'),
      field('Measure it on MySQL…'),
    );
    await workbench.clickUntil(
      workbench.webview().locator('.paste').getByRole('button', { name: 'Copy' }),
      workbench.webview().locator('.paste').getByRole('button', { name: 'Copied' }),
    );
    assert.match(
      await page.evaluate(() => navigator.clipboard.readText()),
      /DO SLEEP\(300\).* && mv -f status\.tmp status\.txt$/,
    );
    await paste(printed(before) + printed(grown(before, peak)));
    await workbench.eventually(async () => assert.equal(await field('Peak QPS').inputValue(), '5000'));
    await field('Data').first().fill('2T');
    await result('2 TB in MySQL').waitFor();
    // The command is one long line, and must not widen the form.
    assert.ok(Number((await field('Peak QPS').boundingBox())?.width) < 200);
    assert.equal(
      await workbench.webview().getByRole('combobox', { name: 'reuse prepared' }).inputValue(),
      'heavy',
    );
  });
}
