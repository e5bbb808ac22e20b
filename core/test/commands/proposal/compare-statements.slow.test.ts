import { strict as assert } from 'node:assert';
import { compare } from '#core/index';
import { chooseStatements } from '#core/present/first-screen';
import { compareSummary } from '#core/present/summaries/compare/summary';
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
