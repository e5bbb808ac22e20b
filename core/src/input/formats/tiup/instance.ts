/**
 * Converts one item of a TiUP server section, such as `tikv_servers`, to an `Instance`. `InheritedValues` holds the
 * values that instances inherit from `global` and `server_configs`.
 */

import { present } from '../../../base/collections/present';
import { remembered, rememberedPair } from '../../../base/collections/remembered';
import type { Role } from '../../../base/facts/roles';
import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { asScalar, find, firstToken, mapAt, scalarAt } from '../../../base/text/tree/walk';
import {
  parseCpuQuota,
  parseReadableSize,
  parseSystemdBandwidth,
  parseSystemdSize,
} from '../../../base/units/bytes';
import type { Instance, Resources } from '../../cluster/cluster';
import { byDefault, fromFile, type Sourced, type ValueOrigin } from '../../cluster/source';
import type { ServerSection } from '../../schemas/tiup/field';
import { findPath } from '../keys';
import { readThrottles, throttleOf } from '../throttles';
import { withDirCapacities } from '../tiflash-capacity';
import { tiflashModeIn } from '../tiflash-mode';
import { decodeBool, decodeIntLeniently, isNull } from './decode';
import { mergeLabels, readLabels } from './labels';
import { type InheritedValues, labelPath } from './shared';
import { tiflashDataDir } from './tiflash-dirs';

/**
 * Returns the values that an item states itself. They are cached by YAML node, because a keystroke changes only one
 * item.
 */
const readOwnValues = rememberedPair((section: ServerSection, item: MapNode) => {
  const config = mapAt(item, 'config');
  const learnerConfig = mapAt(item, 'learner_config');
  const labelsKey = labelPath[section.role];
  const configLabels = labelsKey === undefined ? [] : readLabels(config, labelsKey, 'config');
  const isTiFlash = section.role === 'tiflash';
  return {
    item,
    section,
    host: textOf(find(item, 'host')?.value),
    port: portOf(item, section),
    name: textOf(find(item, 'name')?.value),
    // TiFlash reads its labels from `learner_config`, so labels under its `config` have no effect.
    labels: isTiFlash ? readLabels(learnerConfig, 'server.labels', 'learner-config') : configLabels,
    misplacedLabels: isTiFlash ? configLabels : [],
    config,
    learnerConfig,
    offlineMark: isTiFlash || section.role === 'tikv' ? offlineMarkOf(item) : undefined,
  };
});

type OwnValues = ReturnType<typeof readOwnValues>;

/** Reads an item, together with the values that it inherits. An item without a host is still an instance. */
export function readInstance(item: MapNode, section: ServerSection, inherited: InheritedValues): Instance {
  return instanceOf(inherited, readOwnValues(section, item));
}

/** Memoizes `makeInstance`. An unchanged item gives the same object, so that caches keyed by the instance stay valid. */
const instanceOf = rememberedPair(makeInstance);

function makeInstance(inherited: InheritedValues, ownValues: OwnValues): Instance {
  const { item, section } = ownValues;
  const host = ownValues.host?.value ?? '';
  const name = memberName(ownValues, section, host);

  return {
    role: section.role,
    section: section.name,
    id: `${host}:${ownValues.port.value}`,
    host: ownValues.host,
    port: ownValues.port,
    ...(name === undefined ? {} : { name }),
    labels: mergeLabels(ownValues.labels, inherited.labels.get(section.role) ?? []),
    misplacedLabels: mergeLabels(
      ownValues.misplacedLabels,
      inherited.misplacedLabels.get(section.role) ?? [],
    ),
    ...(section.role === 'tiflash' && {
      tiflashMode:
        tiflashModeIn(ownValues.config) ??
        tiflashModeIn(mapAt(inherited.serverConfigs, 'tiflash')) ??
        'coupled',
      storageDirs: tiflashDataDir(item).dirs,
    }),
    ...(ownValues.offlineMark && { offlineMark: ownValues.offlineMark }),
    inheritedDataDir: inherited.dataDir?.startsWith('/')
      ? `${inherited.dataDir}/${section.prefix}-${ownValues.port.value}`
      : undefined,
    resources: readResources(
      mapAt(item, 'resource_control'),
      inherited.globalResources,
      ownValues.config,
      mapAt(inherited.serverConfigs, section.role),
      section.role,
    ),
    place: item,
    // The token to underline in a finding about the whole instance.
    head: ownValues.host?.at ?? firstToken(item),
    node: item,
    config: ownValues.config,
    ...(ownValues.learnerConfig === undefined ? {} : { learnerConfig: ownValues.learnerConfig }),
  };
}

/** Returns the instance's `name`, or else the name that TiUP derives for members of PD and its services. */
function memberName(ownValues: OwnValues, section: ServerSection, host: string): Sourced<string> | undefined {
  if (ownValues.name !== undefined) return ownValues.name;
  const hasDerivedName = section.fields.some((field) => field.derived === 'member-name');
  if (!hasDerivedName || host === '') return undefined;
  return {
    value: `${section.memberPrefix ?? section.prefix}-${host}-${ownValues.port.value}`,
    origin: 'derived',
  };
}

function offlineMarkOf(item: MapNode): Place | undefined {
  const scalar = scalarAt(item, 'offline');
  return scalar !== undefined && decodeBool(scalar) === true ? find(item, 'offline')?.key : undefined;
}

/** Returns a non-empty scalar as text. TiUP accepts any scalar for a string. */
function textOf(node: YamlNode | undefined): Sourced<string> | undefined {
  const scalar = asScalar(node);
  if (scalar === undefined || isNull(scalar) || scalar.text === '') return undefined;
  return fromFile(scalar.text, scalar);
}

/** Returns the main port. Falls back to the section's default if the port is missing, zero or invalid. */
function portOf(item: MapNode, section: ServerSection): Sourced<number> {
  const scalar = scalarAt(item, section.mainPort);
  const value = scalar === undefined ? undefined : decodeIntLeniently(scalar);
  if (scalar !== undefined && value !== undefined && value !== 0) return fromFile(value, scalar);
  const fallback = section.fields.find((field) => field.name === section.mainPort)?.fallback;
  return byDefault(typeof fallback === 'number' ? fallback : 0);
}

/**
 * Returns an instance's resource limits. As in TiUP, its own `resource_control` overrides the global one key by key,
 * and its `config` overrides `sharedConfig`.
 */
function readResources(
  ownLimits: MapNode | undefined,
  globalLimits: MapNode | undefined,
  config: MapNode | undefined,
  sharedConfig: MapNode | undefined,
  role: Role,
): Resources {
  const limit = (key: string, parse: (text: string) => number | undefined) =>
    limitOf(ownLimits, key, parse, 'file') ?? limitOf(globalLimits, key, parse, 'global');
  const bandwidth = (key: string) => {
    const scalar = scalarAt(ownLimits, key) ?? scalarAt(globalLimits, key);
    return throttleOf(key, scalar, scalar && parseSystemdBandwidth(scalar.text));
  };
  const resources = present<Resources>({
    throttles: readThrottles(role, [config, sharedConfig], {
      read: bandwidth('io_read_bandwidth_max'),
      write: bandwidth('io_write_bandwidth_max'),
    }),
    cpuCores: limit('cpu_quota', parseCpuQuota),
    memoryBytes: limit('memory_limit', parseSystemdSize),
    diskBytes:
      readCapacity(config) ?? (role === 'tikv' ? sharedConfig && sharedCapacity(sharedConfig) : undefined),
  });
  return withDirCapacities(role, config, resources);
}

/** Memoizes the capacity in `server_configs`, because every store reads it. */
const sharedCapacity = remembered((config: MapNode) => readCapacity(config));

function limitOf(
  map: MapNode | undefined,
  key: string,
  parse: (text: string) => number | undefined,
  origin: ValueOrigin,
): Sourced<number> | undefined {
  const scalar = scalarAt(map, key);
  const value = scalar === undefined ? undefined : parse(scalar.text);
  return scalar === undefined || value === undefined ? undefined : { value, origin, at: scalar };
}

/**
 * Returns `raftstore.capacity`, the disk size that TiKV reports to PD. Returns undefined for 0, which means the whole
 * disk.
 */
function readCapacity(config: MapNode | undefined): Sourced<number> | undefined {
  const scalar = asScalar(findPath(config, 'raftstore.capacity')?.value);
  const value = scalar === undefined ? undefined : parseReadableSize(scalar.text);
  return scalar === undefined || !value ? undefined : { value, origin: 'file', at: scalar };
}
