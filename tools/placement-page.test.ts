import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { type SchedulerRow, schedulerCatalogue } from '#core/engines/placement/schedulers/catalogue';

/** docs/internals/placement.md lists PD's default schedulers as the catalogue has them. */
const page = readFileSync('docs/internals/placement.md', 'utf8');
const listed = page.split('\n').flatMap((line) => /^\| `.*?` \|.*?\|/.exec(line) ?? []);

function unasked({ defaults }: SchedulerRow): string {
  if (defaults === undefined) return 'no';
  if (defaults.since === 'v2.0.0') return 'always';
  return `from ${defaults.since}${defaults.until === undefined ? '' : ` until ${defaults.until.join(' and ')}`}`;
}

describe('the page about placement', () => {
  it('lists the schedulers of the catalogue', () =>
    assert.deepEqual(
      listed,
      schedulerCatalogue
        .filter(({ type, defaults }) => defaults !== undefined || type === 'evict-leader')
        .map((row) => `| \`${row.type}\` | ${unasked(row)} |`),
    ));
});
