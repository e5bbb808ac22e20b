/** Applies the tenfold rule to the fields of a manifest: its times, and the resources of its Pods. */

import { advisedShapes } from '../../../base/facts/hardware';
import { asObject, type Json } from '../../../base/text/json/value';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import { parseGoDuration } from '../../../base/units/duration';
import { areTenfoldApart } from '../../../input/config/far-moves';
import { operatorDefault } from '../../../input/formats/operator/update/stored-object';
import { fullPath, type ManifestChange } from '../../../model/difference/manifests';

/** Returns the paths of the values in a change that move tenfold, or that set a new limit. */
export function farFields(change: ManifestChange): string[] {
  // A set of Pods that is new has no values to compare with.
  if (change.what === 'set' || change.path.length === 0) return [];
  return farPaths(fullPath(change).join('.'), change.old, change.value).map((path) =>
    path.replace(/^spec\./, ''),
  );
}

function farPaths(path: string, old: Json | undefined, value: Json): string[] {
  if (value === null) return [];
  if (Array.isArray(value))
    return value.flatMap((item, index) => farPaths(path, Array.isArray(old) ? old[index] : undefined, item));
  if (typeof value === 'object')
    return Object.entries(value).flatMap(([key, inner]) =>
      farPaths(`${path}.${key}`, asObject(old)?.[key], inner),
    );
  return isFarTime(path, old, value) || isFarResource(path, old, value) ? [path] : [];
}

function isFarTime(path: string, old: Json | undefined, value: Json): boolean {
  if (!/(?:Timeout|Period|Seconds)\w*$/.test(path)) return false;
  const [from, to] = [old ?? operatorDefault(path), value].map((side) =>
    typeof side === 'string' ? parseGoDuration(side) : side,
  );
  return typeof from === 'number' && typeof to === 'number' && areTenfoldApart(from, to);
}

/**
 * Returns true if a Pod may fit no Node any more, or may be evicted. Volumes have their own steps, and the caller
 * judges less CPU and memory, because those also fall under TiUP.
 */
function isFarResource(path: string, old: Json | undefined, value: Json): boolean {
  const [, kind, name] = /^.*\.(requests|limits|resources)\.(.+)$/.exec(path) ?? [];
  const [from, to] = [old, value].map((side) => parseKubernetesQuantity(`${side}`));
  if (name === undefined || name === 'storage' || to === undefined) return false;
  if (name !== 'cpu' && name !== 'memory')
    return from === undefined ? kind === 'limits' : areTenfoldApart(from, to);
  const typical = advisedShapes.physical.tikv;
  const usual = from ?? (name === 'cpu' ? typical.cpuCores : typical.memoryBytes);
  return to > usual && areTenfoldApart(usual, to);
}
