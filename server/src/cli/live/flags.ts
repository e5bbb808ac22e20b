import { tr } from '#core/base';
import type { Flag } from '../command';

export const defaultDays = 30;
export const defaultTimeoutSeconds = 60;

function valueFlag(
  name: string,
  placeholder: string,
  about: Flag['about'],
  type: Flag['type'] = 'text',
): Flag {
  return { name, type, placeholder, about };
}

const pdFlag = valueFlag('pd', 'URL', tr('read stores, members, settings, rules and Regions from this PD'));

const connectionFlags: readonly Flag[] = [
  valueFlag('cacert', 'FILE', tr('trust only the CAs in this file')),
  valueFlag('cert', 'FILE', tr('the client certificate')),
  valueFlag('key', 'FILE', tr('the key of the client certificate')),
  {
    name: 'allow-http-credentials',
    type: 'switch',
    about: tr('send a password or token to another machine over unencrypted http://'),
  },
  valueFlag(
    'timeout',
    'SECONDS',
    tr('how long to wait for each reply (default: {defaultTimeoutSeconds})', { defaultTimeoutSeconds }),
    'number',
  ),
];

/** The flags that read a running PD. */
export const pdFlags: readonly Flag[] = [pdFlag, ...connectionFlags];

/** The flags of `import` that read a running cluster. */
export const liveFlags: readonly Flag[] = [
  pdFlag,
  valueFlag('prometheus', 'URL', tr('read the peak load, the machines and the growth from this Prometheus')),
  valueFlag('cluster', 'NAME', tr('the cluster to read, if Prometheus monitors several')),
  valueFlag(
    'days',
    'N',
    tr('days of history to read from Prometheus (default: {defaultDays})', { defaultDays }),
    'number',
  ),
  {
    name: 'update',
    type: 'switch',
    about: tr('add to the import in the folder of --output, or refresh it, and keep your edits'),
  },
  ...connectionFlags,
];
