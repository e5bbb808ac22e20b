/**
 * Lists the lines that a user changes in `tiup cluster edit-config`. TiUP keeps a setting nested as it was written. If
 * a key then stands in two spellings, each reload takes one of the values by chance (`FlattenMap` in pingcap/tiup,
 * `pkg/cluster/spec/server_config.go`). So the lines keep the nesting of the deployed file, and name the old line too.
 */

import { hiddenValuesIn } from '../../base/secrets/in-commands';
import { spansAsWritten } from '../../base/secrets/in-tree';
import { replaceSpans } from '../../base/secrets/patterns/span';
import { copyInFlowQuoted } from '../../base/text/edit/copy-yaml';
import { parseFile } from '../../base/text/parse';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, entries } from '../../base/text/tree/walk';
import { configEntries } from '../../input/formats/keys';
import { labelsKey, type StoredTopology, type YamlValues } from './stored-topology';

/** A key of the deployed file. `path` has the keys as they are written, from the outermost one. */
interface WrittenKey {
  readonly key: string;
  readonly path: readonly string[];
  readonly value: YamlNode | undefined;
}

/** Returns the lines to remove (`- …`) and to add (`+ …`), so that the map `owner` changes from `from` to `to`. */
export function editedLines(owner: string, from: StoredTopology, to: StoredTopology): string[] {
  const [oldValues, newValues] = [lineValues(from.maps.get(owner)), lineValues(to.maps.get(owner))];
  const written = writtenKeys(from.written.get(owner));
  const line = (sign: string, path: readonly string[], value = '') =>
    `${sign} ${[owner, ...path].join(' > ')}: ${value}`.trimEnd();
  const changedKeys = [...new Set([...oldValues.keys(), ...newValues.keys()])].filter(
    (key) => oldValues.get(key) !== newValues.get(key),
  );
  const valueLines = changedKeys.flatMap((key) => {
    const [oldValue, newValue, path] = [oldValues.get(key), newValues.get(key), pathOf(key, written)];
    const spellings = written
      .filter((one) => one.key === key)
      .map((one) => ({ path: one.path, value: copyInFlowQuoted(one.value) }));
    // The first edit of a key removes all its spellings.
    const isUnedited = spellings.at(-1)?.value === oldValue;
    const oldLines = oldValue === undefined ? [] : isUnedited ? spellings : [{ path, value: oldValue }];
    return [
      ...oldLines.map((old) =>
        line('-', old.path, unquoted(withSecretsHidden(key, old.value, '<old value>'))),
      ),
      ...(newValue === undefined
        ? []
        : [line('+', path, withSecretsHidden(key, newValue, '<from your file>'))]),
    ];
  });
  // A section without keys would be null, and could replace the same section in another spelling.
  const sectionLines = (values: YamlValues) =>
    [...values.keys()].flatMap((key) => {
      const path = pathOf(key, written);
      return path.slice(1).map((_, index) => line('-', path.slice(0, index + 1)));
    });
  const keptSections = new Set(sectionLines(newValues));
  return [...valueLines, ...new Set(sectionLines(oldValues).filter((text) => !keptSections.has(text)))];
}

/** Returns the values with one entry for each label, because the editor shows each on a line of its own. */
function lineValues(values: YamlValues = new Map()): YamlValues {
  return new Map(
    [...values].flatMap(([key, value]): [string, string][] => {
      const labels = key === labelsKey ? asMap(rootOf(value)) : undefined;
      return labels === undefined
        ? [[key, value]]
        : entries(labels).map((label) => [`${key}.${label.key.text}`, copyInFlowQuoted(label.value)]);
    }),
  );
}

function writtenKeys(settings: MapNode | undefined): WrittenKey[] {
  const paths = new Map<YamlNode | undefined, readonly string[]>();
  return (settings === undefined ? [] : configEntries(settings)).map(({ key, map, pair, value }) => {
    const path = [...(paths.get(map) ?? []), pair.key.text];
    paths.set(value, path);
    return { key, path, value };
  });
}

/** Returns where a key stands. A new key goes into the deepest section that the file has for it. */
function pathOf(key: string, written: readonly WrittenKey[]): readonly string[] {
  const own = written.findLast((one) => one.key === key);
  if (own !== undefined) return own.path;
  const [section] = written
    .filter((one) => one.value?.kind === 'map' && key.startsWith(`${one.key}.`))
    .sort((a, b) => b.key.length - a.key.length);
  return section === undefined ? [key] : [...section.path, key.slice(section.key.length + 1)];
}

/** Removes the quotes of a single word, which TiUP does not keep. */
function unquoted(yaml: string): string {
  return yaml.replace(/^"([\w./+-]+)"$/, '$1');
}

function rootOf(yaml: string): YamlNode | undefined {
  return parseFile('', yaml).documents[0]?.root;
}

function withSecretsHidden(key: string, yaml: string, placeholder: string): string {
  const spans = hiddenValuesIn(rootOf(yaml), key).flatMap((secret) => spansAsWritten(secret));
  return replaceSpans(yaml, spans, () => placeholder);
}
