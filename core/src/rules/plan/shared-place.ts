/** Reports machines that the plan puts in one place, and whose common failure takes a majority. */

import { breachesBeforeRepair } from '../../answers/conditions/breaches';
import { levelsFrom } from '../../answers/judge/asked-levels';
import { judgingLevels, modelsToJudge } from '../../answers/judge/losses';
import { tr } from '../../base/messages/message';
import { toEnd } from '../../base/steps';
import { isMachineLevel } from '../../input/cluster/level-names';
import { describeCluster } from '../../model/description/describe';
import { partName } from '../../model/results/names';
import { listed } from '../messages';
import { zoneMajority } from '../pd/zone-majority';
import type { Rule } from '../rule';

const messages = {
  pd: tr(
    'The PD members on {machines} fail together with {domain}, and PD then has no majority. Spread the members over more failure domains.',
  ),
  stores: tr(
    'The TiKV on {machines} fail together with {domain}, and can hold the majority of a Region’s replicas. Spread the stores, give them the label {key}, and list it in PD’s location-labels.',
  ),
};

export const sharedPlace: Rule = {
  code: 'plan/shared-place',
  severity: 'warning',
  title: tr('The plan file puts a majority on one host, or in one rack or zone'),
  facts: ['locationLabels', 'storeLabels'],
  check: function* (cluster, context) {
    const { plan } = context;
    // With an objective, `plan/objective-missed` reports the losses that matter.
    if (plan === undefined || plan.objectives.survive !== undefined) return;
    // The rules on labels cover the levels that PD knows, except for a host whose zone the plan leaves out.
    const known = cluster.replication.locationLabels.value.map((level) => level.toLowerCase());
    const isUnlisted = (key: string) => !known.includes(key.toLowerCase());
    const addsPlace = [...plan.hosts.values()].some(({ labels }) =>
      labels.some(({ key }) => isUnlisted(key) || (isMachineLevel(key) && labels.length < known.length)),
    );
    if (!addsPlace) return;
    const described = describeCluster(cluster, plan);
    const models = modelsToJudge(described, 'formulas');
    if (models === undefined) return;
    const [{ byRole, levels }] = models;
    const judged = levelsFrom(levels, undefined).filter(
      ({ level, isPlanned }) => isPlanned && (isUnlisted(level) || isMachineLevel(level)),
    );
    const losses = toEnd(judgingLevels(models, judged.reverse())).flatMap(({ level, losses }) =>
      losses.map(({ domains: [domain], after }) => ({ key: level.level, domain, after })),
    );
    for (const [role, condition] of [
      ['pd', 'pd'],
      ['stores', 'quorums'],
    ] as const) {
      if (role === 'pd' && [...zoneMajority.check(cluster, context)].length > 0) continue;
      const violations = losses.flatMap(({ key, domain, after }) => {
        const machines = [
          ...new Set(domain[role].flatMap((index) => byRole[role][index]?.machineName ?? [])),
        ];
        const label = machines
          .flatMap((machine) => plan.hosts.get(machine)?.labels ?? [])
          .findLast((one) => one.key.toLowerCase() === key.toLowerCase());
        const fails = breachesBeforeRepair(described, after).some(
          ({ what, status }) => what === condition && status === 'failed',
        );
        if (!fails || machines.length < 2 || label === undefined || (role === 'stores' && !isUnlisted(key)))
          return [];
        const args = { machines: listed(machines), domain: partName(domain.path, { withLevel: true }), key };
        return { at: label.valueAt, template: messages[role], args };
      });
      // The finest level comes first. The coarser ones would repeat it.
      yield* violations.slice(0, 1);
    }
  },
};
