/** The CEL rules of the CRDs, each as a predicate over the object and, for rules on a change, the one before. */

import type { Json } from '../../../../base/text/json/value';
import { asArray, asObject, fieldOf, sameJson, valueAt } from '../../../../base/text/json/value';
import type { CelRuleName } from '../../../schemas/operator/cel-rules';

type Predicate = (self: Json, old: Json) => boolean;

/** Rules on the object as it stands: run at creation and at every update. */
const standing: Partial<Record<CelRuleName, (self: Json) => boolean>> = {
  'name-37': (self) => nameLength(self) <= 37,
  'name-40': (self) => nameLength(self) <= 40,
  'name-47': (self) => nameLength(self) <= 47,
  'overlay-volume-exists': (self) => {
    const claims = asArray(valueAt(self, ['overlay', 'volumeClaims']));
    const volumes = namesOf(fieldOf(self, 'volumes'));
    return claims.every((claim) => volumes.includes(asObject(claim)?.name));
  },
  'data-volume': (self) => namesOf(fieldOf(self, 'volumes')).includes('data'),
  'overlay-labels': (self) => keysOf(fieldOf(self, 'labels')).every((key) => !key.startsWith('pingcap.com/')),
  'keyspace-not-standby': (self) => {
    const mode = fieldOf(self, 'mode');
    const keyspace = fieldOf(self, 'keyspace');
    return mode === undefined || mode === 'Normal' || keyspace === undefined || keyspace === '';
  },
  'reserved-labels': (self) => !keysOf(self).some((key) => ['host', 'region', 'zone'].includes(key)),
  'keyspace-labels': (self) => !keysOf(self).some((key) => key.startsWith('k/') || key.startsWith('$k/')),
  'keyspace-required': (self) => fieldOf(self, 'keyspace') !== undefined,
};

/** Rules on a change: run only where the value was there before. */
const transition: Partial<Record<CelRuleName, Predicate>> = {
  immutable: sameJson,
  'topology-at-creation': (self, old) =>
    (fieldOf(self, 'topology') === undefined) === (fieldOf(old, 'topology') === undefined),
  'volume-attributes-class-kept': (self, old) =>
    fieldOf(old, 'volumeAttributesClassName') === undefined ||
    fieldOf(self, 'volumeAttributesClassName') !== undefined,
  'mysql-tls-immutable': (self, old) => sameJson(fieldOf(self, 'enabled'), fieldOf(old, 'enabled')),
  'replicas-before-bootstrap': (self, old) =>
    fieldOf(self, 'bootstrapped') === true || sameJson(fieldOf(self, 'replicas'), fieldOf(old, 'replicas')),
  'bootstrapped-stays': (self, old) => old !== true || self === true,
  'bootstrap-sql-at-creation': (self, old) => {
    const [now, before] = [fieldOf(self, 'bootstrapSQL'), fieldOf(old, 'bootstrapSQL')];
    return (
      now === undefined || (before !== undefined && sameJson(fieldOf(now, 'name'), fieldOf(before, 'name')))
    );
  },
  'tls-cluster-immutable': (self, old) => {
    const [now, before] = [fieldOf(self, 'tlsCluster'), fieldOf(old, 'tlsCluster')];
    if (now === undefined || before === undefined) return now === before;
    return sameJson(fieldOf(now, 'enabled'), fieldOf(before, 'enabled'));
  },
  'feature-gates-locked': (self, old) => {
    if (namesOf(old).includes('FeatureModification')) return true;
    const others = asArray(self).filter((gate) => fieldOf(gate, 'name') !== 'FeatureModification');
    // A list that is keyed is equal whatever its order.
    const byName = (list: readonly Json[]) =>
      Object.fromEntries(list.map((gate) => [String(fieldOf(gate, 'name')), gate]));
    return sameJson(byName(others), byName(asArray(old)));
  },
  'feature-modification-stays': (self, old) =>
    namesOf(self).includes('FeatureModification') || !namesOf(old).includes('FeatureModification'),
};

/** Whether the rule holds. `old` is absent at creation, and where the value is new. */
export function celHolds(rule: CelRuleName, self: Json, old: Json | undefined): boolean {
  const always = standing[rule];
  if (always !== undefined) return always(self);
  const change = transition[rule];
  return change === undefined || old === undefined || change(self, old);
}

/** The rule compares with what was there before. */
export function isTransition(rule: CelRuleName): boolean {
  return transition[rule] !== undefined;
}

function keysOf(value: Json | undefined): readonly string[] {
  return Object.keys(asObject(value) ?? {});
}

function namesOf(list: Json | undefined): readonly (Json | undefined)[] {
  return asArray(list).map((item) => fieldOf(item, 'name'));
}

function nameLength(self: Json): number {
  const name = valueAt(self, ['metadata', 'name']);
  return typeof name === 'string' ? [...name].length : 0;
}
