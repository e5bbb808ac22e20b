import { strict as assert } from 'node:assert';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import { testActs } from './acts';
import { withFile } from './changed-file';
import type { Editor } from './editor';
import { testOddStore } from './odd-store';
import { testOverlays } from './overlays';
import type { Workbench } from './workbench';

/** Tests that the report follows the active file and its text, and that its buttons change the files. */
export async function following(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const report = workbench.webview();
  for (const [sample, copy] of [
    ['scenarios', 'followed'],
    ['three-zones', 'active'],
  ] as const)
    for (const name of ['topology.yaml', 'topology.plan.yaml'])
      cpSync(join('samples', sample, name), join(editor.workspace, copy, name));

  await tally.step('the report follows a plan that changes on disk', async () => {
    const panel = report.locator('main:not([data-stale]) .panel.open');
    await workbench.openFile('followed/topology.yaml');
    await workbench.runCommand('Regionwise: Show Report');
    await panel.filter({ hasText: /Recovers within/ }).waitFor();
    await withFile(
      editor,
      'followed/topology.plan.yaml',
      (plan) => plan.replace('  rto: 2 min\n', ''),
      () => panel.filter({ hasNotText: /Recovers within/ }).waitFor(),
    );
  });

  await tally.step('the report switches to the active file’s cluster, with all its findings', async () => {
    await workbench.focusEditor();
    await workbench.openFile('policies/topology.yaml');
    await report.locator('.findings [data-path$=".sql"]').first().waitFor({ state: 'attached' });
    await workbench.focusEditor();
    await workbench.openFile('active/topology.plan.yaml');
    await report.locator('main:not([data-stale]) h2', { hasText: 'active' }).waitFor();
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
    await workbench.page.keyboard.press('Backspace');
    await report.locator('body.first main:not([data-stale]) .panel.open .capacity').waitFor();
  });

  await workbench.reset();
  await testActs(workbench, editor, tally);
  await workbench.reset();
  await testOverlays(workbench, editor, tally);
  await workbench.reset();
  await testOddStore(workbench, editor, tally);
}
