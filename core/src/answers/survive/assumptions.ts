import { type Language, message, render, type Template } from '../../base/messages/message';
import { loadAssumptions } from '../../model/capacity/load-assumptions';
import { unlistedLabels } from '../../model/description/failures/levels';
import { domainOf, type Node } from '../../model/description/nodes';
import type { RulePart } from './copies/rule-parts';
import { type AddAssumption, listed, nameOf } from './messages';
import type { SurvivalModel, SurvivalModels } from './model';
import { noteClasses, notePlacement } from './placement-assumptions';

const messages = {
  missing: {
    en: 'The cluster is incomplete. It has no {missing}.',
    'zh-cn': '集群不完整：缺少 {missing}。',
  },
  state: {
    en: 'No state of a running cluster was given, so PD uses the settings of this file and its default placement rules.',
    'zh-cn': '假设 PD 使用此文件中的配置，且除默认规则外没有其他放置规则：未提供运行中集群的状态。',
  },
  stateBesideRules: {
    en: 'No state of a running cluster was given, so PD uses the settings of this file.',
    'zh-cn': '假设 PD 使用此文件中的配置：未提供运行中集群的状态。',
  },
  running: {
    en: 'PD’s stores and settings come from the dumps ({what}).',
    'zh-cn': 'PD 的 store 与配置取自转储（{what}）。',
  },
  isolationIgnored: {
    en: 'isolation-level {level} is not one of the location-labels. PD refuses it, and it is ignored here.',
    'zh-cn': 'isolation-level {level} 不在 location-labels 中：PD 会拒绝该配置，此处不予考虑。',
  },
  labelsIgnored: {
    en: 'The labels {labels} are not among PD’s location-labels, so PD ignores them when it places copies. Regionwise uses them to tell what fails together.',
    'zh-cn':
      '标签 {labels} 不在 PD 的 location-labels 中：PD 放置副本时不考虑它们；此处仅用来说明哪些实例会同时故障。',
  },
  labelMissing: {
    en: '{stores} has no label {level}. PD treats it as in the same {level} as every other store. Since it \
may be in any, it counts as failed with each.',
    'zh-cn':
      '{stores} 没有标签 {level}：PD 视其与任何 store 处于同一 {level}；由于它可能位于任何 {level}，此处将其计入每个 {level} 的故障。',
  },
  levelMissing: {
    en: 'No store has a label {level}. PD cannot tell stores apart on that level, and its failures cannot be calculated.',
    'zh-cn': '没有 store 带有标签 {level}：PD 在该级别上无法区分任何 store，也无法回答该级别的故障。',
  },
  podsUnknown: {
    en: 'The labels {levels} come from the Kubernetes nodes and are not known here. Shares are those of a \
placement without them, the range covers any placement, and the loss of a whole {level} is not calculated.',
    'zh-cn':
      '标签 {levels} 来自 Kubernetes 节点，此处未知：比例按不含这些标签的放置计算，范围为任意放置可能的结果，整个 {level} 故障的后果无法回答。',
  },
  pods: {
    en: 'Every Pod is assumed to run on its own machine. Kubernetes chooses the machines later.',
    'zh-cn': '假设每个 Pod 运行在独立的机器上：实际由 Kubernetes 稍后决定。',
  },
  torn: {
    en: 'The stores of {machine} have different location labels. PD treats them as several places, but one \
failure takes them all down.',
    'zh-cn': '{machine} 上的 store 的位置标签不同：PD 视其为多个位置，但一次故障会使它们全部失效。',
  },
  caseDrift: {
    en: 'Values of {level} differ only in case. PD treats them as one place when it spreads copies, and as \
several for isolation-level. Here they fail together.',
    'zh-cn':
      '{level} 的取值仅大小写不同：PD 分散副本时视其为同一位置，而 isolation-level 视其为不同位置。此处假设它们同时故障。',
  },
  placeUnknown: {
    en: 'The {level} of {role} {names} is unknown, so it is not assumed to survive.',
    'zh-cn': '{role} {names} 所在的 {level} 未知，因此不假设其存活。',
  },
  noPd: {
    en: 'The file has no PD, so it is not known whether PD serves.',
    'zh-cn': '文件未列出 PD：无法判断 PD 能否服务。',
  },
  noTidb: {
    en: 'The file has no TiDB. It is assumed to serve.',
    'zh-cn': '文件未列出 TiDB：假设其可以服务。',
  },
  balancer: {
    en: 'Clients reach TiDB through a load balancer that skips failed servers and does not fail itself.',
    'zh-cn': '假设客户端通过负载均衡访问 TiDB，负载均衡会剔除故障的 TiDB 且自身不会故障。',
  },
  room: {
    en: 'The disk usage is unknown. The disks are assumed to have room for the rebuilt copies.',
    'zh-cn': '假设磁盘有空间容纳重建的副本：未对磁盘用量进行推演。',
  },
  microservices: {
    en: 'PD’s separate {roles} services are not counted.',
    'zh-cn': '未计入 PD 独立部署的 {roles} 服务。',
  },
} satisfies Record<string, Template>;

/** Everything that the answer takes for granted, a sentence each. */
export function assumptionsOf(models: SurvivalModels, language: Language): string[] {
  const lines: string[] = [];
  const note: AddAssumption = (template, args = {}) => {
    lines.push(render(message(template, args), language));
  };
  const model = models.main;
  const { cluster, where } = model;
  if (cluster.missing.length > 0) note(messages.missing, { missing: cluster.missing.join(', ') });
  if (cluster.dumps.length > 0) note(messages.running, { what: cluster.dumps.join(', ') });
  else if (cluster.standings.replicas !== 'unknown')
    note(cluster.ruleAssumptions.length === 0 ? messages.state : messages.stateBesideRules);
  lines.push(
    ...[...cluster.unknownFacts, ...cluster.commonAssumptions, ...cluster.ruleAssumptions].map((assumption) =>
      render(assumption, language),
    ),
  );
  noteClasses(models, note, language);
  notePlacement(model, note, language);
  noteLabels(model, note, language);
  noteLocations(model, note, language);
  if (where.pd.length === 0) note(messages.noPd);
  note(where.tidb.length === 0 ? messages.noTidb : messages.balancer);
  for (const { template, args } of loadAssumptions(cluster)) note(template, args);
  if (model.refill() === undefined) note(messages.room);
  const roles = ['tso', 'scheduling'].filter((role) => cluster.nodes.some((node) => node.role === role));
  if (roles.length > 0) note(messages.microservices, { roles: roles.join(', ') });
  return lines;
}

function noteLabels(model: SurvivalModel, note: AddAssumption, language: Language): void {
  const { cluster, where, levels } = model;
  const locationLabels = cluster.levels;
  if (cluster.refusedIsolation !== undefined)
    note(messages.isolationIgnored, { level: cluster.refusedIsolation });
  const unlisted = unlistedLabels(locationLabels, where);
  if (unlisted.length > 0 && cluster.standings.locationLabels !== 'unknown')
    note(messages.labelsIgnored, { labels: unlisted.join(', ') });
  const pods = where.stores.filter(({ address }) => address === undefined);
  const unknown = locationLabels.filter((level) => pods.some((node) => domainOf(node, level) === undefined));
  if (model.labelsUnknown)
    note(messages.podsUnknown, { levels: unknown.join(', '), level: unknown[0] ?? '' });
  if (pods.length > 0) note(messages.pods);
  for (const level of cluster.standings.storeLabels === 'unknown' ? [] : locationLabels) {
    const lacking = where.stores.filter((node) => {
      return node.address !== undefined && domainOf(node, level) === undefined;
    });
    if (lacking.length === 0) continue;
    if (lacking.length === where.stores.length) note(messages.levelMissing, { level });
    else note(messages.labelMissing, { stores: listed(lacking.map(idOf), language), level });
  }
  for (const [store] of model.tornMachines) {
    const machine = where.stores[store ?? -1]?.machineName;
    if (machine !== undefined) note(messages.torn, { machine });
  }
  for (const part of model.parts) {
    const isolated = levels.find(({ level }) => level === part.locations.levels[part.isolationIndex]);
    if (isolated !== undefined && hasCaseDrift(part)) note(messages.caseDrift, { level: isolated.level });
  }
}

/** Two values that are one place to PD's score and two to its isolation level. */
function hasCaseDrift({ locations, isolationIndex }: RulePart): boolean {
  const tuples = locations.values.map((values) => JSON.stringify(values.slice(0, isolationIndex + 1)));
  const folded = new Set(tuples.map((tuple) => tuple.toLowerCase()));
  return isolationIndex >= 0 && folded.size < new Set(tuples).size;
}

function noteLocations({ where, levels }: SurvivalModel, note: AddAssumption, language: Language): void {
  for (const kind of ['pd', 'tidb'] as const) {
    const stated = new Set<string>();
    for (const { level, domains } of levels) {
      const unknown = [...new Set(domains.flatMap(({ perhaps }) => perhaps[kind]))].sort((a, b) => a - b);
      const names = listed(
        unknown.flatMap((index) => nameOf(where[kind][index])),
        language,
      );
      // Who stands in no known zone stands in no known rack either.
      if (unknown.length === 0 || stated.has(names)) continue;
      stated.add(names);
      note(messages.placeUnknown, { role: kind === 'pd' ? 'PD' : 'TiDB', names, level });
    }
  }
}

function idOf({ id }: Node): string {
  return id;
}
