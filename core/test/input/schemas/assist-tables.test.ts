import { strict as assert } from 'node:assert';
import { newestLts } from '#core/base/facts/versions';
import { configComponents, configKey } from '#core/input/schemas/config/catalogue';
import { chineseOf } from '#core/input/schemas/config/chinese';
import { commonConfigKeys } from '#core/input/schemas/config/usual-keys';

describe('tables of configuration keys for writers', () => {
  for (const component of configComponents) {
    it(`${component}: every usual key is known to the newest release and described in Chinese`, () => {
      for (const key of commonConfigKeys[component]) {
        const known = configKey(component, key);
        assert.ok(known, key);
        assert.equal(known.deprecated(newestLts), undefined, key);
        if (component !== 'tiproxy') assert.equal(known.presence(newestLts), 'present', key);
        assert.ok(known.meaning !== undefined && chineseOf(known.meaning) !== undefined, key);
      }
    });
  }
});
