import { strict as assert } from 'node:assert';
import { overviewFor } from '#core/commands';
import { size, survive } from '#core/index';
import { oneClusterSummary } from '#core/present';
import { toValue } from '#core/present/summary';
import { zoned } from '../../cluster-of';

describe('the command beside the findings of an overview', () => {
  for (const [settings, findings, command] of [
    ['', /no errors or warnings/, 'check'],
    ['tikv: { no-such-key: 1 }', /1 (warning|error)/, 'check'],
    ['tidb: { mem-quota-query: 8589934592 }', /1 setting to review/, 'size'],
    ['pd: { schedule.patrol-region-interval: 10s }', /1 setting to review/, 'survive'],
  ] as const)
    it(`is ${command} for {${settings}}, which shows them`, () => {
      const text = zoned(3, 1)
        .replace(/server_configs:.*?(?=pd_servers)/s, `server_configs: { ${settings} }\n`)
        .replace(/ +config:\n.*\n/g, '');
      const files = [{ path: 'topology.yaml', text: `# regionwise: version=v5.4.3\n${text}` }];
      const answer = overviewFor(files, {}, { showsOnly: true });
      assert.ok(answer.ok && answer.result.only);
      const { table } = oneClusterSummary(answer.result.result, answer.result.only, { language: 'en' });
      const [, cell = '', pointer = ''] = table?.rows.at(-1)?.map((one) => toValue(one).text) ?? [];
      assert.match(cell, findings);
      assert.equal(pointer.split(' ')[1], command);
      if (command === 'check') return;
      const listing = { size, survive }[command](files);
      assert.ok(listing.ok && listing.result.uncounted?.some(({ key }) => settings.includes(key)));
    });
});
