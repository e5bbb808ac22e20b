import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** A topology without a plan. */
const topology = 'pd-majority/topology.yaml';

/** What a person does who plans a cluster: answers the questions for its plan, and reads the answers above it and in the report. */
export async function planning(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const path = join(editor.workspace, topology.replace('.yaml', '.plan.yaml'));

  await tally.step('a lens asks a few questions, and writes the plan', async () => {
    const { page } = workbench;
    const box = page.locator('.quick-input-box input');
    const asked = (words: string) => page.locator('.quick-input-title', { hasText: words });
    const lens = page.locator('.codelens-decoration a', { hasText: 'Size this cluster…' });
    await workbench.closeAll();
    await workbench.openFile(topology);
    await workbench.clickUntil(lens, asked('How much data'));
    await box.fill('90 TX');
    await page.locator('.quick-input-list .codicon-error').waitFor();
    await workbench.screenshot('size-refused');
    await box.fill('90 TB');
    await workbench.pick('90 TB');
    await asked('QPS').waitFor();
    await workbench.repeatUntil(
      () => page.keyboard.press('Escape'),
      page.locator('body:not(:has(.quick-input-widget:visible))'),
    );
    await workbench.clickUntil(lens, asked('How much data'));
    assert.equal(await box.inputValue(), '90 TB');
    for (const [question, answer] of [
      ['How much data', '90 TB'],
      ['QPS', '10k'],
      ['grow', 'No growth'],
      ['data disk', '2 TB'],
      ['machine of TiKV', '64 GiB'],
    ] as const) {
      await asked(question).waitFor();
      await workbench.pick(answer);
    }
    const written = page.locator('.notification-list-item', { hasText: 'Your answers are in' });
    await workbench.lenses(/Needs\s\d+/);
    await workbench.screenshot('size-lenses');
    await workbench.clickUntil(written.getByText('Open the Plan'), workbench.tab('topology.plan.yaml'));
    await workbench.lenses(/Add\s\d+\sTiKV/);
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
