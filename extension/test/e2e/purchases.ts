import { strict as assert } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const zones = [1, 2, 3];
const store = (zone: number, number: number) =>
  `  - { host: 10.8.${zone}.${number}, config: { server.labels: { zone: z${zone}, host: h${zone}${number} } } }\n`;

const topology = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers: [{ host: 10.8.1.8 }, { host: 10.8.2.8 }, { host: 10.8.3.8 }]
tidb_servers: [{ host: 10.8.1.9 }, { host: 10.8.2.9 }, { host: 10.8.3.9 }]
tikv_servers:
${zones.map((zone) => store(zone, 1) + store(zone, 2)).join('')}`;

/** Six disks of 2 TB hold 6.6 TB, so they have no room for the copies of a lost zone. */
const plan = `workload: { sizeOnDisk: 6.6 TB, qps: 25000, costPerQuery: simple, growth: 3 %/month }
objectives: { survive: zone, rebuild: zone }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 500 GB }
  tikv: { disk: 2 TB }
prices: { list: aws }
hosts:
${zones.flatMap((zone) => [8, 9].map((number) => `  10.8.${zone}.${number}: { labels: { zone: z${zone} } }\n`)).join('')}`;

/** The manifest names no zone, and TiDB has a request without a limit. */
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: clicks }
spec:
  version: v8.5.0
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
  pd:
    baseImage: pingcap/pd
    replicas: 3
    requests: { cpu: 4, memory: 8Gi, storage: 50Gi }
    config: |
      [replication]
      location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
  tikv:
    baseImage: pingcap/tikv
    replicas: 6
    requests: { cpu: 14, memory: 56Gi, storage: 1Ti }
    limits: { cpu: 16, memory: 56Gi }
    config: {}
  tidb:
    baseImage: pingcap/tidb
    replicas: 3
    requests: { cpu: 14, memory: 28Gi }
    config: {}
`;

/** Tests that *Apply* buys nothing: a remedy gets its change plan, and its purchase request stays the same. */
export async function purchases(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const remedies = [
    ['machines', /^1\. Grow the 6 disks of TiKV from 2 TB/],
    ['nodes', /^1\. Add \d+ TiKV/],
  ] as const;
  // All files are created now, because Quick Open caches the file list.
  mkdirSync(join(editor.workspace, 'billing'));
  for (const [kind] of remedies) {
    mkdirSync(join(editor.workspace, 'billing', kind));
    writeFileSync(join(editor.workspace, 'billing', kind, `by-${kind}.yaml`), topology);
    writeFileSync(join(editor.workspace, 'billing', kind, `by-${kind}.plan.yaml`), plan);
  }
  mkdirSync(join(editor.workspace, 'clicks'));
  writeFileSync(join(editor.workspace, 'clicks', 'clicks.yaml'), manifest);
  writeFileSync(
    join(editor.workspace, 'clicks', 'clicks.plan.yaml'),
    'workload: { data: 3.4 TiB, qps: 70k, costPerQuery: simple }\nobjectives: { survive: zone }\nprices: { list: aws }\n',
  );
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const button = (name: string) => workbench.webview().getByRole('button', { name, exact: true });
  const copiedRequest = async () => {
    const notice = page.locator('.notification-toast', { hasText: 'is on the clipboard' });
    await workbench.clickUntil(button('Copy the purchase request'), notice);
    await notice.hover();
    await notice.getByRole('button', { name: /Clear Notification/ }).click();
    return page.evaluate(() => navigator.clipboard.readText());
  };

  for (const [kind, firstStep] of remedies)
    await tally.step(`the remedy “${kind}” has a change plan, and the same request after Apply`, async () => {
      await workbench.closeAll();
      await workbench.openFile(`billing/${kind}/by-${kind}.yaml`);
      await workbench.showReport('Capacity');
      const remedy = workbench.webview().locator(`[data-remedy=${kind}]`);
      await workbench.clickUntil(remedy, remedy.and(workbench.webview().locator('[aria-pressed=true]')));
      await workbench
        .webview()
        .getByText(/would last/)
        .first()
        .waitFor();
      const request = await copiedRequest();
      assert.match(request, /\| Needed by/);
      await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
      await workbench.webview().getByRole('heading', { name: firstStep }).waitFor();
      await workbench.screenshot(`bought-${kind}-plan`);
      await workbench.save();
      await workbench.focusEditor();
      await workbench.showReport('Capacity');
      await workbench.webview().getByText('The deployed cluster lacks these').waitFor();
      await workbench.screenshot(`bought-${kind}-request`);
      assert.equal(await copiedRequest(), request);
      assert.doesNotMatch(editor.log(), /\[error\]/i);
    });

  await tally.step(
    'an ordinary manifest has zones in its drawing, and a request with its arithmetic',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('clicks/clicks.yaml');
      await workbench.showReport('Overview');
      await workbench.webview().getByText('zone-c', { exact: true }).first().waitFor();
      await workbench.screenshot('manifest-overview');
      await workbench.closeAll();
      await workbench.openFile('clicks/clicks.yaml');
      await workbench.showReport('Capacity');
      await workbench.webview().getByText('Why 5 TiDB: CPU').waitFor();
      await workbench.screenshot('manifest-capacity');
      assert.match(await copiedRequest(), /Why 3 TiDB of 32 cores: CPU.*TiDB of 14 cores/s);
    },
  );
}
