import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests the production overlay of a Kustomize base: size it, lose a zone, and apply an option. */
export async function testOverlays(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const text = (path: string) => readFileSync(join(editor.workspace, 'overlays', path), 'utf8');
  const baseTexts = () => ['base/tidb-cluster.yaml', 'base/tidb-cluster.plan.yaml'].map(text);
  const [base, patch] = [baseTexts(), text('overlays/prod/sizes.yaml')];

  await tally.step('a patch has the lenses of its overlay, and shows the loss of a zone', async () => {
    await workbench.openFile('overlays/overlays/prod/sizes.yaml');
    await workbench.lenses(/[▲✕].*Simulate…/);
    await workbench.lenses(/Needs.*Disks\s\d+\s%/);
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('Zone eu-west-1a');
    await workbench.lenses(/4\sof\s6\sTiKV/);
    await workbench.webview().getByRole('heading', { name: 'Failure of eu-west-1a' }).waitFor();
    await workbench.runCommand('Regionwise: Clear Simulation');
  });

  await tally.step('an option is written into the patch, and the base stays as it is', async () => {
    await workbench.openTab('Capacity');
    const remedy = workbench.webview().locator('[data-remedy=nodes]');
    await workbench.openSliders();
    await workbench.clickUntil(remedy, remedy.and(workbench.webview().locator('[aria-pressed=true]')));
    const apply = workbench.webview().getByRole('button', { name: 'Apply', exact: true });
    await workbench.clickUntil(apply, workbench.tab('Change plan'));
    await workbench
      .webview()
      .getByRole('heading', { name: /^1\. Add \d TiKV/ })
      .waitFor();
    await workbench.lenses(/TiKV\sare\senough/);
    await workbench.runCommand('File: Save All');
    await workbench.eventually(() => assert.notEqual(text('overlays/prod/sizes.yaml'), patch));
    assert.deepEqual(baseTexts(), base);
  });

  await tally.step('the base names its overlays, and leads to the worst', async () => {
    await workbench.closeAll();
    await workbench.openFile('overlays/base/tidb-cluster.yaml');
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: /Base\sof\s✕\sstaging,\s✓\sprod/ }),
      workbench.tab('Report'),
    );
    await workbench.webview().getByText('staging-orders').first().waitFor();
  });
}
