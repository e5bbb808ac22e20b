import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests the palette's commands while no topology is the active editor. */
export async function palette(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const heading = (name: string | RegExp) =>
    workbench.webview().getByRole('heading', { name }).first().waitFor();

  await tally.step(
    'Simulate Failure fails several parts from a plan, and also works from the report',
    async () => {
      await workbench.clearSimulations();
      await workbench.openFile('three-zones/topology.plan.yaml');
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await workbench.pick('Several parts');
      await page.getByPlaceholder('Which parts fail together?').waitFor();
      await workbench.pick('Zone z3');
      await workbench.pick('h1 (10.1.1.11)', () => workbench.screenshot('failure-several'));
      await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
      await heading(/z3.*h1/);
      await workbench.tab('topology.plan.yaml').click({ button: 'middle' });
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await page.getByPlaceholder('What else fails?').press('Escape');
      await workbench.closeAll();
    },
  );

  await tally.step(
    'commands use the last cluster if no editor is open, and ask for one if a plan has no topology',
    async () => {
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await page.locator('.quick-input-title', { hasText: 'three-zones/topology.yaml' }).waitFor();
      const plan = join(editor.workspace, 'orphan.plan.yaml');
      writeFileSync(plan, '');
      await workbench.openFile('orphan.plan.yaml');
      await workbench.runCommand('Regionwise: Show Report');
      await page.getByPlaceholder('orphan.plan.yaml belongs to no topology').fill('three-zones');
      await workbench.pick('three-zones/topology.yaml', () => workbench.screenshot('cluster-choice'));
      await workbench.webview().locator('.panel.open .topology:not(.regions)').waitFor();
      await workbench.closeAll();
      rmSync(plan);
    },
  );
}
