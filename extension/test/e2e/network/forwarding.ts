import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';
import { unfoldLinks } from './links';

/** Cuts a link, tries `enable-forwarding` against the same cut, and writes the setting into the file. */
export async function forwarding(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const tab = () => workbench.webview().locator('main:not([data-stale]) .panel.open');
  const button = (name: string) => tab().getByRole('button', { name, exact: true });
  const shows = (selector: string, hasText: string) => tab().locator(selector, { hasText }).waitFor();
  const inTwoCities = (text: string) =>
    text
      .replace('[zone, host]', '[region, zone, host]')
      .replace(/zone: z[12]/g, 'region: east, $&')
      .replace(/zone: z3/g, 'region: west, $&');
  const rows = [
    ['three-zones', 'topology.yaml', 'z1 – z2', 'z3', 'enable-forwarding: true'],
    ['five-replicas', 'topology.yaml', 'z1 – z2', 'z3', 'enable-forwarding: true'],
    ['dr-primary', 'topology.yaml', 'east – north', 'west', 'enable-forwarding: true'],
    ['kubernetes', 'tidb-cluster.yaml', 'zone-a – zone-b', 'zone-c', 'enable-forwarding = true'],
  ] as const;

  for (const [sample, file, link, spared, setting] of rows) {
    const path = `cured-${sample}/${file}`;
    const text = () => readFileSync(join(editor.workspace, path), 'utf8');
    const showsCure = async () => {
      // That manifest has its TiFlash at the two ends of the cut, and nothing is forwarded to TiFlash.
      const hasTiflash = sample === 'kubernetes';
      await shows(
        '.verdict',
        hasTiflash ? 'Survives, but TiFlash queries fail' : 'Service returns by itself',
      );
      await shows('[data-figure=downtime]', 'at most 30 s');
    };

    await tally.step(`a cut link in ${sample} says what to do now, and beforehand`, async () => {
      cpSync(join(editor.workspace, sample), join(editor.workspace, `cured-${sample}`), {
        recursive: true,
        filter: (source) => !source.endsWith('tight'),
      });
      const inCopy = (name: string) => join(editor.workspace, `cured-${sample}`, name);
      if (sample === 'kubernetes')
        writeFileSync(inCopy('tidb-cluster.plan.yaml'), 'sites: [zone-a, zone-b, zone-c]\n');
      if (sample === 'five-replicas')
        for (const name of ['topology.yaml', 'topology.plan.yaml'].map(inCopy))
          writeFileSync(name, inTwoCities(readFileSync(name, 'utf8')));
      await workbench.closeAll();
      await workbench.openFile(path);
      await workbench.showReport('Failures');
      await unfoldLinks(tab());
      await tab().locator('.wire button', { hasText: link }).click();
      await shows('.tasks', `Send the application to the TiDB in ${spared}.`);
      await workbench.screenshot(`forwarding-${sample}-1-steps`);
    });

    await tally.step(`Try it shows the same cut in ${sample} with forwarding`, async () => {
      await button('Try it').click();
      await shows('.proposed', 'TiDB and TiKV with enable-forwarding');
      await showsCure();
      await shows('.proposed small', 'until you act');
      assert.equal(await tab().locator('.severed').count(), 1);
      assert.ok(!text().includes(setting), 'no file has changed yet');
      await workbench.screenshot(`forwarding-${sample}-2-proposal`);
    });

    await tally.step(`A button writes the setting into ${sample}, which then survives the cut`, async () => {
      await button('Write it into the file').click();
      await workbench.tab('Change plan').waitFor();
      assert.equal(text().split(setting).length - 1, 2, 'TiDB and TiKV each have the setting');
      await workbench.screenshot(`forwarding-${sample}-3-change`);
      await workbench.tab('Report').click();
      await tab().locator('.proposed').waitFor({ state: 'detached' });
      await showsCure();
      await workbench.screenshot(`forwarding-${sample}-4-applied`);
      assert.deepEqual(workbench.policyViolations, []);
      await workbench.clearSimulations();
    });
  }
  await tally.step('a lost zone offers isolation-level, and Go back leaves the file as it was', async () => {
    const path = join(editor.workspace, 'cured-three-zones/topology.yaml');
    await workbench.closeAll();
    writeFileSync(path, readFileSync(path, 'utf8').replace('    replication.isolation-level: zone\n', ''));
    await workbench.openFile('cured-three-zones/topology.yaml');
    await workbench.showReport('Failures');
    await button('Fail zone z2').click();
    await button('Try it').waitFor();
    await workbench.screenshot('isolation-1-steps');
    await button('Try it').click();
    await shows('.proposed', 'PD with isolation-level: zone');
    await shows('.proposed small', 'Without it: Repair');
    await shows('[data-figure=repair]', 'for zone z2');
    await workbench.screenshot('isolation-2-proposal');
    await button('Go back').click();
    await button('Try it').waitFor();
    assert.doesNotMatch(readFileSync(path, 'utf8'), /replication\.isolation-level/);
    await workbench.clearSimulations();
  });
  await workbench.closeAll();
  for (const [sample] of rows) rmSync(join(editor.workspace, `cured-${sample}`), { recursive: true });
}
