import { strict as assert } from 'node:assert';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that no work in the tab *Design* is lost. */
export async function testKeptWork(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const folder = join(editor.workspace, 'kept-work');
  cpSync('samples/three-zones', folder, { recursive: true });
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const stored = () => JSON.parse(read('topology.alternatives/list.json')).alternatives;
  const panel = () => workbench.webview().locator('.panel.open');
  const button = (name: string | RegExp) => panel().getByRole('button', { name, exact: true });
  const column = (name: string) => panel().getByRole('columnheader', { name, includeHidden: true });
  const kept = (name: string) => button(`Reopen: ${name}`);
  const chip = (role: string) => button(`Take back: Add 1 ${role} machine in z2`);
  const showEdits = () => workbench.openFold('in full');
  const add = async (role: string) => {
    const entry = panel().getByRole('menuitem', { name: role, exact: true });
    await workbench.clickUntil(button('Add a node in z2'), entry);
    await entry.click();
    await showEdits();
    await chip(role).waitFor();
  };
  const clearToasts = () => workbench.runCommand('Notifications: Clear All Notifications');

  await tally.step('edits are undone and redone, and those that cancel each other go', async () => {
    await workbench.openFile('kept-work/topology.yaml');
    await workbench.runCommand('Design: Reshape and Compare');
    await add('TiDB');
    await add('TiKV');
    await workbench.page.keyboard.press('Control+z');
    await chip('TiKV').waitFor({ state: 'detached' });
    await workbench.page.keyboard.press('Control+Shift+z');
    await chip('TiKV').waitFor();
    await panel().locator('[data-movable][data-subject*=new-tidb]').first().press('Delete');
    await chip('TiDB').waitFor({ state: 'detached' });
    assert.equal(await button(/^Take back/).count(), 1);
  });

  await tally.step(
    'the proposal and its history outlast another file and a reload, which also keeps the tab',
    async () => {
      await workbench.focusEditor();
      await workbench.openFile('six-stores/topology.yaml');
      await workbench.webview().locator('header h2', { hasText: 'six-stores' }).waitFor();
      await workbench.openFile('kept-work/topology.yaml');
      await workbench.webview().locator('[data-proposes]').waitFor();
      await workbench.openTab('Design');
      await showEdits();
      await chip('TiKV').waitFor();
      await workbench.reload();
      await workbench.webview().getByRole('tab', { name: 'Design', selected: true }).waitFor();
      await showEdits();
      await chip('TiKV').waitFor();
      await button('Undo').click();
      await chip('TiDB').waitFor();
    },
  );

  await tally.step('an alternative is named and deleted', async () => {
    await workbench.openFold('Alternatives');
    await workbench.clickUntil(button('Keep as an alternative'), kept('Alternative 1'));
    await clearToasts();
    const field = panel().getByLabel('Name: Alternative 1');
    await field.fill('More in z2');
    await field.press('Enter');
    await column('More in z2').waitFor({ state: 'attached' });
    assert.deepEqual(stored(), [{ name: 'More in z2', edits: ['add 1 tidb zone=z2', 'add 1 tikv zone=z2'] }]);
    await clearToasts();
    await button('Delete: More in z2').click();
    await column('More in z2').waitFor({ state: 'detached' });
    assert.deepEqual(stored(), []);
  });
}
