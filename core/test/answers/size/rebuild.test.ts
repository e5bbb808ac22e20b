import { strict as assert } from 'node:assert';
import { check, survive } from '#core/index';
import { statusMarks } from '#core/model/results/outcome';
import { size } from '../../lazy-size/library';
import { filledTo } from '../agreement/stated-ways';

const filesOf = (objectives: string, percent = 55, perZone = 2) =>
  filledTo(percent, 'sizeOnDisk', perZone, `objectives: { ${objectives} }`);

function sized(...args: Parameters<typeof filesOf>) {
  const answer = size(filesOf(...args));
  assert.ok(answer.ok);
  return answer.result;
}

describe('surviving and rebuilding, on six stores of 2 TB that are 55 % full', () => {
  // Each remaining disk holds 74 % × 2 TB = 1.48 TB. In place, one disk takes all that its zone held.
  for (const [objectives, disks, mark] of [
    ['survive: zone', 5, '✓'],
    ['rebuild: zone', 4, '✕'],
    ['survive: none, rebuild: host', 5, '✓'],
    ['survive: none', 6, '✓'],
    ['survive: zone, rebuild: none', 6, '✓'],
    ['survive: zone, rebuild: zone, repair: replace', 6, '✓'],
    ['survive: zone, repair: in-place', 3, '✕'],
  ] as const)
    it(`hold as much as ${disks} disks with ${objectives}`, () => {
      const { holds, outcome } = sized(objectives);
      assert.ok(Math.abs((holds.usedBytes ?? 0) / (disks * 1.48e12) - 1) < 0.01, `${holds.usedBytes}`);
      assert.equal(statusMarks[outcome.status], mark);
    });

  for (const [objectives, require, mark, tier = ''] of [
    ['survive: zone', undefined, '✓'],
    ['survive: zone', 'zone', '▲', ' @all'],
    ['survive: zone, rebuild: zone', undefined, '▲', ' @all'],
  ] as const)
    it(`get ${mark} from survive with ${objectives}${require ? ' and --require' : ''}${tier}`, () => {
      const answer = survive(filesOf(objectives), { require });
      assert.equal(answer.ok && statusMarks[answer.result.outcome.status], mark);
    });

  it('must survive the loss that they must rebuild', () => {
    const { conditions } = sized('survive: host, rebuild: zone').outcome;
    assert.ok(conditions.some(({ what }) => what === 'repair'));
    const answer = survive(filesOf('survive: none, rebuild: zone', 30));
    assert.match(answer.ok ? answer.result.outcome.headline : '', /any one zone/);
  });
});

describe('a zone that stays down', () => {
  // The other two zones reach 75 % from 50 %. With isolation-level, n stores in a zone may fill to 74 % × (n − 1) / n.
  for (const [objectives, percent, perZone, isNamed, namesIsolation, tier = ''] of [
    ['survive: zone', 45, 2, false, false, ' @all'],
    ['survive: zone', 55, 2, true, false],
    ['survive: zone', 53, 4, true, true],
    ['survive: zone', 58, 4, true, false, ' @all'],
    // Three stores cannot rebuild a zone.
    ['survive: zone', 70, 1, false, false],
    ['survive: zone, rebuild: zone', 55, 2, false, false, ' @all'],
    ['survive: host', 55, 2, false, false, ' @all'],
  ] as const)
    it(`is ${isNamed ? '' : 'not '}named for ${3 * perZone} stores at ${percent} % with ${objectives}${tier}`, () => {
      const { unaskedRepair = '' } = sized(objectives, percent, perZone);
      const survived = survive(filesOf(objectives, percent, perZone));
      assert.equal(survived.ok && (survived.result.unaskedRepair ?? ''), unaskedRepair);
      assert.equal(/max-store-down-time.*objectives\.rebuild to zone/.test(unaskedRepair), isNamed);
      assert.equal(unaskedRepair.includes('isolation-level'), namesIsolation);
    });
});

describe('a plan file that cannot be true', () => {
  for (const [files, line, says] of [
    [filesOf('rebuild: rack'), 'rebuild', /zone, host, store and none/],
    [filesOf('survive: zone, rebuild: zoen'), 'rebuild', /zone, host, store and none/],
    [filledTo(101, 'share'), 'storeUsed', /100 %/],
    [filledTo(101, 'share without a size'), 'storeUsed', /100 %/],
    [
      filledTo(0, 'sizeOnDisk', 2, 'observed: { storeUsed: 60 %, otherFiles: 1 TB }'),
      'otherFiles',
      /2\.2 TB of a disk/,
    ],
    [filledTo(101, 'bytes'), 'storeUsed', /2\.02 TB of a disk of 2 TB/],
  ] as const)
    it(`has an error on the line of ${line} that says ${says}`, () => {
      const checked = check(files);
      assert.ok(checked.ok);
      const plan = checked.result.files.find(({ path }) => path.endsWith('.plan.yaml'));
      const errors = plan?.findings.filter(({ severity }) => severity === 'error') ?? [];
      const error = errors.find(({ message }) => says.test(message));
      assert.ok(
        files[1]?.text.split('\n')[error?.range.start.line ?? -1]?.includes(line),
        JSON.stringify(errors),
      );
      const answer = size(files);
      assert.notEqual(answer.ok && answer.result.outcome.status, 'ok');
    });
});

describe('a share of six disks of unknown size', () => {
  const withWorkload = (percent: number, keys: string) =>
    filledTo(percent, 'share without a size').map((file) => ({
      ...file,
      text: file.text.replace('qps: 1000', `qps: 1000, ${keys}`),
    }));
  // The limit is 61.7 %. At 40 % a year, 55 % reach it after ln(61.7 / 55) / ln(1.4) years, which is in the fifth month.
  for (const [percent, keys, mark, month] of [
    [55, 'growth: 10 %', '✓', undefined],
    [55, 'growth: 40 %', '▲', 5],
    [55, 'growth: 10 GB/day', '?', undefined],
    [72, 'growth: 10 GB/day', '✕', 0],
    [72, 'data: 3 TB', '✕', 0],
  ] as const)
    it(`gets ${mark} at ${percent} % with ${keys}`, () => {
      const answer = size(withWorkload(percent, keys));
      assert.ok(answer.ok);
      const { outcome, needs } = answer.result;
      assert.equal(statusMarks[outcome.status], mark);
      assert.equal(needs.find(({ component }) => component === 'tikv')?.short?.month, month);
    });
});

describe('other files in bytes beside a share of disks of unknown size', () => {
  // A share that is too high by itself stays so with more files.
  for (const [percent, marks] of [
    [40, '??'],
    [72, '✕▲'],
  ] as const)
    it(`give ${marks} from size and survive at ${percent} %`, () => {
      const files = filledTo(percent, 'share without a size').map((file) => ({
        ...file,
        text: file.text.replace('storeUsed:', 'otherFiles: 1 TB, storeUsed:'),
      }));
      const answers = [size(files), survive(files)];
      assert.equal(answers.map((one) => one.ok && statusMarks[one.result.outcome.status]).join(''), marks);
    });
});

describe('an estimate of the data', () => {
  it('proves no refusal of writes, however full it makes the disks', () => {
    const files = filledTo(0, 'share').map((file) => ({
      ...file,
      text: file.text
        .replace(/observed.*\n/, 'formulas: { storage_per_store: 1940 GB }\n')
        .replace('qps: 1000', 'data: 9 TB'),
    }));
    const answer = survive(files, { require: 'host' });
    assert.ok(answer.ok);
    assert.deepEqual([answer.result.outcome.status, answer.result.safety?.answer], ['warning', 'safe']);
  });
});
