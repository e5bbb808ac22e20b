import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { type InputFile, survive } from '#core/index';
import { open } from '#core/workspace/open';
import { measurementsOf } from '../../../../tools/conformance/measurements';
import { quickSize } from '../../../src/answers/size/quick-size';
import { describeCluster } from '../../../src/model/description/describe';
import { size } from '../../lazy-size/library';
import { filesOf } from '../../model/capacity/clusters';

describe('where PD’s repair fills a disk, size orders nodes that end it', () => {
  const lines = readFileSync(`${measurementsOf('pd-verdicts')}/clusters.jsonl`, 'utf8')
    .trim()
    .split('\n');
  const recorded = lines.map((line): { id: string; files: InputFile[]; fullest: number[] } =>
    JSON.parse(line),
  );
  const rows = {
    c006: 'a policy shares its stores with other data @all',
    c159: 'racks and disks are unequal',
    c228: 'racks decide which zone takes the extra copy',
  };
  for (const [id, name] of Object.entries(rows))
    it(name, () => {
      const files = (recorded.find((one) => one.id === id)?.files ?? []).map(({ path, text }) => ({
        path,
        text: path.endsWith('.plan.yaml') ? `${text}\nobjectives: { repair: in-place }\n` : text,
      }));
      const answer = size(files);
      assert.ok(answer.ok);
      // A remedy is offered only after it was tried on the files.
      assert.ok(
        answer.result.remedies.some(({ kind }) => kind === 'nodes'),
        answer.result.noRemedy ?? '',
      );
    });

  // At 60 %, the other zones cannot hold the replicas of z2 or z3, and the tables without a policy share every store with the others.
  it('no class of data is repaired just because it comes first', () => {
    const { files = [], fullest: [fill = 1] = [] } = recorded.find(({ id }) => id === 'c165') ?? {};
    const scaled = (used: string) => `${(Number(used) * 0.6) / fill}`;
    const answer = survive(
      files.map(({ path, text }) => ({ path, text: text.replace(/(?<=storeUsed: )[\d.]+/, scaled) })),
    );
    assert.ok(answer.ok);
    const failures = answer.result.levels.flatMap((level) => level.failures);
    const loss = failures.find(({ domains }) => /^zone=z[23]$/.test(`${domains}`));
    assert.deepEqual([loss?.heals, loss?.healing.outcome], [false, 'blocked']);
  });

  // In PD's runs, 7 % or more of the replicas stay missing after the loss of 10.0.3.21, although the mean fill has room.
  it('the last free space is on stores that some Regions may not use', () => {
    const answer = size(recorded.find(({ id }) => id === 'c065')?.files ?? []);
    assert.ok(answer.ok);
    assert.equal(answer.result.outcome.conditions.find(({ what }) => what === 'repair')?.status, 'warning');
    assert.ok(answer.result.needs.some(({ component, short }) => component === 'tikv' && short));
  });
});

describe('near the limit of the disks, a warning about the repair comes with an order', () => {
  // After a loss, one disk of 1 TB holds a whole copy and two Raft logs of 10 GB. It may be 74 % full.
  for (const isIsolated of [false, true])
    for (const gb of [718, 722, 728, 735])
      it(`${gb} GB${isIsolated ? ', with isolation-level' : ''}`, () => {
        const plan = `workload: { data: ${gb} GB }\nformulas: { disk_per_byte: 1, raft_log: 10 GB }\nobjectives: { repair: ${isIsolated ? 'anywhere' : 'in-place'} }`;
        const opened = open(filesOf({ tikv: [2, 2, 2], isIsolated }, plan), {}).proposal;
        assert.ok(opened.ok);
        const { outcome, needs } = quickSize(describeCluster(opened.result.cluster, opened.result.plan), {
          language: 'en',
        });
        const warns = outcome.conditions.some(({ what, status }) => what === 'repair' && status !== 'ok');
        assert.deepEqual([warns, needs.some(({ short }) => short)], [gb > 720, gb > 720]);
      });
});
