import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import type { InputFile } from '#core/workspace/files';
import { answered, chipsIn, pasted, read } from './pasted';

/** Where one subnet says nothing, the reader knows the zones. */
const given = {
  'workload.data': '500 GB',
  ...Object.fromEntries(
    [18, 19, 28, 29, 38, 39].map((last) => [`hosts.10.1.1.${last}.labels.zone`, `z${Math.floor(last / 10)}`]),
  ),
};

describe('the chips for a firm answer', () => {
  const workload = 'workload.data, workload.qps';
  const machines = 'tikv.disk, tikv.memory, tidb.memory';
  /** The keys that a verdict lacks, page after page. The reader answers all of a page. */
  const pages: Record<keyof typeof pasted, string[]> = {
    tiup: [`hosts, ${workload}`, machines],
    'shared machines': [workload, 'tikv.disk, tikv.memory'],
    'zones and racks': [`hosts, ${workload}`, machines],
    'one subnet': [`hosts, ${workload}`, machines],
    'no labels': [workload, machines],
    'all components': [
      `hosts, ${workload}, workload.cdc`,
      `${machines}, ticdc.memory`,
      'observed.tiflashCpu',
    ],
    TidbCluster: [`sites, ${workload}`, 'tikv.cpu, tidb.memory'],
    'Operator v2': [workload, 'tikv.memory, tidb.memory'],
    'Operator v2 without zones': [workload, 'tikv.memory, tidb.memory'],
    'TidbCluster without zones': [workload, 'tikv.cpu, tidb.memory'],
    'no PD': ['hosts'],
    'only stores': [workload, 'tikv.disk, tikv.memory'],
    import: ['hosts, workload.qps', 'tikv.memory, tidb.memory'],
  };
  /** Where no key of the plan can help, the next step says what the file lacks. */
  const steps: Partial<typeof pages> = {
    'Operator v2 without zones': ['schedulePolicies'],
    'TidbCluster without zones': ['topologySpreadConstraints'],
    'no PD': ['pd_servers'],
    'only stores': ['pd_servers'],
  };
  for (const name of Object.keys(pasted) as (keyof typeof pasted)[])
    it(`lead from ${name} to verdicts of survive and size${['zones and racks', 'one subnet', 'Operator v2', 'TidbCluster without zones'].includes(name) ? ' @all' : ''}`, () => {
      let files: readonly InputFile[] = pasted[name]();
      let page = read(files);
      const seen: string[] = [];
      while (page.ranked.needed.length > 0 && seen.length < 4) {
        seen.push(page.ranked.needed.map(({ key }) => key.replace('hardware.', '')).join(', '));
        for (const { key } of page.ranked.needed) ({ files } = answered(files, key, given));
        page = read(files);
      }
      assert.deepEqual(seen, pages[name]);
      const lacking = steps[name];
      if (lacking)
        assert.deepEqual(
          page.survival.next.map(({ title }) => /`(\w+)`/.exec(title)?.[1]),
          lacking,
        );
      if (name === 'only stores')
        return assert.match(page.size.outcome.headline, /enough.*lists only stores/);
      for (const { outcome } of lacking ? [page.size] : [page.survival, page.size])
        assert.notEqual(outcome.status, 'unknown', outcome.headline);
    });

  it('leave no assumption that names a key of the plan, once all are answered @all', () => {
    let files: readonly InputFile[] = pasted['all components']();
    for (let [chip] = chipsIn(files); chip !== undefined; [chip] = chipsIn(files)) {
      const { key } = chip;
      ({ files } = answered(files, key, given));
      assert.ok(!chipsIn(files).some((one) => one.key === key), `${key} stays`);
    }
    const { survival, size } = read(files);
    const rests = [survival, size].flatMap(({ outcome }) => outcome.conditions.flatMap((one) => one.rests));
    const commands = /^(pd-ctl|tiup|kubectl) /;
    assert.deepEqual(
      rests.filter((source) => !commands.test(source)),
      [],
    );
    const asksForKey =
      /(set|give|add|replace|narrows?) .*\b(workload|hardware|observed)\b|assumed to have|not given/i;
    assert.deepEqual(
      [...survival.assumptions, ...size.assumptions].filter((text) => asksForKey.test(text)),
      [],
    );
    assert.deepEqual(
      analyse(files, { language: 'en' })
        .allFindings.filter(({ severity }) => severity === 'error')
        .map(({ code }) => code),
      [],
    );
  });
});
