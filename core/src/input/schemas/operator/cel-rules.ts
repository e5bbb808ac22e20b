/**
 * Lists the validation rules in the CustomResourceDefinitions of TiDB Operator v2 (api/core/v1alpha1). They are written
 * in the Common Expression Language (CEL). Our schema generator recognizes a rule by its expression, and
 * `formats/operator/schema/cel.ts` implements it under the same key as here.
 */
import { type Template, tr } from '../../../base/messages/message';

export interface CelRule {
  /** The rule's text. `self` is the new value, and `oldSelf` is the value before an update. */
  readonly expression: string;
  /** The suffix that is appended to the object's path in a finding. */
  readonly fieldPath?: string;
  /** The paths of the fields that may be at fault. The first that exists is underlined, or else the object itself. */
  readonly at?: readonly string[];
  /** The message for a manifest that breaks the rule. */
  readonly template: Template;
}

export const celRules = {
  'name-47': {
    expression: 'size(self.metadata.name) <= 47',
    at: ['metadata.name'],
    template: tr(
      '“{name}” is longer than 47 characters, so the API server refuses it: names of Pods and labels are made from it. Shorten it.',
    ),
  },
  'name-40': {
    expression: 'size(self.metadata.name) <= 40',
    at: ['metadata.name'],
    template: tr(
      '“{name}” is longer than 40 characters, so the API server refuses it: names of Pods and labels are made from it. Shorten it.',
    ),
  },
  'name-37': {
    expression: 'size(self.metadata.name) <= 37',
    at: ['metadata.name'],
    template: tr(
      '“{name}” is longer than 37 characters, so the API server refuses it: names of Pods and labels are made from it. Shorten it.',
    ),
  },
  'topology-at-creation': {
    expression:
      '(!has(oldSelf.topology) && !has(self.topology)) || (has(oldSelf.topology) && has(self.topology))',
    fieldPath: '.topology',
    at: ['topology'],
    template: tr(
      '“topology” can be set only when the object is created: neither added nor removed later. Create a new instance instead.',
    ),
  },
  'overlay-volume-exists': {
    expression:
      '!has(self.overlay) || !has(self.overlay.volumeClaims) || (has(self.volumes) && self.overlay.volumeClaims.all(vc, vc.name in self.volumes.map(v, v.name)))',
    at: ['overlay.volumeClaims'],
    template: tr(
      '“overlay.volumeClaims” names a volume that “volumes” does not have, so the API server refuses the manifest. Use a name from “volumes”.',
    ),
  },
  'data-volume': {
    expression: "has(self.volumes) && ('data' in self.volumes.map(v, v.name))",
    at: ['volumes'],
    template: tr(
      'No volume is named “data”, so the API server refuses the manifest. Rename the data volume to “data”.',
    ),
  },
  immutable: {
    expression: 'self == oldSelf',
    template: tr(
      '“{where}” cannot be changed once the object exists. Keep the old value, or create another object.',
    ),
  },
  'overlay-labels': {
    expression: "!has(self.labels) || self.labels.all(key, !key.startsWith('pingcap.com/'))",
    at: ['labels'],
    template: tr(
      'Labels that start with “pingcap.com/” belong to TiDB Operator, so an overlay must not set them. Remove them.',
    ),
  },
  'volume-attributes-class-kept': {
    expression: '!has(oldSelf.volumeAttributesClassName) || has(self.volumeAttributesClassName)',
    template: tr(
      '“volumeAttributesClassName” cannot be removed from a volume that has one. Keep it, or set another class.',
    ),
  },
  'keyspace-not-standby': {
    expression:
      "!has(self.mode) || self.mode == 'Normal' || !has(self.keyspace) || self.keyspace.size() == 0",
    at: ['keyspace'],
    template: tr(
      '“keyspace” cannot be set while “mode” is StandBy: the API server refuses both together. Remove one.',
    ),
  },
  'mysql-tls-immutable': {
    expression: 'oldSelf == null || self.enabled == oldSelf.enabled',
    at: ['enabled'],
    template: tr(
      'TLS for MySQL clients cannot be switched once the object exists. Keep “enabled” as it was.',
    ),
  },
  'reserved-labels': {
    expression: "!('host' in self) && !('region' in self) && !('zone' in self)",
    at: ['host', 'region', 'zone'],
    template: tr(
      '“host”, “region” and “zone” are set by TiDB Operator from the Node, so “server.labels” must not have them. Remove them.',
    ),
  },
  'keyspace-labels': {
    expression: "self.all(k, !k.startsWith('k/') && !k.startsWith('$k/'))",
    template: tr(
      'Keys that start with “k/” or “$k/” belong to TiDB Operator’s placement policies, so the API server refuses them. Rename them.',
    ),
  },
  'replicas-before-bootstrap': {
    expression: 'self.bootstrapped || (self.replicas == oldSelf.replicas)',
    at: ['replicas'],
    template: tr(
      '“replicas” cannot be changed before PD is bootstrapped. Wait until “bootstrapped” is true.',
    ),
  },
  'bootstrapped-stays': {
    expression: '!oldSelf || self',
    template: tr('“bootstrapped” cannot go back to false: PD would be bootstrapped again. Keep it true.'),
  },
  'keyspace-required': {
    expression: 'has(self.keyspace)',
    template: tr('“selector” needs “keyspace”, so the API server refuses the rule. Add it.'),
  },
  'bootstrap-sql-at-creation': {
    expression:
      'oldSelf == null || !has(self.bootstrapSQL) || (has(oldSelf.bootstrapSQL) && self.bootstrapSQL.name == oldSelf.bootstrapSQL.name)',
    at: ['bootstrapSQL'],
    template: tr(
      '“bootstrapSQL” runs once, when the cluster is created: it may be removed later, but neither added nor changed.',
    ),
  },
  'tls-cluster-immutable': {
    expression:
      'oldSelf == null || (has(oldSelf.tlsCluster) == has(self.tlsCluster)) && (!has(self.tlsCluster) || self.tlsCluster.enabled == oldSelf.tlsCluster.enabled)',
    at: ['tlsCluster.enabled', 'tlsCluster'],
    template: tr('“tlsCluster” cannot be changed once the cluster exists. Keep it as it was.'),
  },
  'feature-gates-locked': {
    expression:
      "oldSelf.exists(fg, fg.name == 'FeatureModification') || self.filter(fg, fg.name != 'FeatureModification') == oldSelf",
    template: tr(
      'Feature gates can be changed only while FeatureModification is on. First turn on only that one.',
    ),
  },
  'feature-modification-stays': {
    expression:
      "self.exists(fg, fg.name == 'FeatureModification') || !oldSelf.exists(fg, fg.name == 'FeatureModification')",
    template: tr('FeatureModification cannot be turned off again. Keep it in the list.'),
  },
} as const satisfies Readonly<Record<string, CelRule>>;

export type CelRuleName = keyof typeof celRules;
