import type { Flag } from '../command';

export const defaultDays = 30;
export const defaultTimeoutSeconds = 60;

function flag(name: string, placeholder: string, about: Flag['about'], type: Flag['type'] = 'text'): Flag {
  return { name, type, placeholder, about };
}

/** The flags of `import` that read a running cluster. */
export const liveFlags: readonly Flag[] = [
  flag('pd', 'URL', {
    en: 'read stores, members, settings, rules and Regions from this PD',
    'zh-cn': '从此 PD 读取 store、成员、配置、规则和 Region',
  }),
  flag('prometheus', 'URL', {
    en: 'read the peak load, the machines and the growth from this Prometheus',
    'zh-cn': '从此 Prometheus 读取峰值负载、机器配置和增长',
  }),
  flag('cluster', 'NAME', {
    en: 'the cluster to read, if Prometheus monitors several',
    'zh-cn': 'Prometheus 监控多个集群时，选定其中一个',
  }),
  flag(
    'days',
    'N',
    {
      en: `days of history to read from Prometheus (default: ${defaultDays})`,
      'zh-cn': `从 Prometheus 读取多少天的历史（默认：${defaultDays}）`,
    },
    'number',
  ),
  {
    name: 'update',
    type: 'switch',
    about: {
      en: 'add to the import in the folder of --output, or refresh it, and keep your edits',
      'zh-cn': '补充或刷新 --output 目录中已导入的文件，保留自行修改的内容',
    },
  },
  flag('cacert', 'FILE', { en: 'trust only the CAs in this file', 'zh-cn': '只信任此文件中的 CA' }),
  flag('cert', 'FILE', { en: 'the client certificate', 'zh-cn': '客户端证书' }),
  flag('key', 'FILE', { en: 'the key of the client certificate', 'zh-cn': '客户端证书的私钥' }),
  flag(
    'timeout',
    'SECONDS',
    {
      en: `how long to wait for each reply (default: ${defaultTimeoutSeconds})`,
      'zh-cn': `等待每个响应的最长时间（默认：${defaultTimeoutSeconds}）`,
    },
    'number',
  ),
];
