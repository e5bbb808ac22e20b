import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that the report follows the active file and its text. */
export async function following(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const report = workbench.webview();
  const waitForReportText = (words: string | RegExp) =>
    report.locator('main:not([data-stale]) .panel.open', { hasText: words }).waitFor();

  await tally.step('the report follows a plan that changes on disk', async () => {
    const path = join(editor.workspace, 'scenarios/topology.plan.yaml');
    const plan = readFileSync(path, 'utf8');
    await workbench.closeAll();
    await workbench.openFile('scenarios/topology.yaml');
    await workbench.runCommand('Regionwise: Show Report');
    await waitForReportText(/Recovers within/);
    writeFileSync(path, plan.replace('  rto: 2 min\n', ''));
    await report
      .locator('main:not([data-stale]) .panel.open', { hasNotText: /Recovers within/ })
      .waitFor()
      .finally(() => writeFileSync(path, plan));
  });

  await tally.step('the report switches to the active file’s cluster, with all its findings', async () => {
    await workbench.closeAll();
    await workbench.openFile('policies/topology.yaml');
    await workbench.runCommand('Regionwise: Show Report');
    await report.locator('.findings [data-path$=".sql"]').first().waitFor({ state: 'attached' });
    await workbench.focusEditor();
    await workbench.openFile('three-zones/topology.plan.yaml');
    await report.locator('main:not([data-stale]) h2', { hasText: 'three-zones' }).waitFor();
    assert.equal(await workbench.page.locator('.tab', { hasText: /report/ }).count(), 1);
  });

  await tally.step('a broken plan dims the report, which names the line and keeps its tab', async () => {
    const capacity = report.getByRole('tab', { name: 'Capacity' });
    await workbench.clickUntil(capacity, capacity.and(report.locator('[aria-selected=true]')));
    // Mark the body, to check below that the page is updated in place and not reloaded.
    await report.locator('body').evaluate((body) => body.classList.add('first'));
    await workbench.goTo(1, 1);
    await workbench.type('@');
    const notice = report.locator('main[data-stale] .notice');
    await notice.getByText(/topology\.plan\.yaml.* line 1:/).waitFor();
    await workbench.screenshot('report-broken');
    await workbench.page.keyboard.press('Backspace');
    await report.locator('body.first main:not([data-stale]) .panel.open .capacity').waitFor();
    await workbench.save();
    await workbench.closeAll();
  });
}
