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
  const workload = 'data ?, QPS ?';
  const machines = 'TiKV disk ?, TiKV machine ?, TiDB machine ?';
  /** The chips below the headlines, page after page. The reader answers all of a page. */
  const pages: Record<keyof typeof pasted, string[]> = {
    tiup: [`${workload}, zones of 3 PD and 3 TiDB ?`, machines],
    'shared machines': [workload, 'TiKV disk ?, TiKV machine ?'],
    'zones and racks': [`${workload}, zones of 5 PD and 3 TiDB ?`, machines],
    'one subnet': [`${workload}, zones of 3 PD and 3 TiDB ?`, machines],
    'no labels': [workload, machines],
    'all components': [
      `${workload}, zones of 3 PD, 3 TiDB and 2 TiFlash ?, TiCDC load ?`,
      `${machines}, TiCDC machine ?`,
    ],
    TidbCluster: [`${workload}, zones of the Nodes ?`, 'TiKV cores ?, TiDB Pod ?'],
    'Operator v2': [workload, 'TiKV Pod ?, TiDB Pod ?'],
    'Operator v2 without zones': [workload, 'TiKV Pod ?, TiDB Pod ?'],
    'TidbCluster without zones': [workload, 'TiKV cores ?, TiDB Pod ?'],
    'no PD': ['zones of 3 TiDB ?'],
    'only stores': [],
    import: ['zones of 3 PD and 3 TiDB ?'],
  };
  /** Where no key of the plan can help, the next step says what the file lacks. */
  const steps: Partial<typeof pages> = {
    'Operator v2 without zones': ['schedulePolicies'],
    'TidbCluster without zones': ['topologySpreadConstraints'],
    'no PD': ['pd_servers'],
    'only stores': ['pd_servers'],
  };
  for (const name of Object.keys(pasted) as (keyof typeof pasted)[])
    it(`lead from ${name} to verdicts of survive and size`, () => {
      let files: readonly InputFile[] = pasted[name]();
      let page = read(files);
      const seen: string[] = [];
      while (page.ranked.needed.length > 0 && seen.length < 4) {
        seen.push(page.ranked.needed.map(({ label }) => label).join(', '));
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
      for (const { outcome } of lacking ? [page.size] : [page.survival, page.size])
        assert.notEqual(outcome.status, 'unknown', outcome.headline);
    });

  it('leave no assumption that names a key of the plan, once all are answered', () => {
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
        .unsorted.filter(({ severity }) => severity === 'error')
        .map(({ code }) => code),
      [],
    );
  });
});
