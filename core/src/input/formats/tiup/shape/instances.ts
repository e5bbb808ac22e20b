/** Checks that a server section of a TiUP topology, such as `tikv_servers`, is a list of maps, each with a host. */

import { concat } from '../../../../base/collections/concat';
import type { Finding, Fix } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { message } from '../../../../base/messages/message';
import type { MapNode, Pair, ScalarNode } from '../../../../base/text/tree/node';
import { asScalar, find, firstToken, resolve } from '../../../../base/text/tree/walk';
import type { ServerSection } from '../../../schemas/tiup/field';
import { isNull } from '../decode';
import { checkFields } from './fields';
import { missingHost, nullItem, shapeFixTitles, wrongType } from './messages';
import { describeYamlValue, tiupShapeError } from './value';

interface CachedCheck {
  readonly section: ServerSection;
  readonly strict: boolean;
  readonly findings: readonly Finding[];
}

/**
 * The findings of each item, with the arguments that they were computed for. A keystroke changes only one item, so the
 * findings of the other items are reused.
 */
const findingsCache = new WeakMap<MapNode, CachedCheck>();

/**
 * Returns the findings for a section. `strict` makes unknown keys errors. It is false only for `meta.yaml`, in which
 * TiUP tolerates them.
 */
export function checkInstances(pair: Pair, section: ServerSection, strict: boolean): Finding[] {
  const value = resolve(pair.value);
  if (value === undefined || (value.kind === 'scalar' && isNull(value))) return [];
  if (value.kind !== 'sequence') {
    const at = value.kind === 'scalar' ? value : pair.key;
    return [
      tiupShapeError('tiup/wrong-type', at, wrongType.section, {
        key: section.name,
        found: describeYamlValue(value),
      }),
    ];
  }
  const findings = value.items.map((item) => {
    const node = resolve(item);
    if (node?.kind === 'map') return checkItem(node, section, strict);
    if (node === undefined || (node.kind === 'scalar' && isNull(node))) {
      return [tiupShapeError('tiup/null-item', item, nullItem, { where: section.name })];
    }
    const args = { where: section.name, found: describeYamlValue(node) };
    return [
      tiupShapeError(
        'tiup/wrong-type',
        item,
        wrongType.item,
        args,
        node.kind === 'scalar' ? addHostKeyFix(node) : [],
      ),
    ];
  });
  return concat(findings);
}

function checkItem(item: MapNode, section: ServerSection, strict: boolean): readonly Finding[] {
  const cached = findingsCache.get(item);
  if (cached !== undefined && cached.section === section && cached.strict === strict) return cached.findings;
  const fieldFindings = checkFields(item, section.fields, section.name);
  const findings = strict ? fieldFindings : fieldFindings.filter(({ code }) => code !== 'tiup/unknown-field');
  const host = find(item, 'host');
  const scalar = asScalar(host?.value);
  // If a finding already suggests renaming a key to `host`, the missing host is not reported again.
  const isHostMisspelt = findings.some((finding) => finding.message.args.nearest === 'host');
  const lacksHost =
    host?.value === undefined || (scalar !== undefined && (scalar.text === '' || isNull(scalar)));
  if (lacksHost && !isHostMisspelt) {
    const at = host?.key ?? firstToken(item);
    findings.push(tiupShapeError('tiup/missing-host', at, missingHost, { where: section.name }));
  }
  findingsCache.set(item, { section, strict, findings });
  return findings;
}

/** Returns a fix that changes `- 10.0.0.1` to `- host: 10.0.0.1`. */
function addHostKeyFix(node: ScalarNode): Fix[] {
  if (!/^[A-Za-z0-9][A-Za-z0-9.:_-]*$/.test(node.text)) return [];
  const at = { block: node.block, from: node.from, to: node.from };
  return [replacement(message(shapeFixTitles.asHost), true, at, 'host: ')];
}
