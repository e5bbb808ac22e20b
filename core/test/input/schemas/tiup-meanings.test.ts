import { strict as assert } from 'node:assert';
import { translate } from '#core/base/messages/message';
import { global, monitored } from '#core/input/schemas/tiup/map-sections';
import { meaningOf } from '#core/input/schemas/tiup/meanings';
import { serverSections } from '#core/input/schemas/tiup/topology';

describe('the meanings of fields', () => {
  it('exist for every field of every section, in both languages', () => {
    const lacking = [global, monitored, ...serverSections].flatMap(({ name: section, fields }) =>
      fields
        .filter(({ name }) => {
          const said = meaningOf(section, name);
          return !said?.en.endsWith('.') || !translate(said, 'zh-cn').endsWith('。');
        })
        .map(({ name }) => `${section}.${name}`),
    );
    assert.deepEqual(lacking, []);
  });
});
