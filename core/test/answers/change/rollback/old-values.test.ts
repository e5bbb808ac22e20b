import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { base, cluster, configured } from '../table';

function planned(today: string, wanted: string) {
  const files = { today: [{ path: 'a.yaml', text: today }], wanted: [{ path: 'b.yaml', text: wanted }] };
  const answer = change(files, { language: 'en' });
  assert.ok(answer.ok && answer.result.ok);
  return answer.result;
}

describe('a step whose old value is unknown', () => {
  const rows = [
    [
      'a system variable',
      base,
      configured('tidb: { mem-quota-query: 1024 }'),
      'SELECT @@GLOBAL.tidb_mem_quota_query',
    ],
    [
      'replicas that an import did not see',
      `# regionwise: unknown=max-replicas\n${base}`,
      cluster({ 'replication.max-replicas': 5 }),
      'pd-ctl config show all',
    ],
    ['a known default', base, cluster({ 'schedule.leader-schedule-limit': 8 }), undefined],
  ] as const;
  for (const [name, today, wanted, read] of rows)
    it(`${name}: ${read ?? 'nothing to read'}`, () => {
      const { outcome, steps, rollback } = planned(today, wanted);
      const status = outcome.conditions.find(({ what }) => what === 'rollback')?.status;
      assert.equal(status, read === undefined ? 'ok' : 'warning');
      const texts = [
        steps.flatMap(({ before }) => before),
        steps.map(({ undo }) => undo),
        rollback.flatMap(({ commands }) => commands),
      ];
      for (const text of texts)
        assert.equal(/needs the old value.*Read it first with `(.+?)`/.exec(text.join('\n'))?.[1], read);
      assert.doesNotMatch(texts.join(), /max-replicas (?:= )?3/);
    });
});
