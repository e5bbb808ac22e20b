import { strict as assert } from 'node:assert';
import { change, check, type InputFile, simulate, survive } from '#core/index';
import { resultOf } from '../../commands/standings/imports';
import { size } from '../../lazy-size/library';

/** The place of each PD, TiDB and TiKV machine as a letter, or `-` if the plan leaves it out. */
type Places = `${string} ${string} ${string}`;

/** Returns a cluster whose plan has these places on one level. With `isZoned`, the stores take three zones in turn. */
function filesOf(key: string, places: Places, isZoned: boolean, rest = ''): InputFile[] {
  const topology = isZoned ? ['server_configs: { pd: { replication.location-labels: [zone] } }'] : [];
  const hosts: string[] = [];
  for (const [at, role] of ['pd', 'tidb', 'tikv'].entries()) {
    topology.push(`${role}_servers:`);
    for (const [index, place] of [...(places.split(' ')[at] ?? '')].entries()) {
      const address = `10.0.0.${at + 1}${index}`;
      topology.push(`  - host: ${address}`);
      if (isZoned && role === 'tikv') topology.push(`    config: { server.labels: { zone: z${index % 3} } }`);
      if (place !== '-') hosts.push(`  ${address}: { labels: { ${key}: ${place} } }`);
    }
  }
  return [
    { path: 'topology.yaml', text: `${topology.join('\n')}\n` },
    { path: 'topology.plan.yaml', text: `hosts:\n${hosts.join('\n')}\n${rest}` },
  ];
}

describe('machines that the plan puts in one place', () => {
  // A landing runs the first key of each row.
  const rows: readonly (readonly [keys: string, places: Places, isZoned: boolean, harm?: RegExp])[] = [
    ['zone host', 'abc abc abc', false],
    ['host rack', 'abc abc abcabc', true],
    ['host zone', 'aab abc abc', false, /stop|majority/],
    ['rack', 'aab abc abc', true, /stop|majority/],
    ['rack', 'aa- --- ---', false, /stop|majority/],
    ['host', 'aa- --- ---', true, /stop|majority/],
    // Of the 20 ways to choose three of six stores, 4 use both stores of one place.
    ['host rack', 'abc abc abcabc', false, /20\s%/],
    // Each of the two stores holds half of its zone's copies.
    ['host', '--- --- aa----', true, /25\s%|quarter/],
  ];
  for (const [keys, places, isZoned, harm] of rows)
    for (const key of keys.split(' '))
      it(`fail together in every command: ${key} ${places}${isZoned ? ', with zones' : ''}${keys.startsWith(key) ? '' : ' @all'}`, () => {
        const files = filesOf(key, places, isZoned);
        const required = filesOf(key, places, isZoned, `objectives: { survive: ${key} }\n`);
        for (const { outcome } of [
          resultOf(survive(files)),
          resultOf(survive(files, { require: key === 'host' ? 'machine' : key })),
          resultOf(simulate(files, { fail: `${key}=a` })),
          resultOf(size(key === 'host' ? files : required)),
        ]) {
          assert.equal(outcome.status === 'failed', harm !== undefined, outcome.headline);
          assert.match(outcome.headline, harm ?? /./);
        }
        const codes = [files, required].flatMap((some) =>
          resultOf(check(some)).files.flatMap(({ findings }) => findings.map(({ code }) => code)),
        );
        assert.deepEqual(
          codes.filter((code) => /shared-place|objective-missed|zone-majority/.test(code)),
          harm ? ['plan/shared-place', 'plan/objective-missed'] : [],
        );
      });

  for (const key of ['host', 'rack', 'zone'])
    it(`make it a risk to add a second store to a ${key}`, () => {
      const result = resultOf(
        change(filesOf(key, 'abc abc abc', false), filesOf(key, 'abc abc abca', false)),
      );
      assert.match(JSON.stringify(result.risks), new RegExp(`\\b${key} a\\b`));
    });
});
