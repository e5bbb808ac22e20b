/** Validates the environment variables and the additional containers of a TidbCluster's component, as TiDB Operator does. */
import type { Finding } from '../../../../base/findings/finding';
import { type Template, tr } from '../../../../base/messages/message';
import type { Pair } from '../../../../base/text/tree/node';
import { asMap, asScalar, entries, find } from '../../../../base/text/tree/walk';
import { manifestError } from '../problem';
import { type Item, itemsOf, type ManifestComponent, textOf, valuePlace } from './component';

const missingNameMessage = tr(
  'This environment variable has no name, so TiDB Operator stops working on the cluster. Name it.',
);
const badNameMessage = tr(
  '“{text}” is not a name for an environment variable: letters, digits, “_”, “-” and “.”, no digit first.',
);
const unsupportedSourceMessage = tr(
  'TiDB Operator does not take “{text}” here: only configMapKeyRef and secretKeyRef.',
);
const needsOneSourceMessage = tr(
  '“valueFrom” needs exactly one of configMapKeyRef and secretKeyRef, and no “value” in addition.',
);
const badObjectNameMessage = tr(
  '“{text}” is not a name of a ConfigMap or a Secret: lowercase letters, digits, “-” and “.”. TiDB Operator stops working on the cluster. Write the name of one.',
);
const badDataKeyMessage = tr(
  '“{text}” is not a key of a ConfigMap or a Secret: letters, digits, “-”, “_” and “.”. TiDB Operator stops working on the cluster. Write the key of the value.',
);
const missingImageMessage = tr(
  'This container has no image, so TiDB Operator stops working on the cluster. Add “image”.',
);

export function checkContainers(component: ManifestComponent): Finding[] {
  const { map, path } = component;
  const containerFindings = itemsOf(map, 'additionalContainers').flatMap((item) => {
    if (find(item.map, 'image') !== undefined && textOf(item.map, 'image') !== '') return [];
    const fieldPath = `${path}.additionalContainers[${item.index}].image`;
    return [manifestError('operator/container', item.head, missingImageMessage, {}, fieldPath)];
  });
  const variableFindings = itemsOf(map, 'env').flatMap((item) =>
    checkVariable(item, `${path}.env[${item.index}]`),
  );
  return [...variableFindings, ...containerFindings];
}

function checkVariable(item: Item, path: string): Finding[] {
  const findings: Finding[] = [];
  const pair = find(item.map, 'name');
  const name = textOf(item.map, 'name');
  const place = pair === undefined ? item.head : valuePlace(pair);
  if (pair === undefined || name === '') {
    findings.push(manifestError('operator/environment', place, missingNameMessage, {}, `${path}.name`));
  } else if (name !== undefined && !isVariableName(name)) {
    findings.push(
      manifestError('operator/environment', place, badNameMessage, { text: name }, `${path}.name`),
    );
  }
  return [...findings, ...checkSource(item, `${path}.valueFrom`)];
}

/** Returns whether Kubernetes accepts a variable's name. It must not be `.` or start with `..`. */
function isVariableName(name: string): boolean {
  return /^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name) && name !== '.' && !name.startsWith('..');
}

/**
 * Checks a variable's `valueFrom`. It must have exactly one source, and TiDB Operator must support that source. The
 * variable must not also have a `value`.
 */
function checkSource(item: Item, path: string): Finding[] {
  const pair = find(item.map, 'valueFrom');
  const source = asMap(pair?.value);
  if (pair === undefined || source === undefined) return [];
  const statedSources = entries(source).filter(({ key }) => supportBySource.has(key.text));
  const findings = statedSources.flatMap((sourcePair) => {
    const { key } = sourcePair;
    const fieldPath = `${path}.${key.text}`;
    if (supportBySource.get(key.text) === 'taken') return checkReference(sourcePair, fieldPath);
    return [
      manifestError('operator/environment', key, unsupportedSourceMessage, { text: key.text }, fieldPath),
    ];
  });
  const value = textOf(item.map, 'value') ?? '';
  if (statedSources.length !== 1 || value !== '') {
    findings.push(manifestError('operator/environment', pair.key, needsOneSourceMessage, {}, path));
  }
  return findings;
}

/** The sources that Kubernetes allows in `valueFrom`, and whether TiDB Operator accepts each. */
const supportBySource: ReadonlyMap<string, 'taken' | 'unsupported'> = new Map([
  ['configMapKeyRef', 'taken'],
  ['secretKeyRef', 'taken'],
  ['fieldRef', 'unsupported'],
  ['resourceFieldRef', 'unsupported'],
]);

/** Matches a DNS subdomain, which is the form of a Kubernetes object's name. */
const subdomain = /^(?=.{1,253}$)[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/** Checks the object's name and the key in a reference to a ConfigMap or a Secret. */
function checkReference(reference: Pair, path: string): Finding[] {
  const map = asMap(reference.value);
  if (map === undefined) return [];
  const findings: Finding[] = [];
  const checkField = (field: 'name' | 'key', isValid: (text: string) => boolean, template: Template) => {
    const pair = find(map, field);
    // A template expression is unknown until it is rendered.
    if (asScalar(pair?.value)?.template) return;
    const text = textOf(map, field) ?? '';
    if (isValid(text)) return;
    const place = pair === undefined ? reference.key : valuePlace(pair);
    findings.push(manifestError('operator/environment', place, template, { text }, `${path}.${field}`));
  };
  checkField('name', (text) => subdomain.test(text), badObjectNameMessage);
  checkField('key', isDataKey, badDataKeyMessage);
  return findings;
}

/** Returns whether a text is a valid key of a ConfigMap or a Secret. */
function isDataKey(text: string): boolean {
  return /^[-._a-zA-Z0-9]{1,253}$/.test(text) && text !== '.' && !text.startsWith('..');
}
