import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { limits } from '#core/base/text/tree/limits';
import { survive } from '#core/index';
import { lackedFactId, remarksOf } from '#core/model/results/statements/remark';
import { brokenDisplay, display, stores } from '../pasted';
import { Desk, topologyText } from './command';

const files = {
  'display.txt': display,
  'store.json': stores,
  'long.json': stores.replace('"stores":', `"stores":${' '.repeat(limits.fileLength)}`),
  'cut.txt': brokenDisplay,
  'job.yaml': 'sql: |\n  CREATE TABLE a (id int\n',
  'cron.json': '{ "schedule": "daily" }',
  'notes.txt': 'Dear all,\n',
  'my.plan.yaml': 'workload:\n  data: 500 GB\n  qps: 9k\n',
  'braces.plan.yaml': '{ workload: { data: 500 GB } }\n',
  'wrong.plan.yaml': 'workload:\n  dta: 500 GB\n',
  'schema.sql': 'CREATE TABLE `t` (`id` bigint NOT NULL AUTO_INCREMENT, PRIMARY KEY (`id`));\n',
  'folder/display.yaml': brokenDisplay,
  'own/topology.yaml': topologyText(3, 1),
};

describe('commands on pasted output', () => {
  const desk = new Desk();
  const run = (line: string, stdin = '') => desk.run(line.split(' '), { stdin });
  const json = (line: string, stdin = '') => JSON.parse(run(`${line} --format json`, stdin).out);
  before(() => {
    desk.write(files);
    assert.equal(run('import display.txt store.json --output shop').code, 0);
  });
  after(() => desk.clear());

  for (const command of ['survive --all', 'simulate --fail machine=10.8.1.1', 'size', 'why']) {
    it(`${command} answers as after import, and names no file that is not there`, () => {
      const direct = json(`${command} display.txt store.json`);
      const after = json(`${command} shop/topology.yaml`);
      assert.deepEqual([direct.path, direct.cluster], ['display.txt', 'shop']);
      // Only pasted output gets statements on what it lacks.
      const [pasted, imported] = [direct, after].map(({ outcome }) => ({
        ...outcome,
        statements: remarksOf(outcome).filter(({ id }) => id !== lackedFactId),
      }));
      assert.deepEqual([pasted, direct.levels], [imported, after.levels]);
      assert.doesNotMatch(JSON.stringify(direct), /shop\.yaml|"state\//);
    });
  }

  it('check reports the same findings as after an import, and fixes nothing', () => {
    const codes = (result: { files: { findings: { code: string }[] }[] }) =>
      result.files.flatMap(({ findings }) => findings.map(({ code }) => code)).sort();
    const before = readdirSync(desk.folder);
    const direct = json('check display.txt store.json --fix');
    assert.notDeepEqual(codes(direct), []);
    assert.deepEqual(codes(direct), codes(json('check shop/topology.yaml')));
    assert.deepEqual(
      direct.files.map(({ path }: { path: string }) => path),
      ['display.txt', 'store.json'],
    );
    assert.deepEqual(
      [readdirSync(desk.folder), readFileSync(join(desk.folder, 'display.txt'), 'utf8')],
      [before, display],
    );
  });

  it('reads standard input, and the library gives the same', () => {
    const answer = survive([{ path: '<stdin>', text: display }]);
    assert.deepEqual(answer.ok && answer.result.outcome, json('survive -', display).outcome);
  });

  const cases: readonly [line: string, code: number, says: RegExp, tag?: string][] = [
    ['check display.txt', 0, /display\.txt:7:1 .*pd\/machine-majority.*also display\.txt:6:1/s],
    ['why store.json', 1, /cancel-delete|scale-out/],
    ['why long.json', 1, /cancel-delete|scale-out/, ' @all'],
    ['survive display.txt', 0, /warning: .*pd-ctl/],
    ['size display.txt my.plan.yaml --all', 0, /500 GB/],
    ['size display.txt braces.plan.yaml --all', 0, /500 GB/],
    ['check display.txt wrong.plan.yaml', 1, /wrong\.plan\.yaml:2:3 .*dta/],
    ['size display.txt my.plan.yaml braces.plan.yaml', 2, /only one plan file/],
    ['survive display.txt notes.txt', 0, /notes\.txt was not understood/],
    ['survive schema.sql', 2, /schema\.sql names no TiKV/],
    ['survive cut.txt', 2, /cut\.txt/],
    ['check store.json cut.txt', 2, /cut\.txt/],
    ['simulate display.txt --fail machine=10.8.2.1 --html shop/page.html', 0, /page\.html/, ' @all'],
    ['check notes.txt', 0, /^Nothing was checked\.\nnotes\.txt was not understood\.\nRegionwise reads/],
    ['check notes.txt --format markdown', 0, /^\*\*Regionwise\*\*: Nothing was checked/],
    ['check notes.txt --format json', 0, /"notUnderstood": \[\s*"notes\.txt"/],
    ['check own/topology.yaml cut.txt --fail-on never', 0, /in 1 file\n.*cut\.txt was not understood/s],
    ['check job.yaml cron.json', 0, /job\.yaml was not understood.\ncron\.json was not/],
    ['check folder', 2, /^Nothing was checked/],
  ];
  for (const [line, code, says, tag = ''] of cases) {
    it(`${line}: exit ${code}${tag}`, () => {
      const done = run(line);
      assert.match(done.out + done.err, says);
      assert.equal(done.code, code);
    });
  }
});
