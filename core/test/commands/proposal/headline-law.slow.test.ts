import { strict as assert } from 'node:assert';
import { compare } from '#core/index';
import { formatOutcome } from '#core/model/results/outcome';
import { width } from '#core/model/results/width';
import { inputFiles } from '../../answers/change/written';

const zones = [1, 2, 3];
const servers = (host: number) => zones.map((zone) => `{ host: 10.0.${zone}.${host} }`).join(', ');
const stores = zones.flatMap((zone) =>
  [11, 12].map(
    (host) =>
      `{ host: 10.0.${zone}.${host}, config: { server.labels: { zone: z${zone}, host: h${zone}${host} } } }`,
  ),
);
const hosts = zones.flatMap((zone) =>
  [1, 2].map((host) => `10.0.${zone}.${host}: { labels: { zone: z${zone} } }`),
);
const topology = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${servers(1)}]
tidb_servers: [${servers(2)}]
tikv_servers: [${stores.join(', ')}]
`;

/** Six stores of 2 TB in three zones. Each machine costs the same, so every edit of their number moves the bill. */
const filesOf = (used: number) =>
  inputFiles({
    'topology.yaml': topology,
    'topology.plan.yaml': `asOf: 2027-01-04
workload: { growth: 40 %/year, qps: 2000 }
observed: { storeUsed: ${used} %, otherFiles: 0 }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
hosts: { ${hosts.join(', ')} }
prices: { node: 100 USD/month }
`,
  });

describe('the verdict of compare', () => {
  // A repair needs the disks below 79 % with one store of six lost, so below 66 % with all up. Disks at 60 % get there
  // within a year. Three stores are twice as full as six: 84 % instead of 42 %, and 120 % instead of 60 %.
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [used: number, edit: string, language: 'en' | 'zh-cn', expected: RegExp, tag?: string])[] = [
    [60, 'add 3 tikv', 'en', /^✓ .* \w+ \d{4} instead of \w+ \d{4}\..* 300 USD more/],
    [60, 'add 1 tikv', 'en', /^▲ .*disk space.* TiKV (by|before) /],
    [60, 'add 3 tidb', 'en', /^▲ .*or without.* TiKV (by|before) /],
    [20, 'remove 3 tikv', 'en', /^▲ .*no longer repairs.*saves 300 USD/, ' @all'],
    [42, 'remove 3 tikv', 'en', /^✕ .*too little disk.* TiKV\./],
    [60, 'remove 3 tikv', 'en', /^✕ .*not fit/, ' @all'],
    [60, 'remove 3 tikv', 'zh-cn', /^✕ /],
    [20, 'replicas 1', 'en', /^✕ .*loses data.* one machine/],
  ];
  for (const [used, edit, language, expected, tag = ''] of rows)
    it(`names the cause of its mark after “${edit}” with disks at ${used} %, in ${language}${tag}`, () => {
      const answer = compare(filesOf(used), [], { edits: [edit], today: '2027-01-04', language });
      assert.ok(answer.ok);
      const { outcome, options } = answer.result;
      const { headline, status, reason } = outcome;
      const told = `${formatOutcome(outcome)}. ${reason}`;
      assert.match(told, expected);
      assert.ok(headline.length <= 80 && width(headline) <= 98 && !headline.endsWith('…'), headline);
      const last = options.at(-1);
      if (status === 'ok' || !last) return;
      const causes = [
        last.shortage?.short,
        ...(last.outcome.status === status && !last.shortage
          ? [last.cause, last.outcome.headline, last.outcome.short]
          : []),
        ...last.drawbacks.flatMap(({ what, text }) => (what === 'survival' ? text : [])),
      ];
      assert.ok(
        causes.some((cause) => cause && told.toLowerCase().includes(cause.toLowerCase())),
        told,
      );
      assert.doesNotMatch(headline, /but costs|但每月多花/);
    });
});
