/** The lines of `samples/README.md` in Chinese, by the name of the sample. */
export const inChinese: Readonly<Record<string, string>> = {
  'three-zones': '三个可用区共九个 TiKV，布局正确；顺便看看 isolation-level 的代价',
  'six-stores': '三台机器各有两个 TiKV，没有标签：坏一台机器，五分之一的 Region 不可用',
  'six-stores-labelled': '同样的机器，加上了 host 标签',
  'five-replicas': '三个可用区五副本：任何一个可用区故障都不影响服务，两个则不行',
  'pd-majority': '可用区故障后 Region 仍可用，PD 却失去多数派',
  'slip-of-the-hand': '八个 TiKV、六个 TiFlash，有一个主机名多打了一个字母',
  policies: '拓扑旁边有 SQL 放置策略和 PD 放置规则，其中有些与集群不符',
  'full-disk': '副本为什么没有补齐：PD 的状态显示，唯一能接收副本的 TiKV 磁盘已满',
  'one-story': '坏了一台机器，其余磁盘又放不下它的副本：五个命令，同一个答案',
  isolation: '为什么什么都不补：可用区故障期间，isolation-level 不允许补副本',
  'rule-nowhere': '没有任何 TiKV 满足的放置规则',
  scenarios: '十个常见问题的场景：故障、维护、扩缩容与滚动重启',
  kubernetes: '带 TiFlash 的 TidbCluster',
  'operator-v2': 'TiDB Operator v2 的各个 Group，分在两个文件里：三个可用区七个 TiKV，block cache 偏大',
  'worked-example': '容量规划：逐项算出示例中的每个数字',
  disaggregated: '存算分离的 TiFlash，S3 密钥明文写在配置里',
};
