import { strict as assert } from 'node:assert';
import { optionHeadline } from '#core/answers/size/verdict/option-headline';
import { render } from '#core/base/messages/message';
import { check, survive } from '#core/index';
import type { SizeResult } from '#core/model/results/size-result';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/library';
import { base, type Racked, rackedFiles, today } from './racked';

/** The files of a cluster. `objective` is one more line of its objectives. */
function filesOf(parts: Partial<Racked>, objective = ''): InputFile[] {
  return rackedFiles({ ...base, isSaved: false, ...parts }).map((file) => ({
    ...file,
    text: file.text.replace('objectives:\n', `objectives:\n  ${objective}\n`),
  }));
}

function sized(files: readonly InputFile[]): SizeResult {
  const answer = size(files, { today });
  assert.ok(answer.ok);
  return answer.result;
}

function findingOf(files: readonly InputFile[]): string {
  const answer = check(files, { today });
  assert.ok(answer.ok);
  const findings = answer.result.files.flatMap((file) => file.findings);
  return findings.find(({ code }) => code === 'plan/objective-missed')?.message ?? '';
}

const idle = { tidb: 0.1, tikv: 0.42 };

describe('the cause of a delivery', () => {
  // Three of a zone's four disks must hold its replica below 74 %, so the disks may hold 55.5 % × 46 TB = 25.6 TB. At
  // 22 GB a day, 54.3 % reach that in January and 41.3 % in late October. A sale on 12 October triples TiKV's 42 % of CPU.
  const rows = [
    ['the disks, and then the sale', { fill: 0.543, sale: 3 }, ['disk-space', 'cpu']],
    ['the sale, days before the disks', { fill: 0.413, sale: 3 }, ['cpu']],
    ['the disks, days before the sale @all', { fill: 0.425, sale: 3 }, ['disk-space']],
  ] as const;
  for (const [name, parts, expected] of rows)
    it(`is ${name}`, () => {
      const { remedies, additions, needs } = sized(filesOf({ ...parts, cpu: idle }));
      const remedy = remedies.find(({ kind }) => kind === 'nodes');
      const need = needs.find(({ component }) => component === 'tikv');
      const causesIn = (lines: readonly { readonly resource?: string }[] = []) =>
        lines.map(({ resource }) => resource);
      assert.deepEqual(causesIn(remedy?.purchases), expected);
      assert.deepEqual(causesIn(additions), expected);
      assert.equal(need?.short?.resource ?? need?.because, expected[0]);
      assert.equal(remedy?.reasons?.[0]?.resource, expected[0]);
      const whyCount = remedy?.reasons?.filter(({ title }) => title.startsWith('Why'));
      assert.deepEqual(causesIn(whyCount), [need?.basis?.resource]);
      for (const other of remedies) assert.ok(other.purchases.every(({ resource }) => resource));
    });

  it('dates more cores by the sale, and not by the disks', () => {
    const purchases = sized(filesOf({ sale: 3, cpu: idle })).remedies.flatMap((remedy) => remedy.purchases);
    const cores = purchases.filter(({ item }) => /\b16 to\b/.test(item));
    assert.ok(cores.length > 0);
    for (const { resource, neededBy, event } of cores)
      assert.deepEqual([resource, neededBy, event], ['cpu', '2027-10-11', 'Sale']);
  });

  it('stands beside the first delivery in a finding, and not beside the total', () =>
    assert.match(
      findingOf(filesOf({ fill: 0.468, sale: 3, cpu: idle })),
      /^\D+ 3 TiKV \D+ 2027\D+ disk space\D+ total\D+ \d+ TiKV\b/,
    ));
});

describe('an order that is due now', () => {
  it('says until when the nodes are enough', () => {
    const files = filesOf({ fill: 0.543 });
    assert.match(findingOf(files), / now\b.* enough\D+\d+ January 2027\b/);
    assert.match(sized(files).answer, / enough\D+\d+ January 2027\b/);
  });

  it('does not call nodes enough that are too few today', () => {
    const files = filesOf({ fill: 0.65 });
    assert.doesNotMatch(findingOf(files) + sized(files).answer, /enough/);
  });
});

describe('an order for an application in one zone', () => {
  // The zone needs its load ÷ 80 % and a spare. After the loss of that zone, the others need the load ÷ 80 % together.
  const rows = [
    ['host', 0.45, 3 + 2],
    ['zone', 0.45, 3 + 2],
    ['host', 0.6, 4 + 2],
    ['zone', 0.6, 4 + 3],
  ] as const;
  for (const [objective, tidb, count] of rows)
    it(`has ${count} TiDB for 3 × ${tidb} of a server, and the loss of a ${objective}`, () => {
      const { needs } = sized(filesOf({ objective, isInOneZone: true, fill: 0.2, cpu: { tidb, tikv: 0.2 } }));
      assert.equal(needs.find(({ component }) => component === 'tidb')?.count.mid, count);
    });
});

describe('the dates of an option', () => {
  it('name the component that runs short next', () => {
    const { remedies } = sized(filesOf({ fill: 0.3, cpu: { tidb: 0.6, tikv: 0.2 } }));
    const { purchases = [], untilComponent } = remedies.find(({ kind }) => kind === 'nodes') ?? {};
    assert.deepEqual([purchases.map(({ component }) => component), untilComponent], [['tidb'], 'tikv']);
  });

  it('begin with the order, if that is due before a setting', () => {
    const { remedies, needs } = sized(filesOf({}));
    const nodes = remedies.find(({ kind }) => kind === 'nodes') ?? assert.fail();
    for (const kind of ['nodes', 'setting'] as const)
      assert.match(render(optionHeadline({ ...nodes, kind }, needs, today), 'en'), /order now/);
  });
});

describe('an order for a faster restore', () => {
  it('gives the goal, and the time that the present nodes take @all', () => {
    const { needs, durations } = sized(filesOf({ gbPerDay: 0 }, 'restore: 55 min'));
    const minutes = Math.round((durations.find(({ what }) => what === 'restore')?.ms.mid ?? 0) / 60_000);
    assert.match(
      needs.find(({ component }) => component === 'tikv')?.basis?.sentence ?? '',
      new RegExp(`\\b${minutes} min\\D+12 TiKV\\D+\\d+ min\\D+15 TiKV\\D+55 min\\b`),
    );
  });
});

describe('the loss for which size orders', () => {
  // The limit is 80 %. Without a zone, two thirds of the TiDB serve: 3 × 45 % ÷ 2 fits, and 3 × 70 % needs three left.
  const rows = [
    ['zone', 0.45, /^[^.]* one zone\.$/],
    ['host', 0.7, /^[^.]* one machine\.$/],
    [undefined, 0.45, / one machine\.\D* zone\D* no more\b/],
    [undefined, 0.7, / one machine\.\D* zone\D* 1 more TiDB\b/],
  ] as const;
  for (const [objective, tidb, expected] of rows)
    it(`is named with the objective ${objective} and TiDB at ${tidb}`, () =>
      assert.match(
        sized(filesOf({ objective, fill: 0.2, cpu: { tidb, tikv: 0.2 } })).plannedLoss ?? '',
        expected,
      ));
});

describe('the advice to keep room for a rack', () => {
  for (const state of ['Up', 'Down'])
    it(`is given only while all stores are up: one is ${state}`, () => {
      const files = rackedFiles(base).map((file) => ({
        ...file,
        text: file.text.replace('"Up"', `"${state}"`),
      }));
      const answer = survive(files, { today });
      assert.equal(answer.ok && answer.result.unaskedRepair !== undefined, state === 'Up');
    });
});
