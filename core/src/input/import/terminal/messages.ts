/** What the readers of pasted output say. */

export const messages = {
  cutDisplay: {
    en: 'The output of `tiup cluster display` is not complete. Copy it again, from its head down to the line `Total nodes`.',
    'zh-cn': '`tiup cluster display` 的输出不完整。请重新复制，从开头直到 `Total nodes` 这一行。',
  },
  rowCount: {
    en: 'The output counts {count} rows, but {found} are here. Copy all of it again, or redirect the command to a file.',
    'zh-cn': '输出中的计数为 {count} 行，但这里有 {found} 行。请重新完整复制，或将命令的输出重定向到文件。',
  },
  badRow: {
    en: 'This row breaks off or does not fit its columns. Redirect the command to a file, so that no line is cut or wrapped.',
    'zh-cn': '此行不完整，或与表头的列不符。请将命令的输出重定向到文件，以免行被截断或折行。',
  },
  cutBox: {
    en: 'This table breaks off before its closing line. Copy all of it again, or redirect the query to a file.',
    'zh-cn': '此表格不完整，缺少结尾的边框线。请重新完整复制，或将查询结果重定向到文件。',
  },
  cutResult: {
    en: 'This result is not complete. Copy it again, from its first row down to the line `rows in set`.',
    'zh-cn': '此查询结果不完整。请重新复制，从第一行直到 `rows in set` 这一行。',
  },
  cutJson: {
    en: 'The JSON breaks off or is not valid here. Run the command again, and redirect it to a file.',
    'zh-cn': 'JSON 在此处被截断或不合法。请重新执行命令，并将输出重定向到文件。',
  },
  badValue: {
    en: '“{value}” is not a value of {column}. Run the command again, and redirect it to a file.',
    'zh-cn': '“{value}”不是 {column} 的合法值。请重新执行命令，并将输出重定向到文件。',
  },
  severalClusters: {
    en: 'These Pods belong to several clusters: {names}. List one with `kubectl get pods -o wide -n NAMESPACE -l app.kubernetes.io/instance=NAME`. If they share their PD, add the output of `pd-ctl member`.',
    'zh-cn':
      '这些 Pod 属于多个集群：{names}。请用 `kubectl get pods -o wide -n NAMESPACE -l app.kubernetes.io/instance=NAME` 只列出一个集群。如果它们共用一套 PD，请加上 `pd-ctl member` 的输出。',
  },
  severalGroups: {
    en: 'These Pods may belong to several clusters, with the PD groups {names}. List one with `kubectl get pods -o wide --show-labels -l pingcap.com/cluster=NAME`.',
    'zh-cn':
      '这些 Pod 可能属于多个集群，其 PD 组为 {names}。请用 `kubectl get pods -o wide --show-labels -l pingcap.com/cluster=NAME` 只列出一个集群。',
  },
  openEnd: {
    en: 'The text ends in line {line} without a line break. Check that its last row is complete.',
    'zh-cn': '文本在第 {line} 行结束，且末尾没有换行。请确认最后一行是完整的。',
  },
  leftOut: {
    en: 'The output that begins in line {line} is of no known kind, and is left out.',
    'zh-cn': '从第 {line} 行开始的输出无法识别，已忽略。',
  },
  filtered: {
    en: '`tiup cluster display` ran with a filter, so nodes may be missing. Run it without `-R` and `-N`.',
    'zh-cn': '`tiup cluster display` 使用了过滤条件，可能缺少节点。请去掉 `-R` 和 `-N` 后重新执行。',
  },
  labelsOnly: {
    en: '`tiup cluster display --labels` leaves out stores that are being removed, and tells neither which are down nor the number of replicas. `pd-ctl store` and `pd-ctl config show all` do.',
    'zh-cn':
      '`tiup cluster display --labels` 不会列出正在下线的 store，也不显示宕机状态和副本数。`pd-ctl store` 和 `pd-ctl config show all` 可以提供这些信息。',
  },
  noStateColumn: {
    en: 'TIKV_STORE_STATUS lacks the column STORE_STATE_NAME, so stores that are down count as up. Select all columns.',
    'zh-cn': 'TIKV_STORE_STATUS 缺少 STORE_STATE_NAME 列，已宕机的 store 会被视为正常。请查询所有列。',
  },
  noLabelColumn: {
    en: 'TIKV_STORE_STATUS lacks the column LABEL, so only stores on port 3930 count as TiFlash. Select all columns.',
    'zh-cn': 'TIKV_STORE_STATUS 缺少 LABEL 列，只有端口为 3930 的 store 会被视为 TiFlash。请查询所有列。',
  },
  noIdColumn: {
    en: 'TIKV_STORE_STATUS lacks the column STORE_ID, so the used space and the Regions of its stores are left out. Select all columns.',
    'zh-cn': 'TIKV_STORE_STATUS 缺少 STORE_ID 列，各 store 的已用空间和 Region 数已忽略。请查询所有列。',
  },
} as const;
