/** Single settings of an instance: its own, else the shared one, else the default of its version. */

import { asMap, asScalar, asSequence } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Cluster, Instance } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { type ConfigComponent, configKey } from '../schemas/config/catalogue';
import { sharedConfig } from './component-maps';
import { judgedBy } from './maps';

/** Each answers nothing where the default depends on the machine, or the value cannot be read. */
export interface InstanceSettings {
  readonly version: string;
  /** What a file says, without the default. */
  readonly stated: (path: string) => string | undefined;
  readonly word: (path: string) => string | undefined;
  readonly words: (path: string) => readonly string[];
  /** A plain number, or a size in bytes. */
  readonly amount: (path: string) => number | undefined;
}

/** Without an instance, the shared settings of the component. */
export function instanceSettings(
  cluster: Cluster,
  component: ConfigComponent,
): (instance: Instance | undefined) => InstanceSettings {
  const { version } = judgedBy(cluster, component);
  const shared = sharedConfig(cluster, component);
  const fallback = (path: string) => configKey(component, path)?.fallback(version) ?? undefined;
  return (instance) => {
    const node = (path: string) => (findPath(asMap(instance?.config), path) ?? findPath(shared, path))?.value;
    const stated = (path: string) => asScalar(node(path))?.text;
    const word = (path: string) => stated(path) ?? fallback(path)?.toString();
    return {
      version,
      stated,
      word,
      words: (path) =>
        asSequence(node(path))?.items.map((item) => asScalar(item)?.text ?? '') ??
        [fallback(path) ?? []].flat().map(String),
      amount: (path) => amountIn(stated(path)) ?? amountIn(fallback(path)?.toString()),
    };
  };
}

/** A plain number, or a size in bytes. */
export function amountIn(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return /^\d{1,18}(\.\d+)?$/.test(text) ? Number(text) : parseReadableSize(text);
}
