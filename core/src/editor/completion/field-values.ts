/** Offers values for the fields that TiUP defines in a topology, as opposed to the keys of a component's configuration. */

import { compareNatural, nextNumberedName } from '../../base/collections/natural';
import { ltsReleases, newestLts } from '../../base/facts/versions';
import type { ServerSection, TopologyField } from '../../input/schemas/tiup/field';
import type { CursorContext } from '../context/context';
import { formatMessage } from '../context/messages';
import { dirOffers, isDirField } from './dirs';
import { fieldValuesInSection, instanceCountsBy } from './field-usage';
import { hostOffers } from './hosts';
import { type CompletionOffer, distinctOffers, stringOffer, valueOffer } from './offer';
import { portOffers } from './ports';

/** The known or typical values of each field. The default, if there is one, comes first. */
const typicalValues: Readonly<Record<string, readonly string[]>> = {
  arch: ['amd64', 'arm64'],
  os: ['linux', 'darwin'],
  ssh_type: ['builtin', 'system', 'none'],
  systemd_mode: ['system', 'user'],
  pd_mode: ['ms'],
  default_theme: ['dark', 'light'],
  org_role: ['Viewer', 'Editor', 'Admin'],
  listen_host: ['0.0.0.0', '::'],
  timeout_stop_sec: ['10s', '2m', 'infinity'],
  limit_core: ['infinity'],
  memory_limit: ['16G', '32G', '64G'],
  cpu_quota: ['400%', '800%'],
};

/**
 * Offers values for a field. `server` describes the field's section if that section lists instances, as `tikv_servers`
 * does. It is undefined for other sections, such as `global`.
 */
export function fieldValueOffers(
  context: CursorContext,
  section: string,
  field: TopologyField,
  server: ServerSection | undefined,
): CompletionOffer[] {
  if (field.type === 'bool') return booleanOffers(field.fallback === true, context);
  if (section === 'component_versions' && field.type === 'string') return versionOffers(context);
  if (server !== undefined) {
    if (field.name === 'host') return hostOffers(context, server);
    if (field.type === 'port' || field.type === 'ng-port') return portOffers(context, server, field);
  }
  const dirs = server !== undefined && isDirField(field.name) ? dirOffers(context, server, field.name) : [];
  const typicalWords = typicalValues[field.name] ?? [];
  const memberNames =
    server !== undefined && field.derived === 'member-name' ? nextNames(context, server, field.name) : [];
  // A member name or a management address belongs to one instance, so the other instances' values are not offered.
  const isUniqueToInstance = field.derived === 'member-name' || field.name === 'manage_host';
  const valuesInUse =
    server === undefined || isUniqueToInstance || dirs.length > 0
      ? []
      : valuesOfOtherInstances(context, server, field.name);
  return distinctOffers([
    ...dirs,
    ...memberNames,
    ...valuesInUse,
    ...typicalWords.map((word) => stringOffer(word)),
    ...defaultOffer(field.fallback, context),
  ]);
}

/** Offers the default value, unless it is empty. */
export function defaultOffer(
  defaultValue: string | number | boolean | undefined,
  { language }: CursorContext,
): CompletionOffer[] {
  if (defaultValue === undefined || defaultValue === '') return [];
  const makeOffer = typeof defaultValue === 'string' ? stringOffer : valueOffer;
  return [makeOffer(String(defaultValue), formatMessage('defaultValue', language))];
}

/** Offers both booleans, with the one that differs from the default first. */
export function booleanOffers(
  defaultValue: boolean,
  { language }: Pick<CursorContext, 'language'>,
): CompletionOffer[] {
  return [
    valueOffer(String(!defaultValue)),
    valueOffer(String(defaultValue), formatMessage('defaultValue', language)),
  ];
}

/** Offers the values that the section's other instances have in a field, the commonest first. */
function valuesOfOtherInstances(
  context: CursorContext,
  server: ServerSection,
  name: string,
): CompletionOffer[] {
  const counts = instanceCountsBy(fieldValuesInSection(context, server, name), ({ text }) => text);
  const sorted = [...counts].sort((one, other) => other[1] - one[1] || compareNatural(one[0], other[0]));
  return sorted
    .slice(0, 10)
    .map(([text, count]) => stringOffer(text, formatMessage('inUse', context.language, { count })));
}

/** Offers the next name of a series, such as `pd-4` after `pd-1` to `pd-3`. */
function nextNames(context: CursorContext, server: ServerSection, field: string): CompletionOffer[] {
  const text = nextNumberedName(fieldValuesInSection(context, server, field).map((value) => value.text));
  if (text === undefined) return [];
  return [stringOffer(text, formatMessage('next', context.language))];
}

/** Offers the cluster's version, and then the newest release of each long-term support line. */
export function versionOffers({ cluster, language }: CursorContext): CompletionOffer[] {
  const statedVersion = cluster?.version.origin === 'default' ? undefined : cluster?.version.value;
  const clusterVersionOffers = statedVersion
    ? [stringOffer(statedVersion, formatMessage('clusterVersion', language))]
    : [];
  const releases = ltsReleases.map((text) =>
    stringOffer(text, formatMessage(text === newestLts ? 'newestLts' : 'lts', language)),
  );
  return distinctOffers([...clusterVersionOffers, ...releases]);
}
