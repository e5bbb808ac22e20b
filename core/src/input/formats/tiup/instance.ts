/** Converts one item of a server section to an `Instance`. */

import { present } from '../../../base/collections/present';
import { remembered, rememberedPair } from '../../../base/collections/remembered';
import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { asScalar, find, firstToken, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { parseCpuQuota, parseReadableSize, parseSystemdSize } from '../../../base/units/bytes';
import type { Instance, Resources } from '../../cluster/cluster';
import { byDefault, fromFile, type Origin, type Sourced } from '../../cluster/source';
import type { ServerSection } from '../../schemas/tiup/field';
import { findPath } from '../keys';
import { tiflashModeIn } from '../tiflash-mode';
import { isNull, meantInt } from './decode';
import { mergeLabels, readLabels } from './labels';
import { labelPath, type Shared } from './shared';
import { tiflashDataDir } from './tiflash-dirs';

/** Returns the values that an item states itself. They are cached by node, because a keystroke changes only one item. */
const readOwn = rememberedPair((section: ServerSection, item: MapNode) => {
  const config = mapAt(item, 'config');
  const learnerConfig = mapAt(item, 'learner_config');
  const path = labelPath[section.role];
  const underConfig = path === undefined ? [] : readLabels(config, path, 'config');
  const isTiFlash = section.role === 'tiflash';
  return {
    item,
    section,
    host: textOf(find(item, 'host')?.value),
    port: portOf(item, section),
    name: textOf(find(item, 'name')?.value),
    labels: isTiFlash ? readLabels(learnerConfig, 'server.labels', 'learner-config') : underConfig,
    misplacedLabels: isTiFlash ? underConfig : [],
    config,
    learnerConfig,
  };
});

type Own = ReturnType<typeof readOwn>;

/** Reads an item, with the values that it inherits from `shared`. An item without a host is still an instance. */
export function readInstance(item: MapNode, section: ServerSection, shared: Shared): Instance {
  return instanceOf(shared, readOwn(section, item));
}

/** The same item gives the same object, so that caches keyed by the instance stay valid. */
const instanceOf = rememberedPair(makeInstance);

function makeInstance(shared: Shared, own: Own): Instance {
  const { item, section } = own;
  const host = own.host?.value ?? '';
  const name = memberName(own, section, host);

  return {
    role: section.role,
    section: section.name,
    id: `${host}:${own.port.value}`,
    host: own.host,
    port: own.port,
    ...(name === undefined ? {} : { name }),
    labels: mergeLabels(own.labels, shared.labels.get(section.role) ?? []),
    misplacedLabels: mergeLabels(own.misplacedLabels, shared.misplacedLabels.get(section.role) ?? []),
    ...(section.role === 'tiflash' && {
      tiflashMode:
        tiflashModeIn(own.config) ?? tiflashModeIn(mapAt(shared.serverConfigs, 'tiflash')) ?? 'coupled',
      storageDirs: tiflashDataDir(item).dirs,
    }),
    resources: readResources(
      mapAt(item, 'resource_control'),
      shared.globalResources,
      own.config,
      section.role === 'tikv' ? mapAt(shared.serverConfigs, 'tikv') : undefined,
    ),
    place: item,
    head: own.host?.at ?? firstToken(item),
    node: item,
    config: own.config,
    ...(own.learnerConfig === undefined ? {} : { learnerConfig: own.learnerConfig }),
  };
}

function memberName(own: Own, section: ServerSection, host: string): Sourced<string> | undefined {
  if (own.name !== undefined) return own.name;
  const named = section.fields.some((field) => field.derived === 'member-name');
  if (!named || host === '') return undefined;
  return { value: `${section.memberPrefix ?? section.prefix}-${host}-${own.port.value}`, origin: 'derived' };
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
  const value = scalar === undefined ? undefined : meantInt(scalar);
  if (scalar !== undefined && value !== undefined && value !== 0) return fromFile(value, scalar);
  const fallback = section.fields.find((field) => field.name === section.mainPort)?.fallback;
  return byDefault(typeof fallback === 'number' ? fallback : 0);
}

/** Returns an instance's limits. As in TiUP, `own` overrides `global` key by key, and `config` overrides `sharedConfig`. */
function readResources(
  own: MapNode | undefined,
  global: MapNode | undefined,
  config: MapNode | undefined,
  sharedConfig: MapNode | undefined,
): Resources {
  const limit = (key: string, parse: (text: string) => number | undefined) =>
    limitOf(own, key, parse, 'file') ?? limitOf(global, key, parse, 'global');
  return present<Resources>({
    cpuCores: limit('cpu_quota', parseCpuQuota),
    memoryBytes: limit('memory_limit', parseSystemdSize),
    diskBytes: capacity(config) ?? (sharedConfig && sharedCapacity(sharedConfig)),
  });
}

/** The shared capacity is memoized, because every store reads it. */
const sharedCapacity = remembered((config: MapNode) => capacity(config));

function limitOf(
  map: MapNode | undefined,
  key: string,
  parse: (text: string) => number | undefined,
  origin: Origin,
): Sourced<number> | undefined {
  const scalar = scalarAt(map, key);
  const value = scalar === undefined ? undefined : parse(scalar.text);
  return scalar === undefined || value === undefined ? undefined : { value, origin, at: scalar };
}

/**
 * Returns `raftstore.capacity`, the disk size that TiKV reports to PD. Returns undefined for 0, which means the whole
 * disk.
 */
function capacity(config: MapNode | undefined): Sourced<number> | undefined {
  const scalar = asScalar(findPath(config, 'raftstore.capacity')?.value);
  const value = scalar === undefined ? undefined : parseReadableSize(scalar.text);
  return scalar === undefined || !value ? undefined : { value, origin: 'file', at: scalar };
}
