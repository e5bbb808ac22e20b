import { strict as assert } from 'node:assert';
import { render } from '#core/base';
import { readPasted } from '#core/input/import/read';
import { before, grown, peak, printed, type Values, valuesOf } from './statuses';

const bare = (values: Values) =>
  Object.entries(values)
    .map(([name, value]) => `${name}\t${String(value).replaceAll('\n', '\\n')}\n`)
    .join('');

function statusesIn(text: string) {
  const read = readPasted(text);
  assert.ok(read?.ok);
  return read.result.flatMap(({ statuses = [] }) => statuses);
}

describe('other forms of MySQL’s status', () => {
  for (const server of ['mysql-5.7.20', 'mysql-8.4.2', 'mariadb-10.11'])
    it(`reads two outputs of mysql -NB from ${server} like their tables`, () => {
      const outputs = [valuesOf(server), grown(valuesOf(server), peak)];
      const statuses = statusesIn(outputs.map(bare).join(''));
      assert.equal(statuses.length, 2);
      assert.deepEqual(statuses, statusesIn(outputs.map(printed).join('')));
    });

  it('names the differences of mysqladmin -r', () => {
    const read = readPasted(printed(before) + printed({ ...peak, Max_used_connections: 0 }));
    assert.match(read?.ok === false ? render(read.problem, 'en') : '', /without -r/);
  });
});
