import { strict as assert } from 'node:assert';
import { Desk } from '../command';

const section = (role: string, subnet: number, count: number) =>
  `${role}_servers:\n${Array.from({ length: count }, (_, index) => `  - host: 10.0.${subnet}.${index + 1}\n`).join('')}`;
const topology = (stores: number, members = 3) =>
  section('pd', 1, members) + section('tidb', 2, 2) + section('tikv', 3, stores);
const failures = 'failures: { host: 1/year, repair: 2 d }\n';

describe('a time that depends on the amount of data', () => {
  let desk: Desk;

  beforeEach(() => {
    desk = new Desk();
    desk.write({
      'a/topology.yaml': topology(4),
      'b/topology.yaml': topology(5),
      'c/topology.yaml': topology(4, 1),
    });
  });
  afterEach(() => desk.clear());

  const run = (line: string) => desk.run(line.split(' ')).out;

  // Four disks of 1.5 TB are assumed to be 52.7 % full: 95 % of the 74 % × 3/4 that the repair of one allows.
  for (const [line, assumed, stated] of [
    ['compare a b', /1 step\n/, /1 step, about/],
    ['change a b', /^[^\n]* 1 step, with no.*Time: [^\n]*assuming 3.2 TB on disk/s, /^.* 1 step, about/],
    ['simulate a --fail machine=10.0.3.1', /done after .*estimate, assuming 3.2 TB on disk/s, /done after/],
    ['survive a', /average year.*assuming 3.2 TB on disk/s, /average year/],
  ] as const)
    it(`is left out or names the assumed amount in “${line}”`, () => {
      desk.write({ 'a/topology.plan.yaml': failures });
      assert.match(run(line), assumed);
      desk.write({ 'a/topology.plan.yaml': `${failures}workload: { data: 100 GB }\n` });
      const known = run(line);
      assert.match(known, stated);
      assert.doesNotMatch(known, /assuming/);
    });

  it('is not that of adding PD, whose lack is no lack of capacity without a workload', () => {
    const text = run('compare c a');
    assert.match(text, /1 step, about/);
    assert.doesNotMatch(text, /Capacity/);
  });
});
