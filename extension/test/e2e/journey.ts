import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { testFirstHour } from './first-hour';
import { assertSome, type Workbench } from './workbench';
import { testWriting } from './writing';

/** An example topology with one typo: it has the host `h2s` instead of `h2`. */
const sample = 'slip-of-the-hand/topology.yaml';
const typo = 'h2s';

/** Tests a typical session. Each step starts from the screen that the previous step left. */
export async function journey(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const path = join(editor.workspace, sample);
  const before = readFileSync(path, 'utf8');
  const line = before.split('\n').findIndex((text) => text.includes(typo)) + 1;
  const column = (before.split('\n')[line - 1] ?? '').indexOf(typo) + 1;

  await tally.step('VS Code does not trust the folder', async () => {
    await workbench.page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
  });

  await tally.step('an unrelated YAML file has no Show Report button', async () => {
    writeFileSync(join(editor.workspace, 'workflow.yaml'), 'on: push\njobs:\n  build:\n    runs-on: linux\n');
    await workbench.openFile('workflow.yaml');
    assert.equal(await workbench.page.locator('.editor-actions [aria-label^="Show Report"]').count(), 0);
  });

  await tally.step('a topology is checked as soon as it is open', async () => {
    await workbench.openFile(sample);
    assertSome(await workbench.problems('labels/value-slip'), /h2s/);
    await workbench.screenshot('problems');
  });

  await tally.step('the code of a problem links to the page of its rule', async () => {
    await workbench.clickUntil(
      workbench.page.locator('.markers-panel a', { hasText: 'labels/value-slip' }).first(),
      workbench.tab(/value-slip\.md/),
    );
    await workbench.webview().getByText('h2').first().waitFor();
    await workbench.screenshot('rule-from-problem');
    await workbench.closePanel();
    await workbench.closeAll();
  });

  await tally.step('the language status names the kind of file and the version', async () => {
    await workbench.openFile(sample);
    assert.match(await workbench.languageStatus(), /TiUP topology · v8\.5\.0/);
    await workbench.screenshot('status');
  });

  await tally.step('a lens says what the cluster survives', async () => {
    await workbench.openFile('six-stores/topology.yaml');
    assertSome(await workbench.lenses('Machine loss'), /^✕\sMachine\sloss\stakes\s20\s%/);
    await workbench.screenshot('lens');
  });

  await tally.step('the hover offers the fix', async () => {
    await workbench.openFile(sample);
    await workbench.goTo(line, column + 1);
    assert.match(await workbench.hover('About this rule'), /h2/);
    await workbench.screenshot('hover');
  });

  await tally.step('a link in the hover leads to the page of the rule', async () => {
    await workbench.followHover('About this rule');
    await workbench.tab(/value-slip\.md/).waitFor();
    await workbench.closeAll();
    await workbench.openFile(sample);
    await workbench.goTo(line, column + 1);
  });

  await tally.step('the page of a rule opens beside the text', async () => {
    // "Explain Rule…" lists the rules that have findings, so wait until the findings have arrived.
    await workbench.page.locator('.squiggly-warning, .squiggly-error').first().waitFor({ state: 'attached' });
    await workbench.runCommand('Regionwise: Explain Rule…');
    await workbench.pick('labels/value-slip');
    await workbench.webview().getByText('rack-a').first().waitFor();
    await workbench.screenshot('rule');
    await workbench.closeAll();
  });

  await tally.step('the report opens, and a click in it leads to the line', async () => {
    await workbench.openFile(sample);
    await workbench.runCommand('Regionwise: Show Report');
    const report = workbench.webview();
    await report.locator('.topology').first().waitFor();
    await workbench.screenshot('report');
    const finding = report.locator(`.panel.open .findings [data-line="${line - 1}"]`).first();
    await workbench.clickUntil(report.locator('[id$="-findings"]:not([open]) > summary'), finding);
    await workbench.followLink(finding, line);
  });

  await tally.step('a quick fix changes only the text of its finding', async () => {
    await workbench.goTo(line, column + 1);
    await workbench.quickFix(/h2/);
    await workbench.save();
    assert.equal(readFileSync(path, 'utf8'), before.replace(typo, 'h2'));
    await workbench.webview().getByText('labels/value-slip').first().waitFor({ state: 'detached' });
    await workbench.screenshot('fixed');
  });

  await workbench.closeAll();

  await testWriting(workbench, editor, tally);
  await testFirstHour(workbench, editor, tally);

  await tally.step('the server restarts', async () => {
    await workbench.openFile('six-stores/topology.yaml');
    await workbench.runCommand('Regionwise: Restart Language Server');
    await workbench.lenses('Machine loss');
  });

  await tally.step('a picked failure is simulated, and the editor shows its outcomes', async () => {
    await workbench.closeAll();
    await workbench.openFile('three-zones/topology.yaml');
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('Zone z3', () => workbench.screenshot('failure-choice'));
    await workbench.webview().getByRole('heading', { name: 'Failure of z3' }).waitFor();
    await workbench.screenshot('failure');
  });

  await tally.step('a machine picked in the report is drawn as failed, beside the text', async () => {
    await workbench.closeAll();
    await workbench.openFile('six-stores/topology.yaml');
    await workbench.setSideBar('hidden');
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.webview().locator('.topology').first().waitFor();
    await workbench.lenses('Machine loss');
    const machine = { name: /^Fail 10\.2\.0\.1$/ };
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { ...machine, pressed: false }),
      workbench.webview().locator('.simulation', { hasText: '20 % of the requests' }),
    );
    await workbench.screenshot('side-by-side');
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: /^Bring back/ }),
      workbench.webview().locator('main:not([data-shown])'),
    );
  });

  await tally.step('a setting of the folder changes the language at once', async () => {
    mkdirSync(join(editor.workspace, '.vscode'));
    const settings = JSON.stringify({ 'regionwise.language': 'zh-cn' });
    writeFileSync(join(editor.workspace, '.vscode/settings.json'), settings);
    await workbench.lenses(/\p{Script=Han}/u);
    await workbench
      .webview()
      .locator('h1', { hasText: /\p{Script=Han}/u })
      .waitFor();
    await workbench.screenshot('chinese');
    rmSync(join(editor.workspace, '.vscode/settings.json'));
    await workbench.lenses('Machine loss');
  });

  await tally.step('a webview breaks no security policy', async () => {
    assert.deepEqual(workbench.policyViolations, []);
  });

  await tally.step('the server’s log has no errors', async () => {
    assert.doesNotMatch(editor.log(), /\[error\]/i);
  });
}
