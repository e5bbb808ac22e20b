import { strict as assert } from 'node:assert';
import { composeScreen } from '#core/present/screen';
import { maintenanceSummary } from '#core/present/summaries/maintenance/summary';
import { maintenanceOf, tiupCluster } from '../../answers/maintenance/waves-of';

const three = tiupCluster(['a', 'b', 'c']);

function screenOf(topology: string, extent: 'first' | 'all', forMs?: number) {
  const result = maintenanceOf({ 'topology.yaml': topology }, { forMs });
  return composeScreen(maintenanceSummary(result, { language: 'en' }), 'en', extent);
}

describe('the screen of maintenance', () => {
  it('says which machines may stop, if one may not', () => {
    const onePd = three.replace(/pd_servers:.*(?=tidb_servers:)/s, 'pd_servers:\n  - { host: a }\n');
    const { reason, todo } = screenOf(onePd, 'first');
    assert.match(reason.at(-1)?.text ?? '', /stop only the machines in the table, one wave at a time/);
    assert.match(todo[0]?.text ?? '', /^Do not stop a yet\./);
  });

  it('gives no wave’s number to the steps that serve all waves', () => {
    const titles = screenOf(three, 'all', 45 * 60_000).todo.map(({ text }) => text);
    assert.deepEqual(
      titles.filter((title) => !title.startsWith('Wave ')).map((title) => title.split(' ')[0]),
      ['Define', 'Raise', 'Set'],
    );
  });
});
