import { strict as assert } from 'node:assert';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, withoutColours } from '../../../server/test/browser/audit';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/**
 * Tests a simulated failure while the file is edited, closed and reopened. Checks the report and the "outcomes", which
 * are the texts that the editor shows at the ends of lines, such as "✕ down".
 */
export async function outcomes(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const verdictItem = (words: RegExp, kind = '') =>
    page.locator(`.statusbar-item${kind}`, { hasText: words });

  await tally.step('every component has its outcome on its line', async () => {
    await workbench.closeAll();
    await workbench.clearSimulations();
    await workbench.openFile('three-zones/topology.yaml');
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('Zone z3');
    for (const host of ['10.1.3.1', '10.1.3.2']) await waitForLineMark(workbench, host, /^✕ down$/);
    await workbench.lenses(/2\sof\s3\sPD\sare\sup,\swhich\sis\sa\smajority/);
    // Two servers do the work of three, and the lens "3 are enough" has gone.
    await workbench.lenses(/2\sof\s3\sTiDB\sare\sup\s*\|\s*CPU\s24\s%\s→\s36\s%/);
    assert.equal(await page.locator('.codelens-decoration', { hasText: /enough/ }).count(), 0);
    await verdictItem(/✓ Simulated: z3 is down · 18 s of downtime · no data lost/).waitFor();
    await waitForLineMark(workbench, '10.1.1.2', /50 % more connections/);
    await workbench.webview().getByRole('heading', { name: 'Failure of z3' }).waitFor();
    await workbench.screenshot('outcomes');
  });

  await tally.step(
    'the headline, the figures and the steps are visible without scrolling, and axe finds no violations',
    async () => {
      const report = workbench.webview();
      for (const part of ['.panel.open .verdict', '.simulation .tiles', '.course']) {
        await report.locator(part).waitFor();
        const isSeen = await report.locator(part).evaluate((element) => {
          const { top, bottom } = element.getBoundingClientRect();
          return top >= 0 && bottom <= innerHeight;
        });
        assert.ok(isSeen, part);
      }
      const frame = await (await report.locator('main').elementHandle())?.ownerFrame();
      assert.deepEqual(frame && (await audit(frame, withoutColours)), []);
    },
  );

  await tally.step(
    'with a zone down, the hover warns against stopping a machine, and the palette fails and restores one',
    async () => {
      const lines = readFileSync(join(editor.workspace, 'three-zones/topology.yaml'), 'utf8').split('\n');
      await workbench.goTo(lines.findIndex((line) => line.includes('host: 10.1.1.1')) + 1, 14);
      assert.match(await workbench.hover('Can I take this down now'), /No\..*Down in the simulation: z3/s);
      await workbench.screenshot('take-down');
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await page.getByPlaceholder('What else fails?').waitFor();
      await workbench.screenshot('failure-list');
      await workbench.pick('h1 (10.1.1.11)');
      await workbench.lenses(/✕\sz3\sand\sh1\sare\sdown/);
      await verdictItem(
        /✕ Simulated: z3 and h1 are down · a third of the data is offline/,
        '.error-kind',
      ).waitFor();
      await workbench.screenshot('outcomes-added');
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await workbench.pick('h1');
      await workbench.lenses(/✓\sz3\sis\sdown/);
    },
  );

  await tally.step('an edit leaves the outcomes at their lines', async () => {
    await workbench.goTo(1, 1);
    await workbench.type('# one line more\n');
    await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    await workbench.screenshot('outcomes-edited');
  });

  await tally.step('the outcomes stay at their lines after an undo and a switch of editors', async () => {
    await workbench.focusEditor();
    await page.keyboard.press('Control+Z');
    await workbench.openFile('six-stores/topology.yaml');
    await workbench.openFile('three-zones/topology.yaml');
    await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    await waitForLineMark(workbench, '10.1.2.1', /^$/);
  });

  await tally.step('the simulation follows an edit of the plan file that hides the report', async () => {
    await workbench.tab(/report · topology\.yaml/).click();
    await workbench.openFile('three-zones/topology.plan.yaml');
    const plan = page.locator('.monaco-editor[data-uri$="topology.plan.yaml"]');
    await plan.locator('.view-line', { hasText: 'qps' }).click();
    for (const key of ['End', '0']) await page.keyboard.press(key);
    await verdictItem(/✕ Simulated: z3 is down/, '.error-kind').waitFor();
    // Ten times the queries take ten times the CPU.
    await workbench.lenses(/CPU\s2\d\d\s%\s→\s3\d\d\s%/);
    await workbench.screenshot('outcomes-plan-edited');
    await workbench.runCommand('File: Revert File');
    await verdictItem(/✓ Simulated: z3 is down/).waitFor();
    await workbench.tab('topology.plan.yaml').click({ button: 'middle' });
  });

  await tally.step(
    'with the report closed, it follows the topology and the plan file on the disk',
    async () => {
      await workbench.tab(/report · topology\.yaml/).click({ button: 'middle' });
      await workbench.goTo(1, 1);
      await workbench.type('#');
      await withFile(editor, 'three-zones/topology.plan.yaml', overloaded, () =>
        verdictItem(/✕ Simulated: z3 is down/).waitFor(),
      );
      await verdictItem(/✓ Simulated: z3 is down/).waitFor();
      await withFile(
        editor,
        'three-zones/topology.plan.yaml',
        (text) => `${text}objectives: [`,
        async () => {
          await verdictItem(/✕ topology\.plan\.yaml cannot be read/).waitFor();
          await waitForLineMark(workbench, '10.1.3.1', /^$/);
          await workbench.screenshot('outcomes-plan-broken');
        },
      );
      await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    },
  );

  await tally.step('a click in the drawing also fails a PD member, and Enter restores it', async () => {
    await workbench.runCommand('Regionwise: Show Report');
    const report = workbench.webview();
    const member = report.getByRole('button', { name: /^Fail PD 10\.1\.1\.1:2379/ });
    await workbench.clickUntil(
      member.and(report.locator('[aria-pressed=false]')),
      report.locator('[data-part-down^=pd]'),
    );
    for (const host of ['10.1.1.1', '10.1.3.1']) await waitForLineMark(workbench, host, /^✕ down$/);
    await workbench.lenses(/✕\s1\sof\s3\sPD\sis\sup,\swhich\sis\sno\smajority/);
    await workbench.lenses(/down:\sall\sdata\sis\soffline/);
    await workbench.screenshot('outcomes-clicked');
    await member.and(report.locator(':focus')).waitFor();
    await page.keyboard.press('Enter');
    await workbench.lenses(/2\sof\s3\sPD\sare\sup/);
  });

  await tally.step('the simulated failure is saved as a scenario beside the topology', async () => {
    await workbench.save();
    const name = 'z3-down.scenario.yaml';
    const save = workbench.webview().getByRole('button', { name: 'Save', exact: true });
    await workbench.clickUntil(save, workbench.tab(name));
    const path = join(editor.workspace, 'three-zones', name);
    assert.match(readFileSync(path, 'utf8'), /fail: zone=z3/);
    rmSync(path);
  });

  await tally.step('a manifest shows the outcomes on the lines of its Pod groups', async () => {
    await workbench.closeAll();
    await workbench.openFile('kubernetes/tidb-cluster.yaml');
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('orders-tikv-0');
    await waitForLineMark(workbench, 'replicas: 6', /^✕ tikv-0 down/);
    await workbench.lenses(/5\sof\s6\sTiKV\sare\sup/);
    await workbench.screenshot('outcomes-manifest');
  });

  await tally.step('the lens of a simulation clears it, and the cluster’s verdict returns', async () => {
    const lens = (words: string | RegExp) => page.locator('.codelens-decoration a', { hasText: words });
    await workbench.goTo(1, 1);
    await workbench.clickUntil(lens('Clear'), lens(/^.\s(?:Probably\ss|S)urvives/));
    await waitForLineMark(workbench, 'replicas: 6', /^$/);
    await verdictItem(/^\s*orders . (?:Probably s|S)urvives/).waitFor();
    await workbench.closeAll();
  });
}

/** Gives the plan file of the sample `three-zones` ten times its queries. */
export function overloaded(plan: string): string {
  return plan.replace('qps: 8000', 'qps: 80000');
}

/** Changes a file of the workspace on the disk, as another program would, and restores it after `check`. */
export async function withFile(
  { workspace }: Editor,
  name: string,
  change: (text: string) => string,
  check: () => Promise<void>,
): Promise<void> {
  const path = join(workspace, name);
  const text = readFileSync(path, 'utf8');
  writeFileSync(path, change(text));
  await check().finally(() => writeFileSync(path, text));
}

/** Waits until the outcome after the first visible line that contains `text` matches `words`. */
export function waitForLineMark(workbench: Workbench, text: string, words: RegExp): Promise<void> {
  return workbench.eventually(async () => assert.match(await outcomeOnLine(workbench, text), words));
}

/** Returns the decoration after the first visible line that contains `text`. VS Code draws it as CSS `::after` content. */
function outcomeOnLine({ page }: Workbench, text: string): Promise<string> {
  return page.evaluate((wanted) => {
    const lines = [...document.querySelectorAll('.editor-group-container .view-line')];
    const line = lines.find((each) => each.textContent?.replaceAll('\u00a0', ' ').includes(wanted));
    const drawn = [...(line?.querySelectorAll('span') ?? [])].map(
      (span) => getComputedStyle(span, '::after').content,
    );
    return drawn
      .filter((content) => content !== 'none' && content !== 'normal')
      .map((content) => content.slice(1, -1))
      .join(' ');
  }, text);
}
