/** Reports TOML syntax errors in a manifest. */

import type { Finding } from '../../../../base/findings/finding';
import { message, tr } from '../../../../base/messages/message';
import { tomlFaults } from '../../../../base/messages/toml';
import type { MapNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, find, resolve } from '../../../../base/text/tree/walk';
import { isTemplate } from '../../../../base/text/yaml/templates';
import { configSyntax } from '../messages';
import { manifestError, manifestRisk } from '../problem';
import { tomlOf } from './config';

/**
 * Returns a finding for each faulty line of a component's configuration. TiFlash has two configurations, which are
 * nested in `config.config` and `config.proxy`.
 */
export function checkConfig(component: MapNode, path: string): Finding[] {
  const config = find(component, 'config')?.value;
  const findings = syntaxErrorsIn(config, `${path}.config`);
  for (const key of ['config', 'proxy']) {
    findings.push(...syntaxErrorsIn(find(asMap(config), key)?.value, `${path}.config.${key}`));
  }
  return findings;
}

/** Returns the errors in a TOML text. `path` names the text in the messages. */
export function syntaxErrorsIn(node: YamlNode | undefined, path: string): Finding[] {
  const scalar = resolve(node);
  if (scalar?.kind !== 'scalar' || scalar.text.trim() === '') return [];
  // A text with a template expression is not TOML until it is rendered.
  if (scalar.template || isTemplate(scalar.text)) return [];
  if (tomlOf(scalar).problems[0]?.fault === 'too-large')
    return [
      manifestRisk(
        'operator/config-syntax',
        { block: scalar.block, from: scalar.from, to: scalar.from + 1 },
        tooLarge,
        { where: path },
        'information',
      ),
    ];
  return tomlOf(scalar).problems.map(({ at, fault }) =>
    manifestError(
      'operator/config-syntax',
      at,
      configSyntax,
      { detail: message(tomlFaults[fault]), where: path },
      path,
    ),
  );
}

const tooLarge = tr('The configuration of {where} is too large to be read, so its settings are not checked.');
