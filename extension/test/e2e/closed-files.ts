import { strict as assert } from 'node:assert';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chinese, encodings } from '../../../server/test/unreadable-files';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/**
 * Tests a topology outside the workspace. Its plan and dumps are not open in the editor, and another program writes
 * them.
 */
export async function testClosedFiles(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, '../outside');
  const plan = join(folder, 'far.plan.yaml');
  const text = `# ${chinese}\n${readFileSync('samples/three-zones/topology.plan.yaml', 'utf8')}`;
  const encoded = (name: string) => encodings.find(([one]) => one === name)?.[1](text) ?? Buffer.of();
  const notice = (hasText: string) => page.locator('.notification-list-item', { hasText }).first();
  const applyMoreData = async (expectedNotice: string) => {
    const data = workbench.webview().getByRole('slider', { name: 'Data' });
    const comparisonView = workbench.webview().locator('main:not([data-stale])', { hasText: /2\.4 → / });
    await workbench.repeatUntil(() => data.press('PageUp'), comparisonView);
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: 'Apply', exact: true }),
      notice(expectedNotice),
    );
  };

  await tally.step('the lens reports an unreadable dump outside the workspace', async () => {
    cpSync('samples/three-zones/topology.yaml', join(folder, 'far.yaml'));
    writeFileSync(plan, encoded('GBK'));
    await workbench.openFile(join(folder, 'far.yaml'));
    await workbench.lenses(/✓ Survives/);
    mkdirSync(join(folder, 'state/store.json'), { recursive: true });
    await workbench.lenses(/store\.json/);
    rmSync(join(folder, 'state'), { recursive: true });
    await workbench.lenses(/✓ Survives/);
  });

  await tally.step('Apply leaves a closed plan in GBK as it is', async () => {
    await workbench.showReport('Capacity');
    await workbench.openSliders();
    await applyMoreData('not in UTF-8');
    assert.deepEqual(readFileSync(plan), encoded('GBK'));
  });

  await tally.step('Apply edits a closed plan that has changed, and keeps it in UTF-16', async () => {
    const longer = `\ufeff# one\n# two\n${text}`;
    writeFileSync(plan, Buffer.from(longer, 'utf16le'));
    await applyMoreData('Changed far.plan.yaml');
    const saved = readFileSync(plan, 'utf16le');
    assert.notEqual(saved, longer);
    assert.equal(saved.replace(/data: .*/, ''), longer.replace(/data: .*/, ''));
    await workbench.closeAll();
  });

  await tally.step('a tikv.toml is checked against the pd.toml on the disk', async () => {
    const writePd = (level: string) =>
      writeFileSync(join(folder, 'pd.toml'), `[replication]\nlocation-labels = ["zone", "${level}"]\n`);
    writePd('host');
    writeFileSync(join(folder, 'tikv.toml'), '[server]\nlabels = { zone = "z1", hots = "h1" }\n');
    await workbench.openFile(join(folder, 'tikv.toml'));
    await workbench.problems(/hots/);
    writePd('hots');
    await page
      .locator('.markers-panel .monaco-list-row', { hasText: /hots/ })
      .first()
      .waitFor({ state: 'hidden' });
  });
}
