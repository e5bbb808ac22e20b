import { strict as assert } from 'node:assert';
import { runInProcess } from '../in-process';

describe('explain, for a setting of a server', () => {
  // The defaults are from TiDB's pages on the configuration files of TiKV and PD.
  const rows = [
    ['storage.block-cache.capacity', 0, /block cache[\s\S]*45%/],
    ['server_configs.pd.schedule.low-space-ratio', 0, /Default: `0\.8`/],
    ['enable-cross-table-merge', 0, /^schedule\.enable-cross-table-merge[\s\S]*Default: `true`/],
    ['log.level', 0, /\(pd [\s\S]*\(tidb [\s\S]*\(tikv /],
    ['tikv.log.level', 0, /^log\.level \(tikv [^(]*\(v5/],
    ['storage.block-cache.capcity', 2, /Did you mean storage\.block-cache\.capacity\?/],
    ['Region capacity', 0, /resources\/regions-per-store[\s\S]*Region\s+capacity/],
    ['restore speed', 0, /objectives\.restore/],
    ['memory', 2, /Did you mean hardware\.default\.memory/],
  ] as const;
  for (const [key, code, expected] of rows)
    it(`answers ${key}`, async () => {
      const run = await runInProcess({ args: ['explain', key], cwd: process.cwd(), env: {} });
      assert.equal(run.code, code);
      assert.match(run.out + run.err, expected);
    });
});
