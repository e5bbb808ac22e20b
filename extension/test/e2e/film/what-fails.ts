import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { drawnHint, waitForLineMark } from '../line-marks';
import type { Workbench } from '../workbench';
import { animatedPng, type Frame } from './animated-png';

/** The part of the window that the animation shows: the file, the report and the status bar. */
const clip = { x: 0, y: 35, width: 1440, height: 865 };

/** The first lens at each step of the report. */
const stepLenses: Readonly<Record<string, RegExp>> = {
  Before: /Before\s▶/,
  'z1 fails': /z1\sfails\s▶/,
  'New leaders': /\d\ss\slater\s▶/,
  Repaired: /\d\sh\slater\s▶/,
};

/** Hides the items of the status bar that only the test's editor has. */
const style = `.statusbar-item:is([id*=workspaceTrust], [id*=Ports], [id*=keyboardLayout]) { display: none !important }`;

/**
 * Tests the way from a finding to its failure, and from its fix to the same failure survived. The marks on the lines
 * must follow the steps. The walk also records the animation of the README.
 */
export async function whatFails(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter', join(editor.workspace, 'shop'), { recursive: true });
  const { page } = workbench;
  const report = workbench.webview();
  const headline = (words: string | RegExp) =>
    report.locator('main:not([data-stale]) .panel.open .verdict', { hasText: words });
  const [lost, survivor] = ['10.1.1.11', '10.1.2.11'];

  // The style of a screenshot would also go into the report, whose policy refuses it.
  const styleTag = await page.addStyleTag({ content: style });
  const frames: Frame[] = [];
  const record = async (ms: number) => {
    const path = `out/screenshots/what-fails-${frames.length}.png`;
    frames.push({ ms, png: await page.screenshot({ path, clip }) });
  };
  const pick = async (title: string) => {
    await workbench.goTo(11, 6);
    const action = page.locator('.action-widget .monaco-list-row', { hasText: title }).first();
    await workbench.repeatUntil(async () => {
      for (const key of ['Escape', 'Control+.']) await page.keyboard.press(key);
    }, action);
    while (!(await action.evaluate((row) => row.matches('.focused')))) await page.keyboard.press('ArrowDown');
    await record(2500);
    await page.keyboard.press('Enter');
  };
  /** Picks a quick fix until `result` shows, because a busy editor can close the menu without running it. */
  const choose = async (title: string, result: Locator) => {
    const recorded = frames.length;
    await workbench.repeatUntil(() => {
      frames.length = recorded;
      return pick(title);
    }, result);
  };
  const showStep = async (name: string, ofLost: RegExp, ofSurvivor: RegExp, ms?: number) => {
    const button = report.locator('.course [data-step]', { hasText: name });
    await workbench.clickUntil(button, button.and(report.locator('[aria-current=true]')));
    await waitForLineMark(workbench, lost, ofLost);
    await waitForLineMark(workbench, survivor, ofSurvivor);
    // The editor draws lenses later than hints.
    await workbench.lenses(stepLenses[name] ?? name);
    if (ms !== undefined) await record(ms);
  };

  await tally.step('a misspelt location-label shows the failure that takes data offline', async () => {
    await workbench.openFile('shop/topology.yaml');
    await workbench.hideSideBar();
    await workbench.runCommand('Regionwise: Show Report');
    await headline(/✕/).waitFor();
    await workbench.lenses(/^✕/);
    await waitForLineMark(workbench, '# regionwise', /^✕ /);
    await choose('Show what fails', report.locator('.panel.open .simulation', { hasText: /22\.6 %/ }));
    // A busy editor has kept its old lenses here. It asks for new ones whenever its text gets the focus back.
    await workbench.repeatUntil(
      () => workbench.goTo(11, 6),
      page.locator('.codelens-decoration', { hasText: /z1\sis\sdown/ }),
    );
    await page.locator('.notification-toast').waitFor({ state: 'hidden' });
    await showStep('Before', /^$/, /^$/, 1500);
    await showStep('New leaders', /^✕ down.*offline/, /leaders/, 4000);
  });

  await tally.step(
    'after the fix, the same failure is survived, and the marks follow its steps',
    async () => {
      await choose('Rename', page.locator('.view-line', { hasText: 'location-labels' }));
      await headline(/✓.*z1/).waitFor();
      await drawnHint(workbench, 'survives');
      await workbench.lenses(/✓\sz1\sis\sdown/);
      await showStep('z1 fails', /^✕ down$/, /^$/, 2500);
      // Six stores take over from nine, so each has about half as much again.
      await showStep('New leaders', /^✕ down$/, /^↑ leaders 11 % → 17 %$/, 2500);
      await showStep('Repaired', /^✕ down$/, /^↑ disk 34 % → 5[0-2] %$/, 4000);
      writeFileSync('out/screenshots/what-fails.png', animatedPng(frames));
    },
  );

  await tally.step('the first lens steps through time, and the report and the sections follow', async () => {
    const lens = (words: RegExp) => page.locator('.codelens-decoration a', { hasText: words });
    await workbench.lenses(/Disks\s34\s%\s→\s5\d\s%\sfull/);
    // The last step leads back to the first.
    await lens(/later\s▶/).click();
    await report.locator('.course [aria-current=true]', { hasText: 'Before' }).waitFor();
    await workbench.lenses(/9\sof\s9\sTiKV/);
    await lens(/Before\s▶/).click();
    await report.locator('.course [aria-current=true]', { hasText: 'z1 fails' }).waitFor();
    await waitForLineMark(workbench, lost, /^✕ down$/);
  });

  await tally.step('the marks return to the end of the run when the report closes', async () => {
    await showStep('Before', /^$/, /^$/);
    await workbench.tab(/report · topology\.yaml/).click({ button: 'middle' });
    await waitForLineMark(workbench, survivor, /disk/);
  });

  await styleTag.evaluate((tag) => tag.parentNode?.removeChild(tag));
}
