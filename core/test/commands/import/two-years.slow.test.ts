import assert from 'node:assert/strict';
import { render } from '#core/base/messages/message';
import { addDays, daysBetween } from '#core/base/units/day';
import { openFolder } from '#core/commands/import/folder';
import { updateImport } from '#core/commands/import/update';
import { sizeAnswer } from '#core/commands/size';

const start = '2027-01-01';
const reviews = [2027, 2028].flatMap((year) =>
  ['01', '04', '07', '10'].map((month) => `${year}-${month}-01`),
);
const leadDays = 42;
/** The days that an export covers. */
const retention = 15;
/** The GB of logs and other files on each disk. */
const otherGb = 10;

const each = (length: number, text: (at: number) => string) => Array.from({ length }, (_, at) => text(at));
const hosts = (addresses: readonly string[]) => addresses.map((host) => `  - host: ${host}\n`).join('');
const hybrid = (count: number) => each(count, (at) => `192.168.5.${11 + at}`);

const clusters = [
  {
    name: 'three hybrid machines',
    first: 3,
    diskGb: 1000,
    loadGb: 90,
    hardware: 'hardware:\n  default: { cpu: 32, memory: 128 GiB, disk: 1 TB }\n',
    series: (count: number) => hybrid(count).map((host) => `${host}:20180`),
    topology: (count: number) =>
      `server_configs: { tikv: { storage.block-cache.capacity: 30GiB } }
pd_servers:\n${hosts(hybrid(3))}tidb_servers:\n${hosts(hybrid(3)).replaceAll('\n', '\n    resource_control: { memory_limit: 32G }\n')}tikv_servers:\n${hosts(hybrid(count))}`,
  },
  {
    name: 'a cluster on Kubernetes',
    tag: ' @all',
    first: 3,
    diskGb: 500,
    loadGb: 45,
    hardware: '',
    series: (count: number) => each(count, (at) => `orders-tikv-${at}`),
    topology: (count: number) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: orders, namespace: prod }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname }]
  pd: { replicas: 3, requests: { cpu: "4", memory: 8Gi, storage: 20Gi }, config: {} }
  tikv: { replicas: ${count}, requests: { cpu: "8", memory: 32Gi, storage: 500G }, limits: { cpu: "8", memory: 32Gi }, config: {} }
  tidb: { replicas: 2, requests: { cpu: "8", memory: 16Gi }, limits: { cpu: "8", memory: 16Gi }, config: {} }
`,
  },
];

describe('two years of quarterly reviews', () => {
  for (const { name, tag = '', first, diskGb, loadGb, hardware, series, topology } of clusters)
    it(`give ${name} no ✓ near its limit, with ${retention} days of retention${tag}`, () => {
      // PD fills a disk to 80 %. More than three stores must also hold the replicas of a lost one.
      const limitGb = (count: number) => (0.8 * diskGb - otherGb) * Math.max(3, count - 1);
      // A load comes on the 10th of each month, which an export of 15 days never shows. The days between add a tenth of it.
      // The limit is passed on 10 May 2027, so the second review must not miss it.
      const usedGb = (day: string) => {
        const [year = 0, month = 0, dayOfMonth = 0] = day.split('-').map(Number);
        const loads = 12 * (year - 2027) + month - Number(dayOfMonth < 10);
        return limitGb(first) + loadGb * (loads - 5 + daysBetween(start, day) / 300);
      };
      const orders: { readonly count: number; readonly serves: string }[] = [];
      const countOn = (day: string) => orders.findLast(({ serves }) => serves <= day)?.count ?? first;
      const files = new Map([
        [
          'topology.plan.yaml',
          `workload:\n  qps: 1000\nobjectives:\n  leadTime: ${leadDays} days\n${hardware}`,
        ],
      ]);
      const folder = () => [...files].map(([path, text]) => ({ path, text }));
      let [nearReviews, ticks] = [0, 0];

      for (const today of reviews) {
        const count = countOn(today);
        files.set('topology.yaml', topology(count));
        const exportOf = (path: string, gbOf: (used: number) => number) => {
          const rows = each(retention + 1, (at) => {
            const day = addDays(today, at - retention);
            const bytes = Math.round(1e9 * gbOf(usedGb(day) / countOn(day)));
            return [day, ...each(count, (store) => (store < countOn(day) ? `${bytes}` : ''))].join();
          });
          return { path, text: `Time,${series(count).join()}\n${rows.join('\n')}\n` };
        };
        const exports = [
          exportOf('Store size.csv', (used) => used),
          exportOf('Available size.csv', (used) => diskGb - otherGb - used),
        ];
        const update = updateImport({ topology: 'topology.yaml', files: folder() }, exports, {
          language: 'en',
          today,
        });
        assert.ok(update.ok, update.ok ? '' : render(update.problem, 'en'));
        for (const { path, text } of update.result.files) files.set(path, String(text));
        const options = { language: 'en', today } as const;
        const { proposal } = openFolder({ topology: 'topology.yaml', files: folder() }, options);
        const sized = proposal && sizeAnswer(proposal, options);
        assert.ok(sized?.ok);
        const outcomes = [update.result.result.outcome, sized.result.outcome];
        const said = `${today}: ${outcomes.map(({ headline }) => headline).join('; ')}`;
        const need = sized.result.needs.find(({ component }) => component === 'tikv');
        const daysLeft = need?.short?.daysLeft ?? Number.POSITIVE_INFINITY;

        if (outcomes.every(({ status }) => status === 'ok')) ticks++;
        if (usedGb(addDays(today, leadDays)) > limitGb(count)) {
          nearReviews++;
          assert.ok(
            outcomes.every(({ status }) => status !== 'ok'),
            said,
          );
          // The forecast is a line through the stairs, so it may be late by most of a month.
          assert.ok(daysLeft < leadDays + 30, said);
        }
        // The user orders whatever is due before the next review.
        const wanted = need?.count?.mid ?? 0;
        if (daysLeft - leadDays < 92 && wanted > (orders.at(-1)?.count ?? first)) {
          assert.ok(usedGb(addDays(today, 240)) > limitGb(count), `too early on ${said}`);
          orders.push({ count: wanted, serves: addDays(today, Math.max(daysLeft, leadDays)) });
        }
      }
      // A cluster that never got a ✓ would prove nothing.
      assert.ok(nearReviews > 0 && orders.length > 0 && ticks > 0, `${nearReviews} near, ${ticks} ticks`);
      // Before the nodes serve, the disks pass their limit by at most one load.
      for (let day = start; day < '2029-01-01'; day = addDays(day, 1))
        assert.ok(usedGb(day) < limitGb(countOn(day)) + loadGb, day);
    });
});
