import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { waitForLineMark } from '../outcomes';
import type { Workbench } from '../workbench';

const zones = [1, 2, 3];
const servers = (role: string, last: number) =>
  `${role}_servers:\n${zones.map((zone) => `  - host: 10.7.${zone}.${last}\n`).join('')}`;
const store = (zone: number) =>
  `  - host: 10.7.${zone}.3\n    config:\n      server.labels: { zone: z${zone}, host: h${zone} }\n`;

/** Only the stores have labels, so the zones of PD and TiDB are guessed from their subnets. */
const topology = `server_configs:
  pd:
    replication.location-labels: [zone, host]
${servers('pd', 1)}${servers('tidb', 2)}tikv_servers:
${zones.map(store).join('')}`;

/** Goes from the palette to a cut link and to a partition, on a bare file of three zones. */
export async function cutLink(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'wires');
  mkdirSync(folder);
  writeFileSync(join(folder, 'wires.yaml'), topology);
  const find = async (words: string, placeholder = 'What fails?') => {
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await page.getByPlaceholder(placeholder).fill(words);
    // The rows move once more when the extension has ranked them, which removes their headings.
    const headings = page.locator('.quick-input-list-separator:visible');
    await workbench.eventually(async () => assert.equal(await headings.count(), 0));
  };

  await tally.step('"network" finds a link, and the lines say what each TiDB cannot reach', async () => {
    await workbench.closeAll();
    await workbench.clearSimulations();
    await workbench.openFile('wires/wires.yaml');
    await find('network');
    await workbench.pick('Link z1–z2', () => workbench.screenshot('cut-1-palette'));
    await waitForLineMark(workbench, '10.7.1.2', /^▲ cannot reach 33.* of the leaders/);
    await waitForLineMark(workbench, '10.7.2.2', /^✕ cannot reach PD’s leader/);
    await waitForLineMark(workbench, '10.7.3.2', /^✓ serves all queries/);
    await waitForLineMark(workbench, 'pd_servers', /^\? Zones are guessed from subnets$/);
    await waitForLineMark(workbench, '10.7.1.1', /^$/);
    await workbench.lenses(/the\slink\sz1–z2\sis\scut/);
    await workbench
      .webview()
      .locator('.panel.open .verdict', { hasText: /probably fail/ })
      .waitFor();
    await workbench.webview().locator('.simulation .effects', { hasText: '✓ serves all queries' }).waitFor();
    await workbench.screenshot('cut-2-link');
  });

  await tally.step('the palette adds a machine to the link, and takes it away again', async () => {
    await find('h3', 'What else fails?');
    await workbench.pick('h3');
    await workbench.lenses(/h3\sfails\sand\sthe\slink\sz1–z2\sis\scut/);
    await waitForLineMark(workbench, '10.7.3.3', /✕ down/);
    await workbench.screenshot('cut-3-both');
    await find('h3', 'What else fails?');
    await workbench.pick('bring it back');
    await workbench.lenses(/the\slink\sz1–z2\sis\scut/);
  });

  await tally.step('Save as scenario writes the link', async () => {
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: 'Save', exact: true }),
      workbench.tab('z1-z2-cut.scenario.yaml'),
    );
    await workbench.eventually(() =>
      assert.match(readFileSync(join(folder, 'z1-z2-cut.scenario.yaml'), 'utf8'), /fail: "link=z1:z2"/),
    );
    await workbench.screenshot('cut-4-scenario');
  });

  await tally.step('"z2" and Enter fail the zone, which replaces the link to it', async () => {
    await workbench.openFile('wires/wires.yaml');
    await find('z2', 'What else fails?');
    await workbench.screenshot('cut-4-zone');
    await page.keyboard.press('Enter');
    await workbench.lenses(/\?\sz2\sis\sdown:\sprobably/);
  });

  await tally.step('"partition" cuts a zone off, and its nodes are not down', async () => {
    await workbench.closeAll();
    await workbench.openFile('wires/wires.yaml');
    await workbench.clearSimulations();
    await find('partition');
    await workbench.pick('Network partition…');
    await workbench.pick('Zone z3', () => workbench.screenshot('cut-5-kind'));
    for (const host of ['10.7.3.1', '10.7.3.2', '10.7.3.3'])
      await waitForLineMark(workbench, host, /^✕ cut off from the majority/);
    await workbench.lenses(/z3\sis\scut\soff/);
    await workbench.screenshot('cut-6-partition');
    await workbench.clearSimulations();
    await workbench.closeAll();
  });

  for (const [file, link] of [
    ['dr-primary/topology.yaml', 'east–west'],
    ['kubernetes/tidb-cluster.yaml', 'zone-a – zone-b'],
  ] as const)
    await tally.step(`"link" finds ${link} in ${file}`, async () => {
      await workbench.openFile(file);
      await find('link');
      await workbench.pick(`Link ${link}`);
      await workbench.lenses(/the\slink\s.*\sis\scut/);
      await workbench.webview().locator('.panel.open .verdict:not(.pending)').waitFor();
      await workbench.screenshot(`cut-7-${file.split('/')[0]}`);
      await workbench.clearSimulations();
      await workbench.closeAll();
    });
}
