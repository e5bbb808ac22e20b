import { strict as assert } from 'node:assert';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import { testClosedFiles } from './closed-files';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that edits reach the right files, and all of them or none, in two workspace folders that have one name. */
export async function rightFiles(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const home = join(editor.workspace, '..');
  const pathOf = (site: string, name = 'topology.yaml') => join(home, site, 'tidb', name);
  const onDisk = (site: string) =>
    ['topology.yaml', 'topology.plan.yaml'].map((name) => readFileSync(pathOf(site, name), 'utf8'));
  const notice = (hasText: string) => page.locator('.notification-list-item', { hasText }).first();
  const button = (name: string) => workbench.webview().getByRole('button', { name, exact: true });
  // Quick Open cannot tell the two files apart by their names, so they are opened in the explorer.
  const open = async (folderIndex: number) => {
    await page
      .locator('.explorer-folders-view .monaco-list-row', { hasText: 'topology.yaml' })
      .nth(folderIndex)
      .dblclick();
    await page
      .locator('.codelens-decoration:visible', { hasText: /memory|cached/i })
      .first()
      .waitFor();
  };
  const untilSaved = () => page.locator('.tab.dirty').first().waitFor({ state: 'detached' });
  // The stores are in the topology, and the data is in the plan file.
  const proposeForBothFiles = async () => {
    await workbench.showReport('Capacity');
    await workbench.openSliders();
    const slider = (name: string) => workbench.webview().getByRole('slider', { name });
    await slider('Data').press('PageUp');
    await button('Increase: TiKV').click();
    await workbench
      .webview()
      .locator('main:not([data-stale])', { hasText: /2\.4 → / })
      .waitFor();
  };
  for (const site of ['prod', 'test']) {
    cpSync('samples/three-zones', join(home, site, 'tidb'), { recursive: true });
    writeFileSync(pathOf(site), onDisk(site)[0]?.replace('location-labels', 'location-label') ?? '');
  }
  const original = onDisk('prod');

  await tally.step('a quick fix edits the file of its own folder', async () => {
    const file = join(home, 'two.code-workspace');
    writeFileSync(file, JSON.stringify({ folders: [{ path: 'prod/tidb' }, { path: 'test/tidb' }] }));
    await workbench.load(editor.url.replace(/\?.*/, `?workspace=${file}`));
    for (const folderIndex of [0, 1]) await open(folderIndex);
    const lines = original[0]?.split('\n') ?? [];
    await workbench.goTo(lines.findIndex((line) => line.includes('location-label:')) + 1, 20);
    await workbench.quickFix(/Rename/);
    await workbench.save();
    assert.match(onDisk('test').join(), /location-labels:/);
    assert.deepEqual(onDisk('prod'), original);
  });

  await tally.step('Apply saves the topology and the plan file, and Undo restores both', async () => {
    const before = onDisk('test');
    await proposeForBothFiles();
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await untilSaved();
    for (const [index, text] of onDisk('test').entries()) assert.notEqual(text, before[index]);
    await workbench.undoInNotification('Changed');
    await workbench.eventually(() => assert.deepEqual(onDisk('test'), before));
    assert.deepEqual(onDisk('prod'), original);
    await untilSaved();
    await workbench.closeAll();
  });

  await tally.step('Apply changes neither file if one cannot be saved', async () => {
    await open(1);
    await workbench.goTo(1, 1);
    await workbench.type('# Mine.\n');
    // VS Code refuses to save over a file that another program has changed since.
    appendFileSync(pathOf('test'), '# Theirs.\n');
    const before = onDisk('test');
    await proposeForBothFiles();
    await workbench.clickUntil(button('Apply'), notice('could not'));
    assert.deepEqual(onDisk('test'), before);
    await workbench.focusEditor();
    await workbench.runCommand('File: Revert File');
  });

  await workbench.reset();
  await testClosedFiles(workbench, editor, tally);
}
rightFiles.loadsWindow = true;
