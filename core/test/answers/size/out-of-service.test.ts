import { strict as assert } from 'node:assert';
import { sizeLenses } from '#core/editor/lenses/size';
import { statusMarks } from '#core/model/results/outcome';
import { sizeSummary } from '#core/present/summaries/size';
import { openWorkspace } from '#core/workspace/workspace';
import { byZone, exampleTopology, grid } from '../../examples/topology';
import { size } from '../../lazy-size/command';
import { sizeScreen } from '../../present/summaries/size-screen';

/** Four stores of 1 TB in each of three zones. One copy takes half of the data's size. */
function sized(states: Readonly<Record<string, string>>, workload: string) {
  const topology = exampleTopology({
    levels: 'zone',
    pdConfig: ['replication.isolation-level: zone'],
    pd: ['10.0.9.1', '10.0.9.2', '10.0.9.3'],
    tidb: ['10.0.8.1', '10.0.8.2', '10.0.8.3'],
    tikv: grid(byZone, 3, 4),
  }).replace(/host: (\S+)/g, (line, host) =>
    host in states ? `${line} # regionwise: state=${states[host]}` : line,
  );
  const plan = `workload: { qps: 100, ${workload} }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }
observed: { otherFiles: 0 }
formulas: { compression_ratio: 0.5, space_amplification: 1 }\n`;
  const files = [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  const { clusters, plans } = openWorkspace(files);
  const cluster = clusters[0] ?? assert.fail('no cluster');
  const lenses = sizeLenses(cluster, plans.get(cluster), 'en').map(
    ({ figures }) => figures[0]?.titles[0] ?? '',
  );
  return { result: answer.result, lens: lenses.find((title) => title.includes(' in service')) };
}

describe('size with nodes that are out of service', () => {
  const store = { '10.0.1.1': 'Down' };
  const leaving = { '10.0.1.1': 'Offline' };
  const tooFew = (nodes: string) =>
    `failed: Bring back or replace ${nodes} now: those in service are too few`;
  const atRisk = 'failed: 1 TiKV is down. Losing one more machine would take 6.3 % of the data offline';
  const rows = [
    [{}, 'data: 4 TB', 'ok: The nodes are enough for today’s workload', ' @all'],
    [store, 'data: 4 TB', tooFew('1 TiKV in z1')],
    [leaving, 'data: 4 TB', tooFew('1 TiKV in z1'), ' @all'],
    [store, 'data: 2 TB', atRisk],
    [leaving, 'data: 2 TB', 'ok: The nodes are enough for today’s workload', ' @all'],
    [leaving, 'data: 2 TB, growth: 100 %/year', 'warning: Bring back or replace 1 TiKV in z1 by month 7'],
    [{ '10.0.8.1': 'Down' }, 'data: 2 TB', 'warning: The nodes in service are enough. Down: 1 TiDB'],
    [{ '10.0.8.1': 'Down', '10.0.8.2': 'Down' }, 'data: 2 TB', tooFew('2 TiDB'), ' @all'],
    [{ '10.0.9.1': 'Down' }, 'data: 2 TB', tooFew('1 PD')],
  ] as const;
  for (const [states, workload, expected, tier = ''] of rows)
    it(`${JSON.stringify(states)}, ${workload}${tier}`, () => {
      const { result, lens } = sized(states, workload);
      const { outcome, answer } = result;
      assert.equal(`${outcome.status}: ${outcome.headline}`, expected);
      assert.equal(answer.includes('Bring back'), expected.includes('Bring back'));
      // The lens and the table mark the count. The risk of one more loss is a condition of its own.
      const status = expected === atRisk ? 'warning' : outcome.status;
      const count = Object.keys(states).length;
      if (count === 0) return assert.equal(lens, undefined);
      const need = result.needs.find(({ outOfService }) => outOfService);
      assert.match(
        lens ?? '',
        new RegExp(
          `^${statusMarks[status]} Needs \\d+ \\w+, has ${(need?.present ?? 0) - count} in service$`,
        ),
      );
      const cells = sizeSummary(result, { language: 'en' }).table?.rows.flat() ?? [];
      const marks = cells.flatMap((cell) =>
        typeof cell !== 'string' && cell.note?.endsWith(' out') ? [cell.status ?? 'ok'] : [],
      );
      assert.deepEqual(marks, [status]);
    });

  it('claims no needed count for stores whose load is unknown', () => {
    const text = exampleTopology({ tikv: grid(byZone, 3, 2) }).replace(
      'host: 10.0.1.2',
      '$& # regionwise: state=Down',
    );
    const answer = size([{ path: 'a.yaml', text }], { language: 'en' });
    assert.ok(answer.ok);
    assert.doesNotMatch(JSON.stringify(answer.result.outcome), /too few/);
    const titles = sizeSummary(answer.result, { language: 'en' }).table?.columns.map(({ title }) => title);
    assert.deepEqual(titles?.slice(0, 3), ['Role', 'Have', 'Memory']);
  });

  it('names the store that is down in the next step, beside the order', () => {
    const next = sizeScreen(sized(store, 'data: 6 TB').result).todo.find(({ id }) => id === 'order');
    assert.match(next?.text ?? '', /^Add 3 TiKV, or 4 if those out of service do not return\.$/);
  });
});
