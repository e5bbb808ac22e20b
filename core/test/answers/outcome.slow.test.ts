import { strict as assert } from 'node:assert';
import { check, simulate, survive, why } from '#core/index';
import { size } from '../lazy-size/library';
import { filesOf } from '../model/capacity/clusters';

describe('the status of survive, simulate, size and why, and the finding at the objective', () => {
  const plan = 'workload: { data: 100 GB, qps: 1000 }\nobjectives: { survive: zone }';
  const rows: readonly (readonly [
    string,
    from: string | RegExp,
    to: string,
    expected: string,
    tag?: ' @all',
  ])[] = [
    ['all is known', '', '', 'ok ok ok ok'],
    [
      'PD’s zones are unknown',
      /^ {2}10\.0\.\d\.201:.*\n/gm,
      '',
      'unknown unknown unknown unknown plan/objective-unknown',
    ],
    ['the disks are unknown', ', disk: 1 TB', '', 'ok ok unknown unknown'],
    ['the workload is unknown', /workload.*/, '', 'ok ok unknown unknown', ' @all'],
    [
      'guessed cores decide',
      /qps: 1000(.*)cpu: 10, /s,
      'qps: 100000$1',
      'unknown unknown unknown unknown plan/objective-unknown',
    ],
    [
      'a zone’s loss overloads TiDB',
      'objectives',
      'observed: { tidbCpu: 78 % }\nobjectives',
      'failed failed failed failed plan/objective-missed',
    ],
    [
      'two PD share a zone',
      '10.0.2.201: { labels: { zone: z2',
      '10.0.2.201: { labels: { zone: z1',
      'failed failed failed failed plan/objective-missed',
      ' @all',
    ],
    ['TiUP refuses the file', 'status_port: 20180', 'status_port: 20160', 'failed failed failed failed'],
  ];
  for (const [name, from, to, expected, tag = ''] of rows) {
    it(`${name}: ${expected}${tag}`, () => {
      const files = filesOf({ tikv: [2, 2, 2] }, plan).map((file) => ({
        ...file,
        text: file.text.replace(from, to),
      }));
      const fail = 'zone=z1';
      const statuses = [
        survive(files),
        simulate(files, { fail, untilMs: 120_000 }),
        size(files),
        why(files, { fail }),
      ].map((answer) => (answer.ok ? answer.result.outcome.status : answer.problem));
      const checked = check(files);
      assert.ok(checked.ok);
      const codes = checked.result.files
        .flatMap(({ findings }) => findings.map(({ code }) => code))
        .filter((code) => code.startsWith('plan/objective'));
      assert.equal([...statuses, ...codes].join(' '), expected);
    });
  }
});
