/** Prints a difference as diff lines: `+ tikv 10.0.1.9:20160`, `~ tikv storage.block-cache.capacity  30GB → 24GB`. */

import { groupBy } from '../../../base/collections/maps';
import { holdsSecret } from '../../../base/secrets/in-tree';
import type { Json } from '../../../base/text/json/value';
import type { Instance } from '../../../input/cluster/cluster';
import type { DiffLine } from '../../../model/results/change-result';
import { ruleKey } from '../../actions/pd-rules';
import { storedTopologyOf } from '../../actions/stored-topology';
import type { Difference } from './difference';

/** The maximum length of a value in a line, in characters. The steps show longer values in full. */
const valueMost = 60;

/** Returns the lines for added nodes, then removed nodes, then changed values. The value of a secret is omitted. */
export function differenceLines(difference: Difference): DiffLine[] {
  const { before, after, added, removed, redeployed, settings } = difference;
  const node = (sign: DiffLine['sign'], { role, id }: Instance): DiffLine => ({
    sign,
    subject: `${role} ${id}`,
  });
  const [from, to] = [before.version.value, after.version.value];
  const lines = [
    ...[...added, ...redeployed.map(([, now]) => now)].map((one) => node('+', one)),
    ...[...removed, ...redeployed.map(([old]) => old)].map((one) => node('-', one)),
    ...(from === to ? [] : [changed('', 'version', from, to)]),
    ...labelLines(difference),
    ...[...settings, ...difference.inherited].map((one) =>
      changed(one.section, one.key, one.before, one.after),
    ),
    ...fieldLines(difference),
    ...manifestLines(difference),
    ...placementLines(difference),
  ];
  return [...groupBy(lines, (line) => JSON.stringify(line)).values()].map(([line]) => line);
}

function changed(owner: string, key: string, from: string | undefined, to: string | undefined): DiffLine {
  const subject = `${owner} ${key}`.trim();
  const isHidden = (value = '') => value.length > valueMost || holdsSecret(key, value);
  if (isHidden(from) || isHidden(to)) return { sign: '~', subject };
  return { sign: '~', subject, from: from ?? null, to: to ?? null };
}

function labelLines({ before, relabelled }: Difference): DiffLine[] {
  const old = new Map(before.instances.map((one) => [one.id, one]));
  const text = (one: Instance | undefined) =>
    one?.labels.map(({ key, value }) => `${key}=${value}`).join(',') || undefined;
  return relabelled.map((one) =>
    changed(`${one.role} ${one.id}`, 'labels', text(old.get(one.id)), text(one)),
  );
}

function fieldLines({ before, fields }: Difference): DiffLine[] {
  const { maps } = storedTopologyOf(before);
  return fields.map(({ owner, instance, name, written }) =>
    changed(instance ? `${instance.role} ${owner}` : owner, name, maps.get(owner)?.get(name), written),
  );
}

/** Returns the lines for changed manifest fields. Replicas, versions and settings are printed by other functions. */
function manifestLines({ manifests, settings }: Difference): DiffLine[] {
  const isPlain = (value: Json | undefined) => value === null || typeof value !== 'object';
  const text = (value: Json | undefined) =>
    value === null || value === undefined ? undefined : String(value);
  return manifests.flatMap(({ manifest: { kind, name }, path, what, old, value, sets }): DiffLine[] => {
    if (path.length === 0) return [{ sign: value === null ? '-' : '+', subject: `${kind} ${name}` }];
    const hasSettings = settings.some(({ role }) => sets.some((set) => set.role === role));
    if (what === 'replicas' || path.join() === 'version' || (what === 'config' && hasSettings)) return [];
    const key = path.join('.');
    return isPlain(old) && isPlain(value) && what !== 'config'
      ? [changed(name, key, text(old), text(value))]
      : [{ sign: '~', subject: `${name} ${key}` }];
  });
}

function placementLines({ placement }: Difference): DiffLine[] {
  const { policies, droppedPolicies, attached, ruleFiles, droppedRules } = placement;
  return [
    ...policies.map(
      ({ policy, isNew }): DiffLine => ({ sign: isNew ? '+' : '~', subject: `policy ${policy.name}` }),
    ),
    ...droppedPolicies.map((name): DiffLine => ({ sign: '-', subject: `policy ${name}` })),
    ...attached.map(
      ({ target, policy }): DiffLine => ({
        sign: '~',
        subject: `${target.kind.toLowerCase()} ${target.name} policy`,
        to: policy ?? null,
      }),
    ),
    ...ruleFiles.map(({ path }): DiffLine => ({ sign: '~', subject: `rules ${path.split('/').at(-1)}` })),
    ...droppedRules.map((rule): DiffLine => ({ sign: '-', subject: `rule ${ruleKey(rule)}` })),
  ];
}
