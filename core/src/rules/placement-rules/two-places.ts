import { tr } from '../../base/messages/message';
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
  title: tr('Voters without constraints in two places'),
  why: tr(
    'With an odd number of voters in two places, one place has a majority. Without constraints it is left open which one, and it may differ for each Region. The loss of either place then takes the quorum of some Regions.',
  ),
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
        template: tr(
          '{count} voters without constraints over {places}: one of the two has {most}, a majority, and PD chooses which. Use constraints to say how many go where.',
        ),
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
