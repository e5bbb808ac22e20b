/**
 * Implements the CEL validation rules in TiDB Operator's Kubernetes schemas (CRDs). As in CEL, `self` is the value
 * being validated. `old` is that value before an update.
 */

import type { Json } from '../../../../base/text/json/value';
import { asArray, asObject, fieldOf, sameJson, valueAt } from '../../../../base/text/json/value';
import type { CelRuleName } from '../../../schemas/operator/cel-rules';

type TransitionRule = (self: Json, old: Json) => boolean;

/** The rules on the current value alone. They run at creation and at every update. */
const stateRules: Partial<Record<CelRuleName, (self: Json) => boolean>> = {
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

/**
 * The transition rules, which compare a value with its previous state. They run only if the value existed before the
 * update.
 */
const transitionRules: Partial<Record<CelRuleName, TransitionRule>> = {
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
    const otherGates = asArray(self).filter((gate) => fieldOf(gate, 'name') !== 'FeatureModification');
    // Kubernetes compares lists with named items regardless of their order, so both lists become maps.
    const byName = (list: readonly Json[]) =>
      Object.fromEntries(list.map((gate) => [String(fieldOf(gate, 'name')), gate]));
    return sameJson(byName(otherGates), byName(asArray(old)));
  },
  'feature-modification-stays': (self, old) =>
    namesOf(self).includes('FeatureModification') || !namesOf(old).includes('FeatureModification'),
};

/** Returns whether a rule holds. `old` is undefined at creation, and if the value is new. */
export function celHolds(rule: CelRuleName, self: Json, old: Json | undefined): boolean {
  const stateRule = stateRules[rule];
  if (stateRule !== undefined) return stateRule(self);
  const transitionRule = transitionRules[rule];
  return transitionRule === undefined || old === undefined || transitionRule(self, old);
}

/** Returns whether a rule compares a value with its previous state. */
export function isTransition(rule: CelRuleName): boolean {
  return transitionRules[rule] !== undefined;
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
