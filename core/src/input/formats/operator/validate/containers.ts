/** Validates the environment variables and the additional containers of a component. */
import type { Finding } from '../../../../base/findings/finding';
import { type Template, tr } from '../../../../base/messages/message';
import type { Pair } from '../../../../base/text/tree/node';
import { asMap, asScalar, entries, find } from '../../../../base/text/tree/walk';
import { problem } from '../problem';
import { type Component, type Item, itemsOf, textOf, valuePlace } from './component';

const noName = tr(
  'This environment variable has no name, so TiDB Operator stops working on the cluster. Name it.',
);
const badName = tr(
  '“{text}” is not a name for an environment variable: letters, digits, “_”, “-” and “.”, no digit first.',
);
const unsupported = tr('TiDB Operator does not take “{text}” here: only configMapKeyRef and secretKeyRef.');
const oneSource = tr(
  '“valueFrom” needs exactly one of configMapKeyRef and secretKeyRef, and no “value” in addition.',
);
const badObject = tr(
  '“{text}” is not a name of a ConfigMap or a Secret: lowercase letters, digits, “-” and “.”. TiDB Operator stops working on the cluster. Write the name of one.',
);
const badDataKey = tr(
  '“{text}” is not a key of a ConfigMap or a Secret: letters, digits, “-”, “_” and “.”. TiDB Operator stops working on the cluster. Write the key of the value.',
);
const noImage = tr(
  'This container has no image, so TiDB Operator stops working on the cluster. Add “image”.',
);

export function checkContainers(component: Component): Finding[] {
  const { map, path } = component;
  const containers = itemsOf(map, 'additionalContainers').flatMap((item) => {
    if (find(item.map, 'image') !== undefined && textOf(item.map, 'image') !== '') return [];
    const where = `${path}.additionalContainers[${item.index}].image`;
    return [problem('operator/container', item.head, noImage, {}, where)];
  });
  const variables = itemsOf(map, 'env').flatMap((item) => checkVariable(item, `${path}.env[${item.index}]`));
  return [...variables, ...containers];
}

function checkVariable(item: Item, path: string): Finding[] {
  const findings: Finding[] = [];
  const pair = find(item.map, 'name');
  const name = textOf(item.map, 'name');
  const at = pair === undefined ? item.head : valuePlace(pair);
  if (pair === undefined || name === '') {
    findings.push(problem('operator/environment', at, noName, {}, `${path}.name`));
  } else if (name !== undefined && !isVariableName(name)) {
    findings.push(problem('operator/environment', at, badName, { text: name }, `${path}.name`));
  }
  return [...findings, ...checkSource(item, `${path}.valueFrom`)];
}

/** Returns whether Kubernetes accepts a variable's name. It must not be `.` or start with `..`. */
function isVariableName(name: string): boolean {
  return /^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name) && name !== '.' && !name.startsWith('..');
}

function checkSource(item: Item, path: string): Finding[] {
  const pair = find(item.map, 'valueFrom');
  const source = asMap(pair?.value);
  if (pair === undefined || source === undefined) return [];
  const given = entries(source).filter(({ key }) => sources.has(key.text));
  const findings = given.flatMap((one) => {
    const { key } = one;
    const where = `${path}.${key.text}`;
    if (sources.get(key.text) === 'taken') return checkReference(one, where);
    return [problem('operator/environment', key, unsupported, { text: key.text }, where)];
  });
  const value = textOf(item.map, 'value') ?? '';
  if (given.length !== 1 || value !== '') {
    findings.push(problem('operator/environment', pair.key, oneSource, {}, path));
  }
  return findings;
}

/** The sources of a variable that Kubernetes has, each marked by whether TiDB Operator accepts it. */
const sources: ReadonlyMap<string, 'taken' | 'unsupported'> = new Map([
  ['configMapKeyRef', 'taken'],
  ['secretKeyRef', 'taken'],
  ['fieldRef', 'unsupported'],
  ['resourceFieldRef', 'unsupported'],
]);

const subdomain = /^(?=.{1,253}$)[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/** Checks the object's name and the key in a reference to a ConfigMap or a Secret. */
function checkReference(reference: Pair, path: string): Finding[] {
  const map = asMap(reference.value);
  if (map === undefined) return [];
  const findings: Finding[] = [];
  const check = (field: 'name' | 'key', isGood: (text: string) => boolean, template: Template) => {
    const pair = find(map, field);
    if (asScalar(pair?.value)?.template) return;
    const text = textOf(map, field) ?? '';
    if (isGood(text)) return;
    const at = pair === undefined ? reference.key : valuePlace(pair);
    findings.push(problem('operator/environment', at, template, { text }, `${path}.${field}`));
  };
  check('name', (text) => subdomain.test(text), badObject);
  check('key', isDataKey, badDataKey);
  return findings;
}

/** Returns whether a text is a valid key of a ConfigMap or a Secret. */
function isDataKey(text: string): boolean {
  return /^[-._a-zA-Z0-9]{1,253}$/.test(text) && text !== '.' && !text.startsWith('..');
}
