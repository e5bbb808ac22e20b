/** The playground, opened from the disk: it answers as one types, and reaches for nothing. */

import { strict as assert } from 'node:assert';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Dialog, FrameLocator, Page } from 'playwright-core';
import { newPage, patienceMs } from '../../../tools/ci/chromium';
import type { Tally } from '../../../tools/ci/tally';
import { buildPlayground } from '../../../tools/playground/build';
import { brokenDisplay, display } from '../pasted';
import { acts } from './acts';
import { audit, everyRule } from './audit';
import { designs } from './designs';
import { reshape } from './reshape';
import { samples } from './samples';
import { swaps } from './swaps';
import { versions } from './versions';
import { whatIf } from './what-if';

const bytesMost = 4_500_000;

export async function playground(browser: Browser, tally: Tally): Promise<void> {
  const path = await buildPlayground();
  const page = await newPage(browser, { viewport: { width: 1400, height: 900 }, reducedMotion: 'reduce' });
  const reached: string[] = [];
  page.on('request', (request) => reached.push(request.url()));
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (message) => complaints.push(message.text()));
  const address = pathToFileURL(resolve(path)).href;

  await tally.step('the playground opens from the disk, with the verdict of a sample', async () => {
    assert.ok(statSync(path).size < bytesMost);
    await page.goto(`${address}#sample=six-stores`);
    await verdict(page, /Losing one machine can take 20 % of the data offline/);
    const offered = await page.locator('#samples option:not([hidden])').allTextContents();
    assert.deepEqual(
      offered.map((name) => `samples/${name}`).sort(),
      [...samples, 'samples/scenarios'].sort(),
    );
  });
  await tally.step('a typed mistake is underlined, and its fix mends it', async () => {
    const editor = page.locator('.editor:visible');
    await editor.getByText('ssh_port').click();
    await page.keyboard.press('Home');
    await page.keyboard.press('Shift+End');
    await page.keyboard.type('ssh_prot: 22');
    await editor.locator('.cm-lintRange', { hasText: 'ssh_prot' }).waitFor();
    await page.keyboard.press('Control+Home');
    await page.keyboard.press('F8');
    await page.locator('.cm-diagnosticAction').first().click();
    await editor.locator('.cm-lintRange', { hasText: 'ssh_prot' }).waitFor({ state: 'detached' });
  });
  await tally.step('an edit changes the verdict, and the tab and its folds stay open', async () => {
    await page.locator('#samples').selectOption('three-zones');
    await verdict(page, /Survives the loss of any one zone .* Disks 18 % full of 2 TB/);
    await report(page).getByRole('tab', { name: 'Failures' }).click();
    await report(page).locator('.panel.open [id$="-others"] > summary').click();
    await verdict(page, /one zone ✓ stays up – waits until the zone is back/i);
    await page.locator('.editor:visible').getByText('replication.isolation-level').click();
    await page.keyboard.press('Home');
    await page.keyboard.press('Shift+End');
    await page.keyboard.press('Delete');
    await verdict(page, /one zone ✓ stays up ✓ automatic/i);
  });
  await tally.step('the waves of a maintenance stand on the lines, and follow the chosen one', async () => {
    const stopped = (wave: number) =>
      page.locator(`.editor:visible [data-outcome="wave ${wave}: stopped"]`).first();
    await report(page).getByRole('button', { name: 'Maintenance…' }).click();
    await stopped(1).waitFor();
    await report(page).getByRole('button', { name: 'Next wave' }).click();
    await stopped(2).waitFor();
    await report(page).getByRole('button', { name: 'Clear' }).click();
    await stopped(2).waitFor({ state: 'detached' });
  });
  await tally.step('an address is renamed wherever it stands', async () => {
    const lines = page.locator('.editor:visible .cm-line', { hasText: '10.1.1.2' });
    await lines.first().getByText('10.1.1.2').click();
    await page.keyboard.press('F2');
    const name = page.getByRole('textbox', { name: 'New name' });
    assert.equal(await name.inputValue(), '10.1.1.2');
    await name.fill('10.1.1.9');
    await name.press('Enter');
    await lines.first().waitFor({ state: 'detached' });
    await report(page).getByRole('button', { name: 'Fail TiDB 10.1.1.9' }).waitFor();
  });
  await clicks(page, tally);
  await tally.step('a topology of one’s own keeps nothing of the sample', async () => {
    await page.getByRole('button', { name: 'Paste your own' }).click();
    await page.locator('#message', { hasText: 'Paste a TiUP topology' }).waitFor();
    assert.deepEqual(await page.getByRole('tab').allTextContents(), ['topology.yaml']);
    assert.deepEqual(
      [await page.locator('#about').textContent(), await page.locator('#samples').inputValue()],
      ['', ''],
    );
    await page.keyboard.insertText('pd_servers: [{ host: 10.7.7.1 }]\ntikv_servers: [{ host: 10.7.7.2 }]\n');
    await report(page).locator('body', { hasText: '10.7.7.2' }).waitFor();
    await page.goBack();
    await page.getByRole('tab', { name: 'topology.plan.yaml' }).waitFor();
  });
  await tally.step('a link holds the text, and opens in Chinese', async () => {
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.waitForURL(/#files=/);
    await report(page).locator('.verdict:visible').first().waitFor();
    const other = await newPage(browser, { locale: 'zh-CN' });
    await other.goto(page.url());
    await verdict(other, /可用区.* z3 .* h7 .* h8 .* h9 /);
    assert.doesNotMatch(
      (await other.locator('.editor:visible').textContent()) ?? '',
      /isolation-level: zone/,
    );
    await other.close();
  });
  await tally.step('a few answers make a new cluster, and the way back leads to the old one', async () => {
    await page.getByRole('button', { name: 'New cluster…' }).click();
    const form = page.frameLocator('#designs iframe');
    await form.getByRole('textbox', { name: 'Data', exact: true }).fill('750 GB');
    await form.locator('#result:not([inert]) .write:enabled').first().click();
    await page.locator('#import', { hasText: 'Next: replace the example addresses' }).waitFor();
    await report(page).locator('.reshape .verdict:not(.pending)').waitFor();
    await report(page).getByRole('tab', { name: 'Overview' }).click();
    await verdict(page, /Survives the loss of Any zone/);
    await page.goBack();
    await verdict(page, /z3 .* h7 .* h8 .* h9 /);
  });
  await designs(page, tally, (expected) => verdict(page, expected));
  await acts(page, tally, () => report(page));
  await tally.step('pasted output becomes a cluster, or says why not', () => pasteOutput(page));
  await whatIf(page, tally);
  await versions(page, tally);
  await reshape(page, tally);
  await tally.step('a scenario of a sample is played from the menu', async () => {
    await page.locator('#samples').selectOption('scenarios');
    await page.locator('#failures').selectOption({ label: 'maintenance.scenario.yaml' });
    await report(page).getByRole('heading', { name: 'Scenario maintenance' }).waitFor();
  });
  await tally.step('a bulk load asks for its rate and its duration', async () => {
    const answers = ['10 MB/s', '10 min'];
    const answer = (dialog: Dialog) => void dialog.accept(answers.shift());
    page.on('dialog', answer);
    await page.locator('#samples').selectOption('writes');
    await page.locator('#failures').selectOption({ label: 'orders_random · table' });
    await verdict(page, /10 min of writes.* All at up to 10 MB\/s/s);
    page.off('dialog', answer);
  });
  await swaps(page, tally);
  await tally.step('the playground keeps the rules of accessibility, and fits every width', async () => {
    assert.deepEqual(await audit(page, everyRule), []);
    for (const width of [360, 860, 1800]) {
      await page.setViewportSize({ width, height: 800 });
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width} px`);
    }
  });
  await tally.step('the playground reached for nothing, and nothing went wrong in it', async () => {
    assert.deepEqual(
      reached.filter((url) => !/^(?:blob|data|about):/.test(url) && !url.startsWith(address)),
      [],
    );
    assert.deepEqual(complaints, []);
  });
  await page.close();
}

/** The drawing of the sample `three-zones`, which is open. */
export async function clicks(page: Page, tally: Tally): Promise<void> {
  const part = (name: string) => report(page).getByRole('button', { name, exact: true });
  const answered = (expected: RegExp) =>
    report(page).locator('main:not([aria-busy]) .panel.open', { hasText: expected }).waitFor();
  const downLines = page.locator('.editor:visible .cm-line[data-state=failed]');
  await tally.step('a click in the drawing adds to what is down, and the lines follow', async () => {
    await part('Fail zone z3').click();
    await answered(/Failed zone z3.*The cluster survives the loss of zone z3/s);
    await page.locator('#failures option:checked', { hasText: 'Zone z3' }).waitFor({ state: 'attached' });
    await downLines.filter({ hasText: '10.1.3.1' }).first().waitFor();
    await part('Fail host h1').click();
    await answered(/Failed zone z3 h1.*✕ A third of the data is offline.*33\.3 % of the requests fail/s);
    await page.locator('#failures option:checked', { hasText: 'z3 and h1' }).waitFor({ state: 'attached' });
    const frame = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
    assert.ok(frame);
    assert.deepEqual(await audit(frame, everyRule), []);
  });
  await tally.step('the keys bring parts back, the focus stays, and the last key wins', async () => {
    await page.keyboard.press('Enter');
    await answered(/Failed zone z3(?! h1)/);
    await part('Fail host h1').and(report(page).locator(':focus[aria-pressed=false]')).waitFor();
    for (const key of ['Space', 'Space', 'Space']) await page.keyboard.press(key);
    await answered(/Failed zone z3 h1/);
    await part('Bring back zone z3').press('Enter');
    await answered(/Failed h1/);
    await page.keyboard.press('Enter');
    await answered(/^(?!.*Add a failure)/s);
    await part('Fail zone z1').and(report(page).locator(':focus')).waitFor();
    assert.equal(await downLines.count(), 0);
  });
  await tally.step('what is down is saved as a scenario', async () => {
    await part('Fail zone z3').click();
    await part('Save').click();
    await page.locator('.editor:visible', { hasText: 'fail: zone=z3' }).waitFor();
    await page
      .locator('#failures option', { hasText: 'z3-down.scenario.yaml' })
      .waitFor({ state: 'attached' });
    await page.getByRole('tab', { name: 'topology.yaml' }).click();
  });
  await tally.step('the report’s switch chooses how a part fails, and a click cuts a link', async () => {
    await report(page).getByLabel('How it fails').selectOption({ label: 'Network partition' });
    await answered(/is cut off from the majority/);
    await page.locator('#failures option:checked', { hasText: 'Zone z3' }).waitFor({ state: 'attached' });
    await report(page).locator('.panel.open details.links:not([open]) > summary').click();
    await report(page).locator('.panel.open [data-fail="link=z1:z2"]').click();
    await part('Bring back zone z3').click();
    await answered(/Failed link z1–z2 is cut.*Queries from z1 and z2 fail until you act/s);
    const frame = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
    assert.ok(frame);
    assert.deepEqual(await audit(frame, everyRule), []);
  });
}

export async function pasteOutput(page: Page): Promise<void> {
  const paste = async (text: string) => {
    await page.keyboard.press('Control+A');
    await page.locator('.editor:visible .cm-content').evaluate((editor, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
  };
  await page.getByRole('button', { name: 'Paste your own' }).click();
  await page.locator('#message', { hasText: 'Paste a TiUP topology' }).waitFor();
  await paste(brokenDisplay);
  await page.locator('#import', { hasText: /pasted text/ }).waitFor();
  await paste(display);
  await page.getByRole('tab', { name: 'topology.plan.yaml' }).waitFor();
  await report(page).locator('body', { hasText: '10.8.2.3' }).waitFor();
}

function report(page: Page): FrameLocator {
  return page.frameLocator('#frames iframe');
}

/** Waits until the open tab shows this. */
async function verdict(page: Page, expected: RegExp): Promise<void> {
  const deadline = performance.now() + patienceMs;
  let text = '';
  while (!expected.test(text) && performance.now() < deadline) {
    await page.waitForTimeout(100);
    // A frame may be replaced while it is read.
    const shown = await report(page)
      .locator('.panel.open')
      .allInnerTexts()
      .catch(() => []);
    text = shown.join().replace(/\s+/g, ' ');
  }
  assert.match(text, expected);
}
