import { strict as assert } from 'node:assert';
import { parse, stringify } from 'yaml';
import type { Finding } from '#core/base/findings/finding';
import { applyEdits } from '#core/base/text/edit/edit';
import { analyse } from '#core/check/analyse';
import { check } from '#core/check/check';
import { exampleFiles } from '#core/check/example-files';
import type { RuleExample } from '#core/check/read-page';
import { baselineOf, withoutBaselineFindings } from '#core/present/baseline';
import { catalogue } from '#core/rules/catalogue';
import { pagesOf } from '../examples/pages';

const options = { language: 'en' } as const;

/** Returns a topology with one TiKV for each directory. */
const withDirs = (...dirs: readonly string[]) =>
  `pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers:\n${dirs
    .map((dir, index) => `  - host: 10.0.1.${index + 1}\n    data_dir: ${dir}\n`)
    .join('')}`;

const checked = (text: string) => check([{ path: 'topology.yaml', text }], options);

/** Returns the lines of each finding about `~`, counted from 1. */
const tildeLines = ({ files }: ReturnType<typeof checked>) =>
  files
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => code === 'tiup/tilde-dir')
    .map((finding) => [finding, ...finding.related].map(({ range }) => range.start.line + 1));

describe('a repeated mistake gives one finding', () => {
  const silenced = withDirs('~/a', '~/b', '~/c', '~/d').replace(
    '    data_dir: ~/a',
    '    # regionwise-disable-next-line tiup/tilde-dir\n$&',
  );
  for (const [name, text, lines] of [
    ['two places stay two findings', withDirs('~/a', '~/b', '/c'), [[4], [6]]],
    ['three places are one finding', withDirs('~/a', '~/b', '~/c'), [[4, 6, 8]]],
    ['a comment silences only its own place', silenced, [[7, 9, 11]]],
  ] as const) {
    it(name, () => assert.deepEqual(tildeLines(checked(text)), lines));
  }

  it('joins an unknown field across the items of a list', () => {
    const items = ['a', 'b', 'c'].map(
      (key) => `{ topologyKey: ${key}, whenUnsatisfiable: x, labelSelector: {} }`,
    );
    const text = `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nspec:\n  topologySpreadConstraints: [${items}]\n`;
    const found = checked(text).files[0]?.findings.filter(({ code }) => code === 'operator/unknown-field');
    assert.deepEqual(
      found?.map(({ related }) => related.length),
      [2, 2],
    );
  });

  describe('with a baseline', () => {
    const against = (before: string, now: string) => {
      const baseline = baselineOf(checked(before), (path) => path);
      const result = withoutBaselineFindings(
        checked(now),
        baseline,
        (path) => path,
        () => false,
      );
      return { lines: tildeLines(result), stale: result.baseline?.stale.length };
    };
    const three = withDirs('~/a', '~/b', '~/c');
    for (const [name, before, now, lines, stale] of [
      ['nothing is new', three, three, [], 0],
      ['a new place is reported alone', three, withDirs('~/a', '~/b', '~/c', '~/d'), [[10]], 0],
      ['single findings stay known once they are joined', withDirs('~/a', '~/b', '/c'), three, [[8]], 0],
      ['the others stay known once the first is corrected', three, withDirs('/a', '~/b', '~/c'), [], 1],
    ] as const) {
      it(name, () => assert.deepEqual(against(before, now), { lines, stale }));
    }
  });

  describe('the fix of a habit corrects every place, and brings no new error,', () => {
    const usual = ['tiup/port-conflict', 'labels/missing-level'];
    for (const code of usual)
      it(`for ${code}`, () =>
        assert.ok(checkedHabits(catalogue.filter((rule) => rule.code === code)).includes(code)));

    it('for each other rule @all', () =>
      assert.notDeepEqual(checkedHabits(catalogue.filter(({ code }) => !usual.includes(code))), []));
  });
});

/** Checks each fix of a habit in the multiplied examples of these rules, and returns its rule's code. */
function checkedHabits(rules: Parameters<typeof pagesOf>[0]): string[] {
  return pagesOf(rules).flatMap(({ code, example }) => {
    const text = multiplied(example.bad);
    const before = text === undefined ? [] : findings(example, text);
    const habits = before.filter((one) => one.code === code && one.related.some(({ isRepeat }) => isRepeat));
    return habits.flatMap(({ fixes }) =>
      fixes.map(({ edits }) => {
        const after = findings(example, applyEdits(text ?? '', edits));
        const isNew = (one: Finding) =>
          one.severity === 'error' && !before.some((old) => old.code === one.code);
        const left = after.filter((one) => one.code === code).length;
        const others = before.filter((one) => one.code === code).length - 1;
        assert.deepEqual([code, left, after.filter(isNew).map((one) => one.code)], [code, others, []]);
        return code;
      }),
    );
  });
}

function findings(example: RuleExample, text: string): readonly Finding[] {
  return analyse(exampleFiles(example, text), options).byFile.get(example.path) ?? [];
}

/** Returns a topology with three copies of each instance, on other machines. Other files give undefined. */
function multiplied(text: string): string | undefined {
  if (!/^\w+_servers:/m.test(text)) return undefined;
  const copies = (items: unknown) =>
    [0, 1, 2].flatMap((copy) => JSON.parse(JSON.stringify(items).replaceAll('"10.0.', `"10.${copy}.`)));
  const sections = Object.entries(parse(text)).map(([name, value]) => [
    name,
    name.endsWith('_servers') ? copies(value) : value,
  ]);
  return (/^# regionwise.*\n/m.exec(text)?.[0] ?? '') + stringify(Object.fromEntries(sections));
}
