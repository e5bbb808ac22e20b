import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** A topology without a plan. */
const topology = 'pd-majority/topology.yaml';

/** What a person does who plans a cluster: creates the plan, fills it in, and reads the answers above it and in the report. */
export async function planning(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const path = join(editor.workspace, topology.replace('.yaml', '.plan.yaml'));

  await tally.step('a lens creates the plan of a topology, and opens it', async () => {
    await workbench.closeAll();
    await workbench.openFile(topology);
    await workbench.lenses('Create plan…');
    await workbench.screenshot('plan-missing');
    await workbench.clickUntil(
      workbench.page.locator('.codelens-decoration a', { hasText: 'Create plan…' }),
      workbench.tab('topology.plan.yaml'),
    );
    assert.match(readFileSync(path, 'utf8'), /^workload:\n {2}# data: 500 GB #/m);
  });

  await tally.step('its lenses say whether the objectives are met', async () => {
    await workbench.lenses('Recovers within');
    await workbench.screenshot('plan-created');
  });

  await tally.step('they follow a value that is typed at the cursor', async () => {
    await workbench.type('data: 90 TB ');
    await workbench.lenses(/^\?\sAdd\s\d+\sTiKV.*assumed/);
    await workbench.screenshot('plan-too-large');
  });

  await tally.step('a hover says what a value comes to', async () => {
    const line =
      readFileSync(path, 'utf8')
        .split('\n')
        .findIndex((text) => text.includes('data:')) + 1;
    await workbench.goTo(line, 4);
    assert.match(await workbench.hover('in all copies'), /270 TB in all copies/);
    await workbench.screenshot('plan-hover');
    await workbench.page.keyboard.press('Escape');
  });

  await tally.step('machines of the topology are offered', async () => {
    const lines = readFileSync(path, 'utf8').split('\n');
    await workbench.goTo(lines.length, 1);
    await workbench.type('hosts:\n  10');
    await workbench.suggested('10.4.');
    await workbench.screenshot('plan-complete');
    await workbench.page.keyboard.press('Escape');
    await workbench.save();
  });

  await tally.step('the report has the capacity', async () => {
    await workbench.closeAll();
    await workbench.openFile(topology);
    await workbench.runCommand('Regionwise: Show Report');
    const capacity = workbench.webview().locator('.capacity');
    await workbench.clickUntil(workbench.webview().getByRole('tab', { name: 'Capacity' }), capacity);
    await workbench.screenshot('plan-report');
    await workbench.closeAll();
  });
}
