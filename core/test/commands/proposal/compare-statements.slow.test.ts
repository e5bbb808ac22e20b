import { strict as assert } from 'node:assert';
import { compare } from '#core/index';
import { chooseStatements } from '#core/present/first-screen';
import { compareSummary } from '#core/present/summaries/compare/summary';
import { compareTable } from '#core/present/summaries/compare/table';
import { tunedCluster } from '../tuned-cluster';

describe('the statements on the first screen of compare', () => {
  const zones = [1, 2, 3, 1, 2, 3];
  const plan = 'workload: { sizeOnDisk: 600 GB, qps: 1k }';
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    ['add 3 tikv', ['reason means', 'todo write', 'todo note-file-step'], []],
    ['forwarding', ['also note-danger'], []],
    ['set workload.replicaRead=closest-replicas', ['todo note-step'], ['assumed note-record']],
  ] as const;
  for (const [edit, present, absent] of rows)
    it(edit, () => {
      const answer = compare(tunedCluster({ plan, zones }), [], { edits: [edit] });
      assert.ok(answer.ok);
      const { shown } = chooseStatements(compareSummary(answer.result, 'en'));
      const ids = [...shown].map(({ part, id }) => `${part} ${id}`);
      for (const id of present) assert.ok(ids.includes(id), `${id} in ${ids}`);
      for (const id of absent) assert.ok(!ids.includes(id), `${id} in ${ids}`);
      const copies = [{ ...answer.result }, ...answer.result.options];
      assert.deepEqual(copies.flatMap(Object.getOwnPropertySymbols), []);
    });
});

describe('a comparison of layouts', () => {
  const compared = (edit: string) => {
    const plan = 'workload: { sizeOnDisk: 600 GB, qps: 1k }\nobjectives: { survive: zone }';
    const answer = compare(tunedCluster({ plan, zones: [1, 2, 3, 1, 2, 3] }), [], { edits: [edit] });
    assert.ok(answer.ok);
    return answer.result;
  };

  it('says which of two cities may fail, and why @all', () => {
    // TiDB's documentation puts four voters into the main city, and one into the far one.
    const { outcome, options } = compared('layout two-cities');
    assert.match(outcome.headline, /survives .*\bwest\b.* not .*\beast$/);
    assert.match(options[1]?.losses.find(({ cause }) => cause)?.cause ?? '', /\beast\b.* 4 .* 5 replicas/);
  });

  it('says in the row why three regions have less room on the same stores @all', () => {
    // One store takes the replicas of the other one in its region, so each may fill half of 74 %.
    const row = compareTable(compared('layout three-regions'), 'en').rows.find(
      ({ title }) => title === 'Room for data',
    );
    assert.match(String(row?.cells[1]), /\b37\s%.* region\b.* 1 TiKV/);
  });

  for (const [edit, id] of [
    ['replicas 1', 'hold-back'],
    ['add 2 tiflash', 'change-risk'],
  ] as const)
    it(`warns with ${id} after ${edit}`, () => {
      const { shown } = chooseStatements(compareSummary(compared(edit), 'en'));
      assert.ok([...shown].some((one) => one.id === id));
    });
});
