import type { Template } from '#core/base';

export const messages = {
  reading: { en: 'Reading {address}', 'zh-cn': '正在读取 {address}' },
  badUrl: {
    en: '--{flag} needs an http or https address without a query, like {example}.',
    'zh-cn': '--{flag} 需要不带查询参数的 http 或 https 地址，例如 {example}。',
  },
  passwordInUrl: {
    en: 'The address of --{flag} has a password, which other users of this machine can see. Remove it and set {variable}.',
    'zh-cn': '--{flag} 的地址中含有密码，本机其他用户可以看到。请删除密码，改用环境变量 {variable}。',
  },
  needsUser: {
    en: '{variable} is set, but the address of --{flag} has no user. Write it like https://USER@HOST.',
    'zh-cn': '已设置 {variable}，但 --{flag} 的地址中没有用户名。请写成 https://USER@HOST。',
  },
  needsFlag: { en: '--{flag} needs {other}.', 'zh-cn': '--{flag} 需要与 {other} 一起使用。' },
  needsHttps: {
    en: 'Certificates need an address that begins with https://.',
    'zh-cn': '使用证书时，地址必须以 https:// 开头。',
  },
  unreadableFile: {
    en: 'Cannot read the file of --{flag} ({reason}).',
    'zh-cn': '无法读取 --{flag} 指定的文件（{reason}）。',
  },
  badToken: {
    en: '{variable} has a line break or another character that no token has. Set it to the token alone.',
    'zh-cn': '{variable} 含有换行符或其他不应出现在令牌中的字符。请只填写令牌本身。',
  },
  unreachable: {
    en: 'Cannot read {address} ({reason}). Check the address, and whether it needs http or https.',
    'zh-cn': '无法读取 {address}（{reason}）。请检查地址，并确认应使用 http 还是 https。',
  },
  tls: {
    en: 'The TLS connection to {address} failed ({reason}). Check --cacert, --cert and --key, and that the server’s certificate names this host.',
    'zh-cn':
      '与 {address} 的 TLS 连接失败（{reason}）。请检查 --cacert、--cert 和 --key，并确认服务端证书包含此主机名。',
  },
  timeout: {
    en: '{address} did not answer within {seconds} s. Allow more with --timeout.',
    'zh-cn': '{address} 在 {seconds} 秒内没有响应。可用 --timeout 延长等待时间。',
  },
  tooLong: {
    en: '{address} sent a reply of more than {size}. Check the address.',
    'zh-cn': '{address} 的响应超过 {size}。请检查地址。',
  },
  redirect: {
    en: '{address} answered with a redirect ({status}), which Regionwise never follows. Give the final address.',
    'zh-cn': '{address} 返回了重定向（{status}），Regionwise 不会跟随重定向。请直接指定最终地址。',
  },
  denied: {
    en: '{address} refused access ({status}). Set {prefix}_TOKEN, or put a user in the address and set {prefix}_PASSWORD.',
    'zh-cn':
      '{address} 拒绝访问（{status}）。请设置 {prefix}_TOKEN，或在地址中写明用户名并设置 {prefix}_PASSWORD。',
  },
  status: {
    en: '{address} answered {path} with {status}: {text}',
    'zh-cn': '{address} 对 {path} 返回 {status}：{text}',
  },
  otherServer: {
    en: '{address} does not answer {path} as {server} does. Check the address.',
    'zh-cn': '{address} 对 {path} 的响应不是 {server} 的格式。请检查地址。',
  },
  noQuorum: {
    en: 'PD at {address} has no leader: most of its members are down or cannot reach one another. Bring them back, or name another member.',
    'zh-cn':
      '{address} 的 PD 没有 leader：多数成员已宕机或彼此不通。请先恢复这些成员，或改用其他成员的地址。',
  },
  notBootstrapped: {
    en: 'The cluster at {address} is not bootstrapped: no TiKV has joined it yet. Start TiKV first.',
    'zh-cn': '{address} 的集群尚未初始化：还没有 TiKV 加入。请先启动 TiKV。',
  },
  noPlan: {
    en: 'Cannot read {path} ({reason}). --update needs the plan of an earlier import.',
    'zh-cn': '无法读取 {path}（{reason}）。--update 需要先前导入的规划文件。',
  },
  otherCluster: {
    en: '{path} is of another cluster than this PD. Import into a new folder.',
    'zh-cn': '{path} 与此 PD 不属于同一个集群。请导入到新的目录。',
  },
  updated: { en: 'Updated {path}', 'zh-cn': '已更新 {path}' },
  stuckPages: {
    en: '{address} sent the same Regions again. A proxy before PD may have changed the key in the request.',
    'zh-cn': '{address} 重复返回了相同的 Region。PD 前面的代理可能改动了请求中的 key。',
  },
  endlessPages: {
    en: '{address} counted {count} Regions, but has sent more than {most}. If PD has just started, import again later. Otherwise check the proxy before it.',
    'zh-cn':
      '{address} 报告有 {count} 个 Region，但返回的已超过 {most} 个。如果 PD 刚启动，请稍后重新导入；否则请检查 PD 前面的代理。',
  },
  tooManyRegions: {
    en: '{address} counts {count} Regions, and an import reads at most {most}. Import the output of `pd-ctl store` and `pd-ctl config show all` instead.',
    'zh-cn':
      '{address} 有 {count} 个 Region，超过导入的上限 {most}。请改为导入 `pd-ctl store` 和 `pd-ctl config show all` 的输出。',
  },
  notAsked: {
    en: '{address} sent more points or series than the query can give, or points of other times. Check the address, and the proxy before Prometheus.',
    'zh-cn': '{address} 返回的数据点或时间序列超出了查询的范围。请检查地址以及 Prometheus 前面的代理。',
  },
  afterPartial: {
    en: '{problem} {address} answered with only a part of its data ({reason}).',
    'zh-cn': '{problem}{address} 只返回了部分数据（{reason}）。',
  },
  missingRegions: {
    en: 'PD knows no Region for some keys, as just after its start. The list of Regions is incomplete; read it again later.',
    'zh-cn':
      'PD 中部分 key 没有对应的 Region，PD 刚启动时会出现这种情况。Region 列表不完整，请稍后重新读取。',
  },
} as const satisfies Record<string, Template>;
