import { strict as assert } from 'node:assert';
import { readDump } from '#core/input/formats/pd/dump';
import { stateOf } from '#core/input/formats/pd/state';

const reply = (status: string, summary: string) =>
  JSON.stringify({ name: 'balance-region-scheduler', status, summary, timestamp: 1 }, undefined, 2);

describe('the dump of `scheduler describe`', () => {
  for (const [name, text, expected] of [
    ['shows a reached limit', reply('pending', 'balance-region-scheduler reach limit'), ['pending', true]],
    [
      'tells a store limit from it',
      reply('pending', '1 store(s) StoreAddLimitThrottled; '),
      ['pending', false],
    ],
    ['shows a pause', reply('paused', ''), ['paused', false]],
    ['has no report if diagnostics are off', '[500] "diagnostic is disabled"', undefined],
    ['has no report after the import of an old PD', 'null\n', undefined],
  ] as const) {
    it(name, () => {
      const dump = readDump('state/describe-balance-region.json', text);
      const report = stateOf([dump]).state?.balancerReports?.['balance-region'];
      assert.deepEqual([report && [report.status, report.isAtLimit], dump.findings], [expected, []]);
    });
  }
});
