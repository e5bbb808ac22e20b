import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that hovers fit without scrolling, that the links of a finding work, and the language status. */
export async function testHovers(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter/topology.yaml', join(editor.workspace, 'hovered', 'hovered.yaml'));
  const { page } = workbench;

  await tally.step(
    'the hover of the mistake has its cost, and links to the failure and the fix',
    async () => {
      await workbench.openFile('hovered/hovered.yaml');
      await workbench.lenses(/✕/);
      await workbench.goTo(11, 10);
      assert.match(await workbench.hover('Show what fails'), /22\.6\s%/);
      await assertHoverFits(workbench);
      await workbench.followHover('Show what fails');
      await workbench.lenses('Clear');
      await workbench.closeAll();
      await workbench.openFile('hovered/hovered.yaml');
      await workbench.goTo(11, 10);
      await workbench.followHover('Fix it');
      await page.locator('.view-line', { hasText: 'replication.location-labels:' }).waitFor();
      // The simulation follows the fix, although its report is closed.
      await workbench.lenses(/^\?\sz\d/);
      await workbench.runCommand('Regionwise: Clear Simulation');
    },
  );

  await tally.step('the hover of the TiKV section needs no scrolling', async () => {
    await workbench.lenses(/Probably/);
    await workbench.runCommand('Notifications: Clear All Notifications');
    const lines = readFileSync('samples/one-letter/topology.yaml', 'utf8').split('\n');
    await workbench.goTo(lines.indexOf('tikv_servers:') + 1, 3);
    await workbench.hover('Open the capacity report');
    await assertHoverFits(workbench);
    await workbench.runCommand('File: Revert File');
  });

  await tally.step('the hover of a warning with its figures needs no scrolling', async () => {
    const text = readFileSync('samples/one-letter/topology.yaml', 'utf8')
      .replace('location-label:', 'location-labels:')
      .replace('server_configs:', '$&\n  tikv:\n    storage.block-cache.capacity: 60GiB');
    const path = join(editor.workspace, 'hovered', 'cache');
    writeFileSync(`${path}.plan.yaml`, 'hardware: { default: { memory: 64 GiB } }\n');
    writeFileSync(`${path}.yaml`, text);
    await workbench.openFile('hovered/cache.yaml');
    await workbench.lenses(/memory/i);
    await workbench.goTo(text.split('\n').findIndex((line) => line.includes('60GiB')) + 1, 37);
    await workbench.hover('About');
    await assertHoverFits(workbench);
  });

  await tally.step(
    'a hover, the code of a problem and Explain Rule each open the page of a rule',
    async () => {
      const [rule, rulePage] = ['labels/value-slip', workbench.tab(/value-slip\.md/)];
      const sample = 'slip-of-the-hand/topology.yaml';
      const lines = readFileSync(`samples/${sample}`, 'utf8').split('\n');
      const line = lines.findIndex((text) => text.includes('h2s'));
      const closePage = async () => {
        await rulePage.click({ button: 'middle' });
        await rulePage.waitFor({ state: 'detached' });
      };
      await workbench.closeAll();
      await workbench.openFile(sample);
      await workbench.problems(rule);
      await workbench.clickUntil(page.locator('.markers-panel a', { hasText: rule }).first(), rulePage);
      await workbench.webview().getByText('rack-a').first().waitFor();
      await closePage();
      await workbench.closePanel();
      await workbench.goTo(line + 1, (lines[line] ?? '').indexOf('h2s') + 2);
      await workbench.followHover('About this rule');
      await closePage();
      await workbench.runCommand('Regionwise: Explain Rule…');
      await workbench.pick(rule);
      await workbench.webview().getByText('rack-a').first().waitFor();
    },
  );

  await tally.step(
    'after a restart, the language status says what is read, and leads to the log',
    async () => {
      await workbench.closeAll();
      await workbench.runCommand('Regionwise: Restart Language Server');
      await workbench.openFile('three-zones/topology.yaml');
      await workbench.lenses('Survives');
      assert.match(
        await workbench.languageStatus(),
        /TiUP topology · v8\.5\.0.*9 TiKV.*topology\.plan\.yaml/s,
      );
      await workbench.clickUntil(
        page.locator('.hover-language-status a', { hasText: 'Show Log' }),
        page.locator('.part.panel .view-lines').first(),
      );
    },
  );

  await tally.step('the language status says why a DM topology is not read', async () => {
    writeFileSync(join(editor.workspace, 'dm-topology.yaml'), 'master_servers:\n  - host: 10.0.0.1\n');
    await workbench.openFile('dm-topology.yaml');
    await workbench.eventually(async () => assert.match(await workbench.languageStatus(), /Data Migration/));
  });
}

async function assertHoverFits(workbench: Workbench): Promise<void> {
  const content = workbench.page.locator('.monaco-hover:not(.hidden) .monaco-hover-content').first();
  const hiddenPx = await content.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
  assert.ok(hiddenPx <= 2, `${hiddenPx} px of the hover are hidden`);
}
