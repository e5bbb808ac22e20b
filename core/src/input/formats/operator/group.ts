/** Validates objects of TiDB Operator v2 as the API server and the chart's admission policies do. */

import type { Finding } from '../../../base/findings/finding';
import { message, tr } from '../../../base/messages/message';
import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import { groupsApi } from '../../schemas/operator/groups';
import { type Schema, schemaOf } from '../../schemas/operator/schema';
import { checkApiVersion } from './api-version';
import { checkConfig } from './config/shape';
import { fieldSchema } from './json';
import { kindOf } from './kind';
import { checkManagedKeys } from './managed-keys';
import * as messages from './messages';
import { checkReleases, untypedMounts } from './needs-release';
import { problem } from './problem';
import { checkSchema } from './schema/check';
import { itemsOf, textOf } from './validate/component';

const zero = tr(
  'This volume has a size of {text}, and the admission policy of TiDB Operator’s chart requires more than 0. Give it a size.',
);
const shrunk = tr(
  'The volume shrinks from {before} to {text}, which the admission policy of TiDB Operator’s chart refuses. Keep its size.',
);

/** Returns the errors in an object of `core.pingcap.com`. For an update, `old` is the existing object. */
export function checkGroup(root: MapNode, old?: MapNode): Finding[] {
  const kind = kindOf(root);
  const schema = schemaOf(groupsApi, kind);
  if (schema === undefined) return [];
  const head = find(root, 'kind')?.key ?? root;
  const spec = podSpec(root);
  const path = templated(root) ? 'spec.template.spec' : 'spec';
  const refused = checkSchema({ kind, path: '', schema, head, node: root, old });
  const ofPods = new Set(templated(root) ? templateFields(schema) : []);
  return [
    ...checkApiVersion(root, groupsApi),
    ...refused
      .filter((finding) => !isMisplaced(finding, root))
      .map((finding) => besideTemplate(finding, ofPods)),
    ...checkVolumes(spec, old === undefined ? undefined : podSpec(old), path),
    ...(spec === undefined ? [] : checkConfig(spec, path)),
    ...(spec === undefined ? [] : checkManagedKeys(kind, spec, path)),
    ...checkReleases(kind, root),
    ...untypedMounts(root),
  ];
}

/** Returns the names of the fields of a group's `spec.template.spec`. */
function templateFields(schema: Schema): string[] {
  const template = fieldSchema(fieldSchema(schema, 'spec'), 'template');
  return Object.keys(fieldSchema(template, 'spec')?.fields ?? {});
}

/** Rewords the finding for a Pod field that is in `spec` and not in the template, as in some of TiDB Operator's docs. */
function besideTemplate(finding: Finding, ofPods: ReadonlySet<string>): Finding {
  const key = /^spec\.(\w+)$/.exec(finding.upstreamPath ?? '')?.[1] ?? '';
  if (finding.code !== 'operator/unknown-field' || !ofPods.has(key)) return finding;
  return { ...finding, message: message(messages.inTemplate, { key }), fixes: [] };
}

/** Returns whether a missing required field is present in `spec` instead. That mistake has its own finding. */
function isMisplaced({ code, upstreamPath = '' }: Finding, root: MapNode): boolean {
  const key = /^spec\.template\.spec\.(\w+)$/.exec(upstreamPath)?.[1];
  if (code !== 'operator/required' || key === undefined) return false;
  return find(mapAt(root, 'spec'), key) !== undefined;
}

function templated(root: MapNode): boolean {
  return find(mapAt(root, 'spec'), 'template') !== undefined;
}

/** Returns the map that describes the Pod: the template's spec for a group, or the spec of an instance. */
export function podSpec(root: MapNode): MapNode | undefined {
  const spec = mapAt(root, 'spec');
  const template = mapAt(spec, 'template');
  return template === undefined ? spec : mapAt(template, 'spec');
}

/** Checks volume sizes like charts/tidb-operator/templates/webhook.yaml, which is on unless `webhook.create` is false. */
function checkVolumes(spec: MapNode | undefined, old: MapNode | undefined, path: string): Finding[] {
  const sizes = new Map(
    itemsOf(old, 'volumes').map(({ map }) => [textOf(map, 'name'), textOf(map, 'storage')]),
  );
  return itemsOf(spec, 'volumes').flatMap(({ index, map }) => {
    const scalar = scalarAt(map, 'storage');
    const bytes = scalar === undefined ? undefined : parseKubernetesQuantity(scalar.text);
    if (scalar === undefined || bytes === undefined || scalar.template) return [];
    const where = `${path}.volumes[${index}].storage`;
    const { text } = scalar;
    if (bytes <= 0) return [problem('operator/volume-size', scalar, zero, { text }, where)];
    const before = sizes.get(textOf(map, 'name'));
    const beforeBytes = before === undefined ? undefined : parseKubernetesQuantity(before);
    if (before === undefined || beforeBytes === undefined || bytes >= beforeBytes) return [];
    return [problem('operator/update', scalar, shrunk, { text, before }, where)];
  });
}
