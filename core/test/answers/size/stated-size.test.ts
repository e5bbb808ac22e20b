import { strict as assert } from 'node:assert';
import { WhatIf } from '#core/commands/what-if/what-if';
import { answerForm } from '#core/generate/plan/form';
import type { SizeOptions } from '#core/index';
import { mainFiguresOf } from '#core/model/results/size-result';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../lazy-size/library';
import { linesOf, sizeScreen } from '../../present/summaries/size-screen';
import { threeZones } from '../../three-zones';

const language = 'en';
const filesOf = (plan: string) =>
  threeZones(`${plan}\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 4 TB } }`);

function sized(plan: string, flags?: SizeOptions['flags']) {
  const answer = size(filesOf(plan), { flags });
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

function opened(plan: string) {
  const files = filesOf(plan);
  const workspace = openWorkspace(files);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  return { files, workspace, cluster, whatIf: new WhatIf(workspace, cluster, { language }) };
}

describe('answers use the kind of size and the unit of the plan', () => {
  const rows = [
    // the plan, the slider, the words after an amount, another step of the slider, and what it writes
    ['workload: { data: 5 TB }', '5 TB', 'TB before compression', '10 TB', 'data: 10 TB }'],
    [
      'workload: { sizeOnDisk: 7.2 TiB }',
      '7.2 TiB',
      'TiB on disk',
      '10 TiB',
      '{ sizeOnDisk: 10 TiB }',
      ' @all',
    ],
    ['workload: { innodbSize: 3T }', '3 TB', 'TB in MySQL', '6 TB', '{ innodbSize: 6 TB }', ' @all'],
    // There are six stores of 4 TB.
    ['observed:\n  storeUsed: 1,000 GB', '6 TB', 'TB on disk', '12 TB', 'storeUsed: 2000 GB', ' @all'],
    ['observed: { storeUsed: 25 % }', '6 TB', 'TB on disk', '30 TB', 'storeUsed: 5000 GB'],
  ] as const;
  for (const [plan, today, words, step, written, tier = ''] of rows)
    it(plan + tier, () => {
      const lines = linesOf(sizeScreen(sized(plan), 'all'));
      const textWith = (wanted: string) => lines.find(({ id }) => id === wanted)?.text ?? '';
      assert.ok(textWith('storage').includes(today), textWith('storage'));
      assert.ok(textWith('headroom').includes(words));
      const { whatIf } = opened(plan);
      const [slider] = whatIf.controls();
      assert.equal(slider?.presentText, today);
      const changes = whatIf.changes({ data: slider.steps.find(({ text }) => text === step)?.value ?? 0 });
      assert.ok(changes.ok && changes.result[0]?.after.includes(written), JSON.stringify(changes));
    });

  it('keeps the bytes of a used share when the disks grow', () => {
    const changes = opened('observed: { storeUsed: 25 % }').whatIf.changes({ disk: 8e12 });
    assert.match((changes.ok && changes.result[0]?.after) || '', /storeUsed: 1000 GB/);
  });

  it('takes the growth of the form in that kind, and shows it again as typed @all', () => {
    const form = (text: string, answers: Record<string, string>) => {
      const { cluster, workspace } = opened('');
      return answerForm(cluster, workspace, {
        today: '2027-01-02',
        plan: { path: 'topology.plan.yaml', text },
        answers,
        language,
      });
    };
    const { text } = form('', { 'workload.data': '7.3 TB', 'workload.growth': '20 GB/day' });
    const { forecast, dataUnit } = sized(text);
    // 7.3 TB + 365 × 20 GB
    assert.equal((((forecast[12]?.bytes ?? 0) * dataUnit.factor) / 1e12).toFixed(2), '14.60');
    assert.equal(form(text, {}).fields.find(({ id }) => id === 'workload.growth')?.suggested, '20 GB/day');
    assert.match(form(text, { dataKind: 'data' }).text, /data: 7.3 TB\n {2}growth: 20 GB\/day/);
  });
});

describe('the size that counts', () => {
  const rows = [
    ['', { data: '2T' }, 'storage.logical', 2e12],
    ['workload: { sizeOnDisk: 9 TB }', { data: '2T' }, 'storage.logical', 2e12, ' @all'],
    ['workload: { data: much }', { data: '2T' }, 'storage.logical', 2e12],
    ['workload: { data: 9 TB }', { 'size-on-disk': '2T' }, 'storage.provisioned', 2e12, ' @all'],
    // Twice the data is twice the 6 × 500 GB that were measured, except for the placeholders of 40 GB each.
    [
      'workload: { data: 1 TB }\nobserved: { storeUsed: 500 GB }',
      { data: '2T' },
      'storage.provisioned',
      6 * (2 * 460e9 + 40e9),
    ],
    [
      'workload: { data: 1 TB }\nobserved: { storeUsed: 500 GB }',
      { 'size-on-disk': '5T' },
      'storage.provisioned',
      5e12,
      ' @all',
    ],
    [
      'workload: { tables: [{ size: 2T, indexes: 3 }, { size: 1T, rows: 1e9 }] }',
      {},
      'storage.logical',
      3e12,
    ],
  ] as const;
  for (const [plan, flags, name, bytes, tier = ''] of rows)
    it(`${name} is ${bytes / 1e12} TB for ${JSON.stringify([plan, flags])}${tier}`, () =>
      assert.equal(
        Math.round(
          (mainFiguresOf(sized(plan, flags)).find((figure) => figure.name === name)?.value ?? 0) / 1e6,
        ),
        bytes / 1e6,
      ));

  it('doubles a measured CPU with twice the QPS in a flag @all', () => {
    const { uses } = sized('workload: { data: 1 TB, qps: 10k }\nobserved: { tidbCpu: 20 % }', { qps: '20k' });
    assert.equal(
      uses.find(({ component, resource }) => component === 'tidb' && resource === 'cpu')?.use.toFixed(2),
      '0.40',
    );
  });

  it('is asked for with a command line if nothing gives it', () =>
    assert.deepEqual(sizeScreen(sized('')).todo.at(-1)?.step?.commands, [
      'regionwise size topology.yaml --data 2TB --qps 20k --growth 30%',
    ]));
});
