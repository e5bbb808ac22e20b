import { strict as assert } from 'node:assert';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { today } from '../../../../server/src/today';
import { audit, everyRule } from '../../../../server/test/browser/audit';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';

/** The sample's export ends on 1 January 2027. Its dates are moved, so that it always ends yesterday. */
const shiftMs = Date.parse(today()) - Date.parse('2027-01-02');
const sample = (name: string) =>
  readFileSync(`samples/quarterly/${name}`, 'utf8')
    .replace(/^\d{13}/gm, (ms) => String(Number(ms) + shiftMs))
    .replace(/\d{4}-\d\d-\d\d/g, (day) => new Date(Date.parse(day) + shiftMs).toISOString().slice(0, 10));

/** Follows the guide "The quarterly review", from last quarter's plan file and from a bare topology. */
export async function testQuarterlyReview(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const pathOf = (name: string) => join(editor.workspace, name);
  const textOf = (name: string) => readFileSync(pathOf(name), 'utf8');
  for (const name of ['store-size.csv', 'topology.plan.yaml'])
    writeFileSync(pathOf(`quarterly/${name}`), sample(name));
  cpSync('samples/quarterly/topology.yaml', pathOf('by-hand/noted.yaml'));
  writeFileSync(
    pathOf('by-hand/notes.csv'),
    'Date,Used\n01/02/2026,5 TB\n02/03/2026,5.5 TB\n03/04/2026,6 TB\n',
  );

  const view = () => workbench.webview();
  const button = (name: string) => view().getByRole('button', { name, exact: true });
  const measuredLine = () => view().locator('.what-if:not(:has([aria-busy])) path.measured');
  const review = () => view().locator('.review b');
  const open = async (path: string) => {
    await workbench.closeAll();
    await workbench.openFile(path);
    await workbench.lenses(/Simulate/);
  };
  const choose = async (file: string) => {
    await workbench.clickUntil(view().getByText('Read a history…'), button('Choose the file…'));
    const row = page.locator('.quick-input-list .monaco-list-row', { hasText: file });
    await button('Choose the file…').click();
    await row.click();
  };

  await tally.step('Capacity reads an export, and checks the last forecast', async () => {
    await open('quarterly/topology.yaml');
    await workbench.showReport('Capacity');
    await workbench.openCapacityFold('alerts');
    await choose('store-size.csv');
    await review().waitFor();
    await measuredLine().waitFor();
    await workbench.lenses(/▲\sOrder.*Survives/);
    assert.match(await view().locator('main').innerText(), /6 TiKV disks.*faster.*5 GB.*14 GB/s);
    assert.match(textOf('quarterly/topology.plan.yaml'), /sizeOnDisk: 6\.78 TB/);
    assert.match(textOf('quarterly/state/history.csv'), /^date,bytes/);
  });

  await tally.step('the chart has the history and the dropped table', async () => {
    await view()
      .getByText(/^−\d{3} GB, /)
      .waitFor();
    // The headline is faded until the options have been tried, and axe would report its contrast.
    await view().locator('main:not([data-stale]) .what-if:not(:has([aria-busy=true]))').first().waitFor();
    const frame = await (await measuredLine().elementHandle())?.ownerFrame();
    await workbench.eventually(async () => assert.equal(await frame?.evaluate('scrollY'), 0));
    await workbench.screenshot('quarterly-chart');
    assert.deepEqual(frame && (await audit(frame, everyRule)), []);
  });

  await tally.step('the alert rules are saved beside the topology, and never over earlier ones', async () => {
    await workbench.openCapacityFold('alerts');
    await button('Alert rules…').click();
    await page.locator('.tab.dirty', { hasText: 'regionwise.rules.yml' }).waitFor();
    assert.ok(!existsSync(pathOf('quarterly/regionwise.rules.yml')));
    await workbench.save();
    assert.match(textOf('quarterly/regionwise.rules.yml'), /alert: RegionwiseDiskLimit/);
    await button('Alert rules…').click();
    await page.locator('.tab.dirty', { hasText: 'Untitled' }).waitFor();
    await workbench.runCommand('View: Revert and Close Editor');
  });

  await tally.step('a history that is damaged on the disk leaves the chart', async () => {
    writeFileSync(pathOf('quarterly/state/history.csv'), '<<<<<<< HEAD\n');
    await view().locator('path.measured').waitFor({ state: 'detached' });
  });

  await tally.step(
    'dates that can be read in two ways are asked about, and the plan file is created',
    async () => {
      await open('by-hand/noted.yaml');
      await workbench.showReport('Capacity');
      await workbench.openCapacityFold('alerts');
      await choose('notes.csv');
      await workbench.pick('The day');
      await review().waitFor();
      assert.match(textOf('by-hand/noted.plan.yaml'), /asOf: 2026-04-03/);
    },
  );
}
