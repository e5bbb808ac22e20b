import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests the path from an uncommitted edit to a change plan with ticked steps. */
export async function changes(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const cwd = join(editor.workspace, 'prod');
  const copy = (from: string, to: string) => cpSync(`samples/changes/${from}`, join(cwd, to));
  const git = (...args: string[]) =>
    execFileSync(
      'git',
      ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false', ...args],
      { cwd, stdio: 'pipe' },
    );
  const heading = (name: string) => workbench.webview().getByRole('heading', { name }).waitFor();

  await tally.step('a changed section has a lens, which opens the change plan', async () => {
    copy('today.yaml', 'shop.yaml');
    copy('today.plan.yaml', 'shop.plan.yaml');
    git('init');
    git('add', '.');
    git('commit', '-m', 'Deploy');
    copy('replace-machine.yaml', 'shop.yaml');
    // Git runs only in a trusted folder. The server starts first, so that it must be told of the trust.
    await workbench.openFile('prod/shop.yaml');
    await workbench.lenses('Simulate…');
    await workbench.trust();
    await workbench.hideSideBar();
    await workbench.openFile('prod/shop.yaml');
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: 'Δ' }),
      workbench.tab('Change plan'),
    );
    await heading('1. Add 1 TiKV');
  });

  await tally.step(
    'a step links to its line, the typed cluster name appears in the commands, and boxes can be ticked',
    async () => {
      await workbench.followLink(workbench.webview().getByRole('button', { name: 'shop.yaml:24' }), 24);
      await workbench.webview().getByLabel('Cluster name').fill('shop');
      await workbench
        .webview()
        .locator('.command code', { hasText: /CLUSTER=\W?shop/ })
        .first()
        .waitFor();
      await workbench.webview().getByRole('checkbox').first().check();
      await workbench.screenshot('change');
    },
  );

  await tally.step('ticked boxes survive a reload and appear in the Markdown', async () => {
    await workbench.runCommand('File: Focus on Files Explorer');
    await workbench.reload();
    await workbench.webview().getByRole('checkbox', { checked: true }).waitFor();
    const title = page.locator('.view-line', { hasText: /#\sChange\splan/ });
    await workbench.clickUntil(workbench.webview().getByRole('button', { name: 'Open as Markdown' }), title);
    // The setup commands fill the first screens.
    const ticked = page.locator('.view-line', { hasText: '[x]' }).first();
    await workbench.repeatUntil(async () => {
      if (await title.isVisible()) await title.click();
      await page.keyboard.press('Control+Home');
      for (let pages = 0; pages < 8 && !(await ticked.isVisible()); pages++)
        await page.keyboard.press('PageDown', { delay: 300 });
    }, ticked);
  });

  await tally.step('Compare with the Deployed Version offers HEAD and shows a refusal', async () => {
    copy('two-zones.yaml', 'shop.yaml');
    await workbench.focusEditor();
    await workbench.runCommand('View: Revert and Close Editor');
    await workbench.closeAll();
    await workbench.openFile('prod/shop.yaml');
    await workbench.lenses('Δ');
    await workbench.runCommand('Regionwise: Compare with the Deployed Version…');
    await workbench.pick('HEAD');
    await heading('Refused');
  });
}
