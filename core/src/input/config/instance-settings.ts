/** Looks up a setting of an instance: its own value, or else the shared value, or else the version's default. */

import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Cluster, Instance } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { type ConfigComponent, configKey } from '../schemas/config/catalogue';
import { sharedConfig } from './component-maps';
import { configContextOf } from './maps';

/**
 * The lookups for one instance. `path` is a dotted key. A lookup returns undefined if the default depends on the
 * machine or the value is unreadable.
 */
export interface InstanceSettings {
  readonly version: string;
  /** Returns the value in the files, without falling back to the default. */
  readonly stated: (path: string) => string | undefined;
  /** Returns the value as text. */
  readonly word: (path: string) => string | undefined;
  /** Returns the items of a list as text. */
  readonly words: (path: string) => readonly string[];
  /** Returns a plain number, or a size in bytes. */
  readonly amount: (path: string) => number | undefined;
}

/** Returns a function that gives an instance's settings. Without an instance, that function gives the shared settings. */
export function instanceSettings(
  cluster: Cluster,
  component: ConfigComponent,
): (instance: Instance | undefined) => InstanceSettings {
  const { version } = configContextOf(cluster, component);
  const sharedSettings = sharedConfig(cluster, component);
  return (instance) =>
    settingsFrom(
      component,
      version,
      (path) => (findPath(asMap(instance?.config), path) ?? findPath(sharedSettings, path))?.value,
    );
}

/** Returns the settings of an instance for which no file sets anything. */
export function defaultSettings(component: ConfigComponent, version: string): InstanceSettings {
  return settingsFrom(component, version, () => undefined);
}

function settingsFrom(
  component: ConfigComponent,
  version: string,
  yamlNodeAt: (path: string) => YamlNode | undefined,
): InstanceSettings {
  const defaultAt = (path: string) => configKey(component, path)?.defaultIn(version) ?? undefined;
  const stated = (path: string) => asScalar(yamlNodeAt(path))?.text;
  return {
    version,
    stated,
    word: (path) => stated(path) ?? defaultAt(path)?.toString(),
    words: (path) =>
      asSequence(yamlNodeAt(path))?.items.map((item) => asScalar(item)?.text ?? '') ??
      [defaultAt(path) ?? []].flat().map(String),
    amount: (path) => amountIn(stated(path)) ?? amountIn(defaultAt(path)?.toString()),
  };
}

/** Parses a plain number, or a size in bytes. */
export function amountIn(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return /^\d{1,18}(\.\d+)?$/.test(text) ? Number(text) : parseReadableSize(text);
}
