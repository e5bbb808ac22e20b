import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exampleTopology } from '../../../../core/test/examples/topology';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

describe('the keys of a plan file on the command line', () => {
  const topology = exampleTopology({ version: 'v8.5.2' });
  const files = {
    'bare.yaml': topology,
    'loose.plan.yaml': 'qps: 100\n',
    'mixed.yaml': `${topology}\nworkload: { qps: 1 }\n`,
    'own.plan.yaml': 'workload:\n  qps: 100\n',
    'own.yaml': topology,
    'typo.plan.yaml': 'workload:\n  qps: 100\nobjectivs: {}\n',
    'typo.yaml': topology,
    'z.scenario.yaml': 'topology: bare.yaml\nuntil: 1 min\nevents: [{ at: 0 s, fail: machine=10.0.1.1 }]\n',
  };
  let desk: Desk;
  before(() => {
    desk = new Desk().write(files);
  });
  after(() => desk.clear());

  const overload = '--set workload.qps=900k --set hardware.default.cpu=8';
  const commands = [
    'check',
    'check --fix',
    'survive',
    'simulate --fail machine=10.0.1.1',
    'why',
    'collect',
    'alerts',
    'network',
    'size',
    'compare',
    'change own.yaml',
  ];
  const rows: readonly (readonly [string, number, RegExp])[] = [
    ['help plan', 0, /hardware\.default\.disks\[\]\.iops/],
    ['help plan --lang zh-cn', 0, /规划文件/],
    ['help plan --format json', 0, /"key": ?"workload.qps"/],
    ['help plna', 2, /mean plan/],
    ['explain workload.reads', 0, /default is 80 %[\s\S]*reads: 70 %/],
    ['explain workload.reads --format json', 0, /"default": ?"80 %"/],
    ['explain qps', 2, /workload.qps or observed.qps/],
    ['check mixed.yaml', 1, /Move it to the plan file/],
    ['check loose.plan.yaml --lang zh-cn', 1, /。“qps”的正确位置/],
    ['check loose.plan.yaml', 1, /workload\.qps/],
    ['size bare.yaml --brief --format json', 0, /"figures": ?\[\]/],
    ...commands.map(
      (name) => [`${name} bare.yaml --set workload.qps=many`, 2, /--set workload\.qps: “many”/] as const,
    ),
    ...['bare.yaml', 'own.yaml'].flatMap((file) => [
      [`survive ${file} ${overload}`, 0, /overloaded/] as const,
      [`check ${file} --all --fix --set hardware.pd.disk=8GB`, 0, /has 8 GB of disk/] as const,
    ]),
    [`change own.yaml bare.yaml ${overload} --format json`, 0, /"steps": ?\[\]/],
    [`simulate z.scenario.yaml ${overload}`, 1, /cannot carry the load/],
    ['why own.yaml --set hardware.tikv.iops=1', 2, /--set hardware\.tikv\.iops: .*disks\[\]\.iops/],
    ['collect own.yaml --set hardware.tikv.disks[].iops=6000', 0, /store\.json/],
    ['check typo.yaml --set workload.reads=50%', 1, /typo\.plan\.yaml:3:1/],
    ['check own.yaml --set workload.qps=1 --baseline b.json --write-baseline', 2, /Leave out --set/],
  ];
  for (const [line, code, says] of rows)
    it(`answers and changes no file: ${line}`, async () => {
      const outcome = await runInProcess({ args: line.split(' '), cwd: desk.folder, env: {} });
      assert.match(outcome.out + outcome.err, says);
      assert.equal(outcome.code, code, outcome.out);
      const texts = readdirSync(desk.folder).map((name) => [
        name,
        readFileSync(join(desk.folder, name), 'utf8'),
      ]);
      assert.deepEqual(Object.fromEntries(texts), files);
    });
});
