import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { zoned } from '../../cluster-of';
import { outcome } from './outcome';

const today = zoned(3, 2);
const at = (version: string) => `# regionwise: version=${version}\n${today}`;

describe('the plan of a change', () => {
  const rows = [
    ['a comment', today, `# new\n${today}`, /^plan: $/],
    [
      'a store less in each zone, one zone at a time @all',
      zoned(3, 3),
      today,
      /^plan: (.*tiup cluster scale-in){3}.*prune/,
    ],
    [
      'a machine replaced @all',
      today,
      today.replace('10.0.1.2', '10.0.1.9'),
      /^plan: .*scale-out.*scale-in.*10\.0\.1\.2:20160/,
    ],
    ['a downgrade', at('v8.5.0'), at('v7.5.0'), /^refused: .*v7\.5\.0/],
    ['two stores for three replicas', today, zoned(2, 1), /^refused: .*(replicas|copies)/],
    ['an unknown version', at('v8.5.0'), at('v99.1.0'), /^unusable: .*v99\.1\.0 is not known/],
    ['another cluster', today, today.replaceAll('10.0.', '10.9.'), /^unusable: .*different clusters/],
    ['a broken old file', `${today}  - { host: [\n`, today, /^unusable: .*line \d+/],
  ] as const;
  it('also sets the variables at the top that only the rollback needs', () => {
    const files = (text: string) => [{ path: 'topology.yaml', text }];
    const answer = change({ today: files(zoned(3, 3)), wanted: files(today) }, { language: 'en' });
    assert.match(answer.ok ? answer.result.setup.join() : '', /export CLUSTER=.*export VERSION=/);
  });
  for (const [name, from, to, expected] of rows) it(name, () => assert.match(outcome(from, to), expected));
});
