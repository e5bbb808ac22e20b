/** Prints a difference as diff lines: `+ tikv 10.0.1.9:20160`, `~ tikv storage.block-cache.capacity  30GB → 24GB`. */

import { groupBy } from '../../../base/collections/maps';
import { holdsHiddenValue } from '../../../base/secrets/in-commands';
import type { Json } from '../../../base/text/json/value';
import type { Instance } from '../../../input/cluster/cluster';
import type { Difference } from '../../../model/difference/difference';
import { printAmount } from '../../../model/difference/hardware';
import type { DiffLine } from '../../../model/results/proposal/change-result';
import { ruleKey } from '../../actions/pd-rules';
import { storedTopologyOf } from '../../actions/stored-topology';

/** A value with more characters is left out of its line. The runbook's steps still show it in full. */
const maxValueLength = 60;

/** Returns the lines for added nodes, then removed nodes, then changed values. The value of a secret is omitted. */
export function differenceLines(difference: Difference): DiffLine[] {
  const { before, after, added, removed, redeployed, settings } = difference;
  const nodeLine = (sign: DiffLine['sign'], { role, id }: Instance): DiffLine => ({
    sign,
    subject: `${role} ${id}`,
  });
  const [from, to] = [before.version.value, after.version.value];
  const lines = [
    ...[...added, ...redeployed.map(([, now]) => now)].map((one) => nodeLine('+', one)),
    ...[...removed, ...redeployed.map(([old]) => old)].map((one) => nodeLine('-', one)),
    ...(from === to ? [] : [changedLine('', 'version', from, to)]),
    ...labelLines(difference),
    ...[...settings, ...difference.inherited].map((one) =>
      changedLine(one.section, one.key, one.before, one.after),
    ),
    ...fieldLines(difference),
    ...manifestLines(difference),
    ...placementLines(difference),
    // The lines of the manifests have the sizes of the Pods.
    ...difference.hardware.flatMap(({ instance, resource, from, to, isOfPod }) =>
      isOfPod
        ? []
        : changedLine(instance.role, resource, printAmount(resource, from), printAmount(resource, to)),
    ),
  ];
  // Equal lines are printed once.
  return [...groupBy(lines, (line) => JSON.stringify(line)).values()].map(([line]) => line);
}

/** Returns the line for a changed value. `owner` names the section, instance or object that has the key. */
function changedLine(owner: string, key: string, from: string | undefined, to: string | undefined): DiffLine {
  const subject = `${owner} ${key}`.trim();
  const isHidden = (value = '') => value.length > maxValueLength || holdsHiddenValue(key, value);
  if (isHidden(from) || isHidden(to)) return { sign: '~', subject };
  return { sign: '~', subject, from: from ?? null, to: to ?? null };
}

function labelLines({ before, relabelled }: Difference): DiffLine[] {
  const old = new Map(before.instances.map((one) => [one.id, one]));
  const labelsText = (one: Instance | undefined) =>
    one?.labels.map(({ key, value }) => `${key}=${value}`).join(',') || undefined;
  return relabelled.map((one) =>
    changedLine(`${one.role} ${one.id}`, 'labels', labelsText(old.get(one.id)), labelsText(one)),
  );
}

function fieldLines({ before, fields }: Difference): DiffLine[] {
  const { maps: oldValuesByOwner } = storedTopologyOf(before);
  return fields.map(({ owner, instance, name, newYaml }) =>
    changedLine(
      instance ? `${instance.role} ${owner}` : owner,
      name,
      oldValuesByOwner.get(owner)?.get(name),
      newYaml,
    ),
  );
}

/** Returns the lines for changed manifest fields. Replicas, versions and settings are printed by other functions. */
function manifestLines({ manifests, settings }: Difference): DiffLine[] {
  const isScalar = (value: Json | undefined) => value === null || typeof value !== 'object';
  const text = (value: Json | undefined) =>
    value === null || value === undefined ? undefined : String(value);
  return manifests.flatMap(({ manifest: { kind, name }, path, what, old, value, sets }): DiffLine[] => {
    // An empty path means that the whole object is created, or deleted if the value is null.
    if (path.length === 0) return [{ sign: value === null ? '-' : '+', subject: `${kind} ${name}` }];
    const hasSettings = settings.some(({ role }) => sets.some((set) => set.role === role));
    if (what === 'replicas' || path.join() === 'version' || (what === 'config' && hasSettings)) return [];
    const key = path.join('.');
    return isScalar(old) && isScalar(value) && what !== 'config'
      ? [changedLine(name, key, text(old), text(value))]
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
