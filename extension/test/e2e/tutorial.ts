import { strict as assert } from 'node:assert';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { drawnHint, waitForLineMark } from './line-marks';
import type { Workbench } from './workbench';

const answers = {
  Data: '6 TB',
  'Peak QPS': '15k',
  'Data growth': '30 %',
  TiKV: '16c 64G',
  'TiKV: with a disk of': '2 TB',
  TiDB: '16c 32G',
};

/** Follows the tutorial with the topology on its page, and takes the screenshots for the README and the guides. */
export async function tutorial(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const guide = readFileSync('docs/guide/tutorial.md', 'utf8');
  const topology = /```yaml\n([^`]+)```/.exec(guide)?.[1] ?? '';
  const folder = join(editor.workspace, 'tutorial');
  const planPath = join(folder, 'shop.plan.yaml');
  /** Returns a pattern for a label or a figure that the tutorial must quote. The editor draws other spaces than the page has. */
  const quoted = (text: string) => {
    assert.ok(guide.includes(text), `The tutorial does not say: ${text}`);
    return new RegExp(text.replace(/[.?|()]/g, '\\$&').replaceAll(' ', '\\s*'));
  };
  const lens = (hasText: string) => page.locator('.codelens-decoration a', { hasText }).first();
  const panel = () => workbench.webview().locator('.panel.open');
  const verdict = (hasText: RegExp) => panel().locator('.verdict', { hasText }).first();
  const button = (name: string | RegExp) => workbench.webview().getByRole('button', { name, exact: true });
  const radio = (name: string) => workbench.webview().getByRole('radio', { name, exact: true });

  await tally.step('the tutorial’s topology has a verdict and sizes without a plan', async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'shop.yaml'), topology);
    await workbench.openFile('tutorial/shop.yaml');
    await workbench.hideSideBar();
    await workbench.lenses(quoted('✕ Zone loss'));
    await workbench.lenses(quoted('18,000 QPS'));
    await workbench.lenses(quoted('8.8 TB'));
    await workbench.clickUntil(lens('Report'), verdict(/✕/));
    await workbench.screenshot('tutorial-overview');
  });

  await tally.step('the fix and the confirmed zones turn ✕ into ✓, and create the plan', async () => {
    await workbench.goTo(4, 10);
    await workbench.quickFix(/Rename.*location-labels/);
    await workbench.save();
    await workbench.lenses(quoted('? Probably'));
    await verdict(/Probably/).waitFor();
    await workbench.lenses(quoted('64 GB'));
    await drawnHint(workbench, '✓');
    await workbench.goTo(topology.split('\n').indexOf('tikv_servers:') + 1, 3);
    await workbench.hover(/6.6\sTB.*8.8\sTB.*9.9\sTB/s);
    await page.keyboard.press('Escape');
    assert.equal(existsSync(planPath), false);
    await workbench.clickUntil(button('Yes, they are').first(), verdict(/Survives/));
    await workbench.lenses(quoted('✓ Survives'));
    assert.ok(existsSync(planPath));
    await workbench.runCommand('Notifications: Clear All Notifications');
  });

  await tally.step('the cluster survives z2, but not h7 as well', async () => {
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('Zone z2');
    await verdict(/✓.*z2/).waitFor();
    await waitForLineMark(workbench, '10.1.2.1', /✕ down/);
    await lens('Clear').waitFor();
    await workbench.screenshot('tutorial-failure');
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await page.getByPlaceholder('What else fails?').fill('h7');
    await workbench.pick('h7 (10.1.3.11)');
    await verdict(/✕.*third/).waitFor();
    await workbench.clickUntil(lens('Clear'), lens('Survives'));
  });

  await tally.step('the tutorial’s workload needs larger disks', async () => {
    await workbench.runCommand('Regionwise: Size This Cluster…');
    await radio('before compression').check();
    for (const [name, value] of Object.entries(answers))
      await workbench.webview().getByRole('textbox', { name, exact: true }).fill(value);
    await workbench.openMore();
    // The form offers a zone twice: first to survive, and then to rebuild.
    for (const index of [0, 1]) await radio('a zone').nth(index).check();
    await radio('AWS list').check();
    await workbench.lenses(/Disks\s45\s%.*cache[sd]/);
    await button('Save plan file').click();
    await workbench.tab(/^Size /).waitFor({ state: 'detached' });
    await workbench.lenses(quoted('larger disks'));
    await workbench.lenses(/Disks\s45\s%\sfull.*(?:Memory\scaches|Data)\s\d+\s%/);
  });

  await tally.step('three more TiKV are planned, added and taken back', async () => {
    await workbench.showReport('Capacity');
    const add = button('Add 3 TiKV to the file');
    await panel()
      .locator('.option[aria-pressed=true]', { hasText: /disks to 3\sTB/ })
      .waitFor();
    await workbench.screenshot('tutorial-remedies');
    await workbench.clickUntil(panel().getByRole('button', { name: /^Add nodes/ }), add);
    await workbench.clickUntil(add, workbench.tab('Change plan'));
    await workbench.webview().getByRole('heading', { name: '1. Add 3 TiKV' }).waitFor();
    await workbench.clickUntil(button('Undo'), page.locator('body:not(:has(.tab:has-text("Change plan")))'));
    await panel()
      .getByRole('button', { name: /^Add nodes/ })
      .waitFor();
    await workbench.save();
  });
}
