/** Reports TOML syntax errors in a manifest. */

import type { Finding } from '../../../../base/findings/finding';
import { message } from '../../../../base/messages/message';
import { tomlFaults } from '../../../../base/messages/toml';
import type { MapNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, find, resolve } from '../../../../base/text/tree/walk';
import { configSyntax } from '../messages';
import { manifestError } from '../problem';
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

function syntaxErrorsIn(node: YamlNode | undefined, path: string): Finding[] {
  const scalar = resolve(node);
  if (scalar?.kind !== 'scalar' || scalar.text.trim() === '') return [];
  // A text with a template expression is not TOML until it is rendered.
  if (scalar.template || /\{\{|\{%|\$\{/.test(scalar.text)) return [];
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
