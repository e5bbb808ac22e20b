import { strict as assert } from 'node:assert';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, everyRule } from '../../../server/test/browser/audit';
import type { Tally } from '../../../tools/ci/tally';
import { overloaded, withFile } from './changed-file';
import type { Editor } from './editor';
import { waitForLineMark } from './line-marks';
import type { Workbench } from './workbench';

/** Tests the waves of a maintenance in the report and on the lines of the file. */
export async function waves(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync('samples/three-zones', join(editor.workspace, 'waves'), { recursive: true });
  const settled = () => workbench.webview().locator('main:not([data-stale]) .panel.open .maintenance');
  const button = (name: string) => settled().getByRole('button', { name });
  const list = (name: string) => settled().getByRole('combobox', { name, exact: true });
  const stoppedZone = (name: string) => settled().locator('.card[data-stopped]', { hasText: name });
  const marks = async (expected: Readonly<Record<string, RegExp>>) => {
    for (const [host, words] of Object.entries(expected)) await waitForLineMark(workbench, host, words);
  };
  const lineOf = (text: string) =>
    readFileSync(join(editor.workspace, 'waves/topology.yaml'), 'utf8')
      .split('\n')
      .findIndex((line) => line.endsWith(text)) + 1;

  await tally.step(
    'Plan Maintenance shows three waves on one screen, and axe finds no violations',
    async () => {
      await workbench.openFile('waves/topology.yaml');
      await workbench.runCommand('Regionwise: Plan Maintenance…');
      await stoppedZone('z1').getByText('wave 1: stopped').waitFor();
      await marks({ '10.1.1.1': /^wave 1: stopped$/, '10.1.2.1': /^wave 2$/, '10.1.3.1': /^wave 3$/ });
      await page.locator('.statusbar-item', { hasText: '✓ Maintenance: ' }).waitFor();
      assert.ok(await settled().evaluate((section) => section.getBoundingClientRect().bottom <= innerHeight));
      await workbench.screenshot('maintenance');
      const frame = await (await settled().elementHandle())?.ownerFrame();
      assert.deepEqual(frame && (await audit(frame, everyRule)), []);
    },
  );

  await tally.step('a click chooses another wave, in the picture and in the file', async () => {
    await workbench.clickUntil(settled().locator('.card', { hasText: 'z3' }), stoppedZone('z3'));
    await marks({ '10.1.1.1': /^wave 1$/, '10.1.3.1': /^wave 3: stopped$/ });
  });

  await tally.step('a longer stop keeps the wave, and its commands can be copied and saved', async () => {
    await list('How long each machine stays off').selectOption('45min');
    await settled().locator('.tasks', { hasText: 'max-store-down-time' }).first().waitFor();
    await stoppedZone('z3').waitFor();
    await settled().getByText('Show the commands').press('Enter');
    await settled().getByRole('textbox', { name: 'Cluster name' }).first().fill('prod');
    const stop = settled().locator('.command', { hasText: 'tiup cluster stop' }).last();
    await workbench.clickUntil(stop.getByRole('button'), stop.getByText('Copied'));
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), /tiup cluster stop prod /);
    const name = 'topology-maintenance.md';
    await workbench.clickUntil(button('Save as Markdown'), page.locator('.quick-input-widget:visible input'));
    await workbench.repeatUntil(
      () => page.keyboard.press('Enter'),
      page.locator('.notification-toast', { hasText: name }),
    );
    const path = join(editor.workspace, 'waves', name);
    assert.match(readFileSync(path, 'utf8'), /^\*\*✓ .*max-store-down-time.*tiup cluster stop prod /s);
    await settled().getByText('Show the commands').press('Enter');
  });

  await tally.step('a code action and a hover each plan for one machine', async () => {
    await workbench.goTo(lineOf('host: 10.1.1.12'), 14);
    const action = page.locator('.action-widget .monaco-list-row', {
      hasText: 'Plan maintenance: 10.1.1.12',
    });
    await workbench.repeatUntil(() => page.keyboard.press('Control+.'), action);
    await action.click();
    await marks({ '10.1.1.12': /^stopped$/, '10.1.1.11': /^$/ });
    await workbench.goTo(lineOf('host: 10.1.2.2'), 14);
    await workbench.followHover('Plan maintenance');
    await marks({ '10.1.2.2': /^stopped$/, '10.1.1.12': /^$/ });
  });

  await tally.step('with the report closed, the maintenance follows the plan file', async () => {
    const verdict = (mark: string) => page.locator('.statusbar-item', { hasText: `${mark} Maintenance: ` });
    await workbench.tab(/report · topology\.yaml/).click({ button: 'middle' });
    await verdict('✓').waitFor();
    await withFile(editor, 'waves/topology.plan.yaml', overloaded, () => verdict('✕').waitFor());
    await verdict('✓').waitFor();
  });
}
