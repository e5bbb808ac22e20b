/** Validates a TidbCluster against the API server's schema, with clearer messages for the most common faults. */

import type { Finding, Fix } from '../../../base/findings/finding';
import { replacement } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import { lineBreakOf } from '../../../base/text/edit/edit';
import type { MapNode, Pair, Place } from '../../../base/text/tree/node';
import { asMap, asScalar, entries, find } from '../../../base/text/tree/walk';
import { behindLine, lineStart } from '../../../base/text/yaml/lexical';
import { configComponents } from '../../schemas/config/catalogue';
import { schemaOf } from '../../schemas/operator/schema';
import { components } from '../../schemas/operator/tidb-cluster';
import { checkApiVersion } from './api-version';
import { checkDotted } from './config/dotted';
import { checkDropped } from './config/dropped';
import { checkConfig } from './config/shape';
import { decodeReplicas, jsonType } from './decode';
import * as messages from './messages';
import { problem } from './problem';
import { checkSchema } from './schema/check';
import { itemsOf } from './validate/component';

const componentsByKey = new Map(components.map((component) => [component.key, component]));

/** Returns all errors that the API server would report for a TidbCluster. */
export function checkTidbCluster(root: MapNode): Finding[] {
  const findings = [...checkApiVersion(root, 'pingcap.com/v1alpha1')];
  const specPair = find(root, 'spec');
  const spec = asMap(specPair?.value);
  for (const pair of entries(root)) {
    if (componentsByKey.has(pair.key.text)) findings.push(beside(pair, specPair, spec));
  }
  if (specPair === undefined) {
    findings.push(
      problem('operator/missing-spec', find(root, 'kind') ?? root, messages.missingSpec, {}, 'spec'),
    );
  }
  const schema = schemaOf('pingcap.com/v1alpha1', 'TidbCluster');
  if (schema !== undefined) {
    const head = find(root, 'kind')?.key ?? root;
    const refused = checkSchema({ kind: 'TidbCluster', path: '', schema, head, node: root, old: undefined });
    findings.push(...refused.filter((finding) => !isReportedElsewhere(finding)));
  }
  if (spec !== undefined) findings.push(...checkComponents(spec));
  return findings;
}

/** Returns whether `missing-spec`, `beside-spec` or `replicas` reports the same fault with its own message. */
function isReportedElsewhere({ code, upstreamPath }: Finding): boolean {
  if (upstreamPath === undefined) return false;
  if (code === 'operator/required' && upstreamPath === 'spec') return true;
  if (code === 'operator/unknown-field' && componentsByKey.has(upstreamPath)) return true;
  return /^spec\.(?:pdms\[\d+\]|\w+)\.replicas$/.test(upstreamPath);
}

/** Checks the replicas and the configuration of each component. */
function checkComponents(spec: MapNode): Finding[] {
  const findings: Finding[] = [];
  for (const pair of entries(spec)) {
    const map = asMap(pair.value);
    if (!componentsByKey.has(pair.key.text) || map === undefined) continue;
    findings.push(...checkReplicas(pair.key, map, `spec.${pair.key.text}`));
    findings.push(...checkConfig(map, `spec.${pair.key.text}`));
    findings.push(...checkPassedOn(map, pair.key.text));
  }
  for (const { index, map, head } of itemsOf(spec, 'pdms')) {
    const path = `spec.pdms[${index}]`;
    findings.push(...checkReplicas(head, map, path), ...checkConfig(map, path));
  }
  return findings;
}

/** Reports the parts of a configuration that TiDB Operator cannot read or does not pass on to the server. */
function checkPassedOn(component: MapNode, name: string): Finding[] {
  const config = find(component, 'config')?.value;
  const parts =
    name === 'tiflash'
      ? (['tiflash', 'tiflash-learner'] as const).map((program, index) => {
          const key = index === 0 ? 'config' : 'proxy';
          return { program, node: find(asMap(config), key)?.value, path: `spec.tiflash.config.${key}` };
        })
      : configComponents
          .filter((program) => program === name)
          .map((program) => ({ program, node: config, path: `spec.${name}.config` }));
  return parts.flatMap(({ program, node, path }) => [
    ...checkDropped(node, program, path),
    ...checkDotted(node, path),
  ]);
}

function checkReplicas(head: Place, map: MapNode, path: string): Finding[] {
  const pair = find(map, 'replicas');
  const where = `${path}.replicas`;
  const type = jsonType(pair?.value);
  const code = 'operator/replicas';
  if (pair === undefined || type === 'null') {
    return [problem(code, pair?.key ?? head, messages.replicas.missing, { where: path }, where)];
  }
  const scalar = asScalar(pair.value);
  if (scalar === undefined) {
    return [
      problem(code, pair.key, messages.replicas.notScalar, { found: message(messages.types[type]) }, where),
    ];
  }
  if (decodeReplicas(scalar) !== undefined || scalar.template) return [];
  const quoted = scalar.style === 'double' || scalar.style === 'single';
  const fix =
    quoted && /^[0-9]+$/.test(scalar.text)
      ? [replacement(message(messages.fixes.unquote), true, scalar, scalar.text)]
      : [];
  return [problem(code, scalar, messages.replicas.wrong, { text: scalar.text }, where, fix)];
}

/** Returns the finding for a component at the root. Offers to move it if `spec` has no component of that name. */
function beside(pair: Pair, specPair: Pair | undefined, spec: MapNode | undefined): Finding {
  const key = pair.key.text;
  const related =
    specPair === undefined ? [] : [{ at: specPair.key, message: message(messages.besideSpecRelated) }];
  const fix = spec === undefined || find(spec, key) !== undefined ? [] : moveUnder(pair, spec);
  return { ...problem('operator/beside-spec', pair.key, messages.besideSpec, { key }, key, fix), related };
}

/** Returns a fix that moves the lines of `pair` to the end of `spec` and indents them. Only for block style. */
function moveUnder(pair: Pair, spec: MapNode): Fix[] {
  const first = spec.pairs[0];
  if (spec.flow || first === undefined) return [];
  const { text } = pair.block;
  const from = lineStart(text, pair.key.from);
  const to = behindLine(text, Math.max(pair.key.to, pair.to - 1));
  const columns = first.key.from - lineStart(first.block.text, first.key.from) - (pair.key.from - from);
  const target = behindLine(spec.block.text, Math.max(spec.from, spec.to - 1));
  if (columns <= 0 || (spec.block === pair.block && target > from && target < to)) return [];
  const eol = lineBreakOf(pair.block.text);
  const moved = text.slice(from, to).replace(/^(?=[^\r\n])/gm, ' '.repeat(columns));
  const lead = spec.block.text.slice(0, target).endsWith('\n') ? '' : eol;
  const newText = `${lead}${moved.endsWith('\n') ? moved : `${moved}${eol}`}`;
  return [
    {
      title: message(messages.fixes.moveUnderSpec, { key: pair.key.text }),
      safe: false,
      edits: [
        { at: { block: spec.block, from: target, to: target }, newText },
        { at: { block: pair.block, from, to }, newText: '' },
      ],
    },
  ];
}
