import { type Template, tr } from '../../base/messages/message';
import type { MapNode, Pair, YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence, find } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { askedCompanions } from '../../model/sizing/companions';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { hasTiflashQueries, tiflashMeasures } from '../../model/sizing/tiflash/queries';
import type { RuleContext } from '../context';
import { removalFix } from '../messages';
import type { Rule } from '../rule';
import { idleHardware } from './idle-hardware';
import { idlePairs } from './idle-pairs';
import { type IdleKey, reasons } from './idle-reasons';
import { levelNamed } from './voters';

export const idleKey: Rule = {
  code: 'plan/idle-key',
  severity: 'information',
  title: tr('A key of the plan that changes no answer'),
  check: function* (cluster, context) {
    if (context.plan === undefined) return;
    const facts = factsOf(cluster, context.plan, context);
    const stated = new Set<Pair>();
    const idle = [
      ...idleKeys(facts),
      ...idleZone(cluster, context.plan),
      ...idlePairs(cluster, context.plan),
      ...idleHardware(cluster, context.plan),
    ];
    for (const { path, reason, other = '', unless = '' } of idle) {
      const map = mapBelow(context.plan.root, path.slice(0, -1));
      const key = String(path.at(-1));
      const pair = find(map, key);
      if (map === undefined || pair === undefined || stated.has(pair) || find(map, unless) !== undefined)
        continue;
      stated.add(pair);
      const isSurvive = reason === reasons.survive;
      yield {
        at: isSurvive ? (asScalar(pair.value) ?? pair.key) : pair.key,
        severity: isSurvive ? 'warning' : 'information',
        template: reason,
        args: {
          key: path.join('.'),
          other,
          name: names[key.replace(/Memory$/, '')] ?? key,
          level: asScalar(pair.value)?.text ?? key,
        },
        fixes: removalFix(map, key),
      };
    }
  },
};

const names: Readonly<Record<string, string>> = {
  tidb: 'TiDB',
  tikv: 'TiKV',
  pd: 'PD',
  tiflash: 'TiFlash',
  tiproxy: 'TiProxy',
  ticdc: 'TiCDC',
  monitoring: 'Prometheus',
};

interface Facts {
  readonly plan: Plan;
  readonly has: (role: string) => boolean;
  /** True if TiFlash has separate Write and Compute Nodes, with its data in S3. */
  readonly hasS3: boolean;
  /** Returns true if the name means the machines, or one of the cluster's label keys. */
  readonly hasLevel: (name: string) => boolean;
}

function factsOf(cluster: Cluster, plan: Plan, { ofRole }: RuleContext): Facts {
  const labels = [...new Set(cluster.instances.flatMap((instance) => instance.labels.map(({ key }) => key)))];
  const levels = [...labels, ...cluster.replication.locationLabels.value];
  const asked: readonly string[] = [...askedCompanions(plan), ...(hasTiFlashTables(plan) ? ['tiflash'] : [])];
  return {
    plan,
    has: (role) => cluster.instances.some((instance) => instance.role === role) || asked.includes(role),
    hasS3: ofRole('tiflash').some(({ tiflashMode }) => tiflashMode === 'write' || tiflashMode === 'compute'),
    hasLevel: (name) => isMachineLevel(name) || levelNamed(levels, name) !== undefined,
  };
}

function idleZone(cluster: Cluster, plan: Plan): IdleKey[] {
  const isIdle =
    plan.workload.zone && describeCluster(cluster, plan).demand.subject.application === undefined;
  return isIdle ? [{ path: ['workload', 'zone'], reason: reasons.noServer }] : [];
}

function mapBelow(root: YamlNode | undefined, path: IdleKey['path']): MapNode | undefined {
  let node = root;
  for (const step of path)
    node = typeof step === 'number' ? asSequence(node)?.items[step] : find(asMap(node), step)?.value;
  return asMap(node);
}

function idleKeys({ plan, has, hasS3, hasLevel }: Facts): IdleKey[] {
  const { workload, observed, objectives, failures } = plan;
  const idle: IdleKey[] = [];
  const add = (isIdle: boolean, section: string, key: string, reason: Template) => {
    if (isIdle) idle.push({ path: [section, key], reason });
  };
  for (const role of Object.keys(names)) {
    for (const section of ['hardware', 'prices']) add(!has(role), section, role, reasons.role);
    add(!has(role), 'observed', `${role}Memory`, reasons.role);
  }
  for (const key of ['catalogue', 'sharing', 'environment'])
    idle.push({ path: [key], reason: reasons.onlyDesign });
  add(true, 'objectives', 'budget', reasons.onlyDesign);
  add(!hasS3 && !keepsBackups(plan), 'prices', 's3', reasons.s3);
  add(!hasS3, 'schedule', 'computeNodes', reasons.compute);
  add(!hasLevel('zone') && !hasLevel('region'), 'prices', 'traffic', reasons.traffic);
  const { survive } = objectives;
  const namesLevel = survive?.unit === 'machine' || survive?.unit === 'domain';
  add(namesLevel && !hasLevel(survive.value), 'objectives', 'survive', reasons.survive);
  for (const level of failures.levels.keys()) {
    add(level !== 'disk' && !hasLevel(level), 'failures', level, reasons.level);
  }
  for (const level of ['zone', 'region']) add(!hasLevel(level), 'network', level, reasons.level);
  for (const [key] of tiflashMeasures) add(!has('tiflash'), 'observed', key, reasons.noTiflash);
  add(!has('tiflash'), 'workload', 'analytics', reasons.noTiflash);
  const isMeasured = hasTiflashQueries(plan);
  add(
    !isMeasured && workload.cdc === undefined && workload.qps === undefined && observed.qps === undefined,
    'workload',
    'qpsGrowth',
    reasons.noQps,
  );
  const hasCpu = observed.tidbCpu !== undefined || observed.tikvCpu !== undefined;
  add(!hasCpu && workload.qps !== undefined, 'observed', 'qps', reasons.noCpu);
  return idle;
}
