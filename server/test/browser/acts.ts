/** The chips and the buttons of the report, in the playground. */
import { strict as assert } from 'node:assert';
import type { FrameLocator, Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import { topologyText } from '../report/fixture';
import { audit, everyRule } from './audit';

/** The first PD is on a machine without a store, and a key is mistyped. */
const topology = `global:\n  ssh_prot: 22\n${topologyText(3, 1).replace('10.0.1.1', '10.0.1.7')}`;

export async function acts(page: Page, tally: Tally, report: () => FrameLocator): Promise<void> {
  const button = (name: string) => report().getByRole('button', { name }).first();
  const shown = (text: RegExp) => report().locator('.panel.open', { hasText: text }).waitFor();
  const editor = (text: string) => page.locator('.editor:visible', { hasText: text }).waitFor();
  const undo = () => page.locator('#notice').getByRole('button', { name: 'Undo' }).click();
  const form = page.frameLocator('#form-frames iframe');
  const field = (name: string) => form.getByRole('textbox', { name, exact: true });

  await tally.step('a fix is a button, and a double click applies it once', async () => {
    await page.getByRole('button', { name: 'Paste your own' }).click();
    await page.locator('#message', { hasText: 'Paste a TiUP topology' }).waitFor();
    await page.keyboard.insertText(topology);
    await button('Fix it').dblclick();
    await shown(/Probably survives the loss of any one zone/);
    await editor('ssh_port: 22');
    assert.match((await page.locator('#notice').textContent()) ?? '', /^Changed topology\.yaml/);
  });
  await tally.step('a task confirms the zones by subnet in a new plan, which can be undone', async () => {
    const zones = async () => {
      await button('Yes, they are').press('Enter');
      await shown(/Survives the loss of any one zone/);
    };
    await zones();
    await editor('10.0.1.7');
    await undo();
    await page.getByRole('tab', { name: 'topology.plan.yaml' }).waitFor({ state: 'detached' });
    await zones();
    await report().locator('.cluster :focus').waitFor();
  });
  await tally.step(
    'a chip opens the form, which keeps a refused answer, and the order of the answers is added with a button',
    async () => {
      await report().getByRole('tab', { name: 'Capacity' }).click();
      await report().locator('.panel.open .capacity').waitFor();
      await report()
        .locator('.panel.open summary', { hasText: /\d assumptions/ })
        .click();
      await button('disks 60 % full').press('Enter');
      await field('Data').and(form.locator(':focus')).fill('2 TX');
      await form.getByRole('radio', { name: 'before compression' }).check();
      await form.locator('.field', { hasText: '“2 TX” is not an amount' }).waitFor();
      await page.locator('#form-close').click();
      await button('disks 60 % full').press('Enter');
      assert.equal(await field('Data').inputValue(), '2 TX');
      await field('Data').fill('2T');
      await field('TiKV’s shared machine: with a disk of').fill('1T');
      await form.getByRole('button', { name: 'Save plan file' }).click();
      await report().locator('.capacity .option-cards').waitFor();
      await report().getByRole('tab', { name: 'Overview' }).click();
      await button('Add to topology').waitFor();
      const frame = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
      assert.ok(frame);
      assert.deepEqual(await audit(frame, everyRule), []);
      await button('Add to topology').click();
      await page.locator('#change-close').click();
      await shown(/Survives the loss of any one \w+/);
      await undo();
      await shown(/Add \d+ TiKV[^.]* now/);
    },
  );
}
