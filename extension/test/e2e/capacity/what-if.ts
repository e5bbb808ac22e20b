import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, everyRule } from '../../../../server/test/browser/audit';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';

/** Tests *What if* in a folder without git: move a slider, apply the values, get a change plan, and undo. */
export async function whatIf(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const button = (name: string) => workbench.webview().getByRole('button', { name, exact: true });
  // Locates the form once its result is up to date and contains `hasText`.
  const answered = (hasText: RegExp) =>
    workbench.webview().locator('main:not([data-stale]) [data-kept=""]:not(:has([aria-busy]))', { hasText });

  await tally.step('What if updates when the data slider moves or TiKV nodes are added', async () => {
    cpSync('samples/three-zones/topology.yaml', join(editor.workspace, 'trial/stock.yaml'));
    cpSync('samples/three-zones/topology.plan.yaml', join(editor.workspace, 'trial/stock.plan.yaml'));
    // The files of the later steps are created now, because Quick Open caches the file list.
    const topology = readFileSync('samples/one-letter/topology.yaml', 'utf8');
    const plan = readFileSync('samples/one-letter/topology.plan.yaml', 'utf8');
    writeFileSync(
      join(editor.workspace, 'trial/short.yaml'),
      topology.replace('location-label:', 'location-labels:'),
    );
    writeFileSync(
      join(editor.workspace, 'trial/short.plan.yaml'),
      `${plan.replace('4.5 TB', '6 TB').replace('survive: zone', 'rebuild: zone')}prices: { list: aws }\n`,
    );
    for (const suffix of ['.yaml', '.plan.yaml'])
      cpSync(
        `server/test/acceptance/size/fewer-saving-1/topology${suffix}`,
        join(editor.workspace, `trial/idle${suffix}`),
      );
    await workbench.closeAll();
    await workbench.openFile('trial/stock.yaml');
    await workbench.showReport('Capacity');
    await answered(/TiKV−9\+/).waitFor();
    await workbench.openSliders();
    const data = workbench.webview().getByRole('slider', { name: 'Data' });
    const unmoved = answered(/TiKV−9\+/)
      .filter({ hasNotText: /2\.4 → / })
      .getByRole('slider', { name: 'Data' });
    await workbench.repeatUntil(() => unmoved.press('PageUp'), answered(/2\.4 → /));
    await workbench.clickUntil(
      answered(/TiKV−9\+/).getByRole('button', { name: 'Increase: TiKV', exact: true }),
      answered(/12 TiKV would last until.*The 9 in the files.*9 → 12/s),
    );
    await workbench.screenshot('what-if');
    const frame = await (await data.elementHandle())?.ownerFrame();
    await frame?.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(frame && (await audit(frame, everyRule)), []);
  });

  await tally.step('Apply opens the change plan, and Undo restores both files and closes it', async () => {
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await workbench.webview().getByRole('heading', { name: '1. Add 3 TiKV' }).waitFor();
    await workbench.screenshot('what-if-applied');
    const frame = await (await button('Undo').elementHandle())?.ownerFrame();
    assert.deepEqual(frame && (await audit(frame, everyRule)), []);
    await workbench.clickUntil(button('Undo'), page.locator('body:not(:has(.tab:has-text("Change plan")))'));
    await answered(/Disks18.%.*TiKV−9\+/s).waitFor();
    await workbench.save();
    assert.doesNotMatch(editor.log(), /\[error\]/i);
  });

  await tally.step('a remedy is previewed, and Apply writes it and opens the change plan', async () => {
    await workbench.closeAll();
    await workbench.openFile('trial/short.yaml');
    await workbench.showReport('Capacity');
    const remedy = workbench.webview().locator('[data-remedy=nodes]');
    await workbench
      .webview()
      .locator('.option', { hasText: /Add 3 TiKV.*USD a month/s })
      .waitFor();
    await workbench.openSliders();
    await remedy.waitFor();
    await workbench.screenshot('remedies');
    await workbench.clickUntil(remedy, remedy.and(workbench.webview().locator('[aria-pressed=true]')));
    await answered(/12 TiKV would last until/).waitFor();
    await workbench.screenshot('remedy-chosen');
    const frame = await (await remedy.elementHandle())?.ownerFrame();
    await frame?.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(frame && (await audit(frame, everyRule)), []);
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await workbench.webview().getByRole('heading', { name: '1. Add 3 TiKV' }).waitFor();
    await workbench.clickUntil(button('Undo'), page.locator('body:not(:has(.tab:has-text("Change plan")))'));
    await remedy.waitFor({ state: 'attached' });
    await workbench.save();
    assert.doesNotMatch(editor.log(), /\[error\]/i);
  });

  await tally.step('a lens names the saving, and one click in Capacity makes it the proposal', async () => {
    await workbench.closeAll();
    await workbench.openFile('trial/idle.yaml');
    const lens = page.locator('.codelens-decoration a', { hasText: /Needs\s6\sTiKV,\shas\s15/ });
    await lens.waitFor();
    await workbench.screenshot('saving-lens');
    await workbench.clickUntil(lens, workbench.tab('Report'));
    const card = workbench.webview().locator('[data-saving]', { hasText: /10,950 USD.*first measure/s });
    await card.waitFor();
    await workbench.screenshot('saving');
    await workbench.clickUntil(card, card.and(workbench.webview().locator('[aria-pressed=true]')));
    await answered(/Remove 9 TiKV machines.*Remove 6 TiDB machines/s).waitFor();
    await workbench.screenshot('saving-chosen');
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await workbench.clickUntil(button('Undo'), page.locator('body:not(:has(.tab:has-text("Change plan")))'));
    await card.waitFor();
    await workbench.save();
  });
}
