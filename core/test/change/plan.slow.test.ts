import { strict as assert } from 'node:assert';
import { change } from '#core/analysis/change';
import { render } from '#core/messages/message';
import { zoned } from '../cluster-of';

const today = zoned(3, 2);
const at = (version: string) => `# regionwise: version=${version}\n${today}`;

/** The commands of the plan, the reasons of a refusal, or the problem with the files. */
function outcome(from: string, to: string): string {
  const files = (text: string) => [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: 'workload: { data: 50 GB }\n' },
  ];
  const answer = change({ today: files(from), wanted: files(to) }, { language: 'en' });
  if (!answer.ok) return `unusable: ${render(answer.problem, 'en')}`;
  const { ok, steps, refused } = answer.result;
  return ok
    ? `plan: ${steps
        .flatMap(({ commands }) => commands)
        .join(' ')
        .replaceAll('\n', ' ')}`
    : `refused: ${refused.map(({ reason }) => reason).join(' ')}`;
}

describe('the plan of a change', () => {
  const rows = [
    ['a comment', today, `# new\n${today}`, /^plan: $/],
    ['more stores', today, zoned(3, 3), /^plan: .*10\.0\.3\.3.*tiup cluster scale-out/],
    [
      'a store less in each zone, one zone at a time',
      zoned(3, 3),
      today,
      /^plan: (.*tiup cluster scale-in){3}.*prune/,
    ],
    [
      'a machine replaced',
      today,
      today.replace('10.0.1.2', '10.0.1.9'),
      /^plan: .*scale-out.*scale-in.*10\.0\.1\.2:20160/,
    ],
    [
      'five replicas',
      today,
      zoned(3, 2, { 'replication.max-replicas': 5 }),
      /^plan: .*config set max-replicas 5/,
    ],
    ['an upgrade', at('v7.5.0'), at('v8.5.0'), /^plan: .*tiup cluster upgrade \S+ v8\.5\.0/],
    ['a downgrade', at('v8.5.0'), at('v7.5.0'), /^refused: .*v7\.5\.0/],
    ['two stores for three replicas', today, zoned(2, 1), /^refused: .*(replicas|copies)/],
    ['an unknown version', at('v8.5.0'), at('v99.1.0'), /^unusable: .*v99\.1\.0 is not known/],
    ['another cluster', today, today.replaceAll('10.0.', '10.9.'), /^unusable: .*different clusters/],
    ['a broken old file', `${today}  - { host: [\n`, today, /^unusable: .*line \d+/],
  ] as const;
  for (const [name, from, to, expected] of rows) it(name, () => assert.match(outcome(from, to), expected));
});
