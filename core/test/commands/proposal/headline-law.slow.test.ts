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
  const rows: readonly (readonly [used: number, edit: string, expected: RegExp])[] = [
    [
      20,
      'add 3 tikv',
      /^✓ The proposal lasts until \w+ \d+ instead of \w+ \d+\. .*But it costs 300 USD more a month\./,
    ],
    [
      60,
      'add 3 tikv',
      /^✓ The proposal lasts until \w+ \d+ instead of \w+ \d+\. .*But it costs 300 USD more a month\./,
    ],
    [60, 'add 1 tikv', /^▲ .*needs more disk space on TiKV (by|before) /],
    [
      60,
      'add 3 tidb',
      /^▲ .*With or without this change, the cluster needs more disk space on TiKV (by|before) /,
    ],
    [20, 'remove 3 tikv', /^▲ The proposal no longer repairs a lost store\. .*saves 300 USD a month\.$/],
    [42, 'remove 3 tikv', /^✕ .*has too little disk space on TiKV\./],
    [60, 'remove 3 tikv', /^✕ .*With this change, the data does not fit on the disks/],
    [20, 'replicas 1', /^✕ The proposal loses data for good if one machine is lost\./],
  ];
  for (const [used, edit, expected] of rows)
    for (const language of ['en', 'zh-cn'] as const)
      it(`names the cause of its mark after “${edit}” with disks at ${used} %, in ${language}`, () => {
        const answer = compare(filesOf(used), [], { edits: [edit], today: '2027-01-04', language });
        assert.ok(answer.ok);
        const { outcome, options } = answer.result;
        const { headline, status, reason } = outcome;
        const told = `${formatOutcome(outcome)}. ${reason}`;
        if (language === 'en') assert.match(told, expected);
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
