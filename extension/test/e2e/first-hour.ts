import { strict as assert } from 'node:assert';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests the steps of a user who has just installed the extension and has no topology yet. */
export async function testFirstHour(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const createdTopologyPath = join(editor.workspace, 'topology.yaml');

  await tally.step('an empty topology file offers a template', async () => {
    // Create both files first, because Quick Open caches the file list.
    writeFileSync(join(editor.workspace, 'tidb-topology.yaml'), '');
    writeFileSync(join(editor.workspace, 'dm-topology.yaml'), 'master_servers:\n  - host: 10.0.0.1\n');
    await workbench.closeAll();
    await workbench.openFile('tidb-topology.yaml');
    await workbench.lenses('New Topology…');
    await workbench.screenshot('begin-lens');
    await workbench.suggest('topology: three zones, three machines');
    await workbench.screenshot('begin-completion');
    await workbench.accept('topology: three zones, three machines');
    await workbench.leaveSnippet();
    await workbench.lenses('Survives a zone');
    await workbench.screenshot('begin-completed');
    await workbench.save();
    await workbench.closeAll();
  });

  await tally.step('an amount of data gives a topology and its plan', async () => {
    await workbench.runCommand('Regionwise: New Topology…');
    await workbench.webview().getByRole('textbox', { name: 'Peak QPS' }).fill('1k');
    await workbench.webview().getByRole('textbox', { name: 'Data', exact: true }).fill('500G');
    await workbench.webview().locator('#result:not([inert]) .write:enabled').first().click();
    await workbench.page.locator('.notification-toast', { hasText: 'Next: replace the example' }).waitFor();
    await workbench.runCommand('Notifications: Clear All Notifications');
    await workbench.page
      .locator('.editor-instance .view-lines')
      .first()
      .click({ position: { x: 300, y: 60 } });
    await workbench.lenses('Survives a zone');
    await workbench.screenshot('begin-made');
    assert.ok(existsSync(createdTopologyPath.replace('.yaml', '.plan.yaml')));
    assert.match(readFileSync(createdTopologyPath, 'utf8'), /location-labels: \[zone, host\]/);
  });

  await tally.step('the language status says what is read, and leads to the log', async () => {
    const status = await workbench.languageStatus();
    assert.match(status, /TiUP topology · v8\.5\.\d+/);
    assert.match(status, /\d TiKV · with topology\.plan\.yaml/);
    await workbench.screenshot('begin-status');
    await workbench.clickUntil(
      workbench.page.locator('.hover-language-status a', { hasText: 'Show Log' }),
      workbench.page.locator('.part.panel .view-lines').first(),
    );
    await workbench.closePanel();
  });

  await tally.step('a DM topology is reported as not being a TiDB topology', async () => {
    await workbench.openFile('dm-topology.yaml');
    assert.match(await workbench.languageStatus(), /Not read as a topology.*Data Migration/s);
    await workbench.screenshot('begin-not-read');
    await workbench.closeAll();
  });

  await tally.step('the walkthrough leads from step to step', async () => {
    await workbench.openFile('tidb-topology.yaml');
    await workbench.runCommand('Welcome: Open Walkthrough');
    await workbench.pick('Get Started with Regionwise');
    const { page } = workbench;
    const step = (title: string) => page.locator('.getting-started-step', { hasText: title }).first();
    const steps = [
      ['fix', 'Find a mistake, and fix it', 'Open a Sample'],
      ['survive', 'See the verdict', 'Show Report'],
      ['simulate', 'Click to fail a zone or a host', 'Simulate Failure…'],
      ['size', 'Size it', 'Size This Cluster…'],
      ['what-if', 'Try other values', 'Show Capacity and Cost'],
      ['import', 'I have a running cluster', 'Import from Clipboard'],
      ['new', 'I need a new cluster', 'New Topology…'],
    ] as const;
    for (const [id, title, button] of steps) {
      await workbench.clickUntil(step(title), step(title).locator('.monaco-button', { hasText: button }));
      await workbench.screenshot(`walkthrough-${id}`);
    }
    await step('See the verdict').click();
    await workbench.clickUntil(
      step('See the verdict').locator('.monaco-button'),
      workbench.webview().locator('.topology').first(),
    );
    await workbench.screenshot('walkthrough-report');
    await step('See the verdict').locator('.codicon-getting-started-step-checked').waitFor();
    await workbench.closeAll();
  });
}
