import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { planKeys } from '#core/input/formats/plan/keys';

const page = readFileSync('docs/reference/plan.md', 'utf8');
const keysPage = readFileSync('docs/reference/plan-keys.md', 'utf8');

describe('the pages about plans', () => {
  it('name every key', () => {
    const names = planKeys.map(({ path }) => path.replaceAll('[]', '').split('.').at(-1) ?? '');
    const missing = [...new Set(names)].filter(
      (name) => name !== '*' && !new RegExp(`[.\`]${name}(\\[\\])?\``).test(keysPage),
    );
    assert.deepEqual(missing, []);
  });

  it('begin with a plan that has no mistake', () => {
    const text = /```yaml\n(.*?)```/s.exec(page)?.[1] ?? '';
    const { byFile } = analyse([{ path: 'topology.plan.yaml', text }], { language: 'en' });
    assert.deepEqual(byFile.get('topology.plan.yaml'), []);
  });
});
