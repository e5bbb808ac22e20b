import { strict as assert } from 'node:assert';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { display, stores } from '../../../../server/test/pasted';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { emptyFolder } from '../empty-folder';
import type { Workbench } from '../workbench';

/** Tests importing the copied output of `tiup cluster display` into the empty folder. */
export async function testImport(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = emptyFolder(editor);
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const copy = (text: string) =>
    page.evaluate((textInPage) => navigator.clipboard.writeText(textInPage), text);
  const listItemWith = (command: string) =>
    workbench.webview().getByRole('listitem').filter({ hasText: command });

  await tally.step('the clipboard is imported and opened, and overwrites nothing', async () => {
    writeFileSync(join(folder, 'topology.yaml'), '# mine\n');
    await copy(display.replace(/(10\.8\.2\.1:.*)Up {2}/, '$1Down'));
    await workbench.runCommand('Regionwise: Import from Clipboard');
    await workbench.tab('topology.yaml').waitFor();
    await listItemWith('2379 store').waitFor();
    await workbench.webview().getByText('shop/topology.yaml').first().waitFor();
    assert.match(read('shop/topology.yaml'), /^tikv_servers:.*10\.8\.2\.3/ms);
    assert.equal(read('topology.yaml'), '# mine\n');
  });

  await tally.step(
    'the command for a missing dump can be copied, and its output is added to the cluster',
    async () => {
      await workbench.clickUntil(
        listItemWith('2379 store').getByRole('button', { name: 'Copy command' }),
        listItemWith('2379 store').getByRole('button', { name: 'Copied' }),
      );
      assert.equal(
        await page.evaluate(() => navigator.clipboard.readText()),
        'tiup ctl:v8.5.0 pd -u http://10.8.1.1:2379 store',
      );
      await workbench.goTo(1, 1);
      await workbench.type('# Rack 4 is new.\n');
      await workbench.save();
      await copy(stores);
      await workbench.clickUntil(
        listItemWith('2379 store').getByRole('button', { name: 'Paste' }),
        workbench.webview().getByText('Added to:'),
      );
      assert.equal(await listItemWith('2379 store').count(), 0);
      assert.match(read('shop/topology.yaml'), /^# Rack 4 is new\..*^pd_servers:/ms);
      assert.doesNotMatch(read('shop/topology.yaml'), /store-labels/);
      assert.match(read('shop/state/store.json'), /10\.8\.2\.3/);
    },
  );

  await tally.step(
    'Import from Clipboard adds to the open cluster, and the report shows what is down',
    async () => {
      await copy('{ "max-replicas": 3, "location-labels": "", "isolation-level": "" }');
      await workbench.focusEditor();
      await workbench.runCommand('Regionwise: Import from Clipboard');
      await workbench.webview().getByText('state/config.json').waitFor();
      assert.match(read('shop/topology.yaml'), /max-replicas: 3/);
      assert.deepEqual(
        ['cluster', 'shop/shop'].filter((name) => existsSync(join(folder, name))),
        [],
      );
      await workbench.closeAll();
      await workbench.openFile('shop/topology.yaml');
      await workbench.runCommand('Regionwise: Show Report');
      await workbench.webview().locator('.store[data-state=failed][title*="10.8.2.1"]').first().waitFor();
    },
  );
}
