import type { Rule as PdRule } from '../../engines/placement/model/rule';
import { exampleTopology, grid } from '../example';
import { domainName, topLevel } from '../locations';
import { listed } from '../messages';
import { ruleFile, rulePath } from '../placement-example';
import type { Rule } from '../rule';

const topology = exampleTopology({
  levels: 'az, host',
  pdConfig: ['replication.max-replicas: 4'],
  tikv: grid((az, n) => `az: az${az}, host: h${az}${n}`, 2, 3),
});

const rules = (constraints: string) =>
  ruleFile({
    count: '5',
    location_labels: '["az", "host"]',
    ...(constraints === '' ? {} : { label_constraints: constraints }),
  });

export const ruleTwoPlaces: Rule = {
  code: 'placement-rules/two-places',
  severity: 'warning',
  title: { en: 'Voters without constraints in two places', 'zh-cn': '两处之间未加约束的 voter' },
  why: {
    en: 'With an odd number of voters in two places, one place has a majority. Without constraints it is \
left open which one, and it may differ for each Region. The loss of either place then takes the quorum of \
some Regions.',
    'zh-cn':
      '奇数个 voter 分布在两处时，必有一处持有多数派；没有约束时由 PD 逐个 Region 决定在哪一处。任何一处故障都会使一部分 Region \
失去多数派。',
  },
  sources: ['https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment'],
  liveCheck: 'pd-ctl config placement-rules show',
  example: {
    path: rulePath,
    bad: rules(''),
    good: rules('[{"key": "az", "op": "in", "values": ["az1"]}]').replace('"count": 5', '"count": 3'),
    beside: { 'topology.yaml': topology },
  },
  check: function* (cluster, { locations }) {
    const top = topLevel(locations);
    if (top === undefined || !locations.complete) return;
    const domains = locations.domains(top);
    if (domains.length !== 2) return;
    for (const { rule, at } of cluster.placement?.ruleFiles.flatMap((file) => file.rules) ?? []) {
      if (!isUnconstrained(rule) || rule.count < 3) continue;
      yield {
        at,
        template: {
          en: '{count} voters without constraints over {places}: one of the two has {most}, a majority, \
and PD chooses which. Use constraints to say how many go where.',
          'zh-cn':
            '{count} 个没有约束的 voter 分布在 {places}：其中一处会有 {most} 个，即多数派，由 PD 决定在哪一处。请用约束写明各处的数量。',
        },
        args: {
          count: rule.count,
          most: Math.ceil(rule.count / 2),
          places: listed(domains.map((domain) => domainName(locations, domain))),
        },
      };
    }
  },
};

function isUnconstrained({ role, labelConstraints }: PdRule): boolean {
  return role === 'voter' && labelConstraints.every(({ key }) => key === 'engine');
}
