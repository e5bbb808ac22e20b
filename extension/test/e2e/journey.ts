import { strict as assert } from 'node:assert';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import { overloaded, withFile } from './changed-file';
import type { Editor } from './editor';
import { drawnHint, waitForLineMark } from './line-marks';
import { assertSome, type Workbench } from './workbench';

/** Tests the main jobs: a finding and its fix, the sizing lenses, and a simulated failure. */
export async function journey(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  await testFinding(workbench, editor, tally);
  await workbench.reset();
  await testSizing(workbench, editor, tally);
  await workbench.reset();
  await testFailure(workbench, editor, tally);
}
journey.tier = 'landing' as const;

async function testFinding(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  // The sample has the host `h2s` instead of `h2`.
  const typo = 'h2s';
  cpSync('samples/slip-of-the-hand', join(editor.workspace, 'slip'), { recursive: true });
  const path = join(editor.workspace, 'slip/topology.yaml');
  const before = readFileSync(path, 'utf8');
  const line = before.split('\n').findIndex((text) => text.includes(typo)) + 1;
  const column = (before.split('\n')[line - 1] ?? '').indexOf(typo) + 1;

  await tally.step(
    'a topology is checked as soon as it is open, although its folder is not trusted',
    async () => {
      await workbench.page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
      await workbench.openFile(path);
      assertSome(await workbench.problems('labels/value-slip'), /h2s/);
      await workbench.screenshot('problems');
      await workbench.closePanel();
    },
  );

  await tally.step('the report opens, and a click in it leads to the line', async () => {
    await workbench.runCommand('Regionwise: Show Report');
    const report = workbench.webview();
    await report.locator('.topology').first().waitFor();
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
  });
}

/** Tests the lenses of a cluster that needs more stores within a year. */
async function testSizing(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const sample = (name: string) => readFileSync(`samples/three-zones/${name}`, 'utf8');
  const cache = 'server_configs:\n  tikv:\n    storage.block-cache.capacity: 28GB\n';
  const plan = `${sample('topology.plan.yaml').replace('2.4 TB', '6 TB')}prices: { node: 1 USD/h }\n`;
  const folder = join(editor.workspace, 'short');
  mkdirSync(folder);
  writeFileSync(join(folder, 'shop.yaml'), sample('topology.yaml').replace('server_configs:\n', cache));
  writeFileSync(join(folder, 'shop.plan.yaml'), plan);

  await tally.step('the worst verdict shows on the first line, and in colour at its section', async () => {
    await workbench.openFile('short/shop.yaml');
    const rows = await workbench.lenses(/▲.*\d+\sTiKV.*Survives.*Simulate…/);
    assert.equal(rows.length, 3, 'the verdicts, TiDB and TiKV');
    await page.locator('.view-line', { hasText: /28GB.*·\s44\s%/ }).waitFor();
    await drawnHint(workbench, 'repair');
    await workbench.screenshot('lenses');
  });

  await tally.step('TiKV’s lens has its own count, and its memory opens that topic', async () => {
    await workbench.lenses(/▲.*\d+\sTiKV.*Disks\s\d+\s%.*limit\s\d+\s%.*cache[sd]/);
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: /cache[sd]/ }),
      workbench.webview().getByRole('tab', { name: 'Capacity', selected: true }),
    );
    await workbench.webview().locator('.panel.open .capacity svg').first().waitFor({ state: 'attached' });
  });

  await tally.step('a setting of the folder changes the language at once', async () => {
    const settings = join(editor.workspace, '.vscode/settings.json');
    mkdirSync(join(editor.workspace, '.vscode'));
    writeFileSync(settings, JSON.stringify({ 'regionwise.language': 'zh-cn' }));
    try {
      await workbench.lenses(/\p{Script=Han}/u);
      await workbench
        .webview()
        .locator('h1', { hasText: /\p{Script=Han}/u })
        .waitFor();
    } finally {
      rmSync(settings);
    }
    await workbench.lenses('Survives');
  });
}

async function testFailure(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync('samples/three-zones', join(editor.workspace, 'zones'), { recursive: true });
  const verdict = (hasText: RegExp, kind = '') => page.locator(`.statusbar-item${kind}`, { hasText });
  const lens = (hasText: string) => page.locator('.codelens-decoration a', { hasText });

  await tally.step(
    'a failure from the palette shows on the lines, in the lenses and in the report',
    async () => {
      await workbench.openFile('zones/topology.yaml');
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await workbench.pick('Zone z3');
      for (const host of ['10.1.3.1', '10.1.3.2']) await waitForLineMark(workbench, host, /^✕ down$/);
      await workbench.lenses(/2\sof\s3\sPD/);
      // Two servers do the work of three, and the lens "3 are enough" has gone.
      await workbench.lenses(/2\sof\s3\sTiDB.*CPU\s24\s%\s→\s36\s%/);
      assert.equal(await lens('enough').count(), 0);
      await waitForLineMark(workbench, '10.1.1.2', /50 %/);
      await verdict(/✓ Simulated: z3.*18 s/).waitFor();
      await workbench.webview().getByRole('heading', { name: 'Failure of z3' }).waitFor();
      await workbench.screenshot('failure');
    },
  );

  await tally.step('an edit leaves the marks at their lines', async () => {
    await workbench.goTo(1, 1);
    await workbench.type('#\n');
    await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    await waitForLineMark(workbench, '10.1.2.1', /^$/);
  });

  await tally.step('with the report closed, the simulation follows the plan file on the disk', async () => {
    await workbench.tab(/report · topology\.yaml/).click({ button: 'middle' });
    await withFile(editor, 'zones/topology.plan.yaml', overloaded, () =>
      verdict(/✕ Simulated: z3/, '.error-kind').waitFor(),
    );
    await verdict(/✓ Simulated: z3/).waitFor();
  });

  await tally.step('the lens of a simulation clears it, and the cluster’s verdict returns', async () => {
    await workbench.clickUntil(lens('Clear'), lens('Survives'));
    await waitForLineMark(workbench, '10.1.3.1', /^$/);
    await verdict(/^\s*zones . Survives/).waitFor();
  });
}
