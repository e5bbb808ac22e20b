/**
 * Runs our copy of the start-up validation of TiKV, PD and TiDB on all instances of a cluster. Here a "refusal" is a reason why
 * the server would not start, and each refusal becomes a violation. An instance's own settings override the shared
 * settings of its component. This code runs on every keystroke, so each distinct configuration is validated only once.
 */

import { once, remembered } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, resolve } from '../../base/text/tree/walk';
import type { Cluster, Resources } from '../../input/cluster/cluster';
import { sharedConfig } from '../../input/config/component-maps';
import { type ConfigMap, configContextOf } from '../../input/config/maps';
import { isBeforeCatalogue } from '../../input/config/setting';
import type { EffectiveConfig, ProcessHardware } from '../../input/config/validation/in-force';
import { pdChecks } from '../../input/config/validation/pd';
import { tidbChecks } from '../../input/config/validation/tidb';
import { tikvChecks } from '../../input/config/validation/tikv/checks';
import { tlsKeys } from '../../input/config/validation/tikv/security';
import {
  type RefusedConfig,
  refusals,
  type Validation,
  validate,
  validationOf,
} from '../../input/config/validation/validate';
import { decodeConfigScalar } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { configKey } from '../../input/schemas/config/catalogue';
import { hasTls } from '../../model/description/describe';
import type { RuleContext } from '../context';
import { podSetsOf } from '../k8s/pod-sets';
import { related } from '../messages';
import type { Violation } from '../rule';
import { programName } from './setting-checks';
import { changeFixes } from './value-fixes';

/** Returns the violations for one rule, given by its code. */
export function refusalsOf(code: string, cluster: Cluster, context: RuleContext): Violation[] {
  const reports =
    reportCache.get(context) ?? servers.flatMap((server) => validateMembers(server, cluster, context));
  reportCache.set(context, reports);
  return reports.filter((report) => report.code === code).map(({ violation }) => violation);
}

/** The refusals of all codes, for each context. A context belongs to one run over one cluster. */
const reportCache = new WeakMap<RuleContext, readonly Report[]>();

/** The violation for one refusal, with its rule's code and the configuration entry that it points to. */
interface Report {
  readonly code: string;
  readonly entry: ConfigEntry;
  readonly violation: Violation;
}

/** A program whose start-up validation is known. */
interface Server {
  readonly component: 'tikv' | 'pd' | 'tidb';
  readonly validation: () => Validation;
  readonly relevantEntriesOf: (map: MapNode) => RelevantEntries;
}

/** The entries (keys with their values) of one configuration map that the validation reads. */
interface RelevantEntries {
  readonly map: MapNode;
  readonly entries: readonly ConfigEntry[];
  /** The entries as one string, which is empty if there are none. Maps with the same text have the same refusals. */
  readonly text: string;
  /**
   * The last result for these entries, which is reused across keystrokes. `inputsKey` identifies the validation's
   * other inputs, such as the version and the hardware.
   */
  cache?: { readonly inputsKey: string; readonly refused: readonly RefusedConfig[]; placed?: PlacedReports };
}

/** The reports for cached refusals. Reports hold file positions, so they can go stale while the refusals stay valid. */
interface PlacedReports {
  /**
   * The shared entries, and the places where the files state the cores and the memory. A change makes the reports
   * stale.
   */
  readonly dependencies: readonly unknown[];
  readonly reports: readonly Report[];
}

function serverOf(component: Server['component'], checks: Validation['checks']): Server {
  const validation = once(() => validationOf(checks));
  const relevantEntriesOf = remembered((map: MapNode): RelevantEntries => {
    const entries = configEntries(map).filter(
      ({ key, value }) => value?.kind !== 'map' && validation().checksReading(key).length > 0,
    );
    return { map, entries, text: entries.map(({ key, value }) => `${key}=${textOf(value)}\n`).join('') };
  });
  return { component, validation, relevantEntriesOf };
}

/** Returns a scalar or a list of scalars as a string for cache keys. */
function textOf(node: YamlNode | undefined): string {
  const value = resolve(node);
  if (value?.kind === 'scalar') return `${value.style}:${JSON.stringify(value.text)}`;
  if (value?.kind !== 'sequence') return '';
  return `[${value.items.map((item) => (resolve(item)?.kind === 'scalar' ? textOf(item) : '')).join()}]`;
}

const servers: readonly Server[] = [
  serverOf('tikv', tikvChecks),
  serverOf('pd', pdChecks),
  serverOf('tidb', tidbChecks),
];

/** The unit of validation: an instance, or on Kubernetes a set of identical Pods. */
interface Member {
  readonly config?: YamlNode | undefined;
  readonly resources: Resources;
}

function membersOf({ component }: Server, cluster: Cluster, context: RuleContext): readonly Member[] {
  const instances = context.ofRole(component);
  if (cluster.kubernetes === undefined) return instances;
  return podSetsOf(cluster, component).map((set) => ({
    config: set.config,
    resources: instances.find(({ id }) => id === set.instances[0])?.resources ?? {},
  }));
}

/** Returns the hardware that the member's process sees. An unknown value is NaN. */
function machineOf({ resources }: Member): ProcessHardware {
  const memoryBytes = resources.memoryBytes?.value || Number.NaN;
  return {
    cores: resources.cpuCores?.value || Number.NaN,
    memoryBytes,
    leastMemoryBytes: memoryBytes || (resources.requestedMemoryBytes?.value ?? Number.NaN),
  };
}

/** Validates all members that run this server. Returns at most one report for each entry. */
function validateMembers(server: Server, cluster: Cluster, context: RuleContext): Report[] {
  const { component } = server;
  const nonEmptyEntriesOf = (map: MapNode | undefined) => {
    const relevant = map === undefined ? undefined : server.relevantEntriesOf(map);
    return relevant?.text === '' ? undefined : relevant;
  };
  const shared = nonEmptyEntriesOf(sharedConfig(cluster, component));
  const configContext = configContextOf(cluster, component);
  // Skip a version that is older than the catalogue of settings, because its keys and values may differ.
  if (isBeforeCatalogue({ component, ...configContext })) return [];
  // A fragment or a TiDB Operator 2 group does not show whether the cluster has TLS, so assume that it may.
  const mayHaveTls = cluster.fragment || cluster.kind === 'operator-v2' || hasTls(cluster);
  const sharedRefusalsCache = new Map<string, readonly RefusedConfig[]>();
  const refusalsCache = new Map<string, readonly RefusedConfig[]>();
  const reportByEntry = new Map<ConfigEntry, Report>();
  let previousMember: Member | undefined;
  let inputsKey = '';
  let previousEntries: RelevantEntries | undefined;
  for (const member of membersOf(server, cluster, context)) {
    const ownSettings = nonEmptyEntriesOf(asMap(member.config));
    // The result is cached on the member's own entries, or on the shared entries if it has none.
    const relevant = ownSettings ?? shared;
    if (relevant === undefined) continue;
    // Rebuild `inputsKey` only if the hardware changes. Skip a member that has the same hardware and the same entries
    // as the previous member.
    if (previousMember === undefined || !hasSameHardware(previousMember, member)) {
      previousMember = member;
      inputsKey = `${configContext.version} ${configContext.guessed} ${configContext.deployer} ${mayHaveTls} ${Object.values(machineOf(member))}\n${shared?.text ?? ''}\n`;
    } else if (relevant === previousEntries) continue;
    previousEntries = relevant;
    const effectiveConfigOf = (ownEntries = ownSettings?.entries ?? []) => {
      // The files' certificate paths do not count if the deployer overrides them. With TLS, the deployer sets all of
      // `tlsKeys`. Without TLS, TiUP removes them from an instance's own map.
      const isOverriddenByDeployer = ({ key, map }: ConfigEntry) =>
        tlsKeys.includes(key) &&
        (mayHaveTls || (configContext.deployer === 'tiup' && map === ownSettings?.map));
      const entries = [...(shared?.entries ?? []), ...ownEntries].filter(
        (entry) => !isOverriddenByDeployer(entry),
      );
      return effectiveConfig({ ...configContext, component, map: relevant.map }, machineOf(member), entries);
    };
    if (relevant.cache?.inputsKey !== inputsKey) {
      // The shared settings are validated alone first. After that, only the checks that read the member's own keys
      // run.
      const sharedRefusals =
        sharedRefusalsCache.get(inputsKey) ?? refusals(server.validation(), effectiveConfigOf([]));
      sharedRefusalsCache.set(inputsKey, sharedRefusals);
      const cacheKey = inputsKey + (ownSettings?.text ?? '');
      const refused =
        refusalsCache.get(cacheKey) ??
        validate(server.validation(), effectiveConfigOf(), {
          keys: ownSettings?.entries.map(({ key }) => key) ?? [],
          sharedFailures: sharedRefusals,
        });
      refusalsCache.set(cacheKey, refused);
      relevant.cache = { inputsKey, refused };
    }
    const { cache } = relevant;
    if (cache.refused.length === 0) continue;
    // Turn the refusals into reports, unless the cached reports still point at the right places.
    const dependencies = [shared, member.resources.cpuCores?.at, member.resources.memoryBytes?.at];
    if (
      cache.placed === undefined ||
      cache.placed.dependencies.some((old, index) => old !== dependencies[index])
    ) {
      const values = effectiveConfigOf();
      const mapOf = (entry: ConfigEntry) => ({
        ...values.config,
        map: ownSettings?.entries.includes(entry) ? ownSettings.map : (shared ?? relevant).map,
      });
      const reports = cache.refused.flatMap((refused) => {
        // A refusal can involve several keys. Report it at a key that the files set, preferably in the member's own
        // map.
        const entries = refused.keys.flatMap((key) => values.stated.get(key) ?? []);
        const reportedEntry = entries.find((entry) => ownSettings?.entries.includes(entry)) ?? entries[0];
        return reportedEntry === undefined ? [] : toReport(refused, reportedEntry, { values, member, mapOf });
      });
      cache.placed = { dependencies, reports };
    }
    for (const report of cache.placed.reports)
      if (!reportByEntry.has(report.entry)) reportByEntry.set(report.entry, report);
  }
  return [...reportByEntry.values()];
}

function hasSameHardware(a: Member, b: Member): boolean {
  return (
    a.resources.requestedMemoryBytes?.value === b.resources.requestedMemoryBytes?.value &&
    a.resources.cpuCores?.value === b.resources.cpuCores?.value &&
    a.resources.memoryBytes?.value === b.resources.memoryBytes?.value
  );
}

/** Returns the effective settings. Later entries win. Empty values and keys that the version lacks are skipped. */
function effectiveConfig(
  config: ConfigMap,
  machine: ProcessHardware,
  entries: readonly ConfigEntry[],
): EffectiveConfig {
  const entryByKey = new Map<string, ConfigEntry>();
  for (const entry of entries) {
    const { key, value } = entry;
    if (value === undefined || (value.kind === 'scalar' && decodeConfigScalar(value, config).type === 'null'))
      continue;
    if ((configKey(config.component, key)?.presence(config.version) ?? 'present') === 'present')
      entryByKey.set(key, entry);
  }
  return { config, machine, stated: entryByKey };
}

interface ValidatedMember {
  readonly values: EffectiveConfig;
  readonly member: Member;
  /** Returns the map that holds an entry: the member's own, or the shared one. */
  readonly mapOf: (entry: ConfigEntry) => ConfigMap;
}

const relatedMessages = {
  compared: tr('Compared with this.'),
  cores: tr('The cores that {program} sees.'),
  memory: tr('The memory that {program} sees.'),
};

/** Turns a refusal into a report at the entry `reportedEntry`. Other entries and hardware that it involves become related places. */
function toReport(
  refused: RefusedConfig,
  reportedEntry: ConfigEntry,
  { values, member, mapOf }: ValidatedMember,
): Report {
  const { check, machine: hardwareKind, severity } = refused;
  const program = programName(values.config.component);
  const others = refused.keys.flatMap((key) =>
    key === reportedEntry.key ? [] : (values.stated.get(key) ?? []),
  );
  const hardwarePlace =
    hardwareKind && member.resources[hardwareKind === 'cores' ? 'cpuCores' : 'memoryBytes']?.at;
  // A check with its own code is about one value, so underline the value unless it is empty. Otherwise underline the
  // key.
  const underlinesValue =
    check.code !== undefined &&
    reportedEntry.value?.kind === 'scalar' &&
    reportedEntry.value.to > reportedEntry.value.from;
  return {
    code: check.code ?? 'config/contradiction',
    entry: reportedEntry,
    violation: {
      at: underlinesValue ? reportedEntry.value : reportedEntry.pair.key,
      template: refused.template,
      args: { ...refused.args, program },
      ...(severity === undefined ? {} : { severity }),
      related: [
        ...others.map(({ pair }) => related(pair.key, relatedMessages.compared)),
        ...(hardwareKind && hardwarePlace
          ? [related(hardwarePlace, relatedMessages[hardwareKind], { program })]
          : []),
      ],
      fixes: (refused.changes ?? []).flatMap((change) => {
        const entry = values.stated.get(change.key);
        // Changing a shared setting affects all instances, so offer that only if the finding is on a shared setting.
        if (entry !== undefined && mapOf(entry).map !== mapOf(reportedEntry).map) return [];
        return changeFixes(change, entry, mapOf(reportedEntry));
      }),
    },
  };
}
