/** Checks a topology as TiUP's strict decoder does, and reports the parts that TiUP silently ignores. */

import type { Finding } from '../../../../base/findings/finding';
import { newFinding } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import type { Template } from '../../../../base/messages/message';
import type { MapNode, Pair, ParsedFile, YamlDocument } from '../../../../base/text/tree/node';
import { asMap, entries, resolve } from '../../../../base/text/tree/walk';
import { global, serverConfigs } from '../../../schemas/tiup/map-sections';
import { mapSections, serverSections } from '../../../schemas/tiup/topology';
import { isNull } from '../decode';
import type { Detected } from '../detect';
import { handWrittenKeysMax, sectionOf } from '../items';
import { checkFields, removal, rename } from './fields';
import { checkInstances } from './instances';
import {
  ignoredInScaleOut,
  severalDocuments,
  unknownSection,
  versionsInScaleOut,
  wrongType,
} from './messages';
import { problem, wrong } from './value';

const maps = new Map(mapSections.map((section) => [section.name, section]));
const sectionNames = [...maps.keys(), ...serverSections.map((section) => section.name)];
const globalFields = new Set(global.fields.map((field) => field.name));
const configKeys = new Set(serverConfigs.fields.map((field) => field.name));

/** The sections that TiUP deletes from a scale-out file before it decodes the rest. */
const droppedInScaleOut = new Set(['global', 'monitored', 'server_configs']);

/** Returns all findings about the structure of a detected topology. */
export function checkTopology(parsed: ParsedFile, document: YamlDocument, detected: Detected): Finding[] {
  const { topology, kind } = detected;
  const strict = kind !== 'tiup-meta';
  const findings: Finding[] = [];
  for (const pair of entries(topology)) {
    const name = pair.key.text;
    const section = sectionOf(name, topology);
    if (kind === 'tiup-scale-out' && droppedInScaleOut.has(name)) findings.push(dropped(pair, topology));
    else if (maps.has(name)) findings.push(...checkMap(pair, strict));
    else if (strict && section?.name !== name) findings.push(unknown(pair, topology));
    if (kind === 'tiup-scale-out' && name === 'component_versions') findings.push(...versions(pair));
    if (section !== undefined) findings.push(...checkInstances(pair, section, strict));
  }
  findings.push(...furtherDocuments(parsed, document));
  return findings;
}

function checkMap(pair: Pair, strict: boolean): Finding[] {
  const name = pair.key.text;
  const value = resolve(pair.value);
  if (value === undefined || (value.kind === 'scalar' && isNull(value))) return [];
  if (value.kind !== 'map') return [wrong(pair, value, wrongType.map)];
  const found = checkFields(value, maps.get(name)?.fields ?? [], name);
  return strict ? found : found.filter(({ code }) => code !== 'tiup/unknown-field');
}

function unknown(pair: Pair, topology: MapNode): Finding {
  const key = pair.key.text;
  const format = (template: Template, args = {}) =>
    problem('tiup/unknown-section', pair.key, template, { key, ...args });
  if (configKeys.has(key)) return format(unknownSection.underServerConfigs);
  if (globalFields.has(key)) return format(unknownSection.underGlobal);
  const near = topology.pairs.length > handWrittenKeysMax ? undefined : nearest(key, sectionNames);
  if (near === undefined)
    return format(unknownSection.unknown, { known: 'global, server_configs, tikv_servers' });
  return { ...format(unknownSection.nearest, { nearest: near }), fixes: rename(pair, topology, near) };
}

function dropped(pair: Pair, topology: MapNode): Finding {
  const details = { args: { key: pair.key.text }, fixes: removal(pair, topology, false) };
  return newFinding('tiup/ignored-in-scale-out', 'information', pair.key, ignoredInScaleOut, details);
}

/**
 * The components that are released together, so a separate version is likely a mistake. TiProxy and TiCDC have their
 * own.
 */
const releasedAsOne = new Set(['pd', 'tikv', 'tidb', 'tiflash']);

function versions(pair: Pair): Finding[] {
  return entries(asMap(pair.value))
    .filter(({ key }) => releasedAsOne.has(key.text))
    .map(({ key }) =>
      newFinding('tiup/versions-in-scale-out', 'warning', key, versionsInScaleOut, {
        args: { component: key.text },
      }),
    );
}

/** Reports a further document after the first, which TiUP ignores. An empty document is not reported. */
function furtherDocuments(parsed: ParsedFile, first: YamlDocument): Finding[] {
  const next = parsed.documents.slice(parsed.documents.indexOf(first) + 1).find(({ root }) => {
    const node = resolve(root);
    return node !== undefined && !(node.kind === 'scalar' && isNull(node));
  });
  if (next?.root === undefined) return [];
  const { block, from } = next.root;
  const line = block.text.indexOf('\n', from);
  const at = { block, from, to: line < 0 ? next.root.to : Math.min(line, next.root.to) };
  return [newFinding('tiup/several-documents', 'warning', at, severalDocuments)];
}
