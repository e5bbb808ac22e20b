import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const table = 'tools/conformance/measurements/rows/json_events';

/** Tests that a sample of rows, chosen in the file dialog, puts its compression into the plan. */
export async function testSampleRows(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const pathOf = (name: string) => join(editor.workspace, 'migration', name);
  cpSync('samples/three-zones/topology.yaml', pathOf('topology.yaml'));
  writeFileSync(pathOf('topology.plan.yaml'), 'workload:\n  data: 3 TB\nhardware:\n  tikv: { disk: 2 TB }\n');
  // The browser's file dialog takes one file, so the schema and the rows are in one dump.
  const schema = readFileSync(`${table}/schema.sql`, 'utf8');
  const [, ...lines] = gunzipSync(readFileSync(`${table}/sample.csv.gz`))
    .toString()
    .trim()
    .split('\n');
  const sqlValue = (field: string) =>
    `'${field.replace(/^"|"$/g, '').replaceAll('""', '"').replaceAll("'", "''")}'`;
  const rows = lines.map(
    (line) =>
      `(${line
        .match(/(?:"[^"]*")+|[^,]+/g)
        ?.map(sqlValue)
        .join(',')})`,
  );
  writeFileSync(pathOf('dump.sql'), `${schema}\nINSERT INTO json_events VALUES ${rows.join(',\n')};\n`);

  await tally.step('the form measures the chosen dump, and the plan gets the result', async () => {
    await workbench.openFile('migration/topology.yaml');
    await workbench.lenses(/Simulate/);
    await workbench.runCommand('Regionwise: Size This Cluster');
    await workbench.webview().getByRole('radio', { name: 'in MySQL' }).check();
    await workbench.webview().locator('#sample-rows summary').click();
    await workbench.webview().getByRole('button', { name: 'Choose the files…' }).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'dump.sql' }).click();
    await page.locator('.notification-list-item', { hasText: 'measurement' }).waitFor();
    await workbench.webview().getByRole('button', { name: 'Save plan file' }).click();
    await page.locator('.tab', { hasText: 'Regionwise report' }).waitFor();
    assert.match(readFileSync(pathOf('topology.plan.yaml'), 'utf8'), /innodbSize: 3 TB.*compression_ratio/s);
  });
}
