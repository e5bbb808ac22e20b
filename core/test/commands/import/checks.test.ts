import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { render } from '#core/base/messages/message';
import { addDays } from '#core/base/units/day';
import { type UpdateOptions, updateImport } from '#core/commands/import/update';

const topology = readFileSync('samples/quarterly/topology.yaml', 'utf8');
const today = '2027-03-01';
const stores = ['1.11', '1.12', '2.11', '2.12', '3.11', '3.12'].map((end) => `10.0.${end}:20180`);
const each = (name: (at: number) => string, length = 6) => Array.from({ length }, (_, at) => name(at));

/** Returns 31 days up to today. `gbOf` gives one cell, and by default all columns end at 6 TB together. */
function csv(
  names: readonly string[],
  gbOf = (ago: number, _column: number) => (6000 - 3 * ago) / names.length,
) {
  const rows = each(
    (ago) => [addDays(today, -ago), ...names.map((_, at) => gbOf(ago, at) * 1e9 || '')].join(),
    31,
  );
  return `date,${names.join()}\n${rows.join('\n')}\n`;
}

const planOf = (amount: string) =>
  `asOf: 2027-02-09\nworkload:\n  sizeOnDisk: ${amount}\n  growthOnDisk: 3 GB/day\nhardware:\n  tikv: { disk: 2 TB }\n`;
const imported = ' # CSV, 2027-02-09: the last total of the used space';

function update(
  given: Record<string, string>,
  plan = planOf('5.94 TB'),
  options: Partial<UpdateOptions> = {},
  own = topology,
) {
  const filesOf = (texts: Record<string, string>) =>
    Object.entries(texts).map(([path, text]) => ({ path, text }));
  const files = filesOf({ 'prod.yaml': own, 'prod.plan.yaml': plan });
  const answer = updateImport({ topology: 'prod.yaml', files }, filesOf(given), {
    language: 'en',
    today,
    ...options,
  });
  if (!answer.ok) return { said: `refused: ${render(answer.problem, 'en')}`, plan: {} };
  const { outcome, warnings } = answer.result.result;
  return {
    said: `${outcome.status}: ${outcome.headline}. ${warnings.join(' ')}`,
    plan: parse(String(answer.result.files[0]?.text)),
  };
}

describe('the stores of a history', () => {
  for (const [names, said] of [
    [stores, /^ok/],
    [stores.map((one) => one.replace('20180', '20160-store-1')), /^ok/],
    [stores.map((one) => one.replace(':20180', '')), /^ok/],
    [each((at) => `kv${at}.example.com:20180`), /^ok/],
    [['z1', 'z2', 'z3'], /^ok/],
    [each((at) => `Zone ${at + 1}`, 3), /^ok/],
    [
      each((at) => `10.9.1.${at}:20180`),
      /^refused: .*another cluster. It has 10.9.1.0:20180, .* 10.0.1.11:20160.*--force/,
    ],
    [stores.map((one) => one.replace('20180', '20181')), /^refused: .*another cluster/],
    [stores.slice(0, 5), /^refused: .*5 of the 6 stores, and lacks 10.0.3.12:20160\. Export all/],
    [['z1', 'z2'], /^refused: .*no column for the stores in z3/],
  ] as const)
    it(`give ${said} for ${names[0]} and ${names.length - 1} more`, () =>
      assert.match(update({ 'a.csv': csv(names) }).said, said));

  it('may have an empty column for a store that the cluster no longer has', () => {
    const text = csv([...stores, '10.0.3.13:20180'], (ago, at) => (at < 6 ? 1000 - ago / 2 : 0));
    assert.match(update({ 'a.csv': text }).said, /^ok/);
  });

  it('need no column for a store on order', () => {
    const ordered = topology.replace('tikv_servers:\n', '$&  - host: new-tikv-1.invalid\n');
    assert.doesNotMatch(update({ 'a.csv': csv(stores) }, undefined, {}, ordered).said, /refused|columns/);
  });

  // Whether or not PD has rebuilt its replicas, six stores held about 6 TB.
  for (const others of [1000, 1200])
    it(`may include one that died a week ago, while the others have ${others} GB`, () => {
      const { said, plan } = update({ 'a.csv': csv(stores, (ago, at) => (ago >= 7 ? 1000 : at && others)) });
      assert.match(said, /^warning: .*no values of 10.0.1.11:20180 after 22 February/);
      assert.equal(plan.workload.sizeOnDisk, '6 TB');
    });

  for (const [names, said] of [
    [stores.slice(1), /^ok/],
    [each((at) => `10.9.1.${at}:20180`), /^refused: Prometheus seems to be of another cluster/],
    [each((at) => `basic-tikv-${at}`, 3), /^refused: Prometheus has only 3 of the 6 stores/],
  ] as const)
    it(`give ${said} from Prometheus`, () => {
      const days = Array.from({ length: 9 }, (_, at) => ({
        date: addDays(today, at - 8),
        bytes: 6e12 - 3e9 * (8 - at),
      }));
      const history = { days, lastBytes: 6e12, parts: names.map((name) => ({ name, lastDate: today })) };
      assert.match(update({}, undefined, { parts: [{ history }] }).said, said);
    });
});

describe('the amount of a history', () => {
  // With 7.8 TB, an order is due.
  const slip = csv(['used'], (ago) => (ago ? 7900 - 3 * ago : 790));
  for (const [name, history, amount, force, said] of [
    [
      'a quarter below an imported one',
      csv(['used'], () => 5700),
      `7.8 TB${imported}`,
      false,
      /^refused: .*5.7 TB for 9 February 2027, but the plan file has 7.8 TB.*--force/,
    ],
    ['a quarter above an imported one', csv(['used']), `4 TB${imported}`, false, /^refused/],
    [
      'a fifth below an imported one',
      csv(['used'], (ago) => 6270 - 3 * ago),
      `7.8 TB${imported}`,
      false,
      /^ok: The planned order can wait/,
    ],
    [
      'forced',
      csv(['used'], () => 1000),
      `7.8 TB${imported}`,
      true,
      /^warning: The history does not fit.*has 7.8 TB/,
    ],
    [
      'below a typed one',
      csv(['used'], () => 1000),
      '7.8 TB',
      false,
      /^warning: The history does not fit.*has 7.8 TB/,
    ],
    [
      'a slip in the last row',
      slip,
      `7.8 TB${imported}`,
      false,
      /^warning: The history does not fit.*fell from 7.89 TB to 790 GB/,
    ],
  ] as const)
    it(`gives ${said} if it is ${name}`, () =>
      assert.match(update({ 'a.csv': history }, planOf(amount), { force }).said, said));
});

describe('the available space', () => {
  // Six disks of 2 TB have 1 TB used and 880 GB available, which leaves 120 GB.
  const available = csv(stores, (ago) => 880 + ago);
  const perStore = [...stores.map((one) => `${one} used`), ...stores.map((one) => `${one} available`)];
  for (const [name, given, expected] of [
    [
      'a column',
      { 'a.csv': csv(['Used', 'Free'], (ago, at) => (at ? 5280 + 3 * ago : 6000 - 3 * ago)) },
      '120 GB',
    ],
    [
      'a column for each store',
      { 'a.csv': csv(perStore, (ago, at) => (at > 5 ? 880 + ago : 1000 - ago)) },
      '120 GB',
    ],
    ['a second export', { 'Available size-data-2027-03-01.csv': available, 'a.csv': csv(stores) }, '120 GB'],
    [
      'all the rest',
      { 'a.csv': csv(['Used', 'Free'], (ago, at) => (at ? 6000 + 3 * ago : 6000 - 3 * ago)) },
      '0 B',
    ],
    [
      'more than the disks have',
      { 'a.csv': csv(['Used', 'Free'], (ago, at) => (at ? 9000 : 6000 - 3 * ago)) },
      undefined,
    ],
  ] as const)
    it(`gives other files of ${expected} as ${name}`, () => {
      const { workload, observed } = update(given).plan;
      assert.deepEqual([workload.sizeOnDisk, observed?.otherFiles], ['6 TB', expected]);
    });
});
