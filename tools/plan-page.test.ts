import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { planKeys } from '#core/input/formats/plan/keys';

/** docs/reference/plan.md describes every key of a plan, and its example is one. */
const page = readFileSync('docs/reference/plan.md', 'utf8');

describe('the page about plans', () => {
  it('has every key', () => {
    const names = planKeys.map(({ path }) => path.replaceAll('[]', '').split('.').at(-1) ?? '');
    const missing = [...new Set(names)].filter(
      (name) => name !== '*' && !new RegExp(`[.\`]${name}(\\[\\])?\``).test(page),
    );
    assert.deepEqual(missing, []);
  });

  it('begins with a plan that has no mistake', () => {
    const text = /```yaml\n(.*?)```/s.exec(page)?.[1] ?? '';
    const { byFile } = analyse([{ path: 'topology.plan.yaml', text }], { language: 'en' });
    assert.deepEqual(byFile.get('topology.plan.yaml'), []);
  });
});
