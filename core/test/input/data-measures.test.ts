import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { answerPlan } from '#core/generate/design/answer-fields';
import { flagEntries, planOfEntries } from '#core/generate/plan/flags';
import { answerForm } from '#core/generate/plan/form';
import { describeCluster } from '#core/model/description/describe';
import { statedAmount } from '#core/model/sizing/data-unit';
import { openWorkspace } from '#core/workspace/workspace';
import { threeZones } from '../three-zones';

function opened(plan: string, replicas = 3) {
  const hosts = Array.from({ length: 6 }, (_, at) => `{ host: 10.0.0.${at + 1} }`).join(', ');
  const text = `server_configs: { pd: { replication.max-replicas: ${replicas} } }\npd_servers: [{ host: 10.0.1.1 }]\ntikv_servers: [${hosts}]\n`;
  const workspace = openWorkspace([{ path: 'topology.yaml', text }, ...threeZones(plan).slice(1)]);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  return {
    demand: describeCluster(cluster, workspace.plans.get(cluster)).demand,
    form: (answers: Record<string, string>) =>
      answerForm(cluster, workspace, {
        today: '2027-01-02',
        plan: { path: 'topology.plan.yaml', text: plan },
        answers,
        language: 'en',
      }),
  };
}

describe('the measures of data', () => {
  for (const [name, key, words] of [
    ['disk', 'sizeOnDisk', '6 TB on disk'],
    ['mysql', 'innodbSize', '6 TB in MySQL'],
    ['export', 'exportSize', '6 TB as an export'],
    ['raw', 'data', '6 TB before compression'],
  ] as const) {
    it(`--data-kind ${name} writes ${key}`, () => {
      const entries = flagEntries({ data: '6TB', 'data-kind': name });
      assert.ok(entries.ok);
      assert.equal(planOfEntries(entries.result).plan.workload.dataFrom ?? 'data', key);
    });

    for (const replicas of [3, 5])
      it(`${words} in the form is the same in the answers, with ${replicas} replicas`, () => {
        const { text } = opened('', replicas).form({ 'workload.data': '6 TB', dataKind: key });
        const { demand, form } = opened(text, replicas);
        assert.equal(render(statedAmount(demand), 'en'), words);
        assert.equal(form({}).fields[0]?.suggested, '6 TB');
        if (key === 'sizeOnDisk') assert.equal(demand.sheet.value('storage_provisioned')?.mid, 6e12);
      });
  }

  for (const [flags, problem] of [
    [{ data: '6TB', 'data-kind': 'regions' }, /disk, mysql, export, raw/],
    [{ 'data-kind': 'mysql' }, /needs --data/],
    [{ 'export-size': '6TB', 'data-kind': 'mysql' }, /needs --data/],
  ] as const)
    it(`refuses ${JSON.stringify(flags)}`, () => {
      const entries = flagEntries(flags);
      assert.match(entries.ok ? '' : render(entries.problem, 'en'), problem);
    });

  it('has the same choices in both forms, and starts on disk only for a cluster that exists', () => {
    const design = answerPlan({ path: 'new.plan.yaml', text: '' }, {}, { language: 'en' });
    const [sizing, designing] = [opened('', 5).form({}), design].map((form) => {
      const field = form?.fields.find(({ id }) => id === 'dataKind');
      return [field?.suggested, field?.choices];
    });
    assert.deepEqual(sizing?.[1], designing?.[1]);
    assert.deepEqual([sizing?.[0], designing?.[0]], ['sizeOnDisk', 'innodbSize']);
  });

  // One replica takes 1 TiB, and its Regions four times that: 4 × 1024 × 1024 MiB ÷ 256 MiB.
  it('counts the Regions of a size on disk with the measured ratio', () => {
    const { sheet } = opened('version: v8.5.0\nworkload: { sizeOnDisk: 3 TiB }').demand;
    const regions = sheet.value('regions_count')?.mid ?? 0;
    assert.ok(Math.abs(regions - 16_384) <= 1, `${regions}`);
  });
});
