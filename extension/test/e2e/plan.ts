import { strict as assert } from 'node:assert';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, everyRule } from '../../../server/test/browser/audit';
import type { Tally } from '../../../tools/ci/tally';
import { testBareTopology } from './bare';
import type { Editor } from './editor';
import { testSampleRows } from './sample-rows';
import type { Workbench } from './workbench';

/** A topology without a plan. */
const topology = 'pd-majority/topology.yaml';

/** Tests planning a cluster: filling in the plan's form, and reading the answers in the lenses and the report. */
export async function planning(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const planPath = join(editor.workspace, topology.replace('.yaml', '.plan.yaml'));

  const { page } = workbench;
  const lens = page.locator('.codelens-decoration a', { hasText: /^Size/ });
  const field = (name: string) => workbench.webview().getByRole('textbox', { name, exact: true });
  const waitForFooter = (words: RegExp) => workbench.webview().locator('.foot', { hasText: words }).waitFor();

  const unpriced = join(editor.workspace, 'unpriced');
  cpSync('samples/growing', unpriced, { recursive: true });
  const growingPlan = readFileSync('samples/growing/topology.plan.yaml', 'utf8');
  writeFileSync(
    join(unpriced, 'topology.plan.yaml'),
    growingPlan.replace(/^(?:prices| {2}leadTime):.*\n/gm, ''),
  );

  await tally.step(
    'a form that is closed without saving leaves no plan file, and keeps its values',
    async () => {
      await workbench.openFile(topology);
      await workbench.clickUntil(lens, field('Data'));
      await field('Peak QPS').fill('7k');
      await page.locator('.tab.dirty', { hasText: 'topology.plan.yaml' }).waitFor();
      assert.equal(readFileSync(planPath, 'utf8'), '');
      await workbench.tab(/^Size /).click({ button: 'middle' });
      await workbench.tab('topology.plan.yaml').waitFor({ state: 'detached' });
      await workbench.eventually(() => assert.ok(!existsSync(planPath)));
      await workbench.clickUntil(lens, field('Data'));
      assert.equal(await field('Peak QPS').inputValue(), '7k');
    },
  );

  await tally.step('the lenses follow what is typed into the form', async () => {
    await field('Peak QPS').fill('');
    await field('Data').fill('90T');
    await workbench.webview().getByRole('radio', { name: 'before compression' }).check();
    await field('TiKV’s shared machine').fill('16c 64G');
    await field('TiKV’s shared machine: with a disk of').fill('2T');
    await workbench.openMore();
    await workbench.webview().getByRole('radio', { name: 'AWS list' }).check();
    await workbench.lenses(/Needs\s\d+/);
    await workbench.screenshot('size-form');
    const frame = await (await field('Data').elementHandle())?.ownerFrame();
    assert.ok(frame);
    assert.deepEqual(await audit(frame, everyRule), []);
  });

  await tally.step('an invalid form value survives a reload, but is not saved in the plan', async () => {
    const unsaved = page.locator('.tab.dirty', { hasText: 'topology.plan.yaml' });
    await field('Data growth').fill('0');
    await unsaved.waitFor();
    await field('Peak QPS').fill('lots');
    await waitForFooter(/“Peak QPS”/);
    await workbench.webview().getByRole('button', { name: 'Save plan file' }).click();
    await unsaved.waitFor({ state: 'detached' });
    await workbench.reload();
    await waitForFooter(/“Peak QPS”/);
    assert.deepEqual(
      [await field('Data').inputValue(), await field('Peak QPS').inputValue()],
      ['90 TB', 'lots'],
    );
    await field('Peak QPS').fill('10k');
    await workbench.webview().getByRole('button', { name: 'Save plan file' }).click();
    await workbench.tab(/^Size /).waitFor({ state: 'detached' });
    await workbench.webview().locator('.panel.open .capacity').waitFor();
    assert.match(readFileSync(planPath, 'utf8'), /data: 90 TB\n.*qps: 10k\n.*list: aws/s);
  });

  const button = (name: string | RegExp) => workbench.webview().getByRole('button', { name });
  const saveForm = async (chip: RegExp) => {
    await button('Save plan file').click();
    await workbench.tab(/^(?:Size|Event of) /).waitFor({ state: 'detached' });
    await button(chip).waitFor();
  };

  await tally.step('the values behind the capacity take an event', async () => {
    await workbench.openCapacityFold('assumptions');
    await workbench.clickUntil(button('Add an event…'), field('First day'));
    await field('Name').fill('Sale <b>');
    await field('QPS').fill('3x');
    await field('First day').fill('1 March 2199');
    await saveForm(/Sale <b>, 1 March 2199/);
    assert.match(readFileSync(planPath, 'utf8'), /from: 2199-03-01/);
    await workbench.closeAll();
  });

  await tally.step('the purchase request comes back after its form is closed or saved', async () => {
    await workbench.openFile('unpriced/topology.yaml');
    await workbench.showReport('Capacity');
    await workbench.clickUntil(button('Purchase request…'), button('Enter what is missing…'));
    await workbench.clickUntil(button('Enter what is missing…'), field('Lead time'));
    await workbench.webview().getByRole('radio', { name: 'AWS list' }).check();
    await page.locator('.tab.dirty').waitFor();
    await workbench.tab(/^Size /).click({ button: 'middle' });
    await button('Enter what is missing…').waitFor();
    await workbench.clickUntil(button('Enter what is missing…'), field('Lead time'));
    await field('Lead time').fill('6 weeks');
    await saveForm(/Copy as Markdown/);
    await workbench.webview().locator('.request', { hasText: /USD/ }).waitFor();
  });

  await workbench.reset();
  await testBareTopology(workbench, editor, tally);
  await workbench.reset();
  await testSampleRows(workbench, editor, tally);
}
