/** Runs TiKV's and PD's start-up validation on all instances of a cluster, once for each distinct configuration. */

import { once, remembered } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, resolve } from '../../base/text/tree/walk';
import type { Cluster, Resources } from '../../input/cluster/cluster';
import { sharedConfig } from '../../input/config/component-maps';
import { type ConfigMap, configContextOf } from '../../input/config/maps';
import { isBeforeCatalogue } from '../../input/config/setting';
import type { EffectiveConfig, Machine } from '../../input/config/validation/in-force';
import { pdChecks } from '../../input/config/validation/pd';
import { tikvChecks } from '../../input/config/validation/tikv/checks';
import { tlsKeys } from '../../input/config/validation/tikv/security';
import {
  type Refused,
  refusals,
  type Validation,
  validate,
  validationOf,
} from '../../input/config/validation/validate';
import { resolved } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { configKey } from '../../input/schemas/config/catalogue';
import { hasTls } from '../../model/description/describe';
import type { RuleContext } from '../context';
import { podSetsOf } from '../k8s/pod-sets';
import { related } from '../messages';
import type { Violation } from '../rule';
import { programName } from './judge';
import { changeFixes } from './value-fixes';

/** Returns the validation failures that the rule with this code reports. */
export function refusalsOf(code: string, cluster: Cluster, context: RuleContext): Violation[] {
  const all = byContext.get(context) ?? servers.flatMap((server) => judgeAll(server, cluster, context));
  byContext.set(context, all);
  return all.filter((found) => found.code === code).map(({ violation }) => violation);
}

/** The cached failures for each context. A context belongs to one run over one cluster. */
const byContext = new WeakMap<RuleContext, readonly Found[]>();

interface Found {
  readonly code: string;
  readonly entry: ConfigEntry;
  readonly violation: Violation;
}

interface Server {
  readonly component: 'tikv' | 'pd';
  readonly validation: () => Validation;
  readonly linesOf: (map: MapNode) => Lines;
}

/** The entries of a map that the validation reads. Maps with the same `text` give the same result. */
interface Lines {
  readonly map: MapNode;
  readonly entries: readonly ConfigEntry[];
  readonly text: string;
  /** The cached result for these entries, which is reused across keystrokes. `given` is the cache key. */
  last?: { readonly given: string; readonly refused: readonly Refused[]; placed?: Placed };
}

/** Findings with their positions. They stay valid while `nodes`, the shared settings and hardware values, are unchanged. */
interface Placed {
  readonly nodes: readonly unknown[];
  readonly found: readonly Found[];
}

function serverOf(component: Server['component'], checks: Validation['checks']): Server {
  const validation = once(() => validationOf(checks));
  const linesOf = remembered((map: MapNode): Lines => {
    const entries = configEntries(map).filter(
      ({ key, value }) => value?.kind !== 'map' && validation().readersOf(key).length > 0,
    );
    return { map, entries, text: entries.map(({ key, value }) => `${key}=${textOf(value)}\n`).join('') };
  });
  return { component, validation, linesOf };
}

function textOf(node: YamlNode | undefined): string {
  const value = resolve(node);
  if (value?.kind === 'scalar') return `${value.style}:${JSON.stringify(value.text)}`;
  if (value?.kind !== 'sequence') return '';
  return `[${value.items.map((item) => (resolve(item)?.kind === 'scalar' ? textOf(item) : '')).join()}]`;
}

const servers: readonly Server[] = [serverOf('tikv', tikvChecks), serverOf('pd', pdChecks)];

/** An instance, or the Pods of one set. */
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

function machineOf({ resources }: Member): Machine {
  const memoryBytes = resources.memoryBytes?.value || Number.NaN;
  return {
    cores: resources.cpuCores?.value || Number.NaN,
    memoryBytes,
    leastMemoryBytes: memoryBytes || (resources.requestedMemoryBytes?.value ?? Number.NaN),
  };
}

function judgeAll(server: Server, cluster: Cluster, context: RuleContext): Found[] {
  const { component } = server;
  const linesIn = (map: MapNode | undefined) => {
    const lines = map === undefined ? undefined : server.linesOf(map);
    return lines?.text === '' ? undefined : lines;
  };
  const shared = linesIn(sharedConfig(cluster, component));
  const judge = configContextOf(cluster, component);
  if (isBeforeCatalogue({ component, ...judge })) return [];
  // A fragment or a TiDB Operator 2 group does not show whether the cluster has TLS.
  const mayHaveTls = cluster.fragment || cluster.kind === 'operator-v2' || hasTls(cluster);
  const ofShared = new Map<string, readonly Refused[]>();
  const judged = new Map<string, readonly Refused[]>();
  const found = new Map<ConfigEntry, Found>();
  let machine: Member | undefined;
  let given = '';
  let before: Lines | undefined;
  for (const member of membersOf(server, cluster, context)) {
    const own = linesIn(asMap(member.config));
    const lines = own ?? shared;
    if (lines === undefined) continue;
    if (machine === undefined || !isSameMachine(machine, member)) {
      machine = member;
      given = `${judge.version} ${judge.guessed} ${judge.deployer} ${mayHaveTls} ${Object.values(machineOf(member))}\n${shared?.text ?? ''}\n`;
    } else if (lines === before) continue;
    before = lines;
    const valuesOf = (ownEntries = own?.entries ?? []) => {
      // With TLS, the deployer sets the three certificate paths. Without TLS, TiUP removes them from an instance's
      // own map.
      const isReplaced = ({ key, map }: ConfigEntry) =>
        tlsKeys.includes(key) && (mayHaveTls || (judge.deployer === 'tiup' && map === own?.map));
      const entries = [...(shared?.entries ?? []), ...ownEntries].filter((entry) => !isReplaced(entry));
      return inForce({ ...judge, component, map: lines.map }, machineOf(member), entries);
    };
    if (lines.last?.given !== given) {
      const below = ofShared.get(given) ?? refusals(server.validation(), valuesOf([]));
      ofShared.set(given, below);
      const text = given + (own?.text ?? '');
      const refused =
        judged.get(text) ??
        validate(server.validation(), valuesOf(), { keys: own?.entries.map(({ key }) => key) ?? [], below });
      judged.set(text, refused);
      lines.last = { given, refused };
    }
    const { last } = lines;
    if (last.refused.length === 0) continue;
    const nodes = [shared, member.resources.cpuCores?.at, member.resources.memoryBytes?.at];
    if (last.placed === undefined || last.placed.nodes.some((node, at) => node !== nodes[at])) {
      const values = valuesOf();
      const mapOf = (entry: ConfigEntry) => ({
        ...values.config,
        map: own?.entries.includes(entry) ? own.map : (shared ?? lines).map,
      });
      const all = last.refused.flatMap((refused) => {
        const entries = refused.keys.flatMap((key) => values.set.get(key) ?? []);
        const at = entries.find((entry) => own?.entries.includes(entry)) ?? entries[0];
        return at === undefined ? [] : placed(refused, at, { values, member, mapOf });
      });
      last.placed = { nodes, found: all };
    }
    for (const one of last.placed.found) if (!found.has(one.entry)) found.set(one.entry, one);
  }
  return [...found.values()];
}

function isSameMachine(a: Member, b: Member): boolean {
  return (
    a.resources.requestedMemoryBytes?.value === b.resources.requestedMemoryBytes?.value &&
    a.resources.cpuCores?.value === b.resources.cpuCores?.value &&
    a.resources.memoryBytes?.value === b.resources.memoryBytes?.value
  );
}

/** Returns the effective settings. Later entries win. Empty values and keys that the version lacks are skipped. */
function inForce(config: ConfigMap, machine: Machine, entries: readonly ConfigEntry[]): EffectiveConfig {
  const set = new Map<string, ConfigEntry>();
  for (const entry of entries) {
    const { key, value } = entry;
    if (value === undefined || (value.kind === 'scalar' && resolved(value, config).type === 'null')) continue;
    if ((configKey(config.component, key)?.presence(config.version) ?? 'present') === 'present')
      set.set(key, entry);
  }
  return { config, machine, set };
}

interface Judged {
  readonly values: EffectiveConfig;
  readonly member: Member;
  readonly mapOf: (entry: ConfigEntry) => ConfigMap;
}

const places = {
  compared: tr('Compared with this.'),
  cores: tr('The cores that {program} sees.'),
  memory: tr('The memory that {program} sees.'),
};

function placed(refused: Refused, at: ConfigEntry, { values, member, mapOf }: Judged): Found {
  const { check, machine, severity } = refused;
  const program = programName(values.config.component);
  const others = refused.keys.flatMap((key) => (key === at.key ? [] : (values.set.get(key) ?? [])));
  const source = machine && member.resources[machine === 'cores' ? 'cpuCores' : 'memoryBytes']?.at;
  const isValue = check.code !== undefined && at.value?.kind === 'scalar' && at.value.to > at.value.from;
  return {
    code: check.code ?? 'config/contradiction',
    entry: at,
    violation: {
      at: isValue ? at.value : at.pair.key,
      template: refused.template,
      args: { ...refused.args, program },
      ...(severity === undefined ? {} : { severity }),
      related: [
        ...others.map(({ pair }) => related(pair.key, places.compared)),
        ...(machine && source ? [related(source, places[machine], { program })] : []),
      ],
      fixes: (refused.changes ?? []).flatMap((change) => {
        const entry = values.set.get(change.key);
        // Changing a shared setting affects all instances, so offer that only if the finding is on a shared setting.
        if (entry !== undefined && mapOf(entry).map !== mapOf(at).map) return [];
        return changeFixes(change, entry, mapOf(at));
      }),
    },
  };
}
