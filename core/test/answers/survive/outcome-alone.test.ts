import { strict as assert } from 'node:assert';
import { survivalOutcome } from '#core/answers/survive/survive';
import { toEnd } from '#core/base/steps';
import { survive } from '#core/commands/survive';
import { describeCluster } from '#core/model/description/describe';
import { withoutReason } from '#core/model/results/verdict';
import { openWorkspace } from '#core/workspace/workspace';
import { placed, resultOf, threeZones } from './three-zones';

describe('the outcome alone, without the table of failures', () => {
  // The isolation level, the share of each disk that is used, and the condition of the repair.
  const rows: [string, number, string][] = [
    ['zone', 0.2, 'ok'],
    ['zone', 0.6, 'warning'],
    ['', 0.3, 'ok'],
    ['', 0.6, 'ok'],
    ['', 0.75, 'warning'],
  ];
  for (const [isolation, used, status] of rows) {
    it(`is that of survive with disks ${used * 100} % full and isolation level "${isolation}"`, () => {
      const plan = `hardware: { tikv: { disk: 1 TB } }\nobserved: { storeUsed: ${used * 1000} GB }\n${placed}`;
      const files = threeZones(plan).map(({ path, text }) => ({
        path,
        text: text.replace('[zone, host]', `$&, replication.isolation-level: "${isolation}"`),
      }));
      const { clusters, plans } = openWorkspace(files);
      const [outcome] = clusters.map((one) =>
        toEnd(survivalOutcome(describeCluster(one, plans.get(one)), 'en')),
      );
      assert.equal(outcome?.conditions.find(({ what }) => what === 'repair')?.status, status);
      // Only the whole answer has the remarks that give the reason.
      const whole = resultOf(survive(files, { language: 'en' })).outcome;
      assert.deepEqual(withoutReason(outcome).statements ?? [], withoutReason(whole).statements ?? []);
      assert.deepEqual({ ...outcome, statements: [] }, { ...whole, statements: [] });
    });
  }
});
